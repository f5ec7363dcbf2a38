/**
 * Decides whether the violations of a changed model are anomalies that its base has too. A variant inherits the
 * expected violations of its base, and without this comparison they would also excuse any new bug that violates the
 * same property.
 *
 * A violation is inherited if the base can violate the property, by any steps of its own, with the same operations,
 * faults and outcomes of `choose`. It is new if a complete search shows that the base cannot. Otherwise the answer is
 * `unknown`. The mirror image of a base is as good as the base, so a violation is also inherited if the base has it by the
 * same steps after some nodes have changed places (`permutations.ts`).
 *
 * A check keeps one violation of each property, and that is often the known anomaly. So the violations in a number of
 * random runs are compared too. The base shares most of them step by step. The others are *suspects*. A limited number
 * of those are shrunk, and the base is searched for each. `applies` therefore covers the violations that were compared,
 * and is no proof that the change adds none.
 */
import { listText, shownNames } from '../../../kernel/base/index.js'
import { isLiveness } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, protocolName, Run } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { PropertyBase } from '../../../properties/kinds/origin/index.js'
import type { Trace, TraceOrigin } from '../../../traces/index.js'
import { buildCounterexample } from '../../counterexamples/counterexample.js'
import type { Sampler } from '../../random/sample/sampler.js'
import { BaseModel, runsRealCode } from './base-model.js'
import { BaseSearch, type BaseSearchLimits, CONTINUED_RUN_COST } from './base-search.js'
import { ChangedModel } from './changed-model.js'
import type { NodePermutation } from './permutations.js'
import { replacedRulesReadBy } from './replaced-rules.js'
import { ignoredAmong, settingsBehind } from './settings.js'
import { conditionsOfViolation, type ViolatingRun } from './violations.js'

export interface ComparedProperty {
  readonly property: AnyProperty
  readonly base: PropertyBase
  /** The violation that decided the property: a run of the sampler's system, or a trace. */
  readonly found: Run | Trace
  readonly origin: Pick<TraceOrigin, 'seed' | 'run'>
}

export interface BaseComparison {
  readonly property: string
  /** `applies`: the base has every violation that was compared. `lapsed`: one of them is a new anomaly. */
  readonly status: 'applies' | 'lapsed' | 'unknown'
  /** Why the status is `unknown`. */
  readonly reason?: string
  /** The number of violations that were compared. */
  readonly compared: number
  /** The counterexample of a new anomaly. */
  readonly trace?: Trace
  /** The replaced rules on which that counterexample depends, if there are any. */
  readonly rules?: readonly string[]
  /** With `applies`: the first permutation of nodes that the base needed for one of the violations. */
  readonly permutation?: NodePermutation
}

interface ComparisonOptions extends BaseSearchLimits {
  readonly seed: number
  readonly depth: number
  readonly runs: number
  /** The most suspects to search the base for, per property. */
  readonly suspects: number
  readonly modelFile: string | null
}

interface Candidate {
  readonly violation: ViolatingRun
  readonly origin: TraceOrigin
  /** Present if the violation is recorded already. */
  readonly trace?: Trace
}

/**
 * A setting counts as ignored only if this many runs never read it, since it may be read by a handler that seldom runs.
 */
const SETTING_RUNS = 500

export function compareWithBase(
  sampler: Sampler,
  properties: readonly ComparedProperty[],
  options: ComparisonOptions,
): BaseComparison[] {
  const comparer = new Comparer(sampler, options)
  return comparer.withIgnoredSettings(
    properties,
    properties.map((each) => comparer.compare(each)),
  )
}

class Comparer {
  readonly #changed: ChangedModel
  readonly #bases = new Map<AnyProtocol, BaseModel>()
  readonly #runs: Run[] = []
  readonly #foundRuns: Run[] = []
  /** Real code is too slow for further runs, so only the violation that was found is compared. */
  readonly #isRealCode: boolean

  constructor(
    private readonly sampler: Sampler,
    private readonly options: ComparisonOptions,
  ) {
    this.#changed = new ChangedModel(sampler.judge, options.shouldStop)
    this.#isRealCode = runsRealCode(sampler.protocol)
  }

