/**
 * Finds the values on which nodes disagree, without annotations in the model.
 *
 * Every string, List and Set in a node's state is a claim about its Map keys, such as a slot. Two claims conflict if their fields
 * have been seen to share a value, their keys are equal, and their values differ. Sequences differ only if neither is a prefix of
 * the other. A bare number is no claim, since counters differ all the time.
 *
 * Hashes depend on content, and on neither interned ids nor the order of a collection, so they survive a rebuild of the system.
 */
import { type Record as ImmutableRecord, is, isList, isMap, isRecord, isSet } from 'immutable'
import type { State, System } from '../../../kernel/index.js'
import { fieldsOf } from '../../../kernel/value/index.js'
import { Fingerprints, mixA } from '../../judging/coverage/fingerprint.js'

interface Location {
  /** The role and the fields that lead to the value. */
  readonly field: string
  readonly keys: string
  /** The first enumeration of the enclosing entry of a Map, such as `committed`. */
  readonly status: string
  /** Those of the enclosing Records, such as a ballot. */
  readonly numbers: readonly number[]
}

interface Claim extends Location {
  readonly value: unknown
  readonly size: number
  /** Hash of the field and the status. */
  readonly label: number
}

export interface ValueConflict {
  /** The two labels and the order of their nearest numbers, as in "committed here, and something newer accepted there". */
  readonly kind: number
  /** Also reflects the order of their sizes and other numbers. */
  readonly detail: number
}

const FORK_DEPTH_MAX = 3
/** Bounds the memory of the caches. */
const CACHED_STATES_MAX = 5_000

/** Groups the fields that have held equal values. The groups do not depend on the order of the observations. */
export class ComparableFields {
  readonly #fieldByValue = new Map<number, string>()
  readonly #groups = new Map<string, string>()

  observe(field: string, valueHash: number): void {
    const own = this.#groups.getOrInsertComputed(field, () => field)
    const other = this.#groups.get(this.#fieldByValue.getOrInsertComputed(valueHash, () => field))!
    if (own === other) return
    for (const [each, group] of this.#groups) if (group === own) this.#groups.set(each, other)
  }

  areComparable(a: string, b: string): boolean {
    return this.#groups.has(a) && this.#groups.get(a) === this.#groups.get(b)
  }
}

export class ConflictDetector {
  readonly #nodeIds: ReadonlySet<unknown>
  readonly #fingerprints = new Fingerprints()
  /** By the ids of node states. */
  readonly #claims = new Map<number, readonly Claim[]>()
  readonly #conflicts = new Map<number, Map<number, readonly ValueConflict[]>>()

  constructor(
    readonly system: System,
    private readonly fields: ComparableFields,
  ) {
    this.#nodeIds = new Set(system.cluster.nodes.map(({ id }) => id))
  }

