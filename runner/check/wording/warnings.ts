/**
 * Collects the warnings about likely mistakes in the checked models, from loading, the suites, the guards and direct
 * runs. Many targets give the same warning, so each is reported once. Without `--verbose`, similar warnings are also
 * merged into one line, so that they do not bury the result.
 */

import { listText } from '../../../kernel/base/index.js'
import {
  type DiagnosticReport,
  declarationOf,
  formatWarning,
  type ModelWarning,
  makeWarning,
  resolveWarnings,
  uniqueWarnings,
} from '../../../kernel/guards/index.js'
import { suiteWarnings } from '../../../properties/internal.js'
import { propertyTitle } from '../../../traces/index.js'
import { loadWarnings } from '../../loading/load-model.js'
import { configName } from '../../loading/targets.js'
import { isSkipped } from '../skipped.js'
import type { TargetOutcome } from '../target-outcome.js'
import { unexercisedLines } from './unexercised.js'

interface OutcomeWithDiagnostics
  extends Pick<
    TargetOutcome,
    | 'target'
    | 'properties'
    | 'searched'
    | 'activity'
    | 'unexercised'
    | 'unconfirmedLiveness'
    | 'direct'
    | 'laterSearches'
    | 'raisedBounds'
  > {
  readonly diagnostics?: DiagnosticReport
  readonly report?: { readonly diagnostics?: DiagnosticReport } | undefined
}

/** What the guards observed in all work on one configuration. Work beyond its scope can only clear a suspicion. */
export function observationsIn(outcome: OutcomeWithDiagnostics): (DiagnosticReport | undefined)[] {
  const { laterSearches = [], raisedBounds, searched, diagnostics, report } = outcome
  const facts = [...laterSearches.flatMap((later) => later.facts), ...(raisedBounds?.facts ?? [])]
  return [{ suspicions: [], facts }, searched?.requested.diagnostics, diagnostics ?? report?.diagnostics]
}

/**
 * A guard only raises a suspicion, for example that a field never changes, which a fact from any other work can refute.
 * So the observations of all configurations of a protocol are pooled before the suspicions become warnings.
 */
function collectWarnings(outcomes: readonly OutcomeWithDiagnostics[]): ModelWarning[] {
  const violated = ({ properties }: OutcomeWithDiagnostics): string[] =>
    properties.flatMap(({ name, verdict }) => (verdict === 'invalid' ? [name] : []))
  // A planted bug that was caught is wrong on purpose.
  const relevant = outcomes.filter((outcome) => !violated(outcome).some((name) => name === outcome.target.caughtBy))
  const observed = [...new Set(relevant.map(({ target }) => target.protocol))].flatMap((protocol) => {
    const own = relevant.filter(({ target }) => target.protocol === protocol)
    const facts = own.flatMap(violated).map((name) => `violated ${name}`)
    return resolveWarnings([{ suspicions: [], facts }, ...own.flatMap(observationsIn)])
  })
  const declared = [...new Set(outcomes.map(({ target }) => target.suite))].flatMap((suite) =>
    suiteWarnings(
      suite,
      outcomes.flatMap(({ target, properties }) => (target.suite === suite ? properties : [])),
    ),
  )
  const loaded = outcomes.flatMap(({ target }) => loadWarnings(target.reference.file))
  const direct = relevant.flatMap((outcome) => outcome.direct?.warnings ?? [])
  return uniqueWarnings([...observed, ...direct, ...declared, ...loaded, ...outcomes.flatMap(unconfirmedNotes)])
}

/**
 * Warnings with these codes point to no mistake: they state an assumption that checking real code makes. Each code maps
 * to the few words by which the merged note names it. Other warnings of that sort carry a `topic` of their own.
 */
const TOPICS: { readonly [code in ModelWarning['code']]?: string } = {
  'clock-horizon': 'clock ticks',
  'driver-timing': 'driver timers',
  'fixed-randomness': 'random values',
  'idle-timers': 'idle timers',
}