  compare(given: ComparedProperty): BaseComparison {
    const { property, base } = given
    const { options } = this
    const result = { property: property.name, compared: 0 }
    if (runsRealCode(base.protocol))
      return {
        ...result,
        status: 'unknown',
        reason: `${protocolName(base.protocol)} runs real code, which is not searched for a comparison`,
      }
    // `candidates` is present if an edited copy has a property under a new name, and it is uncertain which shipped
    // property that was. With several there is nothing definite to compare with. A single one is compared, and can
    // excuse a violation, but cannot show that one is new.
    if (base.candidates !== undefined && base.candidates.length > 1) return { ...result, ...unpaired(base.candidates) }
    const model = this.#bases.getOrInsertComputed(
      base.protocol,
      () => new BaseModel(base.protocol, this.sampler.system),
    )
    const search = new BaseSearch(model, base.property, options)
    let permutation: NodePermutation | undefined
    const isMirrored = (violation: ViolatingRun): boolean => {
      const found = search.findMirroredSteps(violation)
      permutation ??= found
      return found !== undefined
    }
    const isSuspect = (violation: ViolatingRun): boolean =>
      options.shouldStop() || !(search.sharesSteps(violation) || isMirrored(violation))
    const first = this.#candidateOf(given)
    const sampled = this.#sampledCandidates(property).filter(({ origin }) => origin.run !== given.origin.run)
    const suspects = [first, ...sampled].filter(({ violation }) => isSuspect(violation))
    this.#foundRuns.push(first.violation.run)
    result.compared = 1 + sampled.length - suspects.length
    const others = inOrderOfSuspicion(suspects.filter((each) => each !== first)).slice(0, options.suspects)
    let reason: string | undefined
    for (const candidate of suspects.includes(first) ? [first, ...others] : others) {
      const { violation, origin, trace } = candidate
      if (options.shouldStop()) break
      if (candidate !== first && !this.#changed.isConfirmed(violation)) continue
      const isShrunk = trace !== undefined && (this.#isRealCode || violation.type !== 'finite')
      const shrunk = isShrunk ? violation : this.#changed.shrink(violation, property, isSuspect)
      const answer = search.decide(shrunk)
      result.compared++
      if (answer.status === 'applies' || isMirrored(shrunk)) continue
      if (answer.status === 'unknown') reason ??= answer.reason
      if (answer.status !== 'lapsed') continue
      // It is not certain that the two properties correspond. The base may lack the violation merely because its
      // property is an unrelated one, so the violation is not called new.
      if (base.candidates !== undefined) return { ...result, ...unpaired(base.candidates) }
      const isRecorded = trace !== undefined && shrunk.run.length === violation.run.length
      const shown = isRecorded ? trace : this.#changed.traceOf(shrunk, origin, options.modelFile)
      const rules = this.#isRealCode ? [] : replacedRulesReadBy(shown, this.sampler.protocol, base.protocol)
      return { ...result, status: 'lapsed', trace: shown, ...(rules.length > 0 && { rules }) }
    }
    if (options.shouldStop()) reason = 'the comparison was interrupted'
    if (reason !== undefined) return { ...result, status: 'unknown', reason }
    return { ...result, status: 'applies', ...(permutation && { permutation }) }
  }

  #candidateOf({ property, found, origin }: ComparedProperty): Candidate {
    const { seed, modelFile, shouldStop } = this.options
    if (found instanceof Run && !this.#isRealCode) {
      const violation = this.#changed.violationIn(found, property)
      if (violation !== undefined && violation.type !== 'stall')
        return { violation, origin: { ...origin, steps: found.length } }
    }
    const options = { seed: origin.seed ?? seed, run: origin.run, modelFile, shouldStop }
    const trace = found instanceof Run ? buildCounterexample(found, property, this.sampler.judge, options) : found
    return { violation: this.#changed.violationOfTrace(trace, property), origin: trace.origin, trace }
  }

  #sampledCandidates(property: AnyProperty): Candidate[] {
    const { seed, runs, shouldStop } = this.options
    if (this.#isRealCode) return []
    return this.#firstRuns(isLiveness(property) ? Math.ceil(runs / CONTINUED_RUN_COST) : runs).flatMap((run, index) => {
      const violation = shouldStop() ? undefined : this.#changed.violationIn(run, property)
      return violation === undefined ? [] : { violation, origin: { seed, run: index, steps: run.length } }
    })
  }

  #firstRuns(count: number): Run[] {
    const { seed, depth, shouldStop } = this.options
    const start = this.#runs.length
    if (start < count)
      this.sampler.forEachRun({ seed, depth, start, count: count - start }, (run) => {
        this.#runs.push(run)
        return !shouldStop()
      })
    return this.#runs.slice(0, count)
  }

  /**
   * Changes `applies` to `unknown` where the expectation rests on a setting that the base's handlers read, and the
   * changed model ignores. For example, stale reads may be expected because R + W ≤ N. If a variant computes its own
   * quorums and never reads R or W, that reason describes only the base, and the variant's stale read may be a bug of
   * its own.
   */
  withIgnoredSettings(properties: readonly ComparedProperty[], results: BaseComparison[]): BaseComparison[] {
    if (this.#isRealCode) return results
    const { system } = this.sampler
    const settings = properties.map(({ property, base }, i) =>
      results[i]!.status === 'applies'
        ? settingsBehind(property, system).filter((field) => this.#bases.get(base.protocol)!.settingsRead.has(field))
        : [],
    )
    const ignored = ignoredAmong(settings.flat(), system, this.#runsForSettings())
    return results.map((result, i) => {
      const names = settings[i]!.filter((field) => ignored.includes(field)).sort()
      if (names.length === 0) return result
      return {
        ...result,
        status: 'unknown',
        reason: `the expectation rests on ${shownNames(names)}, which this model does not read`,
      }
    })
  }

  *#runsForSettings(): Iterable<Run> {
    const known = [...this.#runs]
    yield* this.#foundRuns
    yield* known
    yield* this.#firstRuns(SETTING_RUNS).slice(known.length)
  }
}

/**
 * The result for a property of an edited copy that may or may not be one of these shipped properties under a new name.
 */
function unpaired(candidates: readonly AnyProperty[]): Pick<BaseComparison, 'status' | 'reason'> {
  const names = listText(
    candidates.map(({ name }) => `'${name}'`),
    'or',
  )
  const reason = `it is unclear whether the shipped property ${names} was renamed to this one (keep the name, and reword it with title)`
  return { status: 'unknown', reason }
}

/**
 * Puts the suspects that are most likely to be new anomalies first, because only a few are examined. A suspect with few
 * faults leaves the base few ways to fail. One with the same faults and outcomes as an earlier suspect will probably
 * get the same answer, so each repetition moves it back.
 */
function inOrderOfSuspicion(suspects: readonly Candidate[]): Candidate[] {
  const turns = new Map<string, number>()
  const ranked = suspects.map((candidate) => {
    const { key, faultCount } = conditionsOfViolation(candidate.violation)
    const group = `${candidate.violation.type} ${key}`
    const turn = turns.get(group) ?? 0
    turns.set(group, turn + 1)
    return { candidate, rank: turn + faultCount, turn }
  })
  return ranked.sort((a, b) => a.rank - b.rank || a.turn - b.turn).map(({ candidate }) => candidate)
}
