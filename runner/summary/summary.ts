/**
 * The conclusion of `check` or `exhaust` over all targets. The exit code and the headline of every report are read from
 * this one value, so they cannot contradict each other.
 */

import { type Verdict, worst } from '../../checkers/index.js'
import type { PropertyVerdict } from '../../explore/index.js'
import { isScript } from '../../kernel/base/property-kinds/index.js'
import { isAssertionsProperty } from '../../properties/internal.js'
import { ASSERTIONS_HOLD, NO_EXCEPTIONS } from '../../properties/kinds/failures/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { findTitle, propertyTitle } from '../../traces/index.js'
import { isAcceptedAt } from '../loading/accepted.js'
import { brokenFiles } from '../loading/project-groups.js'
import type { CheckFileOutput } from '../loading/project-result.js'
import { applicableScripts, configName } from '../loading/targets.js'
import { EXIT } from '../platform/errors.js'
import { relativeTo } from '../platform/file-names.js'
import { type AbsentViolations, findAbsentViolations } from './absent-violations.js'
import { type EffectSummary, summariseEffects } from './change-effects.js'
import { errorExitCode } from './error-exit-code.js'
import type { OnlyLemmas } from './lemma-result.js'
import { concludeLemmas, contractEvidence, failsOnlyByLemmas } from './lemmas.js'
import { type Basis, isHarmlessBug, outcomeIn, propertyStatus } from './outcome.js'
import type { PassEvidence, TargetResult } from './target-result.js'

export type Status = 'passed' | 'failed' | 'undecided' | 'error'

export interface TargetSummary {
  /** Example: `raft (three-nodes)`, followed by the file in a project. */
  readonly label: string
  readonly basis: Basis
  readonly status: Status
  /** Whether the status affects the exit code. */
  readonly isCounted: boolean
  readonly isSkipped: boolean
  /** Whether the target is a planted bug. */
  readonly isPlanted: boolean
  /** The titles of the violated properties that make it fail, apart from known violations. */
  readonly violated: readonly string[]
  /** The titles of the known violations that make it fail. */
  readonly known: readonly string[]
  /** The titles of the violated properties for which the suite has no expectation, if they do not make it fail. */
  readonly undeclared: readonly string[]
  /** The same for the properties whose verdict is `unknown`. */
  readonly undeclaredUnknown: readonly string[]
  /** The titles of its scripts, for which `violated` means impossible. */
  readonly scripts: readonly string[]
  /** For a planted bug, the property that must catch it, if that was not checked. */
  readonly uncheckedCatcher?: { readonly title: string; readonly applies: boolean }
  readonly asExpected: boolean | null
}

export interface RunSummary {
  /** `passed` if and only if the exit code is 0, and `failed` if and only if it is 1. */
  readonly status: Status
  readonly exitCode: number
  readonly basis: Basis
  /** The worst verdict of the targets that are not exempt. After any error, it is at best `unknown`. */
  readonly verdict: Verdict
  /** Whether every target is as expected; null if some are undecided and none is unexpected. */
  readonly asExpected: boolean | null
  /** In the order of the results. */
  readonly targets: readonly TargetSummary[]
  /** The files of a project that could not be checked. */
  readonly brokenFiles: readonly string[]
  /** Violations that the suites expect, apart from those of planted bugs. */
  readonly knownViolations: number
  readonly caughtBugs: number
  /** For each target other than a planted bug. */
  readonly evidence: readonly PassEvidence[]
  /** Sentences on the failures in worlds and with raised bounds that a shipped base has too. They do not affect the status. */
  readonly inWorlds: readonly string[]
  /** Whether every unexpected failure is that of a lemma. `onlyLemmas` is present if the contract was checked too. */
  readonly failsByLemmas: boolean
  readonly onlyLemmas: OnlyLemmas | undefined
  readonly contractEvidence: readonly PassEvidence[]
  readonly waivedLemmas: number
  /** The titles of the checked properties that their suites list in `acceptedAnomalies`. */
  readonly givenUp: readonly string[]
  readonly absentViolations: readonly AbsentViolations[]
  /** The inherited planted bugs that an edited copy no longer shows. */
  readonly harmlessBugs: readonly string[]
  /** For each variant or edited copy that has not failed. */
  readonly effects: readonly EffectSummary[]
  /** Set by `--quick`. */
  readonly isQuick?: true
}

const VERDICT_STATUS = { valid: 'passed', invalid: 'failed', unknown: 'undecided' } as const
/** A failure outranks an error, so that a broken file cannot hide a violation. */
const PRECEDENCE: readonly Status[] = ['failed', 'error', 'undecided']

