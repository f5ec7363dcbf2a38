/** Queries on the clients' operations that several suites share. */
import { type History, pairOperations } from '../../checkers/history/index.js'
import type { NodeId } from '../../kernel/index.js'
import type { Past } from '../kinds/past.js'

interface HasHistory {
  readonly history: History
}

/** The number of operations that have neither completed nor timed out. */
export const countPending = ({ history }: HasHistory): number =>
  history.filter(({ type }) => type === 'invoke').length - history.filter(({ type }) => type !== 'invoke').length

/** Operations with their start and end positions. `end` is infinite for indeterminate ones. */
export const operationSpans = ({ history }: HasHistory) =>
  history.flatMap(({ type, f, key, process, value }, begin) => {
    if (type !== 'invoke') return []
    const after = history.findIndex((event, i) => i > begin && event.process === process)
    const isOk = after >= 0 && history[after]!.type === 'ok'
    const end = isOk ? after : Number.POSITIVE_INFINITY
    return [{ f, process, key, begin, end, isOk, value: f === 'read' && isOk ? history[after]!.value : value }]
  })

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
