/**
 * Published bugs of real libraries and the bugs of the examples, through the command line.
 * @module-tag long
 */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { REPOSITORY } from '../../../../test/cli/docs-project.js'
import { faultline } from '../../../../test/cli/run.js'
import { programPath } from '../sandbox-driver.js'

const SLOW = { hangMs: 290_000 }
/** These bugs show in an early run. One bug and the fix are checked with the default options. */
const UNTIL_FOUND = ['--bail', '--states', '0']

test.each([
  ['graphile-worker', 1, /VIOLATED: addJob returns a job \(always\)/, UNTIL_FOUND],
  ['knex', 1, /VIOLATED: there is one lock row \(always\)/, []],
  ['pg-boss-old', 1, /VIOLATED: a queued job can be fetched \(always\)/, UNTIL_FOUND],
  ['pg-boss-fixed', 0, /a queued job can be fetched +always +passed\n.*Checked +100 runs/s, []],
] as const)('%s exits with %i', async (name, code, verdict, flags) => {
  const ended = await faultline(['check', programPath(`published/${name}.check.mjs`), ...flags], SLOW)
  expect(ended.stdout, ended.stderr).toMatch(verdict)
  expect(ended.code).toBe(code)
})

test.each([
  ['outbox', /Order o\d is committed, but the relay never publishes it/],
  ['idempotency', /commit .*idempotency\.ts:\d+\n(.*\n)*.*FAULT app: its connection 1 to db breaks/],
] as const)('the example %s has its bug, and its fix is proved', async (name, counterexample) => {
  const file = join(REPOSITORY, `examples/databases/${name}.check.ts`)
  expect((await faultline(['check', file, '--config', 'buggy', '--bail'], SLOW)).stdout).toMatch(counterexample)
  const proof = await faultline(['exhaust', file, '--config', 'fixed'], SLOW)
  expect(proof.stdout).toContain('Proved for this scope')
  expect(proof.code).toBe(0)
})