export function summarise(
  results: readonly TargetResult[],
  basis: Basis,
  checkFiles?: readonly CheckFileOutput[],
): RunSummary {
  const broken = brokenFiles(checkFiles).map(({ file }) => file)
  const errorCodes = [
    ...broken.map(() => EXIT.badInput),
    ...results.flatMap(({ error }) => (error ? errorExitCode(error) : [])),
  ]
  const hasError = errorCodes.length > 0
  const targets = results.map((result) => targetSummary(result, basis, checkFiles !== undefined))
  const statuses = targets.flatMap(({ status, isCounted }) => (isCounted ? status : []))
  const status = PRECEDENCE.find((each) => statuses.includes(each) || (each === 'error' && hasError)) ?? 'passed'
  const verdicts = results.flatMap(({ verdict, isExemptFromVerdict }) => (isExemptFromVerdict ? [] : verdict))
  const expectations = results.map(({ asExpected }) => asExpected)
  const counted = results.filter((_, i) => targets[i]!.isCounted)
  const failsByLemmas = failsOnlyByLemmas(counted, basis)
  const suites = [...new Set(results.map(({ target }) => target.suite))]
  return {
    status,
    exitCode: status === 'error' ? Math.max(...errorCodes) : EXIT[statusVerdict(status)],
    basis,
    verdict: worst(hasError ? [...verdicts, 'unknown'] : verdicts),
    asExpected: expectations.includes(false) ? false : hasError || expectations.includes(null) ? null : true,
    targets,
    brokenFiles: broken,
    failsByLemmas,
    onlyLemmas: failsByLemmas ? concludeLemmas(counted, basis) : undefined,
    contractEvidence: contractEvidence(results),
    givenUp: [...new Set(results.flatMap(givenUpIn))],
    absentViolations: findAbsentViolations(results),
    waivedLemmas: suites.flatMap(({ waived = {} }) => Object.keys(waived)).length,
    harmlessBugs: results.filter(isHarmlessBug).map(({ target }) => target.reference.variant!),
    effects: summariseEffects(results),
    evidence: results.flatMap(({ target, evidence }) => (target.caughtBy === null && evidence) || []),
    knownViolations: results.flatMap(({ target, properties }) =>
      properties.filter((each) => target.caughtBy === null && outcomeIn(target, each) === 'expected-violation'),
    ).length,
    caughtBugs: results.filter(({ target, properties }) =>
      properties.some(({ name, verdict }) => name === target.caughtBy && verdict === 'invalid'),
    ).length,
    inWorlds: results.flatMap(({ failsInWorlds }) => failsInWorlds ?? []),
  }
}

const givenUpIn = ({ target, properties }: TargetResult): string[] =>
  properties.filter(({ name }) => isAcceptedAt(target, name)).map(propertyTitle)

function targetSummary(result: TargetResult, basis: Basis, isInProject: boolean): TargetSummary {
  const { target, verdict, asExpected, error, isExemptFromVerdict = false, isSkipped = false } = result
  const isCounted = basis === 'expectation' || !isExemptFromVerdict
  const own = isCounted ? basis : 'expectation'
  const byExpectation = asExpected === null ? 'undecided' : asExpected ? 'passed' : 'failed'
  const status = own === 'verdict' ? VERDICT_STATUS[verdict] : byExpectation
  const isError = error !== undefined && !(isCounted && status === 'failed')
  const file = isInProject ? relativeTo('.', target.reference.file) : null
  const invalid = result.properties.filter((property) => property.verdict === 'invalid')
  // Nothing is expected of the other properties of a planted bug, but it must not throw.
  const isPlanted = target.caughtBy !== null
  const thrown = invalid.filter(({ name }) => name === NO_EXCEPTIONS && isAssertionsProperty(target.suite, name))
  const judged = isPlanted && (own === 'expectation' || thrown.length > 0) ? thrown : invalid
  const failing = judged.filter((property) => propertyStatus(target, property, own) === 'failed')
  const skipped = result.properties.filter(
    (each) => target.caughtBy === null && !each.inherited && propertyStatus(target, each, own) === 'skipped',
  )
  // Whatever else a caught bug violates is its consequence.
  const isKnown = (property: PropertyVerdict): boolean =>
    outcomeIn(target, property) === 'expected-violation' || (target.caughtBy !== null && asExpected === true)
  return {
    label: `${result.label ?? `${target.name} (${configName(target)})`}${file === null ? '' : ` in ${file}`}`,
    basis: own,
    status: isError ? 'error' : status,
    isCounted: isCounted || isError,
    isSkipped,
    isPlanted,
    violated: failing.filter((each) => !isKnown(each)).map(propertyTitle),
    known: failing.filter(isKnown).map(propertyTitle),
    undeclared: skipped.filter((each) => each.verdict === 'invalid').map(propertyTitle),
    undeclaredUnknown: skipped.filter((each) => each.verdict === 'unknown').map(propertyTitle),
    scripts: result.properties.filter(isScript).map(propertyTitle),
    ...uncheckedCatcherOf(result),
    asExpected,
  }
}

function uncheckedCatcherOf({ target }: TargetResult): Pick<TargetSummary, 'uncheckedCatcher'> {
  const { suite, config, caughtBy, properties, scripts = [] } = target
  const isCatcher = ({ name }: { readonly name: string }): boolean => name === caughtBy
  // Assertions run with the model's code, whatever is selected.
  if (caughtBy === null || caughtBy === ASSERTIONS_HOLD || [...properties, ...scripts].some(isCatcher)) return {}
  const applies = [...propertiesFor(suite, config), ...applicableScripts(target)].some(isCatcher)
  return { uncheckedCatcher: { title: findTitle(suite.properties, caughtBy), applies } }
}

/** The verdict whose mark and colour stand for a status. */
export const statusVerdict = (status: Status): Verdict =>
  status === 'passed' ? 'valid' : status === 'failed' ? 'invalid' : 'unknown'
