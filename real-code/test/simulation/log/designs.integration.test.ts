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
  [example('iceberg'), 'buggy', ['no duplicates', 'no loss']],
  [example('s3-sink'), 'buggy', ['no duplicates', 'no loss']],
  [example('orders'), 'default', ['no duplicates']],
])('%s, %s, violates %j', async (file, config, violated) => {
  const violationsWith = async (...flags: string[]) => {
    const { code, stdout, stderr } = await run('check', file, config, '--quiet', ...flags)
    expect(code, stdout + stderr).toBe(1)
    return stdout.match(/(?<=✗ ).*?(?= +(always|finally) +violated)/g) ?? []
  }
  // The first violation ends a check, so the properties that it cut short are checked alone.
  const found: string[] = await violationsWith()
  for (const name of violated) if (!found.includes(name)) found.push(...(await violationsWith('--property', name)))
  expect(found.toSorted()).toEqual(violated.toSorted())
})

test.each([
  ['check', 's3-sink'],
  ['exhaust', 'iceberg'],
])('%s proves the fixed %s, with an eviction', async (verb, name) => {
  const { code, stdout, stderr } = await run(verb, example(name), 'fixed')
  expect(stdout, stderr).toMatch(/no duplicates +always +proved.*no loss +finally +proved.*1 eviction.*read_committed/s)
  expect(code).toBe(0)
})
