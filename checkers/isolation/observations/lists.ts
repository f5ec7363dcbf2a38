/** Resolves list reads to their writers and checks that transactions see their own appends. */
import { sameValue, type Value, valueKey } from '../../history/index.js'
import { ABORTED, COMMITTED, type Columns, NO_STEP, UNKNOWN_END } from './columns.js'
import { type Flaw, Flaws } from './flaws.js'
import { type LongestLists, listOf, longestLists, sharedPrefix, UNSEEN } from './longest.js'
import { INITIAL, NONE } from './observations.js'
import { Reads } from './reads.js'

export interface ListContext {
  readonly columns: Columns
  readonly longest: LongestLists
  readonly flaws: Flaws
  readonly reads: Reads
  /** 1 for an indeterminate transaction whose append was observed. */
  readonly isCommitted: Uint8Array
  /** Per step: the number of other transactions' elements in a list that is a prefix of the longest, or `NONE`. */
  readonly prefixLength: Int32Array
}

/** The external reads of all committed transactions. O(steps + elements). */
export function readLists(columns: Columns): ListContext {
  const { start, status, isWrite, key, keys, value } = columns
  const appendedIn = new Int32Array(keys.values.length).fill(-1)
  const flaws = new Flaws()
  const longest = longestLists(columns, flaws)
  const context = {
    columns,
    longest,
    flaws,
    reads: new Reads(columns, flaws),
    isCommitted: markObservedWriters(columns, longest),
    prefixLength: new Int32Array(key.length).fill(NONE),
  }
  for (let t = 0; t + 1 < start.length; t += 1) {
    context.reads.begin()
    if (status[t] !== COMMITTED) continue
    for (let step = start[t]!; step < start[t + 1]!; step += 1) if (isWrite[step] === 1) appendedIn[key[step]!] = t
    for (let step = start[t]!; step < start[t + 1]!; step += 1) {
      if (isWrite[step] === 1 || value(step) === undefined) continue
      context.reads.observes = true
      readList(context, step, t, appendedIn[key[step]!] === t)
    }
  }
  findDuplicates(context)
  return context
}

function markObservedWriters({ status, transaction }: Columns, { appends }: LongestLists): Uint8Array {
  const isCommitted = new Uint8Array(status.length)
  for (const append of appends)
    if (append !== NO_STEP && status[transaction[append]!] === UNKNOWN_END) isCommitted[transaction[append]!] = 1
  return isCommitted
}

/** @param appendsTo whether the transaction appends to the key, before or after the read */
function readList(context: ListContext, step: number, t: number, appendsTo: boolean): void {
  const { columns, longest, reads, isCommitted } = context
  const { key, transaction, status, isFinal } = columns
  const k = key[step]!
  const list = listOf(columns, step)
  const isPrefix = step === longest.step[k] || checkPrefix(context, step, list)
  const appendAt = (i: number) => (isPrefix ? longest.appends[longest.start[k]! + i]! : longest.appendOf(k, list[i]!))
  const hasOwnAppends = !appendsTo || checkOwnAppends(context, { step, list, isPrefix, appendAt })
  // These are checked in any case, because they may refute a weaker level than a flaw in the own appends does.
  if (isPrefix) flawsOfPrefix(context, step, list)
  else flawsOfOther(context, step, list, appendAt)
  if (!hasOwnAppends) return
  const foreign = list.length - (appendsTo ? ownAppends(columns, step, t) : 0)
  if (isPrefix) context.prefixLength[step] = foreign
  reads.compare(step, (before) => isSameForeign(columns, before, list, foreign))
  if (foreign === 0) {
    reads.add(step, INITIAL)
    return
  }
  const append = appendAt(foreign - 1)
  if (append === NO_STEP || status[transaction[append]!] === ABORTED) return
  const writer = transaction[append]!
  if (status[writer] === UNKNOWN_END) isCommitted[writer] = 1
  if (isFinal[append] === 1) reads.add(step, writer)
  else addFlaw(context, step, 'G1b', 'read-committed', list[foreign - 1]!, append)
}

/** Whether an earlier read of the same transaction and key saw the same external version. */
function isSameForeign(columns: Columns, before: number, list: readonly Value[], foreign: number): boolean {
  const earlier = listOf(columns, before)
  if (earlier.length - ownAppends(columns, before, columns.transaction[before]!) !== foreign) return false
  return foreign === 0 || sameValue(earlier[foreign - 1]!, list[foreign - 1]!)
}

/** Whether a list is a prefix of the longest one. Records a flaw if not. */
function checkPrefix({ columns, longest, flaws }: ListContext, step: number, list: readonly Value[]): boolean {
  const k = columns.key[step]!
  if (list.length === 0) return true
  const longestList = listOf(columns, longest.step[k]!)
  const shared = sharedPrefix(list, longestList)
  if (shared === list.length) return true
  longest.isContradicted[k] = 1
  // No abort can explain that two committed elements have the same place. `committed-lists.ts` finds the other such forks.
  const isCommittedFork = [list[shared]!, longestList[shared]!].every((element) => {
    const append = longest.appendOf(k, element)
    return append !== NO_STEP && columns.status[columns.transaction[append]!] === COMMITTED
  })
  flaws.add({
    name: 'incompatible-order',
    refutes: isCommittedFork ? 'read-uncommitted' : 'read-committed',
    key: columns.keys.values[k]!,
    value: list as Value,
    accesses: [columns.at(step), columns.at(longest.step[k]!)],
  })
  return false
}

