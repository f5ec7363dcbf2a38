/** The outcome that is judged, and what its nodes tell about the run that led to it. */
import type { HistoryEvent } from '../../../checkers/history/index.js'
import { BUDGETS, type RestingNode, type System } from '../../../kernel/index.js'
import { restingNodesOf } from '../../../kernel/system/index.js'
import type { InputStep } from '../nodes/input-step.js'
import { isProgramState } from '../nodes/node-state.js'
import {
  comparedAttemptsOf,
  isSuccessfulAttempt,
  type LogicalRequest,
  type RequestAttempt,
  requestOf,
} from './attempts.js'
import type { Entry, EntryReader } from './entries.js'
import type { SerialRun, TimeAllowance } from './serial-runs.js'
import { replyEntryOf } from './serial-world.js'
import type { StoredDataReader } from './stored-data.js'

export interface ObservedOutcome {
  readonly nodes: readonly RestingNode[]
  readonly history: readonly HistoryEvent[]
  readonly requests: readonly LogicalRequest[]
}

export interface RunCircumstances {
  /** A serial run may use no more time than this one. Otherwise a timeout that never happened could excuse a race. */
  readonly allowance: TimeAllowance
  readonly mayHaveFault: boolean
  /** Whether a timer has fired whose like is still pending, as that of a poll is. */
  readonly hasRunJob: boolean
}

/** The faults that the inputs of a program show. */
const TRACED_FAULTS: readonly string[] = ['timeout', 'crash', 'restart', 'callFailure', 'eviction']
const FAULTY_INPUT =
  /^\{"kind":"(reset"|reply","id":"[^"]*","result":\{"error")|"refusesConnection":true|"value":\{"lost":\[\{/

export const hasFaults = ({ cluster }: System): boolean =>
  BUDGETS.some((name) => name !== 'timeout' && cluster.budgets[name] > 0)

const firedDelayOf = ({ facts, parent }: InputStep): number =>
  parent?.timers.find(({ id }) => id === facts.firedTimer)?.delayMs ?? 0

export function circumstancesOf({ nodes, requests }: ObservedOutcome, reader: StoredDataReader): RunCircumstances {
  const { system } = reader
  const { budgets } = system.cluster
  const initial = restingNodesOf(system, system.initial)
  const counted = [...nodes.keys()].filter((node) => reader.hasAllInputs(nodes[node]!))
  const inputs = counted.map((node) => reader.inputsOf(nodes[node]!).slice(reader.inputsOf(initial[node]!).length))
  const delays = inputs.map((own) => own.map(firedDelayOf).filter((delayMs) => delayMs > 0))
  const showsFault =
    BUDGETS.some((name) => budgets[name] > 0 && !TRACED_FAULTS.includes(name)) ||
    requests.flat().some(({ status }) => status === 'indeterminate') ||
    nodes.some(({ state, isUp }) => isProgramState(state) && (!isUp || state.life > 0)) ||
    (budgets.callFailure > 0 && nodes.some(({ state }, node) => isProgramState(state) && !counted.includes(node))) ||
    inputs.flat().some(({ input }) => FAULTY_INPUT.test(input))
  return {
    allowance: {
      counted: new Set(counted),
      countedTimers: delays.flat().length,
      timers: budgets.timeout,
      time: nodes[0]!.now,
    },
    mayHaveFault: hasFaults(system) && showsFault,
    hasRunJob: inputs.some((own, i) => own.at(-1)?.timers.some(({ delayMs }) => delays[i]!.includes(delayMs))),
  }
}

/** For each operation of the serial run, the replies that stand for its own. See `ObservedReplies`. */
export function observedRepliesFor(
  { requests }: ObservedOutcome,
  { done }: SerialRun,
  entries: EntryReader,
): { readonly compared: readonly Entry[]; readonly successes: readonly Entry[] }[] {
  return done.map(({ operation }) => {
    const request = requestOf(requests, operation)
    const replyOf = ({ end }: RequestAttempt) => replyEntryOf(entries, operation, end!)
    return {
      compared: comparedAttemptsOf(request).map(replyOf),
      successes: request.filter(isSuccessfulAttempt).map(replyOf),
    }
  })
}
