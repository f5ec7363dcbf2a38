/**
 * Every search starts in code from V8's baseline compiler, and usually leaves it within milliseconds. A fault that needs
 * that code is therefore rare, unless optimisation is switched off.
 */
import { expect, test } from 'vitest'
import { MAIN, model, run } from '../run.js'

const BASELINE_ONLY = ['--no-wasm-dynamic-tiering', '--no-wasm-tier-up']

test.each([2, 3, 5])('a search with %i threads finds each state once without optimised code', async (threads) => {
  const args = ['exhaust', model('wide-levels.ts'), '--workers', `${threads}`, '--no-database', '--json']
  const { code, stdout } = await run(process.execPath, [...BASELINE_ONLY, MAIN, ...args])
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'invalid', distinct: 32 ** 4 })
  expect(code).toBe(1)
})