  /** All calls must precede those of `conflictsIn`, whose results are cached. */
  learnFrom(state: State): void {
    for (const node of this.system.cluster.nodes.keys())
      for (const { field, value, size } of this.#claimsOf(state[node]!))
        if (size > 0) this.fields.observe(field, this.#fingerprints.of(value).a)
  }

  /** Includes the conflicts between the fields of one node. Their order is arbitrary. */
  conflictsIn(state: State): ValueConflict[] {
    if (this.#claims.size > CACHED_STATES_MAX) {
      this.#claims.clear()
      this.#conflicts.clear()
    }
    const found: ValueConflict[] = []
    for (const node of this.system.cluster.nodes.keys()) {
      const known = this.#conflicts.getOrInsertComputed(state[node]!, () => new Map<number, readonly ValueConflict[]>())
      for (let other = 0; other <= node; other++)
        found.push(...known.getOrInsertComputed(state[other]!, () => this.#compare(state[node]!, state[other]!)))
    }
    return found
  }

  #compare(local: number, other: number): ValueConflict[] {
    const found: ValueConflict[] = []
    const otherClaims = this.#claimsOf(other)
    for (const a of this.#claimsOf(local))
      for (const b of otherClaims) {
        if (a.keys !== b.keys || a.value === b.value || !this.fields.areComparable(a.field, b.field)) continue
        const conflict = a.label <= b.label ? conflictOf(a, b) : conflictOf(b, a)
        if (conflict !== undefined) found.push(conflict)
      }
    return found
  }

  #claimsOf(local: number): readonly Claim[] {
    return this.#claims.getOrInsertComputed(local, () => {
      const { locals, cluster } = this.system
      const node = locals.nodeOf(local)
      const root = { field: cluster.nodes[node]!.role, keys: '', status: '', numbers: [] }
      const claims: Claim[] = []
      this.#collect(locals.stateOf(local), root, claims, locals.hiddenOf(node))
      return claims
    })
  }

  #collect(value: unknown, at: Location, claims: Claim[], hidden: readonly string[] = []): void {
    const addClaim = (size: number): void => {
      claims.push({ ...at, value, size, label: this.#fingerprints.of(`${at.field} ${at.status}`).a })
    }
    // Node ids, and collections of them or by them, are the bookkeeping of quorums.
    if (typeof value === 'string') {
      if (value !== '' && !this.#nodeIds.has(value)) addClaim(value.length)
    } else if (isRecord(value)) this.#collectFields(value as AnyRecord, at, claims, hidden)
    else if (isMap(value)) {
      for (const [key, part] of value)
        if (typeof key !== 'object' && !this.#nodeIds.has(key))
          this.#collect(part, { ...at, keys: `${at.keys}/${String(key)}`, numbers: [] }, claims)
    } else if ((isList(value) || isSet(value)) && ![...value].some((each) => this.#nodeIds.has(each)))
      addClaim(value.size)
  }

  #collectFields(record: AnyRecord, at: Location, claims: Claim[], hidden: readonly string[]): void {
    const defaults = record.clear()
    const numbers: number[] = []
    const others: string[] = []
    let { status } = at
    for (const field of fieldsOf(record).toSorted()) {
      if (hidden.includes(field)) continue
      const value = record.get(field)
      // A payload starts out empty, so a string with a default is taken for an enumeration.
      if (typeof value === 'string' && defaults.get(field)) status ||= at.keys === '' ? '' : value
      else if (typeof value === 'number') numbers.push(value)
      else others.push(field)
    }
    numbers.push(...at.numbers)
    for (const field of others)
      this.#collect(record.get(field), { field: `${at.field}.${field}`, keys: at.keys, status, numbers }, claims)
  }
}

type AnyRecord = ImmutableRecord<Record<string, unknown>>

/** The length of the common prefix of two sequences. Other values have none. */
function commonLength({ value: a, size }: Claim, { value: b, size: otherSize }: Claim): number {
  const agreeAt = (i: number): boolean =>
    isList(a) && isList(b) ? is(a.get(i), b.get(i)) : typeof a === 'string' && typeof b === 'string' && a[i] === b[i]
  let length = 0
  while (length < Math.min(size, otherSize) && agreeAt(length)) length++
  return length
}

function conflictOf(a: Claim, b: Claim): ValueConflict | undefined {
  if (is(a.value, b.value)) return undefined
  const branch = Math.min(a.size, b.size) - commonLength(a, b)
  if (branch === 0 && !isSet(a.value)) return undefined
  // A fork whose branches have both grown is nearer to a violation than a new one.
  const forkDepth = isList(a.value) ? Math.min(branch, FORK_DEPTH_MAX) : 0
  const orders = a.numbers.map((number, i) => Math.sign(number - (b.numbers[i] ?? number)))
  const kind = [forkDepth, b.label, orders[0] ?? 0].reduce(addToHash, a.label)
  return { kind, detail: [Math.sign(a.size - b.size), ...orders].reduce(addToHash, kind) }
}

/** 31 bits, so that V8 stores it unboxed. */
const addToHash = (hash: number, value: number): number => mixA(mixA(hash) + value) >> 1
