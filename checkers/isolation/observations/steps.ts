/** Looks up the steps of a node. */
import { sameValue } from '../../history/index.js'
import type { AccessAt } from './flaws.js'
import type { Observations, TransactionHistory } from './observations.js'

/** Returns a node's last write to a key. The node must write the key. */
export function finalWrite(seen: Observations, node: number, key: number): AccessAt {
  const write = writtenBy(seen, node).indexOf(key)
  return { transaction: seen.transactionOf[node]!, access: seen.writeAccess[seen.writeStart[node]! + write]! }
}

/** Returns the last write of a write's transaction to the same key. The history may be sparse, as that of evidence is. */
export function finalWriteAfter({ transactions }: TransactionHistory, { transaction, access }: AccessAt): AccessAt {
  const { accesses } = transactions[transaction]!
  const { key } = accesses[access]!
  const last = accesses.findLastIndex((each) => each !== undefined && each.type !== 'read' && sameValue(each.key, key))
  return { transaction, access: last }
}

/** @param read index into `readWriter` */
export function readAt({ transactionOf, readAccess }: Observations, node: number, read: number): AccessAt {
  return { transaction: transactionOf[node]!, access: readAccess[read]! }
}

/**
 * Visits the nodes that a read has read from: the writer of a register's version, or the writer of every element of a
 * list, from the last element to the first. O(writers visited).
 * @param isTooEarly ends the walk through a list, for a caller to whom this writer and all before it do not matter
 */
export function forEachWriterRead(
  { readKey, readWriter, readChainEnd, chainStart, chain }: Observations,
  read: number,
  visit: (writer: number) => void,
  isTooEarly?: (writer: number) => boolean,
): void {
  const last = readWriter[read]!
  if (last < 0) return
  visit(last)
  const first = chainStart[readKey[read]!]!
  for (let at = readChainEnd[read]! - 1; at >= first && !isTooEarly?.(chain[at]!); at -= 1)
    if (chain[at] !== last) visit(chain[at]!)
}

/** Returns the field that marks an edge of this read as a predicate dependency, if it is one. */
export function predicateMark({ history }: Observations, { transaction, access }: AccessAt): { predicate?: true } {
  return history.transactions[transaction]!.accesses[access]!.isOmitted ? { predicate: true } : {}
}

/** Whether the longest read of a key gives each of its writers one place, so that their order is transitive. No read of a register does. */
export const showsWriterOrder = ({ history, hasSplitWriter }: Observations, key: number): boolean =>
  history.type === 'list-append' && hasSplitWriter[key] === 0

export function writtenBy({ writeStart, writeKey }: Observations, node: number): Int32Array {
  return writeKey.subarray(writeStart[node], writeStart[node + 1])
}
