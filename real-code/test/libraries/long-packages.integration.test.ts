/**
 * Bugs in published packages. Each is found by a check, and confirmed by a script that does not use Faultline.
 * @module-tag long
 */
import { execFile, execFileSync } from 'node:child_process'
import { cpSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, test } from 'vitest'
import { findPostgresqlTool } from '../../../real-systems/servers/index.js'
import { faultline, folder, LONG } from '../../../test/cli/run.js'
import { flowed } from '../../../test/traces/flowed.js'

const at = (path: string): string => join(import.meta.dirname, path)
let packages: string

beforeAll(() => {
  packages = execFileSync(at('../../../tools/frameworks.sh'), ['real-code/test/libraries/long-packages'], {
    encoding: 'utf8',
  }).trim()
}, LONG.testMs)

function copyProject(): string {
  const cwd = folder()
  cpSync(at('long-packages'), cwd, { recursive: true })
  symlinkSync(packages, join(cwd, 'node_modules'))
  return cwd
}

async function check(target: string) {
  const { code, stdout, stderr } = await faultline(`check ${target} --workers 1 --no-database`, {
    cwd: copyProject(),
    ...LONG,
  })
  return { code, text: flowed(stdout + stderr) }
}

async function confirm(name: string): Promise<unknown> {
  const env = { ...process.env, POSTGRES_BIN: dirname(findPostgresqlTool('postgres')) }
  const options = { cwd: copyProject(), env, timeout: LONG.hangMs }
  const { stdout } = await promisify(execFile)(process.execPath, [`confirmations/${name}.mjs`], options)
  return JSON.parse(stdout)
}

interface PublishedBug {
  readonly name: string
  readonly target: string
  readonly property: string
  readonly evidence: RegExp
  /** What the script prints: the right result without the race, and the wrong one with it. */
  readonly confirmed: object
}

const BUGS: readonly PublishedBug[] = [
  {
    name: 'agenda',
    target: 'agenda.check.ts/unique',
    property: 'the mail is sent once',
    evidence: /INSERT INTO agenda_jobs.*INSERT INTO agenda_jobs.*insert into sent.*insert into sent/,
    confirmed: { serial: 1, concurrent: 2 },
  },
  {
    name: 'eventstore',
    target: 'eventstore.check.ts',
    property: 'a stream only grows at its end',
    evidence: /client\d: read s → \[[ab]\]/,
    confirmed: { firstRead: ['b'], secondRead: ['a', 'b'] },
  },
  {
    name: 'express-idempotency',
    target: 'express-idempotency.check.ts',
    property: 'retries are idempotent',
    evidence: /cache.charged: "20" here, but "10".*GET k1 → nil.*GET k1 → nil/,
    confirmed: { serial: 1, concurrent: 2 },
  },
  {
    name: 'job-queue',
    target: 'job-queue.check.ts',
    property: 'a cancelled job does not run',
    evidence: /HGET \S+ mail → queued.*HSET \S+ mail processing/,
    confirmed: { early: ['cancelled', false], racing: ['cancelled', true] },
  },
  {
    name: 'node-resque',
    // Without the flag, the check stops at a DEL that is sent again after a broken connection.
    target: 'node-resque.check.ts --config pause',
    property: "a late process leaves its successor's lock alone",
    evidence: /DEL resque:resque_scheduler_leader_lock → 1/,
    confirmed: { leadersBefore: 1, leadersAfter: 2 },
  },
  {
    name: 'pg-workflows',
    target: 'pg-workflows.check.ts',
    property: 'an approved order is charged and shipped once',
    evidence: /effects = \[\{what→charge\}\]/,
    confirmed: { late: 'completed', early: 'paused' },
  },
  {
    name: 'rxdb',
    target: 'rxdb.check.ts',
    property: 'every replica counts every addition',
    evidence: /show.count = [1-6] .*\d+ steps with no visible effect/,
    confirmed: { serial: 2, concurrent: [1, 1] },
  },
  {
    name: 'scuttlebutt',
    target: 'scuttlebutt.check.ts',
    property: 'the same updates give the same value',
    evidence: /shows \{([xy]): "\w"\}, but replica\d showed \{\1: "\w"\}/,
    confirmed: { apart: ['b', 'b'], together: ['b', 'a'] },
  },
]

describe.each(BUGS)('$name', ({ name, target, property, evidence, confirmed }) => {
  test(`violates "${property}"`, { timeout: LONG.testMs }, async () => {
    const { code, text } = await check(`${target} --bail`)
    expect(code, text).toBe(1)
    expect(text).toContain(`VIOLATED: ${property}`)
    expect(text).toMatch(evidence)
  })

  test('has that bug without Faultline', async () => {
    expect(await confirm(name)).toEqual(confirmed)
  })
})

test('a worker of the current pg-boss passes with default options, although it reads statistics and locks', async () => {
  const { code, text } = await check('pg-boss.check.ts')
  expect(code, text).toBe(0)
  expect(text).toMatch(/collects no statistics.*shows a connection in pg_locks/)
})

test('Agenda runs a single job once', async () => {
  const { code, text } = await check('agenda.check.ts/once --states 0 --runs 10')
  expect(code, text).toBe(0)
})
