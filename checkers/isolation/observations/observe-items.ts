/** Builds `Observations` from a history whose steps are all on single keys. */

import { HistoryError } from '../../history/index.js'
import { Candidates } from './candidates.js'
import { chainsOf, noChains } from './chains.js'
import { COMMITTED, type Columns, columnsOf } from './columns.js'
import { type ListContext, readLists } from './lists.js'
import { NEVER, NONE, type Observations, type TransactionHistory } from './observations.js'
import type { Reads } from './reads.js'
import { observedUnknown, readRegisters } from './registers.js'

/**
 * O(steps + list elements) if register values are unique.
 * @throws HistoryError for a step that is invalid for the history type, a duplicate append, or a list read that is not
 * a list; `position` is the transaction index
 */
export function observeItems(history: TransactionHistory): Observations {
  const columns = columnsOf(history)
  if (history.type === 'register') {
    const { reads, flaws } = readRegisters(columns)
    const { isCommitted, mayBeCommitted } = observedUnknown(columns, reads)
    return finish(columns, reads, flaws, isCommitted, mayBeCommitted)
  }
  const lists = readLists(columns)
  const { reads, flaws, isCommitted } = lists
  return finish(columns, reads, flaws, isCommitted, new Uint8Array(isCommitted.length), lists)
}

type FoundFlaws = { readonly all: Observations['flaws']; readonly counts: Observations['flawCounts'] }

function finish(
  columns: Columns,
  reads: Reads,
  flaws: FoundFlaws,
  isCommitted: Uint8Array,
  mayBeCommitted: Uint8Array,
  lists?: ListContext,
): Observations {
  const { history, keys } = columns
  const nodes = nodesOf(columns, isCommitted, mayBeCommitted)
  const order = orderOf(columns, nodes)
  const readColumns = readsOf(columns, reads, nodes)
  const writes = writesOf(columns, nodes.transactionOf)
  const chains = lists === undefined ? noChains(keys.values.length, reads.count) : chainsOf(lists, nodes)
  return {
    history,
    hasPredicates: reads.hasPredicates,
    ...nodes,
    ...order,
    keys: keys.values,
    ...readColumns,
    ...writes,
    ...chains,
    flaws: flaws.all,
    flawCounts: flaws.counts,
    observes: reads.observes,
  }
}

interface Nodes {
  readonly count: number
  readonly transactionOf: Int32Array
  readonly nodeOf: Int32Array
  readonly isOptional: Uint8Array
}

function nodesOf({ status }: Columns, isCommitted: Uint8Array, mayBeCommitted: Uint8Array): Nodes {
  const nodeOf = new Int32Array(status.length).fill(NONE)
  let count = 0
  for (let t = 0; t < status.length; t += 1) {
    if (status[t] !== COMMITTED && isCommitted[t] === 0 && mayBeCommitted[t] === 0) continue
    nodeOf[t] = count
    count += 1
  }
  const transactionOf = new Int32Array(count)
  const isOptional = new Uint8Array(count)
  for (let t = 0; t < status.length; t += 1) {
    const node = nodeOf[t]!
    if (node === NONE) continue
    transactionOf[node] = t
    isOptional[node] = status[t] !== COMMITTED && isCommitted[t] === 0 ? 1 : 0
  }
  return { count, transactionOf, nodeOf, isOptional }
}

function orderOf({ history, status }: Columns, { count, transactionOf }: Nodes) {
  const { transactions, realTime } = history
  const numbers = new Map<number, number>()
  const last: number[] = []
  const [session, sessionBefore] = [new Int32Array(count), new Int32Array(count)]
  const [invoked, completed] = [new Int32Array(realTime ? count : 0), new Int32Array(realTime ? count : 0)]
  for (let node = 0; node < count; node += 1) {
    const t = transactionOf[node]!
    const { session: name, invoked: from, completed: to } = transactions[t]!
    let number = numbers.get(name)
    if (number === undefined) {
      number = numbers.size
      numbers.set(name, number)
      last.push(NONE)
    }
    session[node] = number
    sessionBefore[node] = last[number]!
    last[number] = node
    if (!realTime) continue
    if (from === undefined) {
      throw new HistoryError({ position: t, expected: 'when the transaction began (`invoked`)', got: 'nothing' })
    }
    invoked[node] = from
    completed[node] = status[t] === COMMITTED && to !== undefined ? to : NEVER
  }
  return { sessions: numbers.size, session, sessionBefore, invoked, completed }
}

function readsOf(columns: Columns, reads: Reads, { count, transactionOf, nodeOf }: Nodes) {
  const [readStart, readKey, readWriter, readAccess] = [
    new Int32Array(count + 1),
    new Int32Array(reads.count),
    new Int32Array(reads.count),
    new Int32Array(reads.count),
  ]
  for (let node = 0; node < count; node += 1) {
    const t = transactionOf[node]!
    readStart[node] = reads.start[t]!
    readStart[node + 1] = reads.start[t + 1]!
  }
  const isOmitted = new Uint8Array(reads.count)
  for (let read = 0; read < reads.count; read += 1) {
    const step = reads.step[read]!
    const writer = reads.writer[read]!
    readKey[read] = columns.key[step]!
    readWriter[read] = writer < 0 ? writer : nodeOf[writer]!
    readAccess[read] = columns.at(step).access
    if (reads.hasPredicates && columns.access(step).isOmitted) isOmitted[read] = 1
  }
  const candidates = new Candidates()
  const lists = new Map<readonly number[], Int32Array>()
  for (const [read, writers] of reads.candidates) {
    const toNodes = () => Int32Array.from(writers, (writer) => (writer < 0 ? writer : nodeOf[writer]!))
    candidates.add(read, lists.getOrInsertComputed(writers, toNodes), nodeOf[columns.transaction[reads.step[read]!]!]!)
  }
  return { readStart, readKey, readWriter, readAccess, isOmitted, candidates }
}

function writesOf({ start, isFinal, key }: Columns, transactionOf: Int32Array) {
  const writeStart = new Int32Array(transactionOf.length + 1)
  let total = 0
  for (const [node, t] of transactionOf.entries()) {
    for (let step = start[t]!; step < start[t + 1]!; step += 1) total += isFinal[step]!
    writeStart[node + 1] = total
  }
  const [writeKey, writeAccess] = [new Int32Array(total), new Int32Array(total)]
  let next = 0
  for (const t of transactionOf) {
    for (let step = start[t]!; step < start[t + 1]!; step += 1) {
      if (isFinal[step] === 0) continue
      writeKey[next] = key[step]!
      writeAccess[next] = step - start[t]!
      next += 1
    }
  }
  return { writeStart, writeKey, writeAccess }
}
