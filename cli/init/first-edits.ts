/** For the copies of the main models, a one-line change that their quick check refutes. */

export interface FirstEdit {
  readonly file: string
  /** The mistake, as an instruction. */
  readonly mistake: string
  /** Occurs once in the file. */
  readonly from: string
  readonly to: string
}

export const FIRST_EDITS: Readonly<Record<string, FirstEdit>> = {
  raft: {
    file: 'models/raft/core/election.ts',
    mistake: 'let a server forget whom it voted for',
    from: "const voter = granted ? current.set('votedFor', from) : current",
    to: 'const voter = current',
  },
  'quorum-store': {
    file: 'models/quorum-store/model.ts',
    mistake: 'acknowledge a write one replica too early',
    from: 'if (task.stored.size < rules.writeQuorum(config))',
    to: 'if (task.stored.size < rules.writeQuorum(config) - 1)',
  },
  'multi-leader': {
    file: 'models/multi-leader/model.ts',
    mistake: 'let a leader apply the changes of only the first leader',
    from: 'isForeign: ({ by }, self) => by !== self,',
    to: "isForeign: ({ by }, self) => by !== self && by === 'leader1',",
  },
  'crdt-state': {
    file: 'models/crdts/types/g-counter.ts',
    mistake: 'merge two counts by adding them',
    from: 'Math.max(one, other)',
    to: 'one + other',
  },
  'order-saga': {
    file: 'models/order-saga/payment.ts',
    mistake: 'refund a payment that was already refunded',
    from: "return payment?.status === 'charged'",
    to: "return payment && payment.status !== 'failed'",
  },
  'two-phase-commit': {
    file: 'models/two-phase-commit/model.ts',
    mistake: 'commit without the last vote',
    from: 'return yes.size === nodes.participant.length',
    to: 'return yes.size >= nodes.participant.length - 1',
  },
  'xa-commit': {
    file: 'models/xa-commit/coordinator.ts',
    mistake: 'commit after an error of the log without reading it again',
    from: "announce(state, state.log?.decision ?? 'abort')",
    to: "announce(state, 'commit')",
  },
  'idempotent-sink': {
    file: 'models/idempotent-sink/sink.ts',
    mistake: 'count a record again when it is retried',
    from: 'const isNext = write.offset === state.dailyOffset',
    to: 'const isNext = write.offset <= state.dailyOffset',
  },
}
