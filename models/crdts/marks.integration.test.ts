/** The observers' marks and the data types' own functions are written separately, and must agree. */
import * as fc from 'fast-check'
import { is, Record } from 'immutable'
import { expect, test } from 'vitest'
import { type StateBasedName, stateBased, type Update } from './index.js'
import { marks } from './marks.js'
import { isIncluded } from './types/index.js'
import { wideWorkloads } from './workloads.js'

const replicas = ['replica1', 'replica2', 'replica3']

test.each(Object.keys(stateBased) as StateBasedName[])('%s: marks are deltas, ordered as by merge', async (name) => {
  const [type, { markOf, isWithin }] = [stateBased[name], marks[name]]
  const updates = wideWorkloads[name].flat().filter(({ f }) => f !== 'read') as Update[]
  const steps = fc.array(fc.tuple(fc.nat(2), fc.nat(2)), { minLength: updates.length, maxLength: updates.length })
  const agree = (schedule: [number, number][]) => {
    const states = replicas.map(() => type.initial)
    const seen: unknown[] = []
    for (const [i, [at, from]] of schedule.entries()) {
      const [state, update] = [type.merge(states[at], states[from]), updates[i]!]
      if (type.refuses?.(state, update) !== undefined) continue
      const mark = markOf(state, update, replicas[at]!)
      expect(is(mark, type.delta(state, update, replicas[at]!))).toBe(true)
      states[at] = type.update(state, update, replicas[at]!)
      seen.push(mark, states[at])
    }
    for (const a of seen) for (const b of states) expect(isWithin(a, b)).toBe(isIncluded(type, a, b))
  }
  await fc.assert(fc.property(steps, agree), { seed: 1, numRuns: 40 })
})

test.each(Object.keys(stateBased) as StateBasedName[])(
  '%s: another representation is refused before it is read',
  (name) => {
    const other = Record({ other: 0 })()
    expect(() => marks[name].isWithin(stateBased[name].initial, other)).toThrow('not in the representation')
  },
)
