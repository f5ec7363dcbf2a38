/** The outline source of a cluster. */
import { classifyProperty, isInvariant } from '../../../../kernel/base/property-kinds/index.js'
import { BUDGETS, describe, type Json, type ScheduledEvent, type State } from '../../../../kernel/index.js'
import type { AnyProperty } from '../../../../properties/kinds/index.js'
import { eventName } from '../../../../traces/index.js'
import type { Judge } from '../../../judging/judge.js'
import type { ClusterSpace } from '../../../state-space/cluster-space.js'
import type { States } from '../../../state-space/states.js'
import { type ReducedSpace, representative } from '../reduction/index.js'
import type { OutlineSource } from './outline.js'

interface SearchedCluster {
  readonly judge: Judge
  readonly properties: readonly AnyProperty[]
  readonly reduced: ReducedSpace
  readonly space: ClusterSpace
}

export function clusterOutline({ judge, properties, reduced, space }: SearchedCluster, set: States): OutlineSource {
  const { system, mayHappen } = space
  const { cluster, locals, messages, at } = system
  const after = (state: readonly number[], event: number, alternative: number): readonly number[] => {
    if (reduced.isActive) return representative(reduced, system.successor(state, event, alternative))
    const { words, length } = space.after(state, event, alternative)
    return Array.from(words.subarray(0, length))
  }
  return {
    set,
    stepsFrom: (state, found) => {
      const events: number[] = []
      system.enabled(state, events, events)
      for (const event of events) {
        if (mayHappen?.(event) === false) continue
        const alternatives = system.alternativeCount(state, event)
        for (let alternative = 0; alternative < alternatives; alternative++) {
          const scheduled = describe(system, state, { event, alternative })
          found(after(state, event, alternative), { kind: kindOf(scheduled), full: () => describeEvent(scheduled) })
        }
      }
    },
    fieldsOf: (state) => {
      const nodes = cluster.nodes.map(({ id }, node) => ({
        name: system.isUp(state, node) ? id : `${id} (down)`,
        value: locals.jsonOf(state[node]!),
      }))
      const inFlight = system.inFlight(state).map((envelope): Json => {
        const [from, to] = [messages.senderOf(envelope), messages.receiverOf(envelope)]
        return [`${cluster.nodes[from]!.id} → ${cluster.nodes[to]!.id}`, messages.jsonOf(envelope)]
      })
      const observers = system.observers.names.map((name, i) => ({
        name,
        value: system.observers.jsonOf(state[at.observers]!, i),
      }))
      const history = system.histories
        .eventsOf(state[at.history]!)
        .map(({ process, type, f, value }): Json => [`client${process + 1} ${type} ${f}`, (value ?? null) as Json])
      const left = BUDGETS.filter((name) => cluster.budgets[name] > 0 && cluster.budgets[name] < Infinity)
      return [
        ...nodes,
        ...(inFlight.length === 0 ? [] : [{ name: 'in flight', value: inFlight }]),
        ...(at.observers < 0 ? [] : observers),
        ...(history.length === 0 ? [] : [{ name: 'client history', value: history }]),
        ...(left.length === 0
          ? []
          : [
              {
                name: 'remaining budgets',
                value: Object.fromEntries(left.map((name) => [name, system.budgetLeft(state, name)])),
              },
            ]),
      ]
    },
    violatedIn: (state) =>
      properties.filter((property) => isViolatedIn(state, property, judge)).map(({ name }) => name),
  }
}

function isViolatedIn(state: State, given: AnyProperty, judge: Judge): boolean {
  const { judgedOn, property } = classifyProperty(given)
  switch (judgedOn) {
    case 'states':
      return isInvariant(property) && judge.answer(property, state) !== true
    case 'quiescent-states':
      return judge.isQuiescent(state, property) && judge.answer(property, state) !== true
    case 'histories':
      return judge.verdict(property.checker, state).verdict === 'invalid'
    case 'steps':
    case 'behaviours':
      return false
  }
}

/** Names the kind of an event, without its nodes. */
function kindOf(event: ScheduledEvent): string {
  if ('message' in event) return `${event.type} ${(event.message as { readonly type: string }).type}`
  switch (event.type) {
    case 'timeout':
      return `timeout ${event.timer}`
    case 'invoke':
      return `invoke ${event.operation.f}`
    case 'crash':
      return event.unsynced ? 'crash, losing unsynced writes' : 'crash'
    default:
      return event.type
  }
}

function describeEvent(event: ScheduledEvent): string {
  const choice = 'choice' in event && event.choice !== undefined ? ` (${event.choice})` : ''
  return `${eventName(event)}${choice}`
}
