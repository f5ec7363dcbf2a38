import { expect, test } from 'vitest'
import { livenessGaps } from './liveness-text.js'

test.each([
  [['timeout ≤ 2'], 'liveness in runs that need more than 2 timeouts'],
  [['timeout ≤ 1, restart ≤ 2', 'timeout ≤ 1'], 'liveness in runs that need more than 1 timeout or 2 restarts'],
  [['5,000 states, timeout ≤ 2'], 'liveness beyond 5,000 states, and in runs that need more than 2 timeouts'],
  [['5,000 states'], 'liveness beyond 5,000 states, where some runs are unfinished'],
])('the limits %j leave unchecked: %s', (limits, text) => {
  expect(livenessGaps(limits.map((bounds) => ({ bounds, isWaiting: true })))).toEqual([text])
})

test('a pass without limits leaves nothing unchecked', () => {
  expect(livenessGaps([])).toEqual([])
})
