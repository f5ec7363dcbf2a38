import { expect, test } from 'vitest'
import { foldRepeatedLines } from './step-log.js'

test('counts a repeated line, and keeps the order of the log', () => {
  expect(foldRepeatedLines(['a', 'a', 'a', 'b', '', '', 'a'])).toEqual(['a (3 times)', 'b', '', 'a'])
})