function ownAppends({ start, isWrite, key }: Columns, step: number, t: number): number {
  let count = 0
  for (let before = step - 1; before >= start[t]!; before -= 1)
    if (isWrite[before] === 1 && key[before] === key[step]) count += 1
  return count
}

interface ListRead {
  readonly step: number
  readonly list: readonly Value[]
  readonly isPrefix: boolean
  /** Returns the step that appended element `i`, or `NO_STEP`. */
  appendAt(i: number): number
}

/**
 * Whether a list ends with the transaction's earlier appends, in order, and contains none of its appends elsewhere.
 * Records a flaw if not.
 */
function checkOwnAppends(context: ListContext, read: ListRead): boolean {
  const { step, list, appendAt } = read
  const { columns } = context
  const { start, isWrite, key, transaction } = columns
  const t = transaction[step]!
  let foreign = list.length
  for (let before = step - 1; before >= start[t]!; before -= 1) {
    if (isWrite[before] === 0 || key[before] !== key[step]) continue
    if (foreign === 0 || appendAt(foreign - 1) !== before) {
      addFlaw(context, step, 'internal', 'read-uncommitted', list as Value, before)
      return false
    }
    foreign -= 1
  }
  for (let own = start[t]!; own < start[t + 1]!; own += 1) {
    if (isWrite[own] === 0 || key[own] !== key[step] || !containsAppend(context, own, read, foreign)) continue
    if (own < step) addFlaw(context, step, 'internal', 'read-uncommitted', list as Value, own)
    else addFlaw(context, step, 'future-read', 'read-committed', columns.value(own)!, own)
    return false
  }
  return true
}

/** Whether an append is among the first `foreign` elements of a list. */
function containsAppend(
  { columns, longest }: ListContext,
  append: number,
  { list, isPrefix }: ListRead,
  foreign: number,
): boolean {
  if (isPrefix) return longest.position[append]! !== UNSEEN && longest.position[append]! < foreign
  const text = valueKey(columns.value(append)!)
  return list.slice(0, foreign).some((element) => valueKey(element) === text)
}

function flawsOfPrefix(context: ListContext, step: number, list: readonly Value[]): void {
  const { columns, longest } = context
  const k = columns.key[step]!
  const unwritten = longest.firstUnwritten[k]!
  if (unwritten < list.length) addFlaw(context, step, 'unwritten-read', 'read-uncommitted', list[unwritten]!)
  const aborted = longest.firstAborted[k]!
  if (aborted >= list.length) return
  addFlaw(context, step, 'G1a', 'read-committed', list[aborted]!, longest.appends[longest.start[k]! + aborted]!)
}

function flawsOfOther(
  context: ListContext,
  step: number,
  list: readonly Value[],
  appendAt: (i: number) => number,
): void {
  const { columns, isCommitted } = context
  const { status, transaction } = columns
  const appends = list.map((_, i) => appendAt(i))
  const unwritten = appends.indexOf(NO_STEP)
  if (unwritten >= 0) addFlaw(context, step, 'unwritten-read', 'read-uncommitted', list[unwritten]!)
  const aborted = appends.findIndex((append) => append !== NO_STEP && status[transaction[append]!] === ABORTED)
  if (aborted >= 0) addFlaw(context, step, 'G1a', 'read-committed', list[aborted]!, appends[aborted]!)
  for (const append of appends)
    if (append !== NO_STEP && status[transaction[append]!] === UNKNOWN_END) isCommitted[transaction[append]!] = 1
}

function findDuplicates(context: ListContext): void {
  const { columns, longest, flaws } = context
  const others = flaws.all.filter(({ name }) => name === 'incompatible-order').map(({ accesses }) => accesses[0])
  const steps = others.map(({ transaction, access }) => columns.start[transaction]! + access)
  for (const step of [...longest.step, ...steps]) {
    if (step === NO_STEP) continue
    const k = columns.key[step]!
    const list = listOf(columns, step)
    if (step === longest.step[k] && isDuplicateFree(longest, k)) continue
    const seen = new Set<string>()
    const duplicate = list.find((element) => {
      const text = valueKey(element)
      if (seen.has(text)) return true
      seen.add(text)
      return false
    })
    if (duplicate !== undefined) addFlaw(context, step, 'duplicate-elements', 'read-uncommitted', duplicate)
  }
}

/** Fast duplicate check: whether every element of the longest list is at its append's recorded index. */
function isDuplicateFree({ start, appends, position }: LongestLists, k: number): boolean {
  for (let i = start[k]!; i < start[k + 1]!; i += 1)
    if (appends[i] === NO_STEP || position[appends[i]!] !== i - start[k]!) return false
  return true
}

function addFlaw(
  { columns, flaws }: ListContext,
  step: number,
  name: Flaw['name'],
  refutes: Flaw['refutes'],
  value: Value,
  ...others: readonly number[]
): void {
  const key = columns.keys.values[columns.key[step]!]!
  flaws.add({ name, refutes, key, value, accesses: [columns.at(step), ...others.map((other) => columns.at(other))] })
}
