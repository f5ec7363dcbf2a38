/** Finds why an event that a line names cannot happen in a state. */

import { eventDefinitionOf, isBound } from '../../kernel/base/events/index.js'
import { EVENT, eventOf, type State, type System } from '../../kernel/index.js'
import { FLAG, isDeliverable } from '../../kernel/system/index.js'
import { findDelayObstacle, isCutOff, tickEvent } from '../../kernel/system/time/index.js'
import type { EventPattern, LineObstacle } from './dialect.js'

const definitionOf = ({ type, unsynced }: EventPattern) =>
  eventDefinitionOf({ type: type as string, ...(unsynced === true && { unsynced }) })!

const obstacleOf = (text: string | undefined): LineObstacle | undefined => (text === undefined ? undefined : { text })

/** Only lines spend budgets and time, so what is left does not depend on the way that was taken. */
export function findSpentBudget(system: System, pattern: EventPattern, state: State): LineObstacle | undefined {
  const { budgets, clock } = system.cluster
  const { kind, spends } = definitionOf(pattern)
  if (kind === EVENT.tick && clock === null) return { text: 'the model has no clock' }
  if (kind === EVENT.tick && system.timeAt(state) + Number(pattern.by ?? 1) > clock!.horizon)
    return { text: `it lies beyond the clock's horizon, tick ${clock!.horizon}`, doubt: 'limit' }
  const name = spends.find((each) => system.budgetLeft(state, each) === 0)
  if (name === undefined) return undefined
  const setting = `${isBound(name) ? 'bounds' : 'faults'}.${name}`
  if (budgets[name] === 0) return { text: `the budget ${setting} is 0` }
  // A budget of faults, or a bound of zero, is an assumption of the design. A positive bound is only a size.
  return {
    text: `the budget ${setting} is ${budgets[name]}, and is spent`,
    ...(isBound(name) && { doubt: 'limit' as const }),
  }
}

export function findNodeObstacle(system: System, pattern: EventPattern, state: State): LineObstacle | undefined {
  const { cluster, locals } = system
  const { kind, of, isFault, node: row } = definitionOf(pattern)
  const node = cluster.nodes.findIndex(({ id }) => id === (pattern.node ?? pattern.to))
  if (node < 0 || (isFault && of !== 'node')) return undefined
  const [{ id, definition }, local] = [cluster.nodes[node]!, state[node]!]
  if (isFault && definition.reliable && row?.effect.type !== 'runtime') return { text: `${id} is reliable` }
  const where = row?.where ?? { up: true, paused: false }
  if (locals.isUp(local) !== where.up) return { text: `${id} is ${where.up ? 'down' : 'not down'}` }
  if (where.paused === false && locals.has(local, FLAG.paused)) return { text: `${id} is paused` }
  if (kind !== EVENT.timeout) return undefined
  if (locals.timersOf(local) === 0) return { text: `${id} has no timer set` }
  return system.dueTimers(local, system.nowAt(state, node)).length === 0
    ? { text: `no timer of ${id} is due; time passes only in lines { type: 'tick' }` }
    : undefined
}

export function findUndeliverable(
  system: System,
  pattern: EventPattern,
  state: State,
  isMeant: (event: number) => boolean,
): LineObstacle | undefined {
  const { kind, of } = definitionOf(pattern)
  if (kind === EVENT.tick) return obstacleOf(findDelayObstacle(system, state, tickEvent(Number(pattern.by ?? 1))))
  if (of !== 'message') return undefined
  const meant = [...system.inFlight(state).entries()].filter(([, envelope]) => isMeant(eventOf(kind, envelope)))
  if (meant.length === 0) return { text: 'no such message is in flight' }
  if (kind !== EVENT.deliver || pattern.choice !== undefined) return undefined
  if (meant.some(([i]) => isDeliverable(system, state, system.at.network + i)))
    return { text: 'the message would have no effect, so the network keeps it' }
  const [, envelope] = meant[0]!
  const receiver = system.messages.receiverOf(envelope)
  if (!system.locals.canStep(state[receiver]!)) return { text: 'its receiver is down or paused' }
  const expiry = findDelayObstacle(system, state, eventOf(kind, envelope))
  if (expiry !== undefined) return { text: expiry }
  return isCutOff(system, state, envelope)
    ? { text: 'the partition holds the message back' }
    : { text: 'an earlier message on its FIFO link must be delivered first' }
}
