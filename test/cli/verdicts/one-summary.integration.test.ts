/** Over generated mixes of targets and outcomes, the exit code and every report of `check` agree. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { assertAsExpected } from '../../../api/vitest-assertions.js'
import { headingHtml } from '../../../cli/pages/index-page.js'
import { checkJunit } from '../../../cli/text/check-junit.js'
import { CheckReport } from '../../../cli/text/check-report.js'
import { styleOf } from '../../../cli/text/style.js'
import { errorFact, Ledger, type LedgerFact } from '../../../explore/verdicts/ledger/index.js'
import { type AnyView, ModelError } from '../../../kernel/index.js'
import type { Expected } from '../../../properties/internal.js'
import { always } from '../../../properties/kinds/index.js'
import { type CheckRun, checkJson, summariseCheck, type TargetOutcome } from '../../../runner/check/index.js'
import { skippedOutcome } from '../../../runner/check/skipped.js'
import { summariseTarget } from '../../../runner/check/target-outcome.js'
import { allTargets, type Target, type TargetGroup } from '../../../runner/loading/targets.js'
import { tries } from '../../harness/thorough.js'

const SUITES = ['two-phase-commit', 'idempotent-sink', 'order-saga']
const everyTarget = await allTargets()

const verdict = fc.constantFrom('valid', 'invalid', 'unknown')
const mostly = <T>(usual: T, other: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 5 }, { arbitrary: other, weight: 1 })

const targetMix = fc.record({
  isBug: fc.boolean(),
  error: mostly<'none' | 'model' | 'internal'>('none', fc.constantFrom('model', 'internal')),
  // Without a verdict, a property is as expected.
  properties: fc.array(
    fc.record({
      expectation: mostly<Expected['type']>('holds', fc.constantFrom('violated', 'may-be-violated', 'undeclared')),
      verdict: mostly(undefined, fc.option(verdict, { nil: undefined })),
    }),
    { minLength: 1, maxLength: 2 },
  ),
})
const checkMix = fc.record({
  files: fc.array(
    fc.record({ isWholeSuite: fc.boolean(), targets: fc.array(targetMix, { minLength: 1, maxLength: 2 }) }),
    { minLength: 1, maxLength: SUITES.length },
  ),
  project: fc.constantFrom('none', 'none', 'loaded', 'broken'),
  expected: fc.boolean(),
  quiet: fc.boolean(),
  bail: fc.boolean(),
})
type MixOf<A> = A extends fc.Arbitrary<infer T> ? T : never
type CheckMix = MixOf<typeof checkMix>

/** The target with a suite that permits violations of these properties, and of no other. */
function permitting(target: Target, names: readonly string[]): Target {
  const properties = target.suite.properties.map(({ name }) =>
    always<AnyView>(name, () => true, {
      expectation: () => (names.includes(name) ? { type: 'may-be-violated', because: 'it is rare' } : undefined),
    }),
  )
  return { ...target, suite: { ...target.suite, properties } }
}

const namesIn = ({ caughtBy, properties }: Target): string[] => [
  ...new Set([caughtBy ?? [], properties.map(({ name }) => name)].flat()),
]

const mayBeViolated = (target: Target, { properties }: MixOf<typeof targetMix>): string[] =>
  namesIn(target).filter((_, i) => target.caughtBy === null && properties[i]?.expectation === 'may-be-violated')

function outcomeOf(target: Target, { error, properties }: MixOf<typeof targetMix>): TargetOutcome {
  const { caughtBy } = target
  const names = namesIn(target)
  const ledger = new Ledger()
  if (error !== 'none')
    ledger.add(errorFact(error === 'model' ? new ModelError('a handler', 'oops') : new Error('oops')))
  const verdicts = properties.map(({ expectation, verdict }, i) => {
    const isRefuted = expectation === 'violated' || (expectation === 'may-be-violated' && verdict === 'invalid')
    const mustHold = caughtBy === null && expectation === 'holds'
    const mustFail = caughtBy === null ? isRefuted : i === 0
    const property = names[i]!
    const facts: Record<string, LedgerFact> = {
      invalid: { type: 'witness', property, source: 'run', verdict: 'invalid', origin: { run: 0 } },
      valid: { type: 'sampled', property, runs: 10 },
      unknown: { type: 'undecided', property, gap: { cause: 'undecided', reason: 'too hard' } },
    }
    ledger.add(facts[verdict ?? (mustFail ? 'invalid' : 'valid')]!)
    return ledger.verdict({ name: property, kind: 'always' }, mustFail ? 'refuted' : mustHold ? 'holds' : null)
  })
  const thrown = ledger.error?.error
  const summary = { ...summariseTarget(target, verdicts, thrown), ...(thrown && { error: thrown }) }
  return { ...skippedOutcome(target, undefined, 'bail'), ledger, properties: verdicts, ...summary }
}

