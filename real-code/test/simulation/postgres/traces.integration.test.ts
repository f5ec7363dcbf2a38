/**
 * The trace of a simulation with a real server: its bytes, its replay on another server, and its page.
 * @module-tag long
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { exhaust } from '../../../../api/index.js'
import { always, suite } from '../../../../index.js'
import type { AnyView } from '../../../../kernel/index.js'
import { REPOSITORY } from '../../../../test/cli/docs-project.js'
import { faultline, folder, LONG } from '../../../../test/cli/run.js'
import { reportOf } from '../../../../traces/report/build.js'
import { postgres, simulation } from '../../../simulation/index.js'
import { programPath } from '../sandbox-driver.js'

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
  expect(replayed.stdout, replayed.stderr).toMatch(/balance: (10 → 5|5 → 10)/)
  expect(replayed.code).toBe(1)

  const { messages } = reportOf(trace)
  expect(new Set(messages.map(({ type }) => type))).toEqual(new Set(['begin', 'select', 'update', 'commit', 'reply']))
  expect(messages.map(({ body }) => body)).toContain("reply('1 row')")
})

test('a statement of postgres.js has its source line both when it is prepared and when it runs', async () => {
  const db = postgres({ setup: 'create table counters (n int); insert into counters values (0)' })
  const options = { file: programPath('clients/postgres.mjs'), cluster: { app: 1 }, workload: [[{ f: 'run' }]] }
  const protocol = simulation({ name: 'lines', ...options, roles: { db } } as never)
  const neverEnds = always<AnyView>('it never ends', ({ history }) => history.length < 2)
  const { traces } = await exhaust(suite(protocol as never, [neverEnds as never]), { workers: 1 })
  const requests = traces[0]!.steps.flatMap(({ traffic }) => traffic?.requests ?? [])
  // BEGIN, the two requests of the update, and COMMIT.
  expect(requests.map(({ source }) => source)).toEqual(Array(4).fill('postgres.mjs:5'))
})
