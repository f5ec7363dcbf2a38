/**
 * SAT encoding of read committed and read atomic with ambiguous reads. Write pairs that no read constrains are omitted,
 * since any topological order serves.
 *
 * Sources: the axioms of Adya (1999) and Biswas & Enea (2019).
 */
import type { Limits } from '../../verdict.js'
import type { LevelRule } from '../levels/index.js'
import { AMBIGUOUS_WRITER, INITIAL, type Observations } from '../observations/index.js'
import { ORDERS, type Polygraph, SHOWS } from '../polygraph/index.js'
import { ALWAYS } from '../solver/index.js'
import { Formula } from './formula.js'

/** A read's possible writer (a node or `INITIAL`) and the literal that selects it. */
interface Source {
  readonly writer: number
  readonly literal: number
}

interface Read {
  readonly key: number
  readonly sources: readonly Source[]
}

export function encodeSteps(polygraph: Polygraph, rule: LevelRule, rank: Int32Array, limits: Limits): Formula {
  return new StepEncoder(polygraph, rule, rank, limits).encode()
}

class StepEncoder {
  readonly #formula: Formula
  readonly #observations: Observations
  readonly #writes: Set<number>
  readonly #writersOf: readonly (readonly number[])[]
  readonly #orders = new Map<number, number>()

  constructor(
    polygraph: Polygraph,
    private readonly rule: LevelRule,
    private readonly rank: Int32Array,
    limits: Limits,
  ) {
    this.#formula = new Formula(polygraph, limits)
    this.#observations = polygraph.observations
    const { count, keys, writeStart, writeKey } = polygraph.observations
    const writersOf: number[][] = keys.map(() => [])
    this.#writes = new Set()
    for (let node = 0; node < count; node += 1) {
      for (let write = writeStart[node]!; write < writeStart[node + 1]!; write += 1) {
        writersOf[writeKey[write]!]!.push(node)
        this.#writes.add(writeKey[write]! * count + node)
      }
    }
    this.#writersOf = writersOf
  }

  encode(): Formula {
    const { base, definition } = this.rule
    for (let node = 0; node < this.#observations.count; node += 1) {
      const reads = this.#readsOf(node)
      if (base === 'read-atomic') this.#addAtomic(node, reads)
      else if (definition === 'biswas-enea') this.#addMonotonic(node, reads)
    }
    return this.#formula
  }

  #readsOf(node: number): Read[] {
    const { readStart, readKey, readWriter } = this.#observations
    const reads: Read[] = []
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      const key = readKey[read]!
      const writer = readWriter[read]!
      const sources = writer === AMBIGUOUS_WRITER ? this.#choose(node, read) : [{ writer, literal: ALWAYS }]
      reads.push({ key, sources })
    }
    return reads
  }

  #choose(node: number, read: number): Source[] {
    const formula = this.#formula
    const { isOptional } = this.#observations
    const candidates = this.#observations.candidates.get(read)
    const likely = candidates.reduce((best, other) => (this.#isLikelier(other, best, node) ? other : best))
    const sources = Array.from(candidates, (writer): Source => {
      const literal = formula.variable(writer === likely)
      if (writer === INITIAL) return { writer, literal }
      formula.edges.add(writer, node, literal, SHOWS)
      if (isOptional[writer] === 1) formula.implies([literal], formula.committedLiteral(writer), [writer, node])
      return { writer, literal }
    })
    const writers = Array.from(candidates).filter((writer) => writer !== INITIAL)
    formula.clause(
      sources.map(({ literal }) => literal),
      [node, ...writers],
    )
    return sources
  }

  #isLikelier(writer: number, other: number, node: number): boolean {
    const at = (each: number) => (each === INITIAL ? -1 : this.rank[each]!)
    return at(other) > this.rank[node]!
      ? at(writer) < at(other)
      : at(writer) > at(other) && at(writer) < this.rank[node]!
  }

  /** Requires each read to be at least as new as the writes of transactions that earlier reads observed. */
  #addMonotonic(node: number, reads: readonly Read[]): void {
    for (const [i, { key, sources }] of reads.entries())
      for (const earlier of reads.slice(0, i))
        for (const seen of earlier.sources) for (const source of sources) this.#addOlder(node, key, source, seen)
  }

  /** Requires each read to be at least as new as the writes of every directly visible transaction. */
  #addAtomic(node: number, reads: readonly Read[]): void {
    for (const { key, sources } of reads) {
      for (const other of reads)
        for (const seen of other.sources) for (const source of sources) this.#addOlder(node, key, source, seen)
      this.#formula.poller.step(this.#writersOf[key]!.length)
      for (const writer of this.#writersOf[key]!) {
        if (!this.#isBefore(writer, node)) continue
        const literal = this.#observations.isOptional[writer] === 1 ? this.#formula.committedLiteral(writer) : ALWAYS
        for (const source of sources) this.#addOlder(node, key, source, { writer, literal })
      }
    }
  }

  /** Orders the visible transaction `seen` before `source` if it also writes the key. */
  #addOlder(node: number, key: number, source: Source, seen: Source): void {
    const { count } = this.#observations
    this.#formula.poller.step()
    if (seen.writer === source.writer || seen.writer === INITIAL || !this.#writes.has(key * count + seen.writer)) return
    const isInitial = source.writer === INITIAL
    const conclusion = isInitial ? undefined : this.#order(seen.writer, source.writer)
    const about = isInitial ? [node, seen.writer] : [node, seen.writer, source.writer]
    this.#formula.implies([source.literal, seen.literal], conclusion, about)
  }

  /** Returns a literal that enables the edge. Its negation does not imply the opposite order. */
  #order(first: number, second: number): number {
    const id = first * this.#observations.count + second
    const known = this.#orders.get(id)
    if (known !== undefined) return known
    const literal = this.#formula.variable(false)
    this.#formula.edges.add(first, second, literal, ORDERS)
    this.#orders.set(id, literal)
    return literal
  }

  /** Whether `first` precedes `second` in the session or real-time order that the level enforces. */
  #isBefore(first: number, second: number): boolean {
    const { session, invoked, completed } = this.#observations
    const { order } = this.rule
    if (order === 'none' || first === second) return false
    if (session[first] === session[second] && first < second) return true
    return order === 'real-time' && completed[first]! < invoked[second]!
  }
}
