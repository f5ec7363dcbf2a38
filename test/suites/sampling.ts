/** Samples a suite in tests with seeded runs, and shrinks the violations that they find. */

import { beforeAll, describe, expect, it } from 'vitest'
import { Judge, Schedules } from '../../explore/index.js'
import { isLiveness, isReachability } from '../../kernel/base/property-kinds/index.js'
import { findDraw } from '../../kernel/draws/index.js'
import { type AnyProtocol, type Run, System } from '../../kernel/index.js'
import { type AnyProperty, expectationOf, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import { shrinkRun } from '../../traces/shrink/index.js'

export interface SamplingOptions {
  readonly config: string
  readonly runs?: number
  readonly seed?: number
  /** Stop at the first run that violates this property. */
  readonly until?: string | undefined
}

export interface Sample {
  readonly judge: Judge
  /** The first violating run of each property, with its number. */
  readonly found: Map<string, { readonly number: number; readonly run: Run }>
  /** Names of the `sometimes` that were reached. */
  readonly reached: Set<string>
  /** Number of runs that became quiescent. */
  quiet: number
  steps: number
}

const DEPTH = 200

/** Samples `protocol`, by default the suite's own, and checks every applicable property except liveness. */
export function sample(
  suite: Suite,
  { config, runs = 2000, seed = 1, until }: SamplingOptions,
  protocol: AnyProtocol = suite.protocol,
): Sample {
  const system = new System(protocol, { config })
  const judge = new Judge(system)
  const properties = propertiesFor(suite, config).filter((property) => !isLiveness(property))
  const seen: Sample = { judge, found: new Map(), reached: new Set(), quiet: 0, steps: 0 }
  let number = 0
  const checkRun = (run: Run): boolean => {
    for (const property of properties) checkProperty(property, run, number, seen)
    if (run.states.some((state) => judge.isQuiescent(state))) seen.quiet++
    seen.steps += run.length
    number++
    return until === undefined || !seen.found.has(until)
  }
  const arbitrary = new Schedules(() => system, DEPTH)
  findDraw(arbitrary, { seed, count: runs }, (run) => !checkRun(run))
  return seen
}

function checkProperty(property: AnyProperty, run: Run, number: number, { judge, found, reached }: Sample): void {
  if (isReachability(property)) {
    if (!reached.has(property.name) && judge.reaches(run, property)) reached.add(property.name)
  } else if (!found.has(property.name) && judge.failsAt(run, property) !== undefined)
    found.set(property.name, { number, run })
}

/** Returns the names of the properties that are expected to be refuted, and of those that must be reached. */
export function expected(suite: Suite, config: string) {
  const names = (properties: readonly AnyProperty[]) => properties.map(({ name }) => name)
  const properties = propertiesFor(suite, config).filter((property) => !isLiveness(property))
  return {
    refuted: names(properties.filter((p) => !isReachability(p) && expectationOf(p, config) === 'refuted')),
    reached: names(properties.filter(isReachability)),
  }
}

export interface Caught {
  /** The 0-based number of the run that caught the variant. */
  readonly number: number
  /** Steps up to the violation, before and after shrinking. */
  readonly before: number
  readonly after: number
  readonly run: Run
}

/** Samples a variant in its configuration until it is caught, and shrinks the run. */
export function catchVariant(suite: Suite, variant: string, runs = 5000, seed = 1): Caught | undefined {
  const bug = suite.variants.find(({ protocol }) => protocol.variant === variant)
  if (!bug) throw new Error(`expected a variant of ${suite.protocol.name}, got ${variant}`)
  const { found, judge } = sample(suite, { config: bug.config, runs, seed, until: bug.caughtBy }, bug.protocol)
  const hit = found.get(bug.caughtBy)
  return hit && { number: hit.number, ...shrunk(suite, bug.caughtBy, judge, hit.run) }
}

/** Truncates a violating run and shrinks it to 1-minimality. */
export function shrunk(suite: Suite, property: string, judge: Judge, run: Run) {
  const broken = suite.properties.find(({ name }) => name === property)!
  const small = shrinkRun(run, (candidate) => judge.failsAt(candidate, broken)).run
  return { before: judge.failsAt(run, broken)!, after: small.length, run: small }
}

export interface SuiteTraits {
  /** Steps to which a planted bug's run shrinks, if that is well above the shortest. */
  readonly bounds?: Readonly<Record<string, number>>
  /** Planted bugs that these runs seldom reach. The tests of the whole catalogue catch them, by a search or by more runs. */
  readonly rareBugs?: readonly string[]
  /** Whether some timer is always armed, such as a follower's election timer. */
  readonly neverQuiescent?: boolean
}

/**
 * Declares the standard tests of a suite. In each configuration, `runs` runs violate exactly the expected properties
 * and reach every `sometimes`. Each planted bug is caught by its property, in a run that shrinks to at most `shortest`
 * + 2 steps, or to its entry in `bounds`.
 */
export function describeSuite(suite: Suite, runs: number, traits: SuiteTraits = {}): void {
  const { bounds = {}, rareBugs = [], neverQuiescent } = traits
  const { name, definition } = suite.protocol
  describe.each(Object.keys(definition.configs))(`${name}, %s`, (config) => {
    let seen: Sample
    beforeAll(() => {
      seen = sample(suite, { config, runs })
    })

    it('violates exactly the expected properties', () => {
      expect([...seen.found.keys()].sort()).toEqual(expected(suite, config).refuted.sort())
    })

    it(`reaches every sometimes, and ${neverQuiescent ? 'never ' : ''}becomes quiescent`, () => {
      expect([...seen.reached].sort()).toEqual(expected(suite, config).reached.sort())
      if (neverQuiescent) expect(seen.quiet).toBe(0)
      else expect(seen.quiet).toBeGreaterThan(runs / 2)
    })
  })

  describe(`${name}, planted bugs`, () => {
    const bugs = suite.variants.map(({ protocol, shortest }) => [protocol.variant!, shortest] as const)
    const common = bugs.filter(([variant]) => !rareBugs.includes(variant))
    it.each(common)('%s is caught by its property, in a short run', (variant, shortest) => {
      const caught = catchVariant(suite, variant)
      expect(caught, 'not caught').toBeDefined()
      expect(caught!.after).toBeLessThanOrEqual(bounds[variant] ?? shortest! + 2)
    })
  })
}
