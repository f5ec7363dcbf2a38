/**
 * Published optimisations and bugs of the seven main families, each with its right answer (model-labelled). A `.ts` file
 * is a variant, and a `.diff` edits the copy that `faultline init --from` writes. Each file says what it changes.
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
  { file: 'quorum-fast-read.ts', family: 'quorum-store', answer: 'correct', config: 'general-lww' },
  { file: 'quorum-digest-read.ts', family: 'quorum-store', answer: 'correct', config: 'general-lww' },
  { file: 'bug-quorum-local-answer.diff', family: 'quorum-store', answer: 'bug', config: 'majority' },
  { file: 'leaders-hybrid-clock.ts', family: 'multi-leader', answer: 'correct', config: 'question' },
  { file: 'leaders-site-priority.ts', family: 'multi-leader', answer: 'trade', config: 'last-write-wins' },
  { file: 'bug-leaders-birth-time.diff', family: 'multi-leader', answer: 'bug', config: 'last-write-wins' },
  { file: 'bug-leaders-one-zone.diff', family: 'multi-leader', answer: 'bug' },
  { file: 'crdt-push-pull.ts', family: 'crdt-state', answer: 'correct', config: 'general-lww-register' },
  { file: 'crdt-causal-length-set.diff', family: 'crdt-state', answer: 'trade', config: 'cl-set' },
  { file: 'bug-crdt-merge-drops-time.diff', family: 'crdt-state', answer: 'bug', config: 'lww-register' },
  { file: 'saga-reserve-first.diff', family: 'order-saga', answer: 'correct', config: 'confirmed-last', needsWaiver: true },
  { file: 'saga-eager-outbox.diff', family: 'order-saga', answer: 'correct', config: 'confirmed-last' },
  { file: 'bug-saga-failure-ignored.diff', family: 'order-saga', answer: 'bug', config: 'as-written' },
  { file: 'commit-cooperative.ts', family: 'two-phase-commit', answer: 'correct', config: 'coordinator-lost' },
  { file: 'commit-read-only.diff', family: 'two-phase-commit', answer: 'correct', config: 'willing', needsWaiver: true },
  { file: 'bug-commit-restart-aborts.ts', family: 'two-phase-commit', answer: 'bug', config: 'willing' },
  { file: 'sink-high-water-mark.ts', family: 'idempotent-sink', answer: 'correct', config: 'orders' },
  { file: 'sink-batches.diff', family: 'idempotent-sink', answer: 'correct', config: 'orders' },
  { file: 'bug-sink-resume-skips.diff', family: 'idempotent-sink', answer: 'bug', config: 'orders' },
]
