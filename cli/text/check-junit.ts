/**
 * `check --junit`: one test suite per target, and one test case per property or planted bug. The report has a failure or
 * an error if and only if the exit code is not 0.
 */
import { isScript } from '../../kernel/base/property-kinds/index.js'
import { counterexampleNotes } from '../../runner/check/counterexamples/index.js'
import {
  type CheckContext,
  type CheckedProperty,
  type CheckRun,
  isPassCutShort,
  isSkipped,
  type TargetOutcome,
} from '../../runner/check/index.js'
import { warningLines } from '../../runner/check/wording/index.js'
import { brokenFiles, configName, expectedViolationReason } from '../../runner/loading/index.js'
import { relativeTo } from '../../runner/platform/index.js'
import { isHarmlessBug, lemmaReport, propertyStatus, type TargetSummary } from '../../runner/summary/index.js'
import { propertyTitle, renderTrace } from '../../traces/index.js'
import { count, PLAIN_RENDERING } from '../../traces/render/index.js'
import { replayHint } from './counterexample-text.js'
import { inheritedNote } from './expectations.js'
import { type JunitCase, type JunitProblem, type JunitSuite, junitXml } from './junit-xml.js'
import { summaryOption } from './style.js'

interface JunitContext extends CheckContext {
  /** Follows the counterexample of each violated lemma. */
  readonly lemmaReport: string
}

export function checkJunit({ outcomes, context, summary }: CheckRun): string {
  return junitXml([
    ...brokenFiles(context.checkFiles).map(({ file, reason }) => ({ ...errorSuite(file, reason!), file })),
    ...outcomes.map((outcome, i) =>
      targetSuite(outcome, summary.targets[i]!, { ...context, lemmaReport: lemmaReport(summary) }),
    ),
  ])
}

/** The report of a check that ended with an error before it had results. */
export const errorJunit = (message: string): string => junitXml([errorSuite('faultline check', message)])

const errorCase = (details: string): JunitCase => ({
  name: 'can be checked',
  problem: { element: 'error', type: 'error', message: details.split('\n')[0]!, details },
})

const errorSuite = (name: string, message: string): JunitSuite => ({ name, seconds: 0, cases: [errorCase(message)] })

function targetSuite(outcome: TargetOutcome, summary: TargetSummary, context: JunitContext): JunitSuite {
  const { target, error, seconds, runs } = outcome
  const file = relativeTo('.', target.reference.file) ?? undefined
  const cases = withTargetCase(propertyCases(outcome, summary, context), summary)
  // An error counts in any target, but the properties of a file's planted bugs count only with `--expected`.
  const isIgnored = summary.basis === 'expectation' && !context.isByExpectation
  const reported = isIgnored
    ? cases.map((each) => asSkipped(each, 'a planted bug affects the exit code only with --expected'))
    : cases
  const stopped = outcome.isCutShort ? ['The check was stopped early, so its searches may be incomplete.'] : []
  const warnings = [...stopped, ...warningLines([outcome], false)].join('\n')
  return {
    name: [...(file === undefined ? [] : [file]), target.name, configName(target)].join(' > '),
    file,
    seconds,
    properties: { seed: context.seed, runs },
    cases: [
      ...reported.map((each, i) => (i === 0 ? { ...each, output: warnings } : each)),
      ...(error === undefined ? [] : [errorCase(error.message)]),
    ],
  }
}

function asSkipped(testCase: JunitCase, reason: string): JunitCase {
  const { problem } = testCase
  if (problem === undefined || problem.element === 'skipped') return testCase
  const message = `${problem.message} (${reason})`
  return { ...testCase, problem: { ...problem, element: 'skipped', message } }
}

