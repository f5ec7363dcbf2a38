/**
 * Final replica states of a quiescent history.
 *
 * Updates are `add` and `remove` for sets, which are read as lists, or `write` (`put`) for registers. Reads are `read`
 * (`get`) or `final-read`. Each key is a separate object. A successful read is final if it began after the last event
 * of any update in the history. If some reads are marked final, only those qualify. The last final read per object and
 * replica (node, or else process) is used. The recorder must wait for convergence before the final reads.
 *
 * An indeterminate update may take effect at any time, even between two final reads.
 */

import { Numbering } from '../../kernel/base/integers/index.js'
import { type History, HistoryError, type Operation, showValue, type Value } from '../history/index.js'
import { isMarkedFinal, listRead } from '../tally/index.js'

const [SET_UPDATES, REGISTER_UPDATES, READS] = [
  ['add', 'remove'],
  ['write', 'put'],
  ['read', 'get', 'final-read'],
]

/** `values` means that the history has no updates from which to infer the type. */
export type ObjectKind = 'set' | 'register' | 'values'

/** Classification shared by all objects of a history. */
interface FinalReadRules {
  readonly kind: ObjectKind
  isFinal(operation: Operation): boolean
  /** Returns the node that served a read, or else its client. */
  replicaOf(operation: Operation): string
}

export const isReplicaRead = ({ f }: Operation): boolean => READS!.includes(f)
export const isCertain = ({ status }: Operation): boolean => status === 'ok'
export const mayHaveHappened = ({ status }: Operation): boolean => status !== 'fail'

/** @throws HistoryError when both sets and registers are updated */
export function findFinalReadRules(operations: readonly Operation[], history: History): FinalReadRules {
  const updates = operations.filter((operation) => !isReplicaRead(operation))
  const kind = kindOf(updates)
  let last = -1
  for (const { completed, invoked } of updates) last = Math.max(last, completed ?? invoked)
  const hasMarkedReads = operations.some((operation) => isReplicaRead(operation) && isMarkedFinal(operation, history))
  return {
    kind,
    isFinal: (operation) =>
      isReplicaRead(operation) &&
      isCertain(operation) &&
      operation.invoked > last &&
      (!hasMarkedReads || isMarkedFinal(operation, history)),
    replicaOf: ({ process, invoked, completed }) =>
      history[completed!]!.node ?? history[invoked]!.node ?? `client ${process}`,
  }
}

function kindOf(updates: readonly Operation[]): ObjectKind {
  const isSet = ({ f }: Operation) => SET_UPDATES!.includes(f)
  const first = updates[0]
  if (first === undefined) return 'values'
  const other = updates.find((update) => isSet(update) !== isSet(first))
  if (other === undefined) return isSet(first) ? 'set' : 'register'
  throw new HistoryError({
    position: other.invoked,
    related: first.invoked,
    expected: `only ${(isSet(first) ? SET_UPDATES : REGISTER_UPDATES)!.join(' and ')}, as before`,
    got: other.f,
    hint: 'check sets and registers in separate histories',
  })
}

export interface FinalRead {
  readonly replica: string
  readonly operation: Operation
  /** Ids of the set's elements, or of the register's value. */
  readonly valueIds: ReadonlySet<number>
}

export interface FinalValues {
  readonly values: Numbering
  readonly reads: readonly FinalRead[]
  readonly updates: readonly Operation[]
}

export function collectFinalValues(
  operations: readonly Operation[],
  { kind, isFinal, replicaOf }: FinalReadRules,
): FinalValues {
  const values = new Numbering()
  const last = new Map<string, Operation>()
  for (const operation of operations) {
    if (!isFinal(operation)) continue
    const replica = replicaOf(operation)
    const before = last.get(replica)
    if (before === undefined || before.completed! < operation.completed!) last.set(replica, operation)
  }
  const reads = [...last].map(([replica, operation]): FinalRead => {
    const held = kind === 'set' ? (listRead(operation) ?? []) : [operation.output!]
    return { replica, operation, valueIds: new Set(held.map((value) => values.of(value))) }
  })
  return { values, reads, updates: operations.filter((operation) => !isReplicaRead(operation)) }
}

export const exampleText = (value: Value | undefined): string => showValue(value ?? null)
