import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkPlan } from '../../runner/check/plan.js'
import { plannedTargets } from '../../runner/check/planned-targets.js'
import { partsOfShard, rangeOfShard } from './assignment.js'

test('the ranges of all shards are consecutive whole units that cover every run, and start with the lead', async () => {
  const weights = fc.array(fc.double({ min: 0.01, max: 1e6, noNaN: true }), { minLength: 1, maxLength: 20 })
  const sizes = [fc.integer({ min: 1, max: 1e9 }), fc.constantFrom(1, 500)] as const
  await fc.assert(
    fc.property(...sizes, weights, fc.nat(), (total, unit, shares, any) => {
      const lead = any % shares.length
      const ranges = shares.map((_, i) => rangeOfShard(total, unit, shares, lead, (lead + i) % shares.length))
      expect(ranges[0]!.runs).toBeGreaterThan(0)
      let next = 0
      for (const { start, runs } of ranges) {
        expect(start).toBe(next)
        expect(runs === 0 || (runs > 0 && start % unit === 0)).toBe(true)
        next += runs
      }
      expect(next).toBe(total)
    }),
    { seed: 1 },
  )
})

test.each([{}, { runs: 1700 }])(
  'every target of the catalogue has one lead and all its runs, given %o',
  async (flags) => {
    const planned = plannedTargets(await checkPlan([], { seed: 1, workers: 1, database: false, ...flags }))
    const shards = [1, 2, 3, 4, 5].map((index) => partsOfShard(planned, { index, count: 5 }))
    for (const { target, plan } of planned) {
      const parts = shards.flat().filter((part) => part.target === target)
      expect(parts.filter(({ isLead }) => isLead)).toHaveLength(1)
      expect(parts.reduce((sum, part) => sum + part.plan.runs, 0)).toBe(plan.runs)
      expect(parts.length > 1).toBe('runs' in flags && target.caughtBy === null)
    }
    const leads = shards.map((parts) => parts.filter(({ isLead }) => isLead).length)
    expect(Math.max(...leads) - Math.min(...leads)).toBeLessThanOrEqual(1)
  },
)
