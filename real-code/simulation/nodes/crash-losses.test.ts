import { expect, test } from 'vitest'
import { crashLosses } from './crash-losses.js'
import { replyMessageOf } from './messages.js'

test('a crash may lose a request, but not a reply, which the restarted node ignores anyway', () => {
  expect(crashLosses.mayLoseMessage({ type: 'charge', $args: [], $call: '1' })).toBe(true)
  expect(crashLosses.mayLoseMessage(replyMessageOf('1', 'charge', { value: 1 }))).toBe(false)
})
