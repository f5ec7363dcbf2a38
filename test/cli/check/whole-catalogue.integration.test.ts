/**
 * `check` without a target, as a new user runs it. Its budgets are the smallest of any check, so a property is most easily left undecided here.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { faultline } from '../run.js'

const LIMIT_MS = 1_200_000

test(
  'every configuration of the catalogue is as expected with the default budgets',
  async () => {
    const { code, stdout } = await faultline('check --workers 1 --no-database', { hangMs: LIMIT_MS })
    expect(stdout.split('\n').filter((line) => /^ *[?✗]/.test(line))).toEqual([])
    expect(stdout).toContain('Passed')
    expect(code).toBe(0)
  },
  LIMIT_MS + 10_000,
)
