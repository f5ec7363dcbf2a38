/** Long-running workers of a real job queue, whose polls and maintenance never stop. */
import { expect, test } from 'vitest'
import { faultline } from '../cli/run.js'
import { programPath } from './sandbox-driver.js'

test('a few runs find the race between the handlers of two pg-boss workers', async () => {
  const flags = ['--runs', '3', '--states', '0', '--workers', '1']
  const ended = await faultline(['check', programPath('queue-workers.check.mjs'), ...flags], { hangMs: 290_000 })
  expect(ended.stdout, ended.stderr).toMatch(/every deposit counts +finally +violated/)
  expect(ended.stdout).toMatch(/update accounts set balance = 5 /)
  expect(ended.stdout).toMatch(/update accounts set balance = 10 /)
  expect(ended.code).toBe(1)
})
