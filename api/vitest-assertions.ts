/** The assertions of `testSuite`. A failure shows the counterexample, and the command that reproduces it. */

import { relative } from 'node:path'
import { expect } from 'vitest'
import { maskError, maskText } from '../kernel/base/secrets/index.js'
import { declarationOf } from '../kernel/guards/index.js'
import { isAssertionsProperty } from '../properties/internal.js'
import { codeOfTrace } from '../runner/check/causes/index.js'
import { counterexampleNotes, inheritedText } from '../runner/check/counterexamples/index.js'
import {
  CHECK_OPTIONS,
  type CheckedProperty,
  type CheckFlags,
  SAMPLING_OPTIONS,
  type TargetOutcome,
} from '../runner/check/index.js'
import {
  scenarioCountsText,
  scenarioFailureText,
  scenarioFlags,
  scenarioWarningLines,
  type VaryRun,
} from '../runner/check/vary/index.js'
import {
  failedWorldText,
  passText,
  unknownWorldTexts,
  worldFlags,
  worldLimitLines,
} from '../runner/check/wording/index.js'
import { configName, expectedViolationReason, isShippedSuite, type Target } from '../runner/loading/index.js'
import { flagOf, libraryCall, type OptionTable } from '../runner/options/index.js'
import { shellCommand } from '../runner/platform/index.js'
import { propertyStatus } from '../runner/summary/index.js'
import { findTitle, renderTrace, type Trace, type TraceCode } from '../traces/index.js'
import { PLAIN_RENDERING } from '../traces/render/index.js'

export type SuiteSettings = CheckFlags & { readonly file?: string; readonly verbose?: boolean }

const SUMMARY = { hint: 'testSuite(suite, { verbose: true }) shows more' }

/** `advice` follows the counterexample. */
export async function assertAsExpected(
  outcome: TargetOutcome,
  name: string,
  settings: SuiteSettings,
  advice = '',
): Promise<void> {
  const { error, target } = outcome
  const property = outcome.properties.find((each) => each.name === name)!
  const wanted = property.expected === 'refuted' ? 'invalid' : 'valid'
  const trace = outcome.counterexamples.get(name)
  const status = propertyStatus(target, property, 'expectation')
  if (trace !== undefined && status !== 'skipped' && wanted === 'valid') {
    const diagram = await diagramOf(outcome, name, settings)
    const later = error === undefined ? '' : `\nA later error stopped the check: ${error.message}\n`
    failAtProperty(
      target,
      name,
      `\n${diagram}\nagain: ${await reproduceCommand(outcome, property, settings)}\n${later}${advice}`,
    )
  }
  // A suite has no test of its own for assertions and exceptions, so each test of the configuration reports such a failure.
  const assertion = outcome.properties.find(
    (each) => isAssertionsProperty(target.suite, each.name) && each.verdict === 'invalid' && each.expected === 'holds',
  )
  if (assertion !== undefined && assertion !== property) await assertAsExpected(outcome, assertion.name, settings)
  if (error !== undefined) throw maskError(error)
  if (status === 'skipped') return
  const because = expectedViolationReason(target, property)
  const why = because === undefined ? '' : `, but the suite expects a violation: ${because}`
  const title = findTitle(target.suite.properties, name)
  const missed = `not ${target.caughtBy === null ? 'refuted' : 'caught'} in ${configName(target)}: '${title}' ${passText(outcome, property)}${why}`
  const doubt = property.inherited === undefined ? '' : `, and ${inheritedText(property.inherited)}`
  const message = property.reason ?? (wanted === 'invalid' ? missed : `'${title}' is violated${doubt}`)
  atProperty(target, name, () => expect(status, message).toBe('passed'))
}

/** Points the stack of a failed assertion at the user's property or, if the property is a shipped one, at the user's protocol. */
function atProperty({ suite, protocol }: Target, name: string | undefined, assert: () => void): void {
  try {
    assert()
  } catch (error) {
    const declared = [...suite.properties.filter((each) => each.name === name), protocol]
    const [location] = declared.flatMap((each) => declarationOf(each)?.location ?? [])
    if (location !== undefined && error instanceof Error)
      error.stack = `${error.name}: ${error.message.split('\n')[0]}\n    at ${location.file}:${location.line}:${location.column}`
    throw maskError(error)
  }
}

const failAtProperty = (target: Target, name: string | undefined, message: string): void =>
  atProperty(target, name, () => expect.fail(message))

export async function assertScenarios(run: VaryRun, settings: SuiteSettings): Promise<void> {
  const { target, summary, failure } = run.outcomes[0]!
  if (failure !== undefined) {
    const { outcome } = failure
    const diagrams = await Promise.all(
      [...(outcome?.counterexamples.keys() ?? [])].map((name) => diagramOf(outcome!, name, settings)),
    )
    const command = await checkCommandOn(target, scenarioFlags(failure, run.context))
    const scenario = `scenario: ${JSON.stringify(failure.result.scenario)}`
    const [violated] = outcome?.counterexamples.keys() ?? []
    failAtProperty(
      target,
      violated,
      ['', ...diagrams, scenarioFailureText(failure), scenario, `again: ${command}`, ''].join('\n'),
    )
  }
  for (const line of scenarioWarningLines(target.name, summary)) console.warn(maskText(line))
  const rejection = summary.firstRejection === undefined ? '' : `; first rejection: ${summary.firstRejection}`
  expect(run.summary.verdict, maskText(`${summary.reason} (${scenarioCountsText(summary)}${rejection})`)).toBe('valid')
}

