/** Solver input: clauses, and edges guarded by literals. */

import type { Limits } from '../../verdict.js'
import { StopPoller } from '../levels/index.js'
import { EdgeList, type Polygraph, SHOWS } from '../polygraph/index.js'
import { ALWAYS, negate } from '../solver/index.js'

const NEVER_TRUE = -2

/** Maximum number of variables and clauses for the choices of ambiguous reads, which take about 1 GB. */
const ENCODING_MAX = 2_000_000

export class EncodingTooLarge extends Error {}

export class Formula {
  /** Starts with the polygraph's edges, which keep their ids. */
  readonly edges = new EdgeList()
  readonly clauses: number[][] = []
  readonly about: (readonly number[])[] = []
  /** Reader entry that justifies each guarded rw edge. */
  readonly readerOf = new Map<number, number>()
  readonly softAssumptions: number[] = []
  /** For the loops of an encoder that may add no variable or clause. */
  readonly poller: StopPoller
  readonly #phases: number[] = []
  readonly #committedLiteral = new Map<number, number>()
  readonly #sizeMax: number

  constructor({ edges, observations }: Polygraph, limits: Limits = {}) {
    this.poller = new StopPoller(limits)
    // Without ambiguous reads, the formula grows only with the history and the conflicts.
    this.#sizeMax = observations.candidates.size === 0 ? Infinity : ENCODING_MAX
    for (let edge = 0; edge < edges.count; edge += 1)
      this.edges.add(edges.from[edge]!, edges.to[edge]!, ALWAYS, edges.kind[edge]!)
  }

  get variables(): number {
    return this.#phases.length
  }

  get initialPhases(): Uint8Array {
    return Uint8Array.from(this.#phases)
  }

  /** Creates a variable and returns its positive literal. */
  variable(initialPhases: boolean): number {
    this.#checkSize()
    this.#phases.push(initialPhases ? 1 : 0)
    return 2 * (this.#phases.length - 1)
  }

  /** Adds an edge guarded by a soft assumption. */
  guess(from: number, to: number): void {
    const literal = this.variable(true)
    this.softAssumptions.push(literal)
    this.edges.add(from, to, literal, SHOWS)
  }

  clause(literals: readonly number[], about: readonly number[]): void {
    if (literals.includes(ALWAYS)) return
    this.#checkSize()
    this.clauses.push(literals.filter((literal) => literal !== NEVER_TRUE))
    this.about.push(about)
  }

  /** An edge takes about a quarter of the memory of a variable or a clause. */
  #checkSize(): void {
    const size = this.#phases.length + this.clauses.length
    if (size + this.edges.count / 4 > this.#sizeMax) throw new EncodingTooLarge()
    this.poller.step()
  }

  /** Adds an implication from a conjunction. Without a conclusion, the conjunction is forbidden. */
  implies(literals: readonly number[], conclusion: number | undefined, about: readonly number[]): void {
    const negated = literals.map((literal) => (literal === ALWAYS ? NEVER_TRUE : negate(literal)))
    this.clause(conclusion === undefined ? negated : [...negated, conclusion], about)
  }

  /** Returns the literal for "this optional transaction committed". */
  committedLiteral(node: number): number {
    const known = this.#committedLiteral.get(node)
    if (known !== undefined) return known
    const literal = this.variable(false)
    this.#committedLiteral.set(node, literal)
    return literal
  }
}
