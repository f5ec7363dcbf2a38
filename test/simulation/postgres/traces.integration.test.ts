/** The trace of a simulation with a real server: its bytes, its replay on another server, and its page. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { reportOf } from '../../../traces/report/build.js'
import { REPOSITORY } from '../../cli/docs-project.js'
import { faultline, folder, LONG } from '../../cli/run.js'

const LOST_UPDATE = join(REPOSITORY, 'examples/databases/lost-update.check.ts')

async function findLostUpdate(workers: string) {
  const out = folder()
  const flags = ['--config', 'buggy', '--bail', '--no-database', '--workers', workers, '--out', out]
  const ended = await faultline(['check', LOST_UPDATE, ...flags], LONG)
  expect(ended.code, ended.stderr).toBe(1)
  const file = join(out, 'lost-update.buggy.every-deposit-counts.json')
  return { file, text: readFileSync(file, 'utf8') }
}

test('the trace is the same on one and two workers, replays, and is drawn with its statements', async () => {
  const { file, text } = await findLostUpdate('1')
  expect((await findLostUpdate('2')).text).toBe(text)
  expect(text).not.toContain('secret')
  const trace = JSON.parse(text)
  expect(trace.servers.db).toMatch(/^PostgreSQL \d+/)

  const replayed = await faultline(['replay', file], LONG)
  expect(replayed.stdout, replayed.stderr).toContain('balance: 10 → 5')
  expect(replayed.code).toBe(1)

  const { messages } = reportOf(trace)
  expect(new Set(messages.map(({ type }) => type))).toEqual(new Set(['begin', 'select', 'update', 'commit', 'reply']))
  expect(messages.map(({ body }) => body)).toContain("reply('1 row')")
})
