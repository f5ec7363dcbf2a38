/** Variants that were written for release 714009e. `releases.ts` replays the traces of the one with a bug. */
import { expect, test } from 'vitest'
import { folder, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import { readSnapshot, unpack } from './calls.js'

const run = (command: string) => quickly(command, { cwd: unpack(folder(), readSnapshot('714009e').files) })

test('a waiver still excuses its lemmas', async () => {
  const { code, stdout } = await run('exhaust tidy.ts --config willing --faults {"loss":0,"duplication":0}')
  expect(flowed(stdout)).toContain('2 waived lemmas')
  expect(code).toBe(0)
})

test.each([
  ['acknowledged.ts', 0],
  ['acknowledged-early.ts', 1],
])('%s, which adds state, a message and a timer, exits with %i', async (file, code) => {
  expect(await run(`check ${file} --config willing --quick --bail`)).toMatchObject({ code })
})
