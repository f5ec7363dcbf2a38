/** Proofs of shortest counterexamples, for the planted bugs whose searches are small. */
import { describe, expect, it } from 'vitest'
import { catalogue } from '../../properties/index.js'
import { tries } from '../../test/harness/thorough.js'
import { replayTrace, systemOf, type Trace } from '../../traces/index.js'
import { Judge } from '../judging/judge.js'
import { Sampler } from '../random/sample/sampler.js'
import { buildCounterexample } from './counterexample.js'
import { searchAll, searchShortest } from './prove.js'

const DEPTH = 120

/** Planted bugs, each with a sufficient state limit. */
const bugs = [
  ['two-phase-commit', 'impatient-participant', 20_000],
  ['two-phase-commit', 'silence-is-consent', 1_000],
  ['quorum-store', 'minority-quorum', 20_000],
  ['quorum-store', 'copies-in-memory', 20_000],
  ['idempotent-sink', 'guarded-by-run-id', 1_000],
  ['raft', 'optimistic-match-index', 5_000],
] as const

function caught(protocol: string, variant: string) {
  const suite = catalogue.find(({ protocol: { name } }) => name === protocol)!
  const bug = suite.variants.find((candidate) => candidate.protocol.variant === variant)!
  const property = suite.properties.find(({ name }) => name === bug.caughtBy)!
  const sampler = new Sampler(bug.protocol, [property], { config: bug.config })
  const found = (seed: number) => {
    const request = { seed, start: 0, count: 300, depth: DEPTH, open: [property.name] }
    const number = sampler.batch(request).findings[0]!.run!
    return { number, run: sampler.runAt(seed, number, DEPTH) }
  }
  const trace = (seed: number, proofStates: number): Trace => {
    const { number, run } = found(seed)
    return buildCounterexample(run, property, sampler.judge, { seed, run: number, modelFile: null, proofStates })
  }
  return { bug, property, found, trace, sampler }
}

const settingAndSteps = ({ config, workload, steps }: Trace) => ({ config, workload, steps })

describe.each(bugs)('%s/%s', (protocol, variant, states) => {
  const { bug, property, found, trace, sampler } = caught(protocol, variant)
  const [first, second] = [trace(1, states), trace(2, states)]

  it('is proved to need the number of steps that the catalogue records', () => {
    for (const proved of [first, second]) {
      expect(proved).toMatchObject({ minimality: 'shortest', needs: proved.steps.map((_, i) => i + 1) })
      expect(proved.steps).toHaveLength(bug.shortest!)
      expect(proved.searched!.states).toBeLessThanOrEqual(states)
    }
  })

  it('has the same counterexample and scenario for different seeds', () => {
    expect(settingAndSteps(second)).toEqual(settingAndSteps(first))
  })

  it('is only 1-minimal if the state limit is too low for a proof', () => {
    const unproved = trace(1, 2)
    expect(unproved.minimality).toBe('1-minimal')
    expect(unproved.searched!.states).toBeLessThan(states)
  })

  it('is found from a longer violating run, and nothing shorter is found', () => {
    const { run } = found(1)
    const violating = run.prefix(sampler.judge.failsAt(run, property)!)
    const proof = searchShortest(violating, property, { states: 400_000 })
    expect(proof.run!.length).toBe(bug.shortest)
    expect(proof.isShortest).toBe(violating.length === bug.shortest)
    const shortest = proof.run!.prefix(proof.run!.length - 1)
    const none = searchShortest(shortest, property, { states: 400_000 })
    expect(none).toMatchObject({ isShortest: true })
    expect(none.run).toBeUndefined()
  })

  it('replays in its recorded scenario', () => {
    const system = systemOf(first, bug.protocol)
    const run = replayTrace(first, system)
    expect(new Judge(system).failsAt(run, property)).toBe(first.steps.length)
    const proof = searchShortest(run, property, { states })
    expect(proof).toMatchObject({ isShortest: true, among: 'all' })
    expect(new Judge(proof.run!.system).failsAt(proof.run!, property)).toBe(first.steps.length)
  })
})

it('never takes a longer run for the shortest, wherever the state limit ends the search', () => {
  const { bug, property, sampler } = caught('two-phase-commit', 'impatient-participant')
  const proofOf = (length: number, states: number) =>
    searchAll({ system: sampler.judge.system, length }, property, { states })
  const shortest = bug.shortest!
  const { states: needed, isShortest } = proofOf(shortest, 20_000)
  expect(isShortest).toBe(true)
  // A claim that is one level early shows only at a limit inside the last levels, so the limits grow slowly.
  const limits: number[] = []
  for (let states = 1; states < needed; states = Math.ceil(states * 1.1)) limits.push(states)
  expect(limits.filter((states) => proofOf(shortest + 1, states).isShortest)).toEqual([])
})

it('falls back to runs with no more faults and timeouts, and the trace records that scope', () => {
  const { bug, trace } = caught('raft', 'commits-earlier-terms')
  const proved = [1, 2].map((seed) => trace(seed, 20_000))
  for (const one of proved) {
    expect(one).toMatchObject({ minimality: 'shortest', searched: { among: 'as many faults' } })
    expect(one.steps).toHaveLength(bug.shortest!)
    // The trace keeps the original fault assumption.
    expect(one.budgets).toMatchObject({ timeout: 4 })
  }
  expect(proved[1]!.steps).toEqual(proved[0]!.steps)
})

/** Planted bugs with two seeds that shrink to different scenarios without a search. */
const farApart = [
  ['quorum-store', 'last-arrival-wins', 1, 3],
  ['raft', 'log-in-memory', 9, 10],
  ['raft', 'erases-on-stale-append', 1, 2],
] as const

it.each(farApart.slice(0, tries(2, 3)))(
  '%s/%s minimises to the same trace from different runs',
  (protocol, variant, one, other) => {
    const { bug, trace } = caught(protocol, variant)
    const [unproved, unprovedToo] = [trace(one, 0), trace(other, 0)]
    expect(settingAndSteps(unprovedToo)).not.toEqual(settingAndSteps(unproved))
    const [first, second] = [trace(one, 40_000), trace(other, 40_000)]
    expect(first).toMatchObject({ minimality: 'shortest', searched: { among: 'all' } })
    expect(first.steps).toHaveLength(bug.shortest!)
    expect(settingAndSteps(second)).toEqual(settingAndSteps(first))
  },
)

it('falls back further to runs with the same event kinds', () => {
  const { bug, trace } = caught('raft', 'commits-earlier-terms')
  const proved = trace(1, 1_000)
  expect(proved).toMatchObject({ minimality: 'shortest', searched: { among: 'like events' } })
  expect(proved.searched!.states).toBeLessThan(1_000)
  expect(proved.steps).toHaveLength(bug.shortest!)
})
