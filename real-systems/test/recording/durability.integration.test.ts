/**
 * The default workload against a local PostgreSQL that is killed.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import { faultline, LONG } from '../../../test/cli/run.js'

async function recordWithKills(settings: string) {
  const command = `record --local postgresql --nodes 1 --nemesis kill --nemesis-interval 1s --rate 100 --json ${settings}`
  const { code, stdout, stderr } = await faultline(command, { hangMs: LONG.hangMs })
  expect(stderr).not.toContain('error')
  const [{ reason = '', notes = [] }] = JSON.parse(stdout).files
  return { code, said: [reason, ...notes].join('\n') }
}

test('asynchronous commits are lost, and counted', async () => {
  // The long delay keeps the WAL writer from flushing before the kill.
  const { code, said } = await recordWithKills('--set synchronous_commit=off --set wal_writer_delay=10000')
  expect(said).toMatch(/\d+ acknowledged appends were lost/)
  expect(code).toBe(1)
})

test('nothing is lost with the default settings', async () => {
  const { code, said } = await recordWithKills('--duration 12s')
  expect(code, said).toBe(0)
})