function runOf({ files, project, expected, bail }: CheckMix): CheckRun & { readonly groups: TargetGroup[] } {
  const outcomes: TargetOutcome[] = []
  const hasBailed = () =>
    bail &&
    outcomes.some(({ properties }) =>
      properties.some((each) => each.verdict === 'invalid' && each.expected === 'holds'),
    )
  const groups = files.map(({ isWholeSuite, targets: mixes }, file) => {
    const own = everyTarget.filter(({ suite }) => suite.protocol.name === SUITES[file])
    // A whole suite starts with a configuration.
    const targets = mixes
      .map(
        ({ isBug }, i) => own.filter(({ caughtBy }) => (caughtBy !== null) === (isBug && (i > 0 || !isWholeSuite)))[i]!,
      )
      .map((target, i) => permitting(target, mayBeViolated(target, mixes[i]!)))
    for (const [i, target] of targets.entries())
      outcomes.push(hasBailed() ? skippedOutcome(target, undefined, 'bail') : outcomeOf(target, mixes[i]!))
    return { isWholeSuite, targets }
  })
  const status = project === 'broken' ? ('error' as const) : ('loaded' as const)
  const checkFiles = project === 'none' ? undefined : [{ file: 'x.check.ts', status, reason: 'oops' }]
  const sampling = { seed: 1, depth: 200, runs: 10, scheduler: 'uniform' }
  const context = { ...sampling, groups, checkFiles, files: new Map(), isByExpectation: expected }
  return { groups, context, outcomes, witnesses: new Map(), summary: summariseCheck(outcomes, context, false) }
}

/** The rules of the manual, applied to the properties directly. */
function referenceExitCode(
  { files, project, expected }: CheckMix,
  { groups, outcomes }: ReturnType<typeof runOf>,
): number {
  const exempt = groups.flatMap(({ isWholeSuite, targets }) => (isWholeSuite ? targets : []))
  const mixes = files.flatMap(({ targets }) => targets)
  const permitted = outcomes.flatMap(({ target, properties }, i) =>
    properties.filter(({ name }) => mayBeViolated(target, mixes[i]!).includes(name)),
  )
  const judged = outcomes
    .filter(({ target }) => expected || target.caughtBy === null || !exempt.includes(target))
    .flatMap(({ properties }) => properties)
    .filter((property) => !expected || property.expected !== null || permitted.includes(property))
  const errors = outcomes.flatMap(({ error }) => error ?? [])
  if (judged.some((each) => each.verdict === (expected && each.expected === 'refuted' ? 'valid' : 'invalid'))) return 1
  if (errors.some((error) => !(error instanceof ModelError))) return 255
  if (errors.length > 0 || project === 'broken') return 254
  return judged.some((each) => each.verdict === 'unknown') ? 2 : 0
}

const HEADLINES: Readonly<Record<number, string>> = {
  0: '✓ Passed',
  1: '✗ Failed',
  2: '? Unknown',
  254: '? Stopped by an error',
  255: '? Stopped by an error',
}

function textOf({ groups, context, outcomes, summary }: ReturnType<typeof runOf>, quiet: boolean): string {
  const flags = { color: false, quiet }
  const report = new CheckReport({ groups, isOverview: false }, context, styleOf(flags), flags)
  return report.end(outcomes, summary)
}

async function passesInVitest({ outcomes }: CheckRun): Promise<boolean> {
  const tests = outcomes.flatMap((outcome) =>
    outcome.properties.map(({ name }) => assertAsExpected(outcome, name, { seed: 1, workers: 1, database: false })),
  )
  return (await Promise.allSettled(tests)).every(({ status }) => status === 'fulfilled')
}

test('the exit code, text, JSON, JUnit, page and Vitest agree', async () => {
  const seen = new Set<string>()
  const agree = async (mix: CheckMix): Promise<void> => {
    const run = runOf(mix)
    const code = referenceExitCode(mix, run)
    seen.add(`${mix.expected} ${code}`)
    expect(run.summary.exitCode).toBe(code)

    const text = textOf(run, mix.quiet)
    const headlines = text.match(/^\S (Passed|Failed|Found|Unknown|Stopped by an error)/gm)
    const isOnlyKnown =
      code === 1 && !mix.expected && /known for (this design|these designs)/.test(text.replaceAll(/\s+/g, ' '))
    const headline = isOnlyKnown ? '✗ Found' : HEADLINES[code]!
    expect(headlines).toEqual([headline])
    if (isOnlyKnown)
      expect(run.summary.targets.filter(({ isCounted }) => isCounted).flatMap(({ violated }) => violated)).toEqual([])

    const json = checkJson(run.outcomes, run.context, run.summary)
    const byVerdict = { valid: true, invalid: false, unknown: null }[json.verdict]
    expect(json.exitCodeBy === 'verdict' ? byVerdict : json.asExpected).toBe(code > 1 ? null : code === 0)

    const [, failures, errors] = /<testsuites .*failures="(\d+)" errors="(\d+)"/.exec(checkJunit(run))!.map(Number)
    expect([failures! > 0, failures! + errors! > 0]).toEqual([code === 1, code !== 0])

    expect(headingHtml(run.summary).replace(/<.*?>/g, '').slice(0, headline.length)).toBe(headline)

    if (mix.expected && mix.project !== 'broken') expect(await passesInVitest(run)).toBe(code === 0)
  }
  await fc.assert(fc.property(checkMix, agree), { seed: 1, numRuns: tries(400, 10_000) })
  expect(seen.size).toBe(2 * Object.keys(HEADLINES).length)
})
