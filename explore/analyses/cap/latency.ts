/**
 * The latency of an operation: the longest causal chain of messages from its invocation to its response.
 *
 * It is measured without faults: operations run one at a time on a settled cluster, all messages take equally long, and
 * timers fire only if an operation cannot end without them. A client's request and its response do not count as
 * messages.
 */
import { clientOf, EVENT, type State, type System } from '../../../kernel/index.js'
import { clientWord } from '../../../kernel/system/index.js'
import { listedOperationsOf } from '../../../kernel/system/workload/index.js'
import {
  type ChainedState,
  positionInFlight,
  stepsOfKinds,
  takeChained,
  UNREACHED,
  withChainsOf,
} from '../costs/chains.js'

/** Latency in message delays, by operation name. */
export type Latencies = Readonly<Record<string, number>>

/** Bounds the deliveries, because nodes that poll each other never settle. */
const DELIVERIES_MAX = 200
const ATTEMPTS_MAX = 200

/** Returns the largest latency per operation name in the workload. Operations that never succeed are omitted. */
export function latenciesOf(system: System): Latencies {
  const latencies: Record<string, number> = {}
  let state = system.initial
  for (const [client, operations] of listedOperationsOf(system.cluster, 'latency').entries())
    for (const { f } of operations) {
      const settled = deliverUntil(system, withChainsOf(UNREACHED, system, state), () => false).state
      const answer = completeNext(system, settled, client)
      if (answer === undefined) break
      if (countSuccesses(system, answer.state) > countSuccesses(system, settled))
        latencies[f] = Math.max(latencies[f] ?? 0, answer.chain)
      state = answer.state
    }
  return latencies
}

/** Runs the client's next operation with the fewest timeouts that let it succeed, or else returns its first failure. */
function completeNext(system: System, before: State, client: number): { state: State; chain: number } | undefined {
  const isAnswered = (state: State): boolean => !clientWord.isPending(state[system.at.clients + client]!)
  const start = withChainsOf(UNREACHED, system, before)
  const attempts = stepsOfKinds(system, before, EVENT.invoke)
    .filter((event) => clientOf(event) === client)
    .map((event) => takeChained(system, start, event, 0))
  let failed: { state: State; chain: number } | undefined
  for (const from of attempts) {
    const end = deliverUntil(system, from, isAnswered)
    if (isAnswered(end.state)) {
      const answer = { state: end.state, chain: end.last }
      if (countSuccesses(system, end.state) > countSuccesses(system, before)) return answer
      failed ??= answer
    } else if (attempts.length < ATTEMPTS_MAX)
      for (const event of stepsOfKinds(system, end.state, EVENT.timeout, EVENT.tick))
        attempts.push(takeChained(system, end, event))
  }
  return failed
}

/** Delivers messages oldest first, until `isDone` holds or none is deliverable. */
function deliverUntil(system: System, from: ChainedState, isDone: (state: State) => boolean): ChainedState {
  let now = from
  for (let i = 0; i < DELIVERIES_MAX && !isDone(now.state); i++) {
    const age = (event: number): number => positionInFlight(system, now.state, event)
    const [oldest] = stepsOfKinds(system, now.state, EVENT.deliver).sort((a, b) => age(a) - age(b))
    if (oldest === undefined) break
    now = takeChained(system, now, oldest)
  }
  return now
}

const countSuccesses = (system: System, state: State): number =>
  system.histories.eventsOf(state[system.at.history]!).filter(({ type }) => type === 'ok').length
