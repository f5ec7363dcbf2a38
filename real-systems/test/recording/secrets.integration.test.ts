/** Database URLs, flags and passwords. No test here opens a connection. */
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createRedactor } from '../../../runner/platform/secrets.js'
import { quickly } from '../../../test/cli/run.js'
import { requireDriver } from '../../recording/databases/database.js'
import { databaseAdapter } from '../../recording/databases/index.js'
import { parseDatabaseUrl } from '../../recording/databases/url.js'
import { memoryAdapter } from './memory-store.js'
import { recordTrial } from './run.js'

const parse = (url: string) => parseDatabaseUrl(url, { defaultPort: 7, parameters: ['host', 'port', 'sslMode'] })

test('parses several hosts, escapes and parameters', () => {
  expect(parse('DB://a%40b:p@ss%2F:%zz@one,[::1]:2,one:7/my%20db?SSLMODE=x')).toEqual({
    scheme: 'db',
    user: 'a@b',
    // Not valid percent-encoding, so it is taken literally.
    password: 'p@ss%2F:%zz',
    addresses: [
      { host: 'one', port: 7 },
      { host: '::1', port: 2 },
    ],
    database: 'my db',
    parameters: { sslMode: 'x' },
  })
  expect(parse('db:///x?host=/run/db&port=3&user=u&password=a@b+c')).toMatchObject({
    user: 'u',
    password: 'a@b+c',
    addresses: [{ host: '/run/db', port: 3 }],
  })
})

test.each([
  'db://',
  'db:///x',
  'db://h:0',
  'db://h:65536',
  'db://h,',
  'db://h?host=other',
  'db://u:1/2@h',
  'db://u:1?2@h',
])('refuses %s', (url) => expect(() => parse(url)).toThrow(/^expected a URL like db:/))

test.each([
  ['postgresql://u:hunter/two@db.invalid/x'],
  ['postgresql://u:hunter#two@db.invalid/x'],
  ['postgresql://u:hunter?two@db.invalid/x'],
  ['postgresql://u:hunter-db.invalid/x'],
  ['postgresql://db.invalid/x?password=two&hunter'],
  ['postgresql://db.invalid/x?pasword=hunter'],
  ['postgresql:/u:hunter@db.invalid/x'],
  ['postgresql//u:hunter@db.invalid/x'],
  ['postgrse://u:hunter@db.invalid/x'],
  ['u:hunter@db.invalid/x.ts'],
  ['host=db.invalid password=hunter'],
  ['--url=postgresql://u:hunter@db.invalid/x'],
  ['--password=hunter'],
  ['--password', 'hunter'],
  ['--clients', 'postgresql://u:hunter@db.invalid/x'],
  ['one.ts', 'postgresql://u:hunter@db.invalid/x'],
  ['etcd://u:hunter@db.invalid', '--isolation', 'etcd://u:hunter@db.invalid'],
])('a mistyped command line does not show its password: %s', async (...args) => {
  // The unknown workload ends the command before it connects, should a URL be accepted.
  const { code, stdout, stderr } = await quickly(['record', '--verbose', '--workload', 'none', ...args])
  expect(code).toBe(254)
  expect(stderr).toMatch(/^error: (?!no workload)/m)
  expect(stdout + stderr).not.toContain('hunter')
})

test('masks secrets in their usual spellings, and passwords that it was not given', () => {
  const redact = createRedactor(['p@ss "w"', 'ab'])
  expect(redact('p@ss "w", p%40ss%20%22w%22, p@ss \\"w\\", ab, table')).toBe('***, ***, ***, ***, table')
  expect(redact('at x://u:a/b@c@h:1/d, Password = \'a b\' x?password=c&d {"password":"e"}')).toBe(
    'at x://u:***@h:1/d, Password = *** x?password=***&d {"password":***}',
  )
})

test("an adapter's errors reach the history without secrets", async () => {
  vi.stubEnv('STORE_PASSWORD', 'hunter1')
  vi.stubEnv('STORE_URL', 'store://u:hunter%32@host')
  onTestFinished(() => void vi.unstubAllEnvs())
  const error = new Error('hunter1, hunter2, hunter3, store://u:hunter4@host')
  const adapter = memoryAdapter((op, apply) => (op.f === 'write' ? { type: 'fail', error } : apply()))
  const result = await recordTrial({ ...adapter, secrets: ['hunter3'], teardown: () => Promise.reject(error) })
  expect(result.reason).toContain('***, ***, ***, store://u:***@host')
  expect(JSON.stringify(result) + readFileSync(result.file, 'utf8')).not.toContain('hunter')
})

const promised = (url: string, isolation?: string, readFrom?: string) =>
  databaseAdapter(url, { isolation, readFrom }).guarantee!('list-append').check

test.each(['REPEATABLE READ', 'repeatable_read', 'RepeatableRead', 'repeatable-read', 'repeatableread'])(
  'accepts the level %s',
  (level) => expect(promised('postgres://db.invalid', level)).toBe('snapshot-isolation'),
)

test('the default check is what the database promises', () => {
  expect(promised('postgres://db.invalid')).toBe('read-committed')
  expect(promised('postgres://a.invalid,b.invalid', 'serializable', 'standby')).toBe('snapshot-isolation')
  expect(promised('mysql://db.invalid', 'repeatable read')).toBe('read-committed')
  expect(promised('etcd://db.invalid', 'serializable')).toBe('serializable')
})

test.each<[string, string | undefined, string | undefined, RegExp]>([
  ['postgres://db.invalid', 'serialisable', undefined, /did you mean serializable\?/],
  ['postgres://db.invalid', 'snapshot isolation', undefined, /pass --isolation repeatable-read/],
  ['postgres://db.invalid', undefined, 'replica', /name the primary and its replicas/],
  ['redis://db.invalid', 'serializable', undefined, /no isolation levels/],
  ['etcd://db.invalid', undefined, 'replica', /--isolation serializable/],
  ['mongodb+srv://db.invalid', undefined, undefined, /only named hosts are contacted/],
])('refuses %s with %s and %s', (url, isolation, readFrom, message) => {
  expect(() => promised(url, isolation, readFrom)).toThrow(message)
})

test('a missing or old driver gives the command that installs it', () => {
  expect(() => requireDriver('absent-driver', 1, 'Absent')).toThrow(/Run: npm install --save-dev absent-driver$/)
  expect(() => requireDriver('pg', 999, 'PostgreSQL')).toThrow(/version 999 or later, .* --save-dev pg@latest$/)
})
