/** A quick probe that has given up on a state can later find the goal from it, with what it has learnt from other states. */
import { expect, test } from 'vitest'
import { faultline, folder, LONG, model } from '../cli/run.js'

test('a stall still gets its counterexample if shrinking withdraws an answer', { timeout: LONG.testMs }, async () => {
  const flags = ['--expected', '--quick', '--bail', '--workers', '1']
  const { code, stdout, stderr } = await faultline(['check', model('forgotten-number.ts'), ...flags], {
    cwd: folder(),
    ...LONG,
  })
  expect(stdout, stderr).toContain('VIOLATED: no acknowledged write is lost silently')
  expect(code).toBe(1)
})
