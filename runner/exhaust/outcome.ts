/** Joins the verdicts of the ledger and the statistics of the search, for the reports of `exhaust`. It changes no verdict. */
import type { ExhaustVerdict, SearchLimits, SearchReport } from '../../explore/exhaustive/index.js'
import type { Ledger } from '../../explore/verdicts/ledger/index.js'
import {
  propertiesLeftToCheck,
  propertiesNotInCheckpoint,
  scriptsOutOfScope,
} from '../../explore/verdicts/unexercised/index.js'
import { type AnyScript, scriptsFor } from '../../properties/internal.js'
import { ASSERTIONS_HOLD } from '../../properties/kinds/failures/index.js'
import type { AdvisedOutcome } from '../check/counterexamples/advice.js'
import type { CheckedProperty } from '../check/result.js'
import type { TargetOutcome } from '../check/target-outcome.js'
import { applicableScripts, type Target } from '../loading/targets.js'
import type { SearchResult } from '../search/search.js'
import type { UntestedChange } from '../summary/change-result.js'
import type { SearchPlan } from './plan.js'

type SharedFields = 'verdict' | 'asExpected' | 'unexercised' | 'direct' | 'seconds' | 'change' | 'changeEffect'

export interface ExhaustOutcome
  extends SearchResult,
    AdvisedOutcome,
    Pick<TargetOutcome, SharedFields | 'laterSearches' | 'otherStreams' | 'assumptionAdvice'> {
  readonly limits: Pick<SearchLimits, 'depth' | 'states'>
  /** Whether this is the search that the suite declares, without overriding flags. */
  readonly isDeclared: boolean
  readonly properties: readonly ExhaustVerdict[]
  /** Present if the properties passed, but only the base was tested. The verdict is then `unknown`. */
  readonly untestedChange?: UntestedChange
}

/** Throws the error that ended the phases, unless the report of the search has it. */
export function exhaustOutcomeOf(outcome: TargetOutcome, plan: SearchPlan, search?: SearchResult): ExhaustOutcome {
  const { target, ledger, verdict, asExpected, unexercised, direct, laterSearches, seconds, error } = outcome
  if (error !== undefined && search?.report?.error === undefined) throw error
  // A failed assertion that is reported as a violation must not appear as an error or an interruption too.
  const isExplained = ledger.about(ASSERTIONS_HOLD).stop?.by === 'assertion'
  const report = isExplained ? search?.report && withoutError(search.report) : search?.report
  const traces = outcome.properties.flatMap(({ name }) => {
    const { script, witness } = ledger.about(name)
    const reaching = plan.request.showsReached ? (script ?? witness)?.trace : undefined
    const trace = outcome.counterexamples.get(name) ?? search?.counterexamples.get(name) ?? reaching
    return trace === undefined ? [] : [[name, trace] as const]
  })
  return {
    ...search,
    ...{ target, verdict, asExpected, direct, seconds, report, ...(laterSearches && { laterSearches }) },
    ...(outcome.otherStreams && { otherStreams: outcome.otherStreams }),
    assumptionAdvice: outcome.assumptionAdvice,
    limits: plan.request.limits,
    isDeclared: plan.isDeclared,
    properties: outcome.properties.map((each) => withLength(each, ledger, report)),
    counterexamples: new Map(traces),
    interrupted: isExplained ? undefined : (search?.interrupted ?? outcome.interrupted),
    ...(unexercised && {
      unexercised: [
        ...unexercised,
        ...propertiesNotInCheckpoint(plan.notInCheckpoint ?? []),
        ...propertiesLeftToCheck(plan.leftToCheck ?? []),
        ...scriptsOutOfScope(omittedScripts(target)),
      ],
    }),
  }
}

const withoutError = ({ error: _, ...report }: SearchReport): SearchReport => report

/** `check` says where it found a run, and `exhaust` how long the run is. */
function withLength(found: CheckedProperty, ledger: Ledger, report: SearchReport | undefined): ExhaustVerdict {
  const { searchedSteps, guided: _guided, run: _run, ...verdict } = found
  const { witness, script } = ledger.about(found.name)
  const followed = found.verdict === 'valid' ? script?.trace : undefined
  const length = (witness?.trace ?? followed)?.steps.length ?? searchedSteps ?? witness?.path?.length
  const probedStates = report?.findings.find(({ property }) => property === found.name)?.probedStates
  return {
    ...verdict,
    ...(length !== undefined && { length }),
    ...(found.verdict === 'valid' && probedStates && { probedStates }),
  }
}

/**
 * A declared search may be a smaller version of a named configuration. Returns the scripts of that configuration which
 * do not apply to the smaller one, so that the report can name them. Those in `without` were left out on purpose.
 */
function omittedScripts(target: Target): AnyScript[] {
  const { suite, exhaustive } = target
  const applicable = applicableScripts(target)
  const declared = exhaustive === undefined ? [] : scriptsFor(suite, exhaustive.config)
  return declared.filter((script) => !applicable.includes(script) && !exhaustive?.without?.includes(script.name))
}
