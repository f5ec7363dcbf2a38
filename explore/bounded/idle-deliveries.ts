/** Finds the type of message whose deliveries often change nothing. Each such message in flight can double the states of a search. */
import seedrandom from 'seedrandom'
import { catchModelError, EVENT, kindOf, operandOf, Run, type State, type System } from '../../kernel/index.js'
import { allowanceOfRuns, WorkMeter } from '../../kernel/run/extra-work/index.js'
import { isIgnored } from '../../kernel/system/index.js'
import { DEPTH_DEFAULT } from '../walks/schedules.js'
import { walk } from '../walks/walk.js'

export interface IdleDeliveries {
  readonly role: string
  readonly type: string
  readonly deliveries: number
  /** Those that changed nothing, and would have changed nothing at any later point of their run. */
  readonly idle: number
}

const RUNS = 50
/** A run delivers most messages soon, but a search also delays them, so that far more of its deliveries are idle. */
const IDLE_SHARE_MIN = 0.25

/** Leaves out the messages that are already declared obsolete. */
export function findIdleDeliveries(system: System): IdleDeliveries | undefined {
  const { cluster, messages, obsolete, locals } = system
  // Real code cannot declare messages obsolete, and a network that repeats delivers most of them in vain by design.
  if (cluster.protocol.definition.runtime !== undefined || cluster.repeats) return undefined
  const next = seedrandom.alea('idle')
  const random = { nextInt: (min: number, max: number): number => min + Math.floor(next() * (max - min + 1)) }
  const tallies = new Map<string, { -readonly [Field in keyof IdleDeliveries]: IdleDeliveries[Field] }>()
  const meter = new WorkMeter(system)
  for (let i = 0; i < RUNS && meter.total <= allowanceOfRuns(RUNS); i++) {
    const run = catchModelError(() => walk(system, random, DEPTH_DEFAULT))
    if (!(run instanceof Run)) continue
    meter.addRun(run)
    for (const [position, { event }] of run.choices.entries()) {
      if (kindOf(event) !== EVENT.deliver) continue
      const envelope = operandOf(event)
      const node = messages.receiverOf(envelope)
      const [{ role }, type] = [cluster.nodes[node]!, messages.typeOf(envelope)]
      const tally = tallies.getOrInsertComputed(`${role} ${type}`, () => ({ role, type, deliveries: 0, idle: 0 }))
      const ignores = (state: State): boolean => !locals.canStep(state[node]!) || isIgnored(system, state, envelope)
      const isIdle = (): boolean =>
        !(obsolete.isDeclared && obsolete.isDead(run.states[position]![node]!, envelope)) &&
        run.states.slice(position).every(ignores)
      tally.deliveries++
      if (catchModelError(isIdle) === true) tally.idle++
    }
  }
  const frequent = [...tallies.values()].filter(
    ({ idle, deliveries }) => idle >= RUNS && idle > IDLE_SHARE_MIN * deliveries,
  )
  return frequent.sort((a, b) => b.idle - a.idle)[0]
}
