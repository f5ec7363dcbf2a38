/** Edited copies, a correct one and a buggy one of each family (model-labelled), and one rename of each kind that fits both. */

export type Edit = readonly [from: string | RegExp, to: string]

export const KINDS = ['role', 'operation', 'message', 'timer', 'state field', 'configuration', 'property'] as const
export type Kind = (typeof KINDS)[number]

export interface Family {
  readonly name: string
  readonly config: string
  /** The property that the buggy copy violates in that configuration. */
  readonly property: string
  readonly correct: readonly Edit[]
  readonly buggy: readonly Edit[]
  /** The renames of the configuration and the property follow from the fields above. */
  readonly renames: Readonly<Partial<Record<Exclude<Kind, 'configuration' | 'property'>, Edit>>>
}

/** The sink inserts from a timer of its own, which must fire although the configuration has no timeouts. */
const insertsLater = (inserted: string): Edit[] => [
  ['const { role, next, send, complete }', 'const { role, next, send, setTimer, complete }'],
  [
    'return next(state.orders.includes(write.order) ? state : inserted, acknowledge(write))',
    "return next(state, setTimer({ type: 'flush', from: write.from, order: write.order, offset: write.offset }))",
  ],
  ['  invoke: {\n    expire:', `  timeout: { flush: (state, write) => next(${inserted}, acknowledge(write)) },\n$&`],
]
const INSERTED = "state.set('orders', state.orders.push(write.order))"

/** In the first three, the base violates the property too, so that only the comparison with it tells the two copies apart. */
export const FAMILIES: readonly Family[] = [
  {
    name: 'two-phase-commit',
    config: 'coordinator-lost',
    property: 'every participant that voted yes learns the decision',
    // A participant that votes no is not told of the abort.
    correct: [["'no') return decide(state, 'abort', nodes.participant", '$&.filter((id) => id !== from)']],
    // A prepared participant ignores an abort, and never asks.
    buggy: [
      ['state.decision ?? decision)),', "state.decision ?? (decision === 'abort' ? null : decision))),"],
      ["{ type: 'vote', vote }), setTimer('decision'))", "{ type: 'vote', vote }))"],
    ],
    renames: {
      role: [/\bparticipant(?=\d|\b)/g, 'voter'],
      operation: [/(?<=f: ')commit|commit(?=\(state)/g, 'submit'],
      message: [/(?<=')decide(?=')|decide(?=: \()/g, 'outcome'],
      timer: [/\bvotes(?='|: \()/g, 'deadline'],
      'state field': [/(?<=state\.|set\(')yes\b|\byes(?=: Set)/g, 'consenting'],
    },
  },
  {
    name: 'order-saga',
    config: 'as-written',
    property: 'no order is stuck',
    // A repeated request for a payment is answered again.
    correct: [
      [
        'if (state.payments.has(order)) return next(state)',
        "if (state.payments.get(order)?.status === 'failed') return refuse(state, order, amount, 'as before', context)\n$&",
      ],
    ],
    // A failed reservation is never refunded.
    buggy: [["'inventory.failed': refund,", "'inventory.failed': (state) => next(state),"]],
    renames: {
      role: [/\blogistics\b/g, 'shipping'],
      operation: [/\bplace(?='|: \()/g, 'submit'],
      message: [/payment\.completed/g, 'payment.taken'],
      timer: [/(?<=')deadline(?=')|deadline(?=: cancelAtDeadline)/g, 'expiry'],
      'state field': [/\bpayments\b/g, 'charges'],
    },
  },
  {
    name: 'multi-leader',
    config: 'one-writer-clock-back',
    property: 'no acknowledged write is lost silently',
    // A leader sends its changes in the opposite order.
    correct: [['leader.filter((id) => id !== self && id !== origin)', '$&.reverse()']],
    // A leader keeps its second write to itself.
    buggy: [['return replicate(taken,', 'return number === 2 ? { taken, sends: [] } : replicate(taken,']],
    renames: {
      role: [/(?<![-/])\bleader(?=\d|\b)/g, 'region'],
      operation: [/(?<=')write(?=')|\bwrite(?=: \(state|: \{ key)/g, 'put'],
      message: [/(?<=')change(?=')|\bchange(?=: \(state)/g, 'replicate'],
      'state field': [/\bwaiting\b/g, 'buffered'],
    },
  },
  {
    name: 'idempotent-sink',
    config: 'orders',
    property: 'nothing takes effect twice',
    correct: insertsLater(`state.orders.includes(write.order) ? state : ${INSERTED}`),
    buggy: insertsLater(INSERTED),
    renames: {
      role: [/(?<![-/])\bsink\b/g, 'warehouse'],
      operation: [/(?<=')report(?=')|\breport(?=: \(state)/g, 'recompute'],
      message: [/\bwritten\b/g, 'stored'],
      // The added timer takes the name that two other roles use.
      timer: [/\bflush\b/g, 'retry'],
      'state field': [/\bisDone\b/g, 'hasFinished'],
    },
  },
]
