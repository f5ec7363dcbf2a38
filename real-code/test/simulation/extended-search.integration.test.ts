/** A search goes past its state limit only while few of its steps run a program. */
import { expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { simulateSource } from './inline-program.js'

const SOURCE = `export const app = ({ show }) => {
  const count = (n) => setTimeout(() => { show.n = n; if (n < 5) count(n + 1) }, 1)
  count(1)
}`

test('the limit follows the distinct steps of programs, whatever is cached', () => {
  // Three independent nodes of five steps each: 15 steps, and 6³ states.
  const protocol = simulateSource(SOURCE, { cluster: { app: 3 } })
  const extentWith = (states: number, extendedStates = states) => {
    const search = searchOf(protocol, [], { limits: { states, extendedStates } })
    const { end, distinct } = search.run()
    search.release()
    return { end, distinct }
  }
  const cold = extentWith(12, 1_000)
  expect(cold.end).toBe('states')
  expect(cold.distinct).toBeGreaterThan(extentWith(12).distinct)
  expect(extentWith(16, 1_000)).toEqual({ end: 'complete', distinct: 216 })
  expect(extentWith(16, 100).end).toBe('states')
  // Past its widest level, a search may exceed the limit by half.
  expect(extentWith(16, 200)).toEqual({ end: 'complete', distinct: 216 })
  expect(extentWith(12, 1_000)).toEqual(cold)
})
