/** Collects the reads of a register history, and their flaws. */

import { sameValue } from '../../history/index.js'
import { matchesRow } from '../../history/predicates.js'
import type { Access } from '../../history/transactions.js'
import { COMMITTED, type Columns, NO_STEP, UNKNOWN_END } from './columns.js'
import { type Flaw, type FlawName, Flaws } from './flaws.js'
import { AMBIGUOUS_WRITER } from './observations.js'
import { areCopiesOfRow, isRepeatedRow } from './predicate-reads.js'
import { Reads } from './reads.js'
import { explainsRead, Resolver, UNRESOLVED } from './resolver.js'

/** Returns the external reads of all committed transactions. O(steps). */
export function readRegisters(columns: Columns): { reads: Reads; flaws: Flaws } {
  const { start, status, key, isWrite, keys } = columns
  const flaws = new Flaws()
  const reads = new Reads(columns, flaws)
  const resolver = new Resolver(columns)
  const [ownIn, ownStep] = [new Int32Array(keys.values.length).fill(-1), new Int32Array(keys.values.length)]

  const addFlaw = (name: FlawName, refutes: Flaw['refutes'], read: number, other: number) => {
    const accesses =
      other === NO_STEP ? ([columns.at(read)] as const) : ([columns.at(read), columns.at(other)] as const)
    flaws.add({ name, refutes, key: keys.values[key[read]!]!, value: columns.value(read) ?? null, accesses })
  }
  const addExternal = (step: number, access: Access) => {
    const { value } = access
    if (value !== undefined) reads.compare(step, (before) => sameValue(columns.value(before)!, value))
    const found = resolver.resolve(step, access)
    if (found === AMBIGUOUS_WRITER) reads.add(step, AMBIGUOUS_WRITER, resolver.candidates)
    else if (found !== UNRESOLVED) reads.add(step, found)
    else {
      const { name, write } = resolver.diagnose(step, access)
      addFlaw(name, name === 'unwritten-read' ? 'read-uncommitted' : 'read-committed', step, write)
    }
  }

  for (let t = 0; t + 1 < start.length; t += 1) {
    reads.begin()
    if (status[t] !== COMMITTED) continue
    const { accesses } = columns.history.transactions[t]!
    for (let step = start[t]!; step < start[t + 1]!; step += 1) {
      const k = key[step]!
      if (isWrite[step] === 1) {
        ownIn[k] = t
        ownStep[k] = step
        continue
      }
      const at = step - start[t]!
      const access = accesses[at]!
      const { value, predicate, isOmitted } = access
      if (value === undefined && !isOmitted) continue
      reads.observes = true
      reads.hasPredicates ||= predicate !== undefined
      const isReturnedRow = predicate !== undefined && value !== undefined
      // The copies are not resolved to writers, because the query has no single version of their row.
      if (isReturnedRow && isRepeatedRow(accesses, at)) {
        if (!areCopiesOfRow(accesses[at - 1], access)) addFlaw('duplicate-rows', 'read-uncommitted', step, step + 1)
      } else if (isReturnedRow && !matchesRow(predicate, access.key, value))
        addFlaw('predicate-mismatch', 'read-uncommitted', step, NO_STEP)
      else if (ownIn[k] !== t) addExternal(step, access)
      else if (!explainsRead(columns.value(ownStep[k]!)!, access))
        addFlaw('internal', 'read-uncommitted', step, ownStep[k]!)
    }
  }
  return { reads, flaws }
}

export function observedUnknown(
  { status }: Columns,
  reads: Reads,
): { isCommitted: Uint8Array; mayBeCommitted: Uint8Array } {
  const [isCommitted, mayBeCommitted] = [new Uint8Array(status.length), new Uint8Array(status.length)]
  for (let read = 0; read < reads.count; read += 1) {
    const writer = reads.writer[read]!
    if (writer >= 0 && status[writer] === UNKNOWN_END) isCommitted[writer] = 1
  }
  for (const candidates of new Set(reads.candidates.values()))
    for (const writer of candidates) if (writer >= 0 && status[writer] === UNKNOWN_END) mayBeCommitted[writer] = 1
  return { isCommitted, mayBeCommitted }
}
