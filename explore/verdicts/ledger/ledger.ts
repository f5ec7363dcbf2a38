/**
 * The ledger: what all phases have learnt about the properties of one configuration.
 *
 * Facts are only ever added, and the ledger keeps the strongest of each type for each property (`strongest.ts`). A
 * verdict is not stored, but derived from those facts whenever it is asked for (`verdict.ts`). So the same facts give
 * the same verdicts, however the work was divided into rounds, workers or shards.
 */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { Expectation } from '../../../properties/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { type PropertyVerdict, verdictSubject } from '../../judging/results.js'
import type { ErrorFact, LedgerFact, StallFact, WitnessFact } from './facts.js'
import { type StrongestFacts, withFact } from './strongest.js'
import { type DerivedVerdict, deriveVerdict, openStall, type PassBasis, unexplainedError } from './verdict.js'

type LedgerProperty = Pick<AnyProperty, 'name' | 'title' | 'kind' | 'lemma'>
export type LedgerVerdict = PropertyVerdict & DerivedVerdict

export class Ledger {
  /** By property. The facts that concern all properties are under `undefined`. */
  #known = new Map<string | undefined, StrongestFacts>()

  /** `basis` is the work on which every pass rests. By default, that depends on the kind of property. */
  constructor(readonly basis?: PassBasis) {}

  add(...facts: readonly LedgerFact[]): this {
    // A comparison that has found a new anomaly carries its counterexample, which is entered as a witness too.
    const witnesses = facts.flatMap((fact) => (fact.type === 'comparison' && fact.witness) || [])
    for (const fact of [...facts, ...witnesses])
      this.#known.set(fact.property, withFact(this.#known.get(fact.property) ?? {}, fact))
    return this
  }

  copy(): Ledger {
    const copy = new Ledger(this.basis)
    copy.#known = new Map(this.#known)
    return copy
  }

  /** The strongest facts about the property, including those that concern all properties. */
  about(property: string): StrongestFacts {
    const common: LedgerFact[] = Object.values(this.#known.get(undefined) ?? {})
    return common.reduce(withFact, this.#known.get(property) ?? {})
  }

  verdict(property: LedgerProperty, expected: Expectation | null, basis = this.basis): LedgerVerdict {
    return { ...verdictSubject(property), expected, ...deriveVerdict(property, this.about(property.name), basis) }
  }

  /** Whether a run has settled the property for good: by violating it, or by reaching a `sometimes`. */
  hasWitness(property: string): boolean {
    return this.#known.get(property)?.witness !== undefined
  }

  /** Whether a search visited every reachable state, and found that the property holds in them, not vacuously. */
  holdsEverywhere(property: string): boolean {
    const { witness, searched, later } = this.about(property)
    if (witness !== undefined || searched?.end !== 'complete') return false
    // Nothing within the clock's horizon tested the property, but a complete search past the horizon may have.
    if (searched.gap?.cause === 'vacuous') return later?.isProved === true
    return searched.gap === undefined && !searched.isPartlyProbed && searched.upTo === undefined
  }

  /** Whether the property is a `sometimes` that no reachable state within the clock's horizon satisfies, and no later run either. */
  isUnreachable({ name, kind }: Pick<LedgerProperty, 'name' | 'kind'>): boolean {
    const { searched, witness } = this.about(name)
    return (
      isReachability({ kind }) &&
      witness === undefined &&
      searched?.end === 'complete' &&
      searched.gap?.cause === 'limit'
    )
  }

  /** The run that a report shows for the property: its violation, or else its stall. */
  finding(property: LedgerProperty): WitnessFact | StallFact | undefined {
    const facts = this.about(property.name)
    if (facts.witness === undefined) return openStall(property, facts)
    return facts.witness.verdict === 'invalid' ? facts.witness : undefined
  }

  /** The error that has ended the work, unless it is a failed assertion that is reported as a violation. */
  get error(): ErrorFact | undefined {
    const common = this.#known.get(undefined) ?? {}
    return unexplainedError(common) && common.error
  }
}