function propertyCases(outcome: TargetOutcome, { basis }: TargetSummary, context: JunitContext): JunitCase[] {
  const isBug = outcome.target.caughtBy !== null
  return outcome.properties.flatMap((property): JunitCase[] => {
    // Nothing is expected of the other properties of a planted bug.
    if (basis === 'expectation' && isBug && property.expected === null) return []
    const title = propertyTitle(property)
    const mustFail = basis === 'expectation' && property.expected === 'refuted'
    const name = !mustFail ? title : isBug ? `is caught by '${title}'` : `${title} (expected to be refuted)`
    if (mustFail && isHarmlessBug(outcome)) {
      const message = 'this bug of the original is no longer caught, and may have become harmless'
      return [{ name, problem: { element: 'skipped', type: 'not refuted', message } }]
    }
    const status = propertyStatus(outcome.target, property, basis)
    const problem = status === 'passed' ? cutShort(property, outcome) : problemOf(property, outcome, basis, context)
    const testCase = { name: name + inheritedNote(property), problem }
    return [status === 'skipped' ? asSkipped(testCase, 'no expectation, so not counted') : testCase]
  })
}

const CUT_SHORT = 'cut short'

function cutShort(property: CheckedProperty, outcome: TargetOutcome): JunitProblem | undefined {
  if (!isPassCutShort(outcome, property)) return undefined
  const cause = outcome.isCutShort ? 'the check was stopped' : 'another violation ended its search'
  return { element: 'skipped', type: CUT_SHORT, message: `${CUT_SHORT} after ${count(outcome.runs, 'run')}: ${cause}` }
}

/** A target can be undecided although no property is, as when the property that must catch a planted bug does not apply. */
function withTargetCase(cases: JunitCase[], { status }: TargetSummary): JunitCase[] {
  const isExplained = cases.some(({ problem }) => problem !== undefined && problem.type !== CUT_SHORT)
  if (status === 'passed' || status === 'error' || isExplained) return cases
  const message = 'unknown: the properties that were checked do not decide this target'
  return [...cases, { name: 'is decided', problem: { element: 'error', type: 'unknown', message } }]
}

function problemOf(
  property: CheckedProperty,
  outcome: TargetOutcome,
  basis: TargetSummary['basis'],
  context: JunitContext,
): JunitProblem {
  const { name, verdict, reason = '', expected } = property
  // A check that bailed has a failure elsewhere.
  if (isSkipped(property)) return { element: 'skipped', type: 'unknown', message: reason }
  if (verdict === 'unknown') {
    const run = isScript(property) ? outcome.counterexamples.get(name) : undefined
    const details = run && { details: renderTrace(run, { ...PLAIN_RENDERING, summary: summaryOption() }) }
    return { element: 'error', type: 'unknown', message: `unknown: ${reason}`, ...details }
  }
  if (property.inherited?.status === 'unknown' && basis === 'expectation')
    return { element: 'error', type: 'unknown', message: `unknown: ${property.inherited.reason}` }
  if (verdict === 'valid') {
    const because = expectedViolationReason(outcome.target, property)
    const message = `a violation was expected, but none was found${because === undefined ? '' : `: ${because}`}`
    return { element: 'failure', type: 'not refuted', message }
  }
  const trace = outcome.counterexamples.get(name)
  const replay = replayHint([name], context.files.get(outcome))
  const note = expected === 'refuted' ? ' (the suite expects this: with --expected it passes)' : ''
  const message = `violated${property.lemma ? ' lemma' : ''}: ${propertyTitle(property)}${reason && `: ${reason}`}${note}`
  const diagram =
    trace &&
    renderTrace(
      { ...trace, code: outcome.code?.get(name) },
      { ...PLAIN_RENDERING, summary: summaryOption() },
      counterexampleNotes(outcome, trace, outcome.advice?.get(name)),
    )
  const details = `${diagram ?? `${message}\n`}${replay === undefined ? '' : `again: ${replay}\n`}`
  return {
    element: 'failure',
    type: 'violation',
    message,
    details: details + (property.lemma ? context.lemmaReport : ''),
  }
}