/** A violation with raised bounds fails the test of its property. An error or a failed assertion fails every test of the configuration. */
export async function assertRaisedBounds(
  failed: TargetOutcome | undefined,
  name: string,
  settings: SuiteSettings,
): Promise<void> {
  if (failed === undefined) return
  const isOfOther = (property: string): boolean =>
    property !== name && !isAssertionsProperty(failed.target.suite, property)
  const violated = [...failed.counterexamples.keys()]
  if (violated.length === 0 || !violated.every(isOfOther)) await assertWorld(failed, settings)
}

/** A world that has not passed fails the test. */
export async function assertWorld(outcome: TargetOutcome, settings: SuiteSettings): Promise<void> {
  const { target, counterexamples, error } = outcome
  const diagrams = await Promise.all([...counterexamples.keys()].map((name) => diagramOf(outcome, name, settings)))
  const lines = [
    ...diagrams,
    ...(error === undefined ? [] : [error.message]),
    failedWorldText(outcome),
    ...unknownWorldTexts(outcome),
    ...worldLimitLines(outcome),
    `again: ${await checkCommandOn(target, worldFlags(outcome))}`,
  ]
  failAtProperty(target, [...counterexamples.keys()][0], ['', ...lines, ''].join('\n'))
}

async function diagramOf(outcome: TargetOutcome, name: string, { verbose }: SuiteSettings): Promise<string> {
  const { target, counterexamples, advice, blame } = outcome
  const trace = counterexamples.get(name)!
  // An empty line, a command and a remark on it follow, and after the failure of a world, three lines about that.
  const reservedLines = target.isWorld ? 6 : 3
  const rendering = { ...PLAIN_RENDERING, summary: verbose ? undefined : { ...SUMMARY, reservedLines } }
  const code = await codeOf(target, trace)
  const diagram = renderTrace(
    { ...trace, code },
    rendering,
    counterexampleNotes(outcome, trace, advice?.get(name), verbose === true),
  )
  // Without a folder for traces, the other run has no file to replay.
  const other = blame?.property === name && blame.alsoFails?.trace === undefined ? blame.otherTrace : undefined
  return other === undefined ? diagram : `${diagram}\n${renderTrace(other, rendering)}`
}

/** Source lines come from evaluating an instrumented copy of the model's file. A test file cannot be evaluated again. */
function codeOf({ suite, protocol, reference }: Target, trace: Trace): Promise<TraceCode | undefined> {
  const { testPath } = expect.getState()
  const file = reference.file === testPath ? (declarationOf(protocol)?.location?.file ?? testPath) : reference.file
  const inMemory = file === testPath ? { suite, file } : undefined
  return libraryCall({ table: {}, given: {}, inMemory }, () =>
    codeOfTrace({ suite, protocol, file, key: reference.suite }, trace),
  )
}

function reproduceCommand(
  { target, depth }: TargetOutcome,
  { name, run, guided }: CheckedProperty,
  settings: SuiteSettings,
): Promise<string> {
  const { seed, runs, guided: _, strategy, ...others } = settings
  // Every property finds a failed assertion, and `--property` accepts only those of the suite.
  const selected = target.suite.properties.some((each) => each.name === name) ? { property: name } : {}
  const flags = {
    config: configName(target),
    // The result of a search depends on its budget and on the other properties.
    ...(run === undefined ? { seed, runs, strategy } : { ...selected, seed, path: run, depth }),
    ...(guided && { ...selected, seed: guided.seed, runs: 1, strategy: guided.strategy, guided: guided.steps }),
    ...Object.fromEntries(Object.entries(others).filter(([name]) => name in SAMPLING_OPTIONS)),
  }
  const words = Object.entries(flags).flatMap(([name, value]) => {
    const declared = (CHECK_OPTIONS as OptionTable)[name]!
    if (declared.type.word === undefined) return value === (declared.default ?? false) ? [] : [flagOf(name, declared)]
    return value === undefined ? [] : [flagOf(name, declared), String(value)]
  })
  return checkCommandOn(target, words)
}

async function checkCommandOn({ name, suite, reference: { file } }: Target, words: readonly string[]): Promise<string> {
  // A test file cannot be loaded outside Vitest.
  const isLoadable = file === null ? await isShippedSuite(suite) : file !== expect.getState().testPath
  if (!isLoadable) return rerunTestCommand()
  const modelFile = file === null ? [] : ['--model-file', relative('.', file)]
  return shellCommand(['npx', 'faultline', 'check', name, ...modelFile, ...words])
}

function rerunTestCommand(): string {
  const { testPath = '', currentTestName = '' } = expect.getState()
  // The user reads this command, and `RegExp.escape` would write each space as \x20.
  const literal = currentTestName.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
  // Vitest 5 matches names with ' > ' between their parts, earlier versions with a space.
  const pattern = literal.replaceAll(' > ', '( >)? ')
  const command = shellCommand(['npx', 'vitest', 'run', relative('.', testPath), '-t', pattern])
  return `${command}\n(\`npx faultline check\` finds suites that a file exports: move this one to a file of its own, or name that with testSuite(suite, { file }))`
}
