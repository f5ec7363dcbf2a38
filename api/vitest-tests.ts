/** Declares the tests of a suite. Each takes its result from `SuiteChecks`, and passes, fails or is skipped by itself. */
import { afterAll, expect, type TestContext, test } from 'vitest'
import { hasOwnCode } from '../explore/direct/index.js'
import { BUDGETS, isBound } from '../kernel/base/events/index.js'
import { isSafety } from '../kernel/base/property-kinds/index.js'
import { maskText } from '../kernel/base/secrets/index.js'
import { isAssertionsProperty, propertiesAndScriptsFor } from '../properties/internal.js'
import type { AnyProperty, Suite } from '../properties/kinds/index.js'
import {
  allowsWorlds,
  breaksContract,
  type CheckedProperty,
  hasUnexpectedViolation,
  isPassCutShort,
  isSkipped,
  summariseCheck,
  type TargetOutcome,
} from '../runner/check/index.js'
import { worldsText } from '../runner/check/wording/index.js'
import { isHarmlessBug, lemmaReport, outcomeIn, propertyStatus } from '../runner/summary/index.js'
import { assertAsExpected, assertRaisedBounds, assertScenarios, assertWorld } from './vitest-assertions.js'
import { checkedConfigsOf, type SuiteChecks } from './vitest-checks.js'
import { bugTestName, propertyTestName, waiverTestName } from './vitest-names.js'
import { closingLines } from './vitest-warnings.js'

/** Runs and states bound the work. Vitest's default of 5 seconds would make the result depend on the machine. */
const NO_TIMEOUT = { timeout: 0 }
const UNFINISHED = 'not checked to the end: another test shows a violation'

/**
 * StrykerJS runs only the tests during which a mutant's code ran, and would credit a shared check to the first of its
 * tests. It sets this variable in the processes that run tests.
 */
const isUnderStryker = (): boolean => process.env.STRYKER_MUTATOR_WORKER !== undefined

export class SuiteTests {
  readonly #suite: Suite
  readonly #isUnderStryker = isUnderStryker()
  /** The names of the tests that a shared check would answer. */
  readonly #sharing = new Set<string>()
  #hasFailure = false

  constructor(private readonly checks: SuiteChecks) {
    this.#suite = checks.suite
  }

