/**
 * The core of an invalid history: a small subset that is invalid on its own, as a diagram and as a history file. Runs
 * in a worker.
 */

import { formatSettingsLine, jsonLine } from '../../checkers/history/formats/index.js'
import {
  type FormatDefaults,
  type History,
  pairOperations,
  type RecordedHistory,
} from '../../checkers/history/index.js'
import { explainWithCitations, type HistoryExplanation } from '../../checkers/history/internal.js'
import type {
  HistoryChecker,
  LinearizabilityEvidence,
  NotLinearizableEvidence,
  SequentialSpecification,
} from '../../checkers/index.js'
import {
  type Conflict,
  type NamedOperation,
  neededOf,
  operationNamer,
} from '../../checkers/linearizability/explanation/index.js'
import { tryExplaining } from '../../checkers/linearizability/index.js'
import { withDistinctValues } from '../../kernel/base/index.js'

export interface LaneRow {
  readonly line: number
  readonly process: number
  readonly operation: number
  readonly event: 'invoke' | 'ok' | 'fail' | 'info'
}

export interface LaneOperation {
  readonly process: number
  readonly text: string
  /** Whether this is the operation whose result no order can explain. */
  readonly isRefuted: boolean
}

/** An annotation, such as a fault that the nemesis injected. */
export interface LaneNote {
  readonly line: number
  readonly text: string
}

export interface HistoryCore extends HistoryExplanation {
  readonly operations: readonly LaneOperation[]
  readonly rows: readonly LaneRow[]
  readonly notes: readonly LaneNote[]
  /** The core as JSON Lines, with a header that records how to check it. */
  readonly text: string
}

export interface CheckerAndSpecification {
  readonly checker: HistoryChecker<LinearizabilityEvidence>
  readonly specification: SequentialSpecification
  /** The settings for the header of the core's file. */
  readonly headerDefaults: FormatDefaults
}

export function historyCore(
  recorded: RecordedHistory,
  evidence: NotLinearizableEvidence,
  { checker, specification, headerDefaults }: CheckerAndSpecification,
  shouldStop: () => boolean,
): HistoryCore {
  const { history, positions } = evidence.core
  const line = (at: number) => recorded.lines[positions[at]!]!
  const { own, explanation } = withDistinctValues(() => {
    const own = recheckCore({ checker, specification }, history, shouldStop)
    const explanation = explainWithCitations((cite) => [
      ...(own
        ? checker.explain!(own, { position: (at) => cite({ line: line(at) }) })
        : checker.explain!(evidence, { position: (at) => cite({ line: recorded.lines[at]! }) })),
      ...describeLongestLinearization(evidence, specification, (at) => cite({ line: recorded.lines[at]! })),
    ])
    return { own, explanation }
  })
  const refuted = new Set(own ? impossibleOperations(own).map(({ invoked }) => invoked) : [])
  const drawn = drawnPositions(history, own?.conflict)
  const events = drawn.map((at) => history[at]!)
  const operations = pairOperations(events).map((operation) => ({
    process: operation.process,
    text: operationNamer(specification)(operation).text,
    isRefuted: refuted.has(drawn[operation.invoked]!),
  }))
  return {
    ...explanation,
    operations,
    rows: rowsOf(events, (at) => line(drawn[at]!)),
    notes: notesOf(recorded, positions),
    text: [formatSettingsLine(headerDefaults), ...dropNonMonotonicTimes(history).map(jsonLine)].join(''),
  }
}

/** A core that shrinking left longer than this would cost as much to check again as the verdict did. */
const RECHECKED_EVENTS_MAX = 10_000

/** Rechecking the core gives the simplest explanation. If the recheck does not finish, the core is still invalid. */
export function recheckCore(
  { checker, specification }: Pick<CheckerAndSpecification, 'checker' | 'specification'>,
  core: History,
  shouldStop: () => boolean = () => false,
): NotLinearizableEvidence | undefined {
  if (core.length > RECHECKED_EVENTS_MAX) return undefined
  const evidence = tryExplaining(specification, () => checker.check(core, { shouldStop }))?.evidence
  return evidence !== undefined && 'core' in evidence ? evidence : undefined
}

