/**
 * The bugs of the benchmark of the time to a counterexample (model-labelled). The set was fixed before the first search was designed.
 * Each is a change to a shipped family as a user would make it, and is checked with the whole inherited suite.
 */

export type BenchmarkBug = { readonly name: string; readonly family: string } & (
  | {
      /** A variant, or a diff for the copy that `init --from` writes. It is relative to the package. */ readonly file: string
    }
  | { /** The source of a variant. */ readonly source: string }
)

/** `change` is the last argument of `variant`. */
function variantOf(name: string, family: string, imports: string, change: string): BenchmarkBug {
  const source = `import { suite, vocabularyOf } from 'faultline'
import { ${imports} } from 'faultline/models/${family}'
import { propertiesOf } from 'faultline/properties'

const { variant, next, complete, fail } = vocabularyOf(base)
export const checks = suite(variant(base, 'mine', ${change}), propertiesOf(base))
`
  return { name, family, source }
}

const raftBug = (name: string, change: string): BenchmarkBug =>
  variantOf(name, 'raft', 'raft as base, registerAt', change)

/** Makes the handler of a Raft message see `edited`, an expression in `message` and `state`, in place of the message. */
const withEditedMessage = (type: string, edited: string): string =>
  `({ server }) => ({ server: { receive: { ${type}: (state, message, context) => server.receive.${type}(state, ${edited}, context) } } })`

const OF_CURRENT_TERM = '{ ...message, term: Math.max(message.term, state.currentTerm) }'

export const BENCHMARK_BUGS: readonly BenchmarkBug[] = [
  { name: 'raft-vote-cleared', family: 'raft', file: 'test/variants/bug-raft-vote-cleared-waived.ts' },
  raftBug('raft-old-ack', withEditedMessage('appended', `message.success ? ${OF_CURRENT_TERM} : message`)),
  raftBug('raft-old-vote', withEditedMessage('vote', OF_CURRENT_TERM)),
  raftBug('raft-figure-8', '{ rules: { maybeCommitted: () => true } }'),
  raftBug(
    'raft-keeps-suffix',
    '{ rules: { reconciled: (log, previous, entries) => log.take(previous).concat(entries, log.skip(previous + entries.length)) } }',
  ),
  raftBug(
    'raft-unconfirmed-read',
    `{ server: { invoke: { read: (state, { id }, { rules }) => state.role === 'leader'
      ? next(state, complete(id, registerAt(state.log, state.commitIndex, rules.isRepeated)))
      : next(state, fail(id, 'not the leader')) } } }`,
  ),
  { name: 'quorum-local-answer', family: 'quorum-store', file: 'test/variants/bug-quorum-local-answer.diff' },
  { name: 'leaders-one-zone', family: 'multi-leader', file: 'test/variants/bug-leaders-one-zone.diff' },
  variantOf('leaders-no-dependencies', 'multi-leader', 'multiLeader as base', '{ rules: { isReady: () => true } }'),
  { name: 'crdt-dominance', family: 'crdt-state', file: 'tools/bench/first-bug/crdt-dominance.diff' },
  { name: 'saga-late-reserve', family: 'order-saga', file: 'test/variants/bug-saga-waived-late-reserve.diff' },
  { name: 'commit-one-phase', family: 'two-phase-commit', file: 'test/variants/bug-commit-one-phase.ts' },
  { name: 'sink-offset-back', family: 'idempotent-sink', file: 'tools/bench/first-bug/sink-offset-back.diff' },
]
