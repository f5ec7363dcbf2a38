/** The list that ends a run of CI. */
import { expect, test } from 'vitest'
import { slowestFilesText } from './slowest-files.js'

test('lists the slowest files first, with their share of the time', () => {
  const times = [
    { file: 'quick.test.ts', seconds: 1 },
    { file: 'slowest.test.ts', seconds: 120.25 },
    { file: 'slow.test.ts', seconds: 9 },
  ]
  expect(slowestFilesText(times, 2).split('\n')).toEqual([
    'The 2 slowest of 3 test files took 129 of 130 CPU s:',
    '   120.3 s  slowest.test.ts',
    '     9.0 s  slow.test.ts',
  ])
})