  /** Call it inside the suite's `describe`. */
  declare(): void {
    const suite = this.#suite
    afterAll(() => this.#close())
    for (const config of checkedConfigsOf(suite))
      if (this.#isUnderStryker) this.#test(`${config}: every property is as expected`, () => this.#testConfig(config))
      else
        for (const property of propertiesAndScriptsFor(suite, config))
          this.#test(propertyTestName(suite, property, config), (context) =>
            this.#testProperty(config, property, context),
          )
    for (const bug of suite.variants) this.#test(bugTestName(suite, bug), (context) => this.#testBug(bug, context))
    for (const [lemma, reason] of Object.entries(suite.waived ?? {}))
      test(waiverTestName(suite, lemma, reason), (context) => context.skip())
    const isShippedUnchanged = suite.protocol.variant === null && !hasOwnCode(suite.protocol, suite.properties)
    if (allowsWorlds(suite) && !isShippedUnchanged)
      this.#test('generated worlds have no failure that counts', (context) => this.#testWorlds(context))
  }

  declareScenarios(scenarios: number | undefined): void {
    test('generated scenarios are as expected', NO_TIMEOUT, async () => {
      const { guided: _, ...flags } = { ...this.checks.settings, ...(scenarios && { scenarios }), skipsWorlds: true }
      await assertScenarios(await this.checks.ofScenarios(flags), flags)
    })
  }

  #test(name: string, body: (context: TestContext) => Promise<void>): void {
    this.#sharing.add(name)
    test(name, NO_TIMEOUT, async (context) => {
      // Every kind of filter marks the tests that it leaves out, before any test runs.
      const siblings = context.task.suite!.tasks.filter((each) => this.#sharing.has(each.name))
      await this.checks.begin(() => !this.#isUnderStryker && siblings.every(({ mode }) => mode === 'run'))
      context.onTestFailed(() => {
        this.#hasFailure = true
      })
      await body(context)
    })
  }

  async #testConfig(config: string): Promise<void> {
    const { outcome, raised } = await this.checks.ofConfig(config)
    for (const property of outcome.properties) await assertAsExpected(outcome, property.name, this.checks.settings)
    if (raised !== undefined) await assertWorld(raised, this.checks.settings)
  }

  async #testProperty(config: string, { name }: AnyProperty, context: TestContext): Promise<void> {
    const { settings, hasSharedCheck } = this.checks
    const { outcome, raised } = await this.checks.ofConfig(config)
    const { unexercised = [], target, properties } = outcome
    const result = properties.find((each) => each.name === name)
    await assertRaisedBounds(raised, name, settings)
    if (result !== undefined && hasSharedCheck && (isUnfinished(outcome, result) || this.#lacksRaise(outcome, result)))
      context.skip(UNFINISHED)
    if (result !== undefined && propertyStatus(target, result, 'expectation') === 'skipped') context.skip()
    // The warning after the last test says why the property has no verdict.
    if (result === undefined && unexercised.some(({ names }) => names.includes(name))) context.skip()
    const isBrokenLemma = result?.lemma && outcomeIn(target, result) === 'unexpected-violation'
    const advice = isBrokenLemma && !breaksContract(properties) ? await this.#lemmaAdvice() : ''
    await assertAsExpected(outcome, name, settings, advice)
  }

  async #testBug(bug: Suite['variants'][number], context: TestContext): Promise<void> {
    const outcome = await this.checks.ofBug(bug)
    if (outcome.properties.some((each) => each.name === bug.caughtBy && isSkipped(each))) context.skip(UNFINISHED)
    if (isHarmlessBug(outcome)) context.skip()
    await assertAsExpected(outcome, bug.caughtBy, this.checks.settings)
  }

  async #testWorlds(context: TestContext): Promise<void> {
    const { checks } = this
    const named = checks.outcomes.filter(({ target }) => target.caughtBy === null)
    // A named configuration shows the same bug in a smaller run, so the worlds need no check of their own.
    if (!checks.hasSharedCheck && named.some(({ properties }) => hasUnexpectedViolation(properties))) context.skip()
    const { worlds, failedWorld } = await checks.ofWorlds()
    if (failedWorld !== undefined) await assertWorld(failedWorld, checks.settings)
    if (checks.hasSharedCheck && this.#isContractBroken) context.skip(UNFINISHED)
    if (worlds === undefined || worlds.count === 0) context.skip()
    else expect(worlds.interrupted, worldsText(worlds)).toBeUndefined()
  }

  /** A test covers raised bounds too, whose search ends at the first failure in any configuration. */
  #lacksRaise({ budgets, raisedBounds }: TargetOutcome, property: CheckedProperty): boolean {
    const hasBound = BUDGETS.some((name) => isBound(name) && budgets && budgets[name] > 0 && budgets[name] < Infinity)
    if (!hasBound || this.#suite.worlds === false || property.verdict !== 'valid' || !isSafety(property)) return false
    const hasFailedRaise = this.checks.failuresBeyond.some(({ target }) => target.raised !== undefined)
    return this.#isContractBroken || (hasFailedRaise && raisedBounds === undefined && property.lemma === true)
  }

  get #isContractBroken(): boolean {
    const { outcomes, failuresBeyond } = this.checks
    return [...outcomes, ...failuresBeyond].some(({ properties }) => breaksContract(properties))
  }

  /** One waiver must cover all configurations, and is wrong if any breaks the contract. So this checks them ahead of their tests. */
  async #lemmaAdvice(): Promise<string> {
    const outcomes: TargetOutcome[] = []
    for (const config of checkedConfigsOf(this.#suite)) {
      // The tests of that configuration report its error.
      const checked = await this.checks.ofConfig(config).catch(() => undefined)
      if (checked === undefined || this.#isContractBroken) return ''
      outcomes.push(checked.outcome)
    }
    const summary = summariseCheck(outcomes, { isByExpectation: true, groups: [] }, true)
    return lemmaReport({ ...summary, ...(this.checks.settings.quick && { isQuick: true }) })
  }

  /** Tests were skipped on the promise that another fails. If none has shown the failure, the suite itself must. */
  async #close(): Promise<void> {
    const { checks } = this
    for (const line of closingLines(checks)) console.warn(maskText(line))
    if (!checks.hasSharedCheck || this.#hasFailure) return
    for (const outcome of checks.failuresBeyond) await assertWorld(outcome, checks.settings)
    expect(this.#isContractBroken, 'the check found a violation that no test has reported').toBe(false)
  }
}

/**
 * Whether a violation of the contract ended the work on the property before it had a result. An error or a failed
 * assertion has no test of its own, so it is the result of every test of its configuration.
 */
function isUnfinished(outcome: TargetOutcome, property: CheckedProperty): boolean {
  const { target, properties, counterexamples, error, isCutByOtherConfig } = outcome
  const assertions = properties.filter(({ name }) => isAssertionsProperty(target.suite, name))
  if (error !== undefined || hasUnexpectedViolation(assertions)) return false
  const isAbandoned = properties.some(isSkipped)
  if (!isAbandoned && !isCutByOtherConfig && !breaksContract(properties)) return false
  switch (property.verdict) {
    case 'valid':
      return isPassCutShort(outcome, property)
    case 'unknown':
      return isSkipped(property) || !counterexamples.has(property.name)
    // The comparison with the base, which may take away an inherited excuse, comes last.
    case 'invalid':
      return isAbandoned && property.inherited !== undefined && property.expected !== 'holds'
  }
}
