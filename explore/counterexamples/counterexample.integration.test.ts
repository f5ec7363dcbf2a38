/** End-to-end tests of finding and shrinking, on planted bugs of every protocol. */
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { catalogue } from '../../properties/index.js'
import type { PlantedBug, Suite } from '../../properties/kinds/index.js'
import { splitCases } from '../../test/harness/long-cases.js'
import { isThorough, tries } from '../../test/harness/thorough.js'
import { runAndRelease } from '../../test/searches/release.js'
import { expectSameMessages } from '../../test/traces/same-messages.js'
import { formatTrace, parseTrace, replayTrace, systemOf, type Trace } from '../../traces/index.js'
import { failingWithout } from '../../traces/shrink/index.js'
import { searchOf } from '../exhaustive/index.js'
import { Judge } from '../judging/judge.js'
import { Sampler } from '../random/sample/sampler.js'
import { buildCounterexample } from './counterexample.js'

const bugs = catalogue
  .flatMap((suite) =>
    suite.variants.map((bug) => ({ suite, bug, name: `${suite.protocol.name}/${bug.protocol.variant}` })),
  )
  // Slow to find and to shrink; `npm run bench` covers it.
  .filter(({ name }) => name !== 'raft/applies-retries')

const DEPTH = 120
/** Seeds that find the bug within 1,000 runs, for bugs that seeds 1 and 2 do not. */
const SEEDS: Readonly<Record<string, readonly [number, number]>> = {
  'two-phase-commit/decision-not-logged': [6, 36],
  'quorum-store/no-query': [2, 3],
  'raft/forgotten-vote': [4, 9],
  'raft/leader-votes': [2, 4],
  'raft/acknowledges-at-once': [27, 40],
  'raft/reads-without-asking': [16, 19],
  'raft-lease/lease-ignores-skew': [3, 28],
  'dynamo-store/epoch-from-copy': [5, 15],
  'cassandra-store/failed-write-replayed': [23, 55],
  'output-committer/leaves-attempts': [12, 47],
}
const propertyOf = (suite: Suite, bug: PlantedBug) => suite.properties.find(({ name }) => name === bug.caughtBy)!

/** The first failing run of a seed, within about 6,000 runs. */
function findFailure(suite: Suite, bug: PlantedBug, seed: number) {
  const property = propertyOf(suite, bug)
  const sampler = new Sampler(bug.protocol, [property], { config: bug.config })
  // Start with a small batch: most bugs appear in the first runs, and a batch always runs to its end.
  for (let start = 0, count = 10; start < 6_000; start += count, count = 100) {
    const request = { seed, start, count, depth: DEPTH, open: [property.name] }
    const run = sampler.batch(request).findings[0]?.run
    if (run !== undefined) return { sampler, property, run: sampler.runAt(seed, run, DEPTH), number: run }
  }
  return undefined
}

/** A reduced setting may show a bug in fewer steps than recorded, but the unmodified protocol must pass there to that depth. */
function expectCausedByBug(suite: Suite, bug: PlantedBug, trace: Trace): void {
  const { config, budgets, workload } = systemOf(trace, suite.protocol).cluster
  const system = { config, faults: budgets, ...(workload === null ? {} : { workload }) }
  const search = searchOf(suite.protocol, [propertyOf(suite, bug)], { system, limits: { depth: trace.steps.length } })
  const { end, findings } = runAndRelease(search)
  expect(end).toMatch(/^(complete|depth)$/)
  expect(findings[0]!.length).toBeUndefined()
}

type Failure = NonNullable<ReturnType<typeof findFailure>>
const traceOf = ({ sampler, property, run, number }: Failure, seed: number): Trace =>
  buildCounterexample(run, property, sampler.judge, { seed, run: number, modelFile: null })

splitCases(
  bugs,
  ({ suite, bug }) => bug === suite.variants[0],
  (cases) => {
    describe.each(cases)('$name', ({ suite, bug, name }) => {
      const [seed, another] = SEEDS[name] ?? [1, 2]
      /** The failing run and its trace, shared by the tests of this bug. */
      let first: { readonly hit: Failure; readonly trace: Trace }
      beforeAll(() => {
        const hit = findFailure(suite, bug, seed)
        if (hit === undefined) throw new Error(`expected seed ${seed} to find it`)
        first = { hit, trace: traceOf(hit, seed) }
      })

      it('every rendering shows the same messages', () => expectSameMessages(first.trace))

      it('the trace fails at its last step, replays from its file, is 1-minimal, and is no longer than the run', async () => {
        const examine = (hit: Failure, trace: Trace) => {
          expect(trace.minimality).toBe('1-minimal')
          const isWhole = trace.workload === undefined && trace.config.instead === undefined
          if (isWhole) expect(trace.steps.length).toBeGreaterThanOrEqual(bug.shortest!)
          else if (trace.steps.length < bug.shortest!) expectCausedByBug(suite, bug, trace)
          expect(trace.steps.length).toBeLessThanOrEqual(hit.sampler.judge.failsAt(hit.run, hit.property)!)
          const read = parseTrace(formatTrace(trace), 'a.json')
          expect(read).toEqual(trace)
          const system = systemOf(read, bug.protocol)
          const judge = new Judge(system)
          const failsAt = (run: typeof hit.run) => judge.failsAt(run, hit.property)
          const replayed = replayTrace(read, system)
          expect(failsAt(replayed)).toBe(read.steps.length)
          expect(read.needs).toEqual(read.steps.map((_, i) => i + 1))
          expect(failingWithout(replayed, failsAt)).toEqual(read.steps.map(() => null))
        }
        const check = (seed: number) => {
          const hit = findFailure(suite, bug, seed)
          if (hit) examine(hit, traceOf(hit, seed))
          return hit !== undefined
        }
        examine(first.hit, first.trace)
        if (!isThorough) return
        expect(check(another)).toBe(true)
        await fc.assert(
          fc.property(fc.integer({ min: 1, max: 1000 }), (any) => void check(any)),
          { numRuns: 10 },
        )
      })

      it('the unmodified protocol satisfies the property in the shrunk scenario', () => {
        const { hit, trace } = first
        const { cluster } = systemOf(trace, suite.protocol)
        // Run the unmodified protocol in the scenario of the counterexample.
        const sampler = new Sampler(suite.protocol, [hit.property], {
          config: trace.config.value as object,
          faults: cluster.budgets,
          ...(trace.workload === undefined ? {} : { workload: trace.workload.operations }),
        })
        const request = { seed: 1, start: 0, count: tries(20, 100), depth: DEPTH, open: [hit.property.name] }
        expect(cluster.nodes.length).toBe(trace.nodes.length)
        const { findings } = sampler.batch(request)
        expect(findings).toMatchObject([{ property: hit.property.name, nonVacuousRuns: expect.any(Number) }])
        expect(findings[0]!.run).toBeUndefined()
      })

      it('the trace is the same with cold and warm caches', () => {
        const { hit, trace: warm } = first
        const cold = new Sampler(bug.protocol, [hit.property], { config: bug.config })
        expect(formatTrace(traceOf({ ...hit, sampler: cold, run: cold.runAt(seed, hit.number, DEPTH) }, seed))).toBe(
          formatTrace(warm),
        )
      })
    })
  },
)
