/** Finds the possible writers of a register read. */

import { initialOf } from '../../../kernel/base/index.js'
import { UNKNOWN } from '../../../kernel/base/integers/index.js'
import { sameValue, type Value } from '../../history/index.js'
import { matchesRow, type RowPredicate } from '../../history/predicates.js'
import type { Access } from '../../history/transactions.js'
import { ABORTED, type Columns, NO_STEP } from './columns.js'
import type { FlawName } from './flaws.js'
import { AMBIGUOUS_WRITER, INITIAL } from './observations.js'
import { isUnrecorded } from './placeholders.js'

export const UNRESOLVED = -3

/** Whether a read may have seen a version with this value. */
export function explainsRead(version: Value, { key, value, predicate, isOmitted }: Access): boolean {
  if (isOmitted) return !matchesRow(predicate!, key, version) && !isUnrecorded(version)
  return value !== undefined && sameValue(version, value)
}

/** Linked lists of write steps, newest first. */
class WriteLists {
  readonly last: Int32Array
  readonly before: Int32Array

  constructor({ isWrite }: Columns, listOf: Int32Array, lists: number) {
    this.last = new Int32Array(lists).fill(NO_STEP)
    this.before = new Int32Array(isWrite.length)
    for (let step = 0; step < isWrite.length; step += 1) {
      if (isWrite[step] === 0) continue
      this.before[step] = this.last[listOf[step]!]!
      this.last[listOf[step]!] = step
    }
  }

  /** Returns a list's steps, ascending. */
  of(list: number): number[] {
    const steps: number[] = []
    for (let step = this.last[list] ?? NO_STEP; step !== NO_STEP; step = this.before[step]!) steps.push(step)
    return steps.reverse()
  }
}

export class Resolver {
  /** After `AMBIGUOUS_WRITER`: transactions, ascending, `INITIAL` first. It may include the reader. */
  candidates: readonly number[] = []
  readonly #byVersion: WriteLists
  #byKey: WriteLists | undefined
  readonly #initial: readonly (Value | undefined)[]
  readonly #writersOfVersion = new Map<number, readonly number[]>()
  readonly #writersOfOmitted = new Map<RowPredicate, Map<number, readonly number[]>>()

  constructor(private readonly columns: Columns) {
    const { written, versions, history, keys } = columns
    this.#byVersion = new WriteLists(columns, written, versions.size)
    this.#initial = keys.values.map((key) => initialOf(history.initial, key))
  }

  /** Returns a transaction, `INITIAL`, `AMBIGUOUS_WRITER` or `UNRESOLVED`. */
  resolve(step: number, read: Access): number {
    const { key, transaction } = this.columns
    if (read.isOmitted) {
      const byKey = this.#writersOfOmitted.getOrInsertComputed(
        read.predicate!,
        () => new Map<number, readonly number[]>(),
      )
      return this.#choose(
        step,
        byKey.getOrInsertComputed(key[step]!, () => this.#writers(step, read)),
      )
    }
    const version = this.#versionOf(step, read)
    const isInitial = this.#isInitial(step, read)
    if (version === UNKNOWN) return isInitial ? INITIAL : UNRESOLVED
    const write = this.#byVersion.last[version]!
    // Fast path: a unique value.
    if (!isInitial && this.#byVersion.before[write] === NO_STEP)
      return this.#isInstalled(write) && transaction[write] !== transaction[step] ? transaction[write]! : UNRESOLVED
    return this.#choose(
      step,
      this.#writersOfVersion.getOrInsertComputed(version, () => this.#writers(step, read)),
    )
  }

  /** Returns the flaw of an `UNRESOLVED` read, and the write that it involves or `NO_STEP`. */
  diagnose(step: number, read: Access): { readonly name: FlawName; readonly write: number } {
    const { transaction, status } = this.columns
    const writes = this.#explainingWrites(step, read)
    const own = writes.find((write) => transaction[write] === transaction[step])
    if (own !== undefined) return { name: 'future-read', write: own }
    const intermediate = writes.find((write) => status[transaction[write]!] !== ABORTED)
    if (intermediate !== undefined) return { name: 'G1b', write: intermediate }
    if (writes.length > 0) return { name: 'G1a', write: writes[0]! }
    return { name: read.isOmitted ? 'predicate-read-miss' : 'unwritten-read', write: NO_STEP }
  }

  #choose(step: number, writers: readonly number[]): number {
    const reader = this.columns.transaction[step]!
    const others = writers.length <= 2 && writers.includes(reader) ? writers.filter((t) => t !== reader) : writers
    if (others.length <= 1) return others[0] ?? UNRESOLVED
    this.candidates = writers
    return AMBIGUOUS_WRITER
  }

  #writers(step: number, read: Access): readonly number[] {
    const installed = this.#explainingWrites(step, read).filter((write) => this.#isInstalled(write))
    const writers = installed.map((write) => this.columns.transaction[write]!)
    return this.#isInitial(step, read) ? [INITIAL, ...writers] : writers
  }

  #explainingWrites(step: number, read: Access): readonly number[] {
    const { columns } = this
    if (!read.isOmitted) return this.#byVersion.of(this.#versionOf(step, read))
    this.#byKey ??= new WriteLists(columns, columns.key, columns.keys.size)
    return this.#byKey.of(columns.key[step]!).filter((write) => explainsRead(columns.value(write)!, read))
  }

  #versionOf(step: number, { value = null }: Access): number {
    const { values, versions, key } = this.columns
    const number = values.find(value)
    return number === undefined ? UNKNOWN : versions.get(key[step]!, number)
  }

  #isInitial(step: number, read: Access): boolean {
    const initial = this.#initial[this.columns.key[step]!]
    return initial === undefined ? read.isOmitted === true : explainsRead(initial, read)
  }

  #isInstalled(write: number): boolean {
    const { status, transaction, isFinal } = this.columns
    return isFinal[write] === 1 && status[transaction[write]!] !== ABORTED
  }
}
