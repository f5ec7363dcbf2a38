/** A renamed file must not lose its place in the schedule unnoticed. */
import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { LONG_FILES } from './scheduling.js'

test('every file that is listed as long exists', () => {
  expect(LONG_FILES.filter((path) => !existsSync(new URL(`../${path}`, import.meta.url)))).toEqual([])
})