/**
 * Replaces all warnings that only state an assumption by one note, which lists their topics. It comes last, after the
 * warnings on which the user can act.
 */
function mergeAssumptions(warnings: readonly ModelWarning[]): ModelWarning[] {
  const topicOf = ({ topic, code }: ModelWarning): string | undefined => topic ?? TOPICS[code]
  const topics = [...new Set(warnings.flatMap((warning) => topicOf(warning) ?? []))].sort()
  if (topics.length === 0) return [...warnings]
  const message = `the result rests on assumptions about ${listText(topics)} (--verbose states them)`
  const standing: ModelWarning = { code: 'real-server', message, file: '', line: 0 }
  return [...warnings.filter((warning) => topicOf(warning) === undefined), standing]
}

/** Maximum number of fields that one warning names. */
const FIELDS_MAX = 4

/** The message that replaces several warnings of one code, which differ only in their field. */
const MERGED_MESSAGES: { readonly [code in ModelWarning['code']]?: (fields: string) => string } = {
  'constant-field': (fields) =>
    `properties read ${fields}, which never changed; if that is wrong, look for a lost update (--verbose names each property)`,
  'absent-resource': (fields) =>
    `the program reads the environment variables ${fields}, and the result covers only the case that none is set (option env)`,
}

function mergeFields(warnings: readonly ModelWarning[]): ModelWarning[] {
  return warnings.flatMap((warning) => {
    const alike = warnings.filter(({ code, field }) => code === warning.code && field !== undefined)
    if (warning.field === undefined || alike.length < 2) return warning
    if (warning !== alike[0]) return []
    const fields = [...new Set(alike.map(({ field }) => field!))].sort()
    const rest = fields.length - FIELDS_MAX
    const named = listText(rest <= 1 ? fields : [...fields.slice(0, FIELDS_MAX), `${rest} more`])
    return { code: warning.code, message: MERGED_MESSAGES[warning.code]!(named), file: '', line: 0 }
  })
}

function briefWarnings(outcomes: readonly OutcomeWithDiagnostics[]): ModelWarning[] {
  // A field may change in the runs and configurations that were skipped.
  const hasBailed = outcomes.some(({ properties }) => properties.some(isSkipped))
  const warnings = collectWarnings(outcomes).filter(({ code }) => !(hasBailed && code === 'constant-field'))
  return mergeAssumptions(mergeFields(warnings))
}

/** The lines that end a text report or a Vitest suite: the warnings, then what was declared and never exercised. */
export const warningLines = (outcomes: readonly OutcomeWithDiagnostics[], verbose: boolean): string[] => [
  ...(verbose ? collectWarnings(outcomes) : briefWarnings(outcomes)).map(formatWarning),
  ...unexercisedLines(outcomes, verbose),
]

export function warningsJson(outcomes: readonly OutcomeWithDiagnostics[]): {
  readonly warnings?: readonly ModelWarning[]
} {
  const warnings = collectWarnings(outcomes)
  return warnings.length === 0 ? {} : { warnings }
}

/** Notes on liveness violations that were found only in a smaller configuration, and so do not count. */
function unconfirmedNotes({
  target,
  properties,
  unconfirmedLiveness = [],
}: Pick<TargetOutcome, 'target' | 'properties' | 'unconfirmedLiveness'>): ModelWarning[] {
  const location = declarationOf(target.suite)?.location
  return unconfirmedLiveness.flatMap((found) => {
    const property = properties.find(({ name }) => name === found.property)
    // Another search may have found the violation in the requested configuration.
    if (property === undefined || property.verdict === 'invalid') return []
    const message = `${target.name}: '${propertyTitle(property)}' is violated in ${found.config}; that run does not carry over to ${configName(target)}, so it does not count`
    const code = 'smaller-configuration'
    return [location === undefined ? { code, message, file: '', line: 0 } : makeWarning(code, message, location)]
  })
}
