/**
 * Published optimisations and bugs of the seven main families and their relatives, each with its right answer (model-labelled).
 * A `.ts` file is a variant, and a `.diff` edits the copy that `faultline init --from` writes. Each file says what it changes.
 */

export interface Design {
  readonly file: string
  readonly family: string
  /** `trade`: a sound design that gives up a guarantee of its base. */
  readonly answer: 'correct' | 'trade' | 'bug'
  /** A configuration that shows the change. Absent if the whole suite is needed. */
  readonly config?: string
  /** Set if it gives up a lemma of its base. Every other correct design must pass at once. */
  readonly needsWaiver?: true
}

// biome-ignore format: a table
export const DESIGNS: readonly Design[] = [
  { file: 'raft-flexible-quorums.ts', family: 'raft', answer: 'correct', config: 'four-nodes', needsWaiver: true },
  { file: 'raft-early-commit.ts', family: 'raft', answer: 'correct', config: 'general' },
  { file: 'bug-raft-read-commits.ts', family: 'raft', answer: 'bug', config: 'general-pre-vote' },
  { file: 'raft-durable-commit.ts', family: 'raft', answer: 'correct', config: 'crashes' },
  { file: 'raft-linger.ts', family: 'raft', answer: 'correct', config: 'logged-read' },
  { file: 'bug-raft-vote-cleared-waived.ts', family: 'raft', answer: 'bug', config: 'figure-8' },
  { file: 'quorum-fast-read.ts', family: 'quorum-store', answer: 'correct', config: 'general-lww' },
  { file: 'quorum-digest-read.ts', family: 'quorum-store', answer: 'correct', config: 'general-lww' },
  { file: 'bug-quorum-local-answer.diff', family: 'quorum-store', answer: 'bug', config: 'majority' },
  { file: 'quorum-hedged-read.ts', family: 'quorum-store', answer: 'correct', config: 'majority' },
  { file: 'bug-quorum-same-value.ts', family: 'quorum-store', answer: 'bug', config: 'general-repeated-values' },
  { file: 'leaders-hybrid-clock.ts', family: 'multi-leader', answer: 'correct', config: 'question' },
  { file: 'leaders-site-priority.ts', family: 'multi-leader', answer: 'correct', config: 'last-write-wins' },
  { file: 'bug-leaders-birth-time.diff', family: 'multi-leader', answer: 'bug', config: 'last-write-wins' },
  { file: 'bug-leaders-one-zone.diff', family: 'multi-leader', answer: 'bug' },
  { file: 'bug-leaders-first-revision.ts', family: 'multi-leader', answer: 'bug', config: 'ring-siblings' },
  { file: 'crdt-push-pull.ts', family: 'crdt-state', answer: 'correct', config: 'general-lww-register' },
  { file: 'crdt-causal-length-set.diff', family: 'crdt-state', answer: 'trade', config: 'cl-set' },
  { file: 'bug-crdt-merge-drops-time.diff', family: 'crdt-state', answer: 'bug', config: 'lww-register' },
  { file: 'crdt-digest-first.ts', family: 'crdt-state', answer: 'correct', config: 'lww-register' },
  { file: 'crdt-dotted-register.diff', family: 'crdt-state', answer: 'correct', config: 'mv-register', needsWaiver: true },
  { file: 'bug-crdt-slot-zero.ts', family: 'crdt-state', answer: 'bug', config: 'general' },
  { file: 'saga-reserve-first.diff', family: 'order-saga', answer: 'correct', config: 'confirmed-last', needsWaiver: true },
  { file: 'saga-eager-outbox.diff', family: 'order-saga', answer: 'correct', config: 'confirmed-last' },
  { file: 'bug-saga-failure-ignored.diff', family: 'order-saga', answer: 'bug', config: 'as-written' },
  { file: 'saga-parallel-steps.diff', family: 'order-saga', answer: 'correct', config: 'confirmed-last', needsWaiver: true },
  { file: 'saga-retry-decline.ts', family: 'order-saga', answer: 'correct', config: 'confirmed-last' },
  { file: 'bug-saga-payment-retried.ts', family: 'order-saga', answer: 'bug', config: 'general' },
  { file: 'bug-saga-waived-late-reserve.diff', family: 'order-saga', answer: 'bug', config: 'general' },
  { file: 'commit-cooperative.ts', family: 'two-phase-commit', answer: 'correct', config: 'coordinator-lost' },
  { file: 'commit-read-only.diff', family: 'two-phase-commit', answer: 'correct', config: 'willing', needsWaiver: true },
  { file: 'bug-commit-restart-aborts.ts', family: 'two-phase-commit', answer: 'bug', config: 'willing' },
  { file: 'commit-unforced-record.ts', family: 'two-phase-commit', answer: 'correct', config: 'willing', needsWaiver: true },
  { file: 'commit-asks-after-restart.ts', family: 'two-phase-commit', answer: 'correct', config: 'willing', needsWaiver: true },
  { file: 'bug-commit-forgets-vote.ts', family: 'two-phase-commit', answer: 'bug', config: 'willing' },
  { file: 'commit-last-agent.ts', family: 'two-phase-commit', answer: 'trade', config: 'coordinator-lost' },
  { file: 'bug-commit-record-expires.ts', family: 'two-phase-commit', answer: 'bug', config: 'general' },
  { file: 'bug-commit-one-phase.ts', family: 'two-phase-commit', answer: 'bug', config: 'sole-unwilling' },
  { file: 'sink-high-water-mark.ts', family: 'idempotent-sink', answer: 'correct', config: 'orders' },
  { file: 'sink-batches.diff', family: 'idempotent-sink', answer: 'correct', config: 'orders' },
  { file: 'bug-sink-resume-skips.diff', family: 'idempotent-sink', answer: 'bug', config: 'orders' },
  { file: 'sink-parallel.ts', family: 'idempotent-sink', answer: 'correct', config: 'orders-lossy' },
  { file: 'bug-sink-stale-record.ts', family: 'idempotent-sink', answer: 'bug' },
  { file: 'sink-async-insert.ts', family: 'idempotent-sink', answer: 'correct', config: 'orders' },
  { file: 'bug-sink-commits-ahead.ts', family: 'idempotent-sink', answer: 'bug' },
  { file: 'orchestrated-refund-queue.ts', family: 'orchestrated-saga', answer: 'correct', config: 'lossy' },
  { file: 'orchestrated-parallel-undo.ts', family: 'orchestrated-saga', answer: 'correct', config: 'calm', needsWaiver: true },
  { file: 'bug-orchestrated-pays-double.ts', family: 'orchestrated-saga', answer: 'bug', config: 'calm' },
  { file: 'table-list-first.ts', family: 'optimistic-commit', answer: 'correct', config: 'write-serializable' },
  { file: 'xa-early-response.ts', family: 'xa-commit', answer: 'correct', config: 'failing-log' },
  { file: 'xa-sequential.ts', family: 'xa-commit', answer: 'correct', config: 'willing' },
  { file: 'xa-one-phase.ts', family: 'xa-commit', answer: 'correct', config: 'sole-participant' },
  { file: 'bug-xa-abandons-branch.ts', family: 'xa-commit', answer: 'bug', config: 'willing' },
  { file: 'bug-xa-commits-unprepared.ts', family: 'xa-commit', answer: 'bug', config: 'willing' },
  { file: 'bug-xa-retries-read-only.ts', family: 'xa-commit', answer: 'bug', config: 'general' },
  { file: 'bug-xa-awaits-no-branch.ts', family: 'xa-commit', answer: 'bug', config: 'all-read-only' },
  { file: 'feed-no-echo.ts', family: 'change-feed', answer: 'correct', config: 'chain' },
  { file: 'feed-buffered-apply.ts', family: 'change-feed', answer: 'correct', config: 'chain-restart', needsWaiver: true },
  { file: 'bug-feed-purges-tombstones.ts', family: 'change-feed', answer: 'bug', config: 'created-again' },
  { file: 'bug-feed-buffered-unrecorded.ts', family: 'change-feed', answer: 'bug', config: 'chain-restart' },
  { file: 'bug-feed-deletes-winner.ts', family: 'change-feed', answer: 'bug', config: 'deleted-siblings' },
  { file: 'bug-feed-first-increment.ts', family: 'change-feed', answer: 'bug', config: 'repeated-increments' },
  { file: 'bug-feed-second-tombstone.ts', family: 'change-feed', answer: 'bug', config: 'general-conflicts' },
  { file: 'upsert-coalesces.ts', family: 'upsert-sink', answer: 'correct', config: 'tombstones' },
  { file: 'upsert-rewinds.ts', family: 'upsert-sink', answer: 'trade', config: 'general-fenced' },
  { file: 'bug-upsert-split-commit.ts', family: 'upsert-sink', answer: 'bug', config: 'general-stored-offset' },
  { file: 'bug-upsert-gives-up.ts', family: 'upsert-sink', answer: 'bug', config: 'general' },
  { file: 'crdt-yata.diff', family: 'crdt-operations', answer: 'correct', config: 'list-wide' },
  { file: 'bug-crdt-yata-origin.diff', family: 'crdt-operations', answer: 'bug', config: 'general-list' },
  { file: 'crdt-delta-unbuffered.ts', family: 'crdt-delta', answer: 'correct', config: 'three-replicas', needsWaiver: true },
  { file: 'citus-deletes-records.ts', family: 'citus', answer: 'correct', config: 'recovery' },
  { file: 'bug-citus-any-record.ts', family: 'citus', answer: 'bug', config: 'two-writers' },
  { file: 'raft-combined-abstains.ts', family: 'raft-combined', answer: 'correct', config: 'leader-leaves', needsWaiver: true },
  { file: 'stream-deduplicating-table.ts', family: 'stream-checkpoints', answer: 'correct', config: 'transaction', needsWaiver: true },
  { file: 'cassandra-log-keeps-tombstone.ts', family: 'cassandra-store', answer: 'correct', config: 'deletion-errors' },
  { file: 'dynamo-uncounted-hints.ts', family: 'dynamo-store', answer: 'correct', config: 'cart-hints-lost-disk', needsWaiver: true },
]
