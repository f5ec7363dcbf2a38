/**
 * The state fields that each shipped contract reads, directly or through an observer. A test compares this table with what the
 * properties read, and `npm run docs -- contracts` prints it in the manual.
 *
 * A field belongs here only if it holds something that a client or an operator could see, or shows that an error has occurred. A
 * property that reads any other field must be a lemma.
 */

/** Stands for `view.inFlight` in place of a field. */
export const IN_FLIGHT = 'the messages in flight'

export interface ContractFields {
  /** What the contract judges. Each entry is `role.field`. */
  readonly judged: readonly string[]
  /** What only its `sometimes` properties read. These are no lemmas, so that a variant which drops an error does not pass. */
  readonly errors?: readonly string[]
}

const of = (role: string, ...fields: string[]): string[] => fields.map((field) => `${role}.${field}`)

export const CONTRACT_FIELDS: Readonly<Record<string, ContractFields>> = {
  raft: { judged: of('server', 'commitIndex', 'currentTerm', 'log', 'matchIndex', 'role', 'votes') },
  'raft-combined': {
    judged: [
      ...of('server', 'commitIndex', 'compacted', 'currentTerm', 'database', 'hearsLeader', 'incarnation'),
      ...of('server', 'lastApplied', 'log', 'membership', 'role', 'transferee', 'votes'),
    ],
  },
  'quorum-store': { judged: ['replica.copies'] },
  'dynamo-store': { judged: of('node', 'hints', 'versions') },
  'cassandra-store': { judged: ['replica.cell'], errors: ['replica.unapplied', IN_FLIGHT] },
  'multi-leader': { judged: of('leader', 'applied', 'rows') },
  'change-feed': { judged: ['leader.rows'], errors: ['leader.errors'] },
  'crdt-state': { judged: ['replica.content'] },
  'crdt-operations': { judged: of('replica', 'content', 'delivered') },
  'crdt-delta': { judged: ['replica.content'] },
  'order-saga': {
    judged: [
      ...of('inventory', 'reservations', 'stock'),
      'logistics.deliveries',
      'notification.told',
      'order.orders',
      ...of('payment', 'payments', 'wallet'),
    ],
  },
  'orchestrated-saga': {
    judged: ['logistics.assignments', ...of('payment', 'charges', 'wallet'), 'restaurant.tickets'],
    errors: [IN_FLIGHT],
  },
  'two-phase-commit': { judged: ['coordinator.decision', ...of('participant', 'decision', 'vote')] },
  'xa-commit': {
    judged: ['coordinator.report', 'participant.status'],
    errors: ['coordinator.failedCalls', 'participant.failedCalls'],
  },
  'snapshot-isolation': { judged: ['database.versions', 'session.running'] },
  citus: { judged: of('worker', 'prepared', 'rows') },
  'idempotent-sink': {
    judged: [
      'consumer.isDone',
      ...of('run', 'isDone', 'op'),
      ...of('sink', 'dailyCount', 'orderCount', 'orders', 'writtenByRun'),
    ],
  },
  'upsert-sink': { judged: ['source.log', 'table.rows'], errors: ['table.errors'] },
  'stream-checkpoints': { judged: ['table.counts'], errors: ['coordinator.misses', 'table.errors'] },
}

export const TABLE_HEADING = '| protocol | its contract judges | and sees errors in |'

/** Names a role only once: "`payment.charges`, `wallet`; `restaurant.tickets`". */
function formatFields(fields: readonly string[]): string {
  const parts = fields.map((entry, i) => {
    const [role, field] = entry.split('.')
    if (fields[i - 1]?.startsWith(`${role}.`)) return `, \`${field}\``
    return `${i === 0 ? '' : '; '}${entry === IN_FLIGHT ? entry : `\`${entry}\``}`
  })
  return parts.join('')
}

export const contractFieldsTable = (): string =>
  [
    TABLE_HEADING,
    '|---|---|---|',
    ...Object.entries(CONTRACT_FIELDS).map(
      ([name, { judged, errors = [] }]) => `| \`${name}\` | ${formatFields(judged)} | ${formatFields(errors)} |`,
    ),
  ].join('\n')
