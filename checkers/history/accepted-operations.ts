/**
 * The operations that each built-in specification and checker accepts. The default check of a history, the message when
 * there is none, and the refusal of an operation by a counting checker all follow from this table.
 *
 * The readers need it, and they cannot import the checkers, which import them. `accepted-operations.test.ts` compares it
 * with the specifications and checkers themselves. Checkers of transactions have no row: they accept any operation name.
 */

export interface AcceptedOperations {
  /** `model` for a sequential specification, and `check` for a checker that needs none. */
  readonly option: 'model' | 'check'
  /** The values of that option which accept exactly these operations. */
  readonly names: readonly string[]
  readonly operations: readonly string[]
  /** A specification is inferred only for a history with one of these operations. */
  readonly inferredFrom: readonly string[]
}

function model(name: string, operations: readonly string[], inferredFrom = operations): AcceptedOperations {
  return { option: 'model', names: [name], operations, inferredFrom }
}

function checks(names: readonly string[], operations: readonly string[]): AcceptedOperations {
  return { option: 'check', names, operations, inferredFrom: [] }
}

/** These have two rows, because they take registers or lists, but not both in one history. */
export const SESSION_CHECKS: readonly string[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
  'session-guarantees',
]

/** The order matters: of several specifications that could be inferred, the first is taken. */
export const ACCEPTED_OPERATIONS: readonly AcceptedOperations[] = [
  model('register', ['read', 'write']),
  model('cas-register', ['read', 'write', 'cas']),
  model('multi-register', ['get', 'put', 'append', 'cas', 'txn'], []),
  model('kv', ['get', 'put', 'append', 'cas']),
  model('counter', ['add', 'read'], ['add']),
  model('set', ['add', 'remove', 'contains', 'read'], ['add', 'remove', 'contains']),
  model('queue', ['enqueue', 'dequeue', 'peek'], ['enqueue']),
  model('stack', ['push', 'pop', 'peek'], ['push']),
  model('priority-queue', ['insert', 'poll', 'peek'], ['insert']),
  model('mutex', ['acquire', 'release']),
  model('semaphore', ['acquire', 'release'], []),
  model('log', ['append', 'read'], ['append']),
  model('etcd', ['range', 'txn', 'leaseGrant', 'leaseRevoke', 'compact', 'defragment'], []),
  checks(SESSION_CHECKS, ['read', 'get', 'write', 'put']),
  checks(SESSION_CHECKS, ['read', 'get', 'append']),
  checks(['set', 'counter'], ['add', 'read']),
  checks(['set-full'], ['add', 'broadcast', 'read']),
  checks(['queue', 'total-queue'], ['enqueue', 'dequeue', 'drain']),
  checks(['pn-counter', 'g-counter'], ['add', 'read', 'final-read']),
  checks(['bank'], ['read', 'transfer']),
  checks(['unique-ids'], ['generate']),
  checks(
    ['at-most-once', 'at-least-once', 'exactly-once', 'ordered-delivery', 'no-gaps'],
    ['send', 'publish', 'enqueue', 'deliver', 'receive', 'dequeue', 'drain'],
  ),
  checks(['kafka'], ['send', 'poll', 'txn', 'assign', 'subscribe', 'crash', 'debug-topic-partitions']),
  checks(
    ['replicas-agree', 'no-lost-updates', 'no-resurrections'],
    ['add', 'remove', 'write', 'put', 'read', 'get', 'final-read'],
  ),
]

const rowsAccepting = (used: ReadonlySet<string>): readonly AcceptedOperations[] =>
  ACCEPTED_OPERATIONS.filter(({ operations }) => [...used].every((f) => operations.includes(f)))

/** The values of `--model` or of `--check` that accept all of these operations. */
export function namesAccepting(option: AcceptedOperations['option'], used: ReadonlySet<string>): readonly string[] {
  return [...new Set(rowsAccepting(used).flatMap((row) => (row.option === option ? row.names : [])))]
}

/** The specifications that may be inferred for a history with these operations, the preferred one first. */
export function inferableModels(used: ReadonlySet<string>): readonly string[] {
  return rowsAccepting(used).flatMap(({ names, inferredFrom }) => (inferredFrom.some((f) => used.has(f)) ? names : []))
}

/** The operations of a counting checker, or `undefined` if it takes transactions or validates operations itself. */
export function operationsOfCheck(name: string): readonly string[] | undefined {
  return ACCEPTED_OPERATIONS.find(({ option, names }) => option === 'check' && names.includes(name))?.operations
}
