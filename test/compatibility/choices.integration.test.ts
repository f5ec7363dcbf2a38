/** An open workload, and a machine that chooses, written for release ddb64ea. `releases.ts` replays their traces. */
import { expect, test } from 'vitest'
import type { CheckOutput } from '../../api/index.js'
import { folder, quickly } from '../cli/run.js'
import { readSnapshot, unpack } from './calls.js'

const { files } = readSnapshot('ddb64ea')
const run = (command: string) => quickly(command, { cwd: unpack(folder(), files) })

// The liveness property of the vault states no fairness, without which it cannot pass.
test.each([
  ['open.ts', 31, 31, ''],
  ['vault.ts', 21, 36, ' --property safety'],
])('the correct configuration of %s is proved, with the same %i states', async (file, distinct, generated, flags) => {
  const { code, stdout } = await run(`exhaust ${file} --config correct --json${flags}`)
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid', distinct, generated })
  expect(code).toBe(0)
})

test.each([
  ['open.ts', 'stale', ['linearizable']],
  ['vault.ts', 'unguarded', ['a request is covered', 'a request is paid']],
])('in %s, the configuration %s violates %j', async (file, config, violated) => {
  const { code, stdout } = await run(`check ${file} --config ${config} --quick --no-database --json`)
  const { properties } = (JSON.parse(stdout) as CheckOutput).targets[0]!
  expect(properties.filter(({ verdict }) => verdict === 'invalid').map(({ name }) => name)).toEqual(violated)
  expect(code).toBe(1)
})
