import { expect, test } from 'vitest'
import { TimerOrder } from './timer-order.js'

test.each([
  ['in one step', 10, 10, [true, false]],
  ['in one step', 10, 9, [false, true]],
  ['in two steps', 10, 10, [true, false]],
  ['in two steps', 10, 9, [true, true]],
])('which timer may fire first, if they are armed %s with %i and %i ms', (when, olderMs, newerMs, mayFire) => {
  const older = { id: 1, delayMs: olderMs }
  const before = when === 'in one step' ? TimerOrder.EMPTY : TimerOrder.EMPTY.after(undefined, [older])
  const order = before.after(undefined, [older, { id: 2, delayMs: newerMs }])
  expect([order.mayFire(1), order.mayFire(2)]).toEqual(mayFire)
})
