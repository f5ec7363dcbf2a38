/** Merges batch results into verdicts. Pure: the verdicts do not depend on which worker ran which batch. */

import type { Verdict } from '../../checkers/index.js'
import { Diagnostics } from '../../kernel/guards/index.js'
import { PROTOCOL_KIND } from '../../kernel/index.js'
import { type AnyProperty, isLiveness } from '../../properties/index.js'
import type { Expectation, PropertyKind } from '../../properties/internal.js'
import { traceProperty } from '../../traces/index.js'
import { type Activity, mergeActivities } from '../coverage/activity.js'
import { Coverage } from '../coverage/coverage.js'
import type { InheritedExpectation } from '../inherited/result.js'
import { noProgressVerdict } from '../progress/index.js'
import { withheldVerdictOf } from '../reservations.js'
import { undecidedWaitOf } from '../undecided-wait.js'
import { type UnknownCause, unknownVerdict } from '../unknown-cause.js'
import type { BatchResult, PropertyFinding } from './sampler.js'

export interface PropertyVerdict {
  readonly name: string
  readonly title?: string
  readonly kind: PropertyKind
  readonly verdict: Verdict
  /** `null` if nothing is expected: for a planted bug, every property except the one that must catch it. */
  readonly expected: Expectation | null
  /** Present if the suite inherits an expected violation from another protocol. `expected` takes its status into account. */
  readonly inherited?: InheritedExpectation
  /** Always set for `unknown`. For a violation, the error that the property threw, if any. */
  readonly reason?: string
  /** Why the verdict is `unknown`. */
  readonly cause?: UnknownCause
  /** Index of the first run that decided the property, or that made no progress. */
  readonly run?: number
}

/** Per-property findings, merged over the batches added so far. */
export class PropertyFindings {
  readonly #byName = new Map<string, PropertyFinding>()
  readonly coverage = new Coverage()
  readonly diagnostics = new Diagnostics()
  /** Undefined before the first batch. */
  activity: Activity | undefined
  runs = 0
  steps = 0
  handlerCalls = 0
  lookups = 0

  constructor(readonly properties: readonly AnyProperty[]) {
    for (const { name } of properties) this.#byName.set(name, { property: name, nonVacuousRuns: 0 })
  }

  /** Batches must be added in run order. */
  add(batch: BatchResult): void {
    this.runs += batch.runs
    this.steps += batch.steps
    this.handlerCalls += batch.handlerCalls
    this.lookups += batch.lookups
    this.coverage.add(batch.coverage)
    this.activity = mergeActivities([this.activity, batch.activity])
    this.diagnostics.merge(batch.diagnostics)
    for (const found of batch.findings) {
      const known = this.#byName.get(found.property)!
      if (known.run !== undefined) continue
      this.#byName.set(found.property, {
        ...known,
        ...found,
        ...(known.stall !== undefined && (known.stall.isProved || !found.stall?.isProved) && { stall: known.stall }),
        nonVacuousRuns: known.nonVacuousRuns + found.nonVacuousRuns,
      })
    }
  }

  of(property: string): PropertyFinding {
    return this.#byName.get(property)!
  }

  /** Names of the properties that are still undecided. */
  get open(): string[] {
    return this.properties.map(({ name }) => name).filter((name) => this.of(name).run === undefined)
  }
}

/** `interrupted` is the reason why sampling stopped early, if it did. */
export function verdictOf(
  property: AnyProperty,
  findings: PropertyFindings,
  expected: Expectation | null,
  interrupted: string | undefined,
  terms = PROTOCOL_KIND.terms,
): PropertyVerdict {
  const { run, stall, nonVacuousRuns, undecided, vacuous, threw } = findings.of(property.name)
  const common = { ...traceProperty(property), expected }
  const isReachability = property.kind === 'sometimes'
  if (run !== undefined)
    return {
      ...common,
      verdict: isReachability ? 'valid' : 'invalid',
      ...(threw === undefined ? {} : { reason: threw }),
      run,
    }
  const unknown = (cause: UnknownCause, reason: string) => ({ ...common, ...unknownVerdict(cause, reason) })
  if (stall !== undefined)
    return {
      ...common,
      ...(stall.isProved ? { verdict: 'invalid' } : noProgressVerdict(property, stall.error)),
      run: stall.run,
    }
  if (isLiveness(property)) return unknown('undecided', 'liveness is judged by exhaustive search: faultline exhaust')
  if (interrupted !== undefined) return unknown('interrupted', interrupted)
  if (findings.steps === 0) return unknown('vacuous', terms.noStep)
  if (isReachability) return unknown('limit', `not reached in ${findings.runs} ${findings.runs === 1 ? 'run' : 'runs'}`)
  if (undecided !== undefined) return unknown('undecided', undecided)
  if (!findings.coverage.hasRunHandler) return unknown('vacuous', 'only faults occurred, and no handler ran')
  const wait = undecidedWaitOf(property, findings.diagnostics.toReport())
  if (wait !== undefined) return unknown('no-progress', wait)
  const withheld = withheldVerdictOf(property, findings.activity)
  if (withheld !== undefined) return { ...common, ...withheld }
  if (nonVacuousRuns > 0) return { ...common, verdict: 'valid' }
  if (vacuous !== undefined) return unknown('vacuous', vacuous)
  if (property.kind === 'finally') return unknown('vacuous', `none of ${findings.runs} runs became quiescent`)
  return unknown('vacuous', 'no run could have violated it')
}

/** Whether every verdict matches its expectation; `null` if none contradicts it but some are `unknown`. */
export function asExpected(verdicts: readonly PropertyVerdict[]): boolean | null {
  const relevant = verdicts.filter(({ expected }) => expected !== null)
  const isContradicted = ({ verdict, expected }: PropertyVerdict) =>
    verdict === (expected === 'holds' ? 'invalid' : 'valid')
  if (relevant.some(isContradicted)) return false
  return relevant.some(({ verdict }) => verdict === 'unknown') ? null : true
}
