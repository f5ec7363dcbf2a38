/** Queries on the clients' operations that several suites share. */
import { type History, pairOperations } from '../../checkers/history/index.js'
import type { NodeId } from '../../kernel/index.js'
import type { Past } from '../kinds/past.js'
import { derivedFromHistory } from './derived.js'

interface HasHistory {
  readonly history: History
}

/** The number of operations that have neither completed nor timed out. */
export const countPending = ({ history }: HasHistory): number =>
  history.filter(({ type }) => type === 'invoke').length - history.filter(({ type }) => type !== 'invoke').length

type HistoryEvent = History[number]

interface Span extends Pick<HistoryEvent, 'f' | 'process'> {
  readonly key: HistoryEvent['key'] | undefined
  /** The result of a completed read, and otherwise the argument. */
  readonly value: HistoryEvent['value'] | undefined
  readonly begin: number
  readonly end: number
  readonly isOk: boolean
}

const spansOf = derivedFromHistory((history): readonly Span[] => {
  const events = [...history]
  const spans: Span[] = []
  for (const [begin, invocation] of events.entries()) {
    if (invocation.type !== 'invoke') continue
    const { f, process, key, value } = invocation
    let next = begin + 1
    while (next < events.length && events[next]!.process !== process) next++
    const isOk = events[next]?.type === 'ok'
    const end = isOk ? next : Number.POSITIVE_INFINITY
    spans.push({ f, process, key, begin, end, isOk, value: f === 'read' && isOk ? events[next]!.value : value })
  }
  return spans
})

/** Operations with their start and end positions. `end` is infinite for indeterminate ones. */
export const operationSpans = ({ history }: HasHistory): Span[] => [...spansOf(history)]

/**
 * The id of the operation that was invoked at this position, such as `client2#3`. A client whose operation is indeterminate goes on
 * as a new process, so the result for its later operations is the id of none.
 */
export function operationIdAt(history: History, begin: number): string {
  const { process } = history[begin]!
  const invoked = history.filter((event, i) => i <= begin && event.process === process && event.type === 'invoke')
  return `client${Number(process) + 1}#${invoked.length}`
}

interface Replicated extends HasHistory {
  readonly ids: { readonly replica: readonly NodeId[] }
  isUp(node: NodeId): boolean
}

/** One sentence per pending operation of a quiescent state. `quorumOf` gives the number of replicas that it needs. */
export function explainBlocked<View extends Replicated>(
  view: View,
  { naming }: Past<View>,
  quorumOf: (f: string) => number,
): string[] {
  const up = view.ids.replica.filter((id) => view.isUp(id)).length
  return pairOperations(view.history)
    .filter(({ completed }) => completed === undefined)
    .map(({ process, f }) => {
      const quorum = quorumOf(f)
      const cause = up < quorum ? `and ${up} ${up === 1 ? 'is' : 'are'} up` : 'and a response never arrives'
      return `${naming.process(process)}'s ${f} blocks forever: it needs ${quorum} replicas, ${cause}.`
    })
}
