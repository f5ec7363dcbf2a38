import { describe, expect, it } from 'vitest'
import { replayExactly, System } from '../../../kernel/index.js'
import { catalogue } from '../../../properties/catalogue.js'
import { raftSuite } from '../../../properties/suites/raft/suite.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { lastStep } from '../../../traces/compare/index.js'
import { schedulerDefault } from '../../walks/schedulers/index.js'
import { DivergenceSampler } from './diverge.js'
import { Sampler } from './sampler.js'

const SEED = 1
const DEPTH = 200
/** Bugs whose first difference is a step that only one side enables. */
const CANNOT_FOLLOW = [
  'crdt-state/merges-by-maximum',
  'crdt-state/no-tie-break',
  'crdt-operations/sends-once',
  'crdt-operations/delivers-twice',
  'order-saga/charge-without-key',
  'orchestrated-saga/charge-twice',
  'xa-commit/prepares-after-rollback',
]
/** A batch ends at the first difference, which only one run in hundreds reaches for some bugs. */
const RUNS_MAX = 5_000
const suites = [...catalogue.filter(({ protocol }) => protocol.name !== 'raft'), raftSuite]
const bugs = suites.flatMap(({ protocol: base, variants }) =>
  variants.map(({ protocol: variant, config }) => [`${base.name}/${variant.variant}`, base, variant, config] as const),
)

describe('DivergenceSampler', () => {
  splitCases(bugs, oneIn(5), (cases) => {
    it.each(cases)('finds a 1-minimal schedule on which %s diverges from its base', (...bug) => {
      const [name, base, variant, config] = bug
      const diverger = new DivergenceSampler({ base, variant }, { config }, schedulerDefault)
      const { found } = diverger.batch({ seed: SEED, start: 0, count: RUNS_MAX, depth: DEPTH })
      const run = diverger.runAt(found!.side, SEED, found!.run, DEPTH)
      const origin = { seed: SEED, run: found!.run, steps: run.length }
      const divergence = diverger.divergence(run, { modelFiles: { base: null, variant: null }, origin })
      const { step, kind, differsIn, foundIn } = divergence
      const cannotFollow = CANNOT_FOLLOW.includes(name)
      expect([kind, differsIn.length > 0, foundIn]).toEqual([
        cannotFollow ? 'enabled' : 'effects',
        !cannotFollow,
        found!.side,
      ])
      if (!cannotFollow) expect(lastStep(divergence, 'base')!.event).toEqual(lastStep(divergence, 'variant')!.event)

      // Fresh systems diverge at the same step, and not at all once any step is removed.
      const again = new DivergenceSampler({ base, variant }, { config }, schedulerDefault)
      const schedule = divergence[foundIn].steps.map(({ event }) => event)
      expect(schedule).toHaveLength(step)
      const divergesAt = (events: typeof schedule) =>
        again.pair.findDivergence(replayExactly(again.pair[foundIn], events).run)?.step
      expect(divergesAt(schedule)).toBe(step)
      for (const i of schedule.keys()) {
        const shorter = replayExactly(again.pair[foundIn], schedule.toSpliced(i, 1))
        if (shorter.stuckAt === undefined) expect(again.pair.findDivergence(shorter.run)).toBeUndefined()
      }
    })
  })

  it('finds no difference between a protocol and itself, and reports its runs and steps', () => {
    for (const { protocol } of suites) {
      const diverger = new DivergenceSampler({ base: protocol, variant: protocol }, {}, schedulerDefault)
      const result = diverger.batch({ seed: SEED, start: 0, count: 10, depth: 60 })
      expect(result).toEqual({ runs: 10, steps: expect.any(Number) })
      expect(result.steps).toBeGreaterThan(10)
    }
  })

  it('finds the same run for any batch size', () => {
    const [base, variant] = [
      raftSuite.protocol,
      raftSuite.variants.find((bug) => bug.protocol.variant === 'erases-on-stale-append')!,
    ]
    const diverger = () =>
      new DivergenceSampler({ base, variant: variant.protocol }, { config: variant.config }, schedulerDefault)
    const whole = diverger().batch({ seed: SEED, start: 0, count: 60, depth: DEPTH })
    const pieces = diverger()
    const first = pieces.batch({ seed: SEED, start: 0, count: 7, depth: DEPTH })
    const second = pieces.batch({ seed: SEED, start: 7, count: 53, depth: DEPTH })
    expect(first.found).toBeUndefined()
    expect(whole.found).toBeDefined()
    expect({ ...second, runs: first.runs + second.runs, steps: first.steps + second.steps }).toEqual(whole)
  })

  it('generates the same runs of the base as check', () => {
    const { protocol, properties } = suites[0]!
    const diverger = new DivergenceSampler({ base: protocol, variant: protocol }, {}, schedulerDefault)
    const sampler = new Sampler(protocol, properties)
    for (const index of [0, 1, 17])
      expect(diverger.runAt('base', 5, index, DEPTH).schedule()).toEqual(sampler.runAt(5, index, DEPTH).schedule())
  })

  it('gives the variant the budgets of the base', () => {
    const { protocol } = suites[0]!
    const { pair } = new DivergenceSampler(
      { base: protocol, variant: protocol },
      { faults: { crash: 3 } },
      schedulerDefault,
    )
    expect(pair.variant.cluster.budgets).toEqual(new System(protocol, { faults: { crash: 3 } }).cluster.budgets)
  })
})