/**
 * Selects the events to draw. The core keeps the addition of every element that a read saw; the diagram needs only the
 * missing one.
 */
function drawnPositions(history: History, conflict: Conflict | undefined): readonly number[] {
  if (conflict?.type !== 'missing') return [...history.keys()]
  return [conflict.put, conflict.operation].flatMap(({ invoked, completed }) => [invoked, completed!])
}

function rowsOf(history: History, line: (at: number) => number): LaneRow[] {
  const open = new Map<number, number>()
  let operations = 0
  return history.map(({ process, type }, at) => {
    if (type === 'invoke') open.set(process, operations++)
    return { line: line(at), process, operation: open.get(process)!, event: type }
  })
}

function impossibleOperations({ conflict, prefixes }: NotLinearizableEvidence): readonly NamedOperation[] {
  if (conflict) return lastObserver(conflict)
  return prefixes[0]!.obstacles.flatMap(({ type, operation }) => (type === 'specification' ? [operation] : []))
}

function lastObserver(conflict: Conflict): readonly NamedOperation[] {
  if (conflict.type !== 'cycle') return [conflict.operation]
  const observers = conflict.edges.flatMap(({ because, from, to, seenBy }) => {
    if (because === 'read-from') return [to]
    return because === 'overwritten' ? [from] : seenBy ? [seenBy] : []
  })
  const last = observers.reduce<NamedOperation | undefined>(
    (a, b) => (a && a.completed! > b.completed! ? a : b),
    undefined,
  )
  return last ? [last] : []
}

const TAIL_MAX = 3

/**
 * Describes the longest partial linearization of the whole history, which is more informative than that of the core.
 */
function describeLongestLinearization(
  evidence: NotLinearizableEvidence,
  specification: SequentialSpecification,
  position: (at: number) => string,
): string[] {
  const { among, silent, areLongest, operations, prefixes, key } = evidence
  const [prefix] = prefixes as [(typeof prefixes)[0]]
  const { order } = prefix
  if (among !== operations || !areLongest || order.length === 0) return []
  const scope = key === undefined ? 'of the history' : 'of this object'
  const ends = neededOf(prefix)
    .slice(-TAIL_MAX)
    // The evidence named each operation without regard to the other values in the explanation.
    .map(operationNamer(specification))
    .map(({ text, process, invoked }) => `${text} by client ${process} (${position(invoked)})`)
  const omittedNote =
    silent === 0 ? '' : ` (without ${silent} that failed or ${silent === 1 ? 'has' : 'have'} no known result)`
  const count = `${order.length} of the ${operations - silent} operations ${scope}${omittedNote}`
  return [
    `The longest partial linearization has ${count}${ends.length === 0 ? '' : `, and ends with ${ends.join(', ')}`}.`,
  ]
}

const NOTES_MAX = 8

function notesOf({ annotations }: RecordedHistory, positions: readonly number[]): LaneNote[] {
  const [first, last] = [positions[0] ?? 0, positions.at(-1) ?? 0]
  const within = annotations.filter(({ position }) => position > first && position <= last)
  const notes = within.map(({ line, process, type, f, value }) => {
    const what = value === undefined || value === null ? '' : ` ${JSON.stringify(value)}`
    return { line, text: `${process} ${type === 'invoke' ? '' : `${type} `}${f}${what}` }
  })
  // Too many annotations would bury the operations.
  return notes.length > NOTES_MAX ? [] : notes
}

/**
 * Drops all timestamps unless they are monotonic: Faultline's format rejects decreasing times, and they do not define
 * the order here.
 */
function dropNonMonotonicTimes(history: History): History {
  const times = history.flatMap(({ time }) => (time === undefined ? [] : [time]))
  if (times.every((time, i) => i === 0 || time >= times[i - 1]!)) return history
  return history.map(({ time: _, ...event }) => event)
}
