/**
 * Published designs on the log, through the command line and with its default budgets.
 * @module-tag long
 */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { REPOSITORY } from '../../../../test/cli/docs-project.js'
import { faultline } from '../../../../test/cli/run.js'

const CLICKHOUSE = 'real-code/test/simulation/log/clickhouse.check.mjs'
const example = (name: string) => `examples/pipelines/${name}.check.ts`
const run = (verb: string, file: string, config: string, ...flags: string[]) =>
  faultline([verb, join(REPOSITORY, file), '--config', config, ...flags], { hangMs: 290_000 })

test.each([
  [CLICKHOUSE, 'one', ['no loss', 'no error is uncaught']],
  [CLICKHOUSE, 'two', ['no duplicates', 'no loss', 'no error is uncaught']],
  [example('iceberg'), 'buggy', ['no loss']],
  [example('s3-sink'), 'buggy', ['no duplicates', 'no loss']],
  [example('orders'), 'default', ['no duplicates']],
])('%s, %s, violates %j', async (file, config, violated) => {
  const { code, stdout, stderr } = await run('check', file, config, '--quiet')
  expect(stdout.match(/(?<=✗ ).*?(?= +(always|finally) +violated)/g), stdout + stderr).toEqual(violated)
  expect(code).toBe(1)
})

test('the buggy iceberg also repeats a file, in a run that is longer than the one that ends its check', async () => {
  const { code, stdout, stderr } = await run('check', example('iceberg'), 'buggy', '--property', 'no duplicates')
  expect(stdout, stderr).toMatch(/VIOLATED: no duplicates \(always\)/)
  expect(code).toBe(1)
})

test.each([
  ['check', 's3-sink'],
  ['exhaust', 'iceberg'],
])('%s proves the fixed %s, with an eviction', async (verb, name) => {
  const { code, stdout, stderr } = await run(verb, example(name), 'fixed')
  expect(stdout, stderr).toMatch(/no duplicates +always +proved.*no loss +finally +proved.*1 eviction.*read_committed/s)
  expect(code).toBe(0)
})
