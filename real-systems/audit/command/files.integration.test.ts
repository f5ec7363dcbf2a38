import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { composeService } from '../../test/audit/inputs.js'
import { type AuditPlan, auditPlan } from './plan.js'

function writeFolder(files: Readonly<Record<string, string | Buffer>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'audit-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}
const plan = (...path: string[]): AuditPlan => auditPlan([join(...path)], { assume: [], workers: 1 })

it('reports each system in a folder, with the files used and skipped', () => {
  const folder = writeFolder({
    'db/my.cnf': '[mysqld]',
    'redis.conf': 'save ""',
    'ci.yml': 'a: 1',
    'README.md': '',
    'node_modules/my.cnf': '[mysqld]',
  })
  symlinkSync(folder, join(folder, 'loop'), 'junction')
  const { subjects, skipped } = plan(folder)
  expect(subjects.map(({ setup, files }) => [setup.system.name, ...files.map((file) => basename(file))])).toEqual([
    ['mysql', 'my.cnf'],
    ['redis', 'redis.conf'],
  ])
  expect(skipped.map(({ file }) => basename(file))).toEqual(['ci.yml', 'README.md', 'node_modules'])
})

it('opens the files that a named file mounts', () => {
  const folder = writeFolder({
    ...composeService('mysql', 'volumes: [./conf:/etc/mysql/conf.d]'),
    'conf/a.cnf': '[mysqld]\nsync_binlog=0',
  })
  expect(plan(folder, 'compose.yml').subjects[0]!.setup.origins.sync_binlog).toEqual({
    file: join(folder, 'conf/a.cnf'),
    line: 2,
  })
})

it.each([
  [['test'], ['db', 'db/old']],
  [['test/'], ['db', 'db/old']],
  [['old', 'test/**'], ['db']],
  [['db/*.cnf'], ['db/old', 'test']],
])('excludes %j', (exclude, kept) => {
  const folder = writeFolder({ 'db/my.cnf': '[mysqld]', 'db/old/my.cnf': '[mysqld]', 'test/my.cnf': '[mysqld]' })
  const { subjects } = auditPlan([folder], { assume: [], workers: 1, exclude })
  expect(subjects.map(({ files }) => files[0])).toEqual(kept.map((each) => join(folder, each, 'my.cnf')))
})

it.each([
  ['tools/a.sh', '', false],
  ['conf/a.cnf', 'volumes: [./conf:/etc/mysql/conf.d]', true],
  ['seed.sql', 'volumes: [./seed.sql:/docker-entrypoint-initdb.d/seed.sql]', true],
  ['db.env', 'env_file: db.env', true],
  ['.env', '', true],
  ['compose.override.yml', '', true],
])('lists the unreadable %s, which affects only a server that uses it', (name, line, isUndecided) => {
  const { subjects, skipped } = plan(writeFolder({ ...composeService('mysql', line), [name]: 'a\n'.repeat(100_001) }))
  expect(subjects.map(({ undecided }) => 'survives-restart' in undecided)).toEqual([isUndecided])
  expect(skipped).toMatchObject([{ isUnreadable: true }])
})

const SERVER = { 'orders/postgresql.conf': 'fsync = on' }
const PADDING = '-- filler\n'.repeat(100_001)

it.each([
  ['Latin-1', (text: string) => Buffer.from(text, 'latin1')],
  ['UTF-8 with a mark', (text: string) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16', (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['UTF-16, big-endian', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('reads a file in %s, in a folder and by its name', (_, encode) => {
  const folder = writeFolder({
    'postgresql.conf': encode('fsync = off # Réglages\n# Größe\nsynchronous_commit = off\n'),
  })
  for (const { subjects } of [plan(folder), plan(folder, 'postgresql.conf')])
    expect(subjects[0]!.setup.values).toMatchObject({ fsync: 'off', synchronous_commit: 'off' })
})

it.each([
  ['init.sql', `${PADDING}ALTER SYSTEM SET synchronous_commit = off;`, true],
  ['init.sql', `${PADDING}ALTER SYSTEM SET fsync TO off;`, true],
  ['init.sql', `${PADDING}CREATE UNLOGGED TABLE orders (id int);`, true],
  ['init.sql', Buffer.from('ALTER SYSTEM SET fsync = off;', 'utf16le'), true],
  ['values.yaml', 'a: [\nsynchronous_commit: off', true],
  ['init.sql', `${PADDING}-- fsync = off\nINSERT INTO notes VALUES ('fsync is slow');`, false],
  ['values.yaml', 'a: [', false],
])('a skipped %s rules out a pass only if it could break the promise (%#)', (name, text, isRuledOut) => {
  const { subjects, skipped } = plan(writeFolder({ ...SERVER, [name]: text }))
  expect(skipped).toMatchObject([{ isUnreadable: true }])
  expect(subjects.map(({ hazards }) => hazards['survives-restart']?.[0]?.includes(name) ?? false)).toEqual([isRuledOut])
})

it('reads a file whose extension is in capitals', () => {
  const { subjects } = plan(writeFolder({ 'server.PROPERTIES': 'node.id=1\nmin.insync.replicas=2' }))
  expect(subjects[0]!.setup.values).toMatchObject({ 'min.insync.replicas': 2 })
})

it('a file that cannot even be searched rules out every pass, until it is excluded', () => {
  const folder = writeFolder(SERVER)
  symlinkSync(join(folder, 'missing'), join(folder, 'tuning.sql'))
  const hazardsWith = (exclude: string[]) =>
    auditPlan([folder], { assume: [], workers: 1, exclude }).subjects[0]!.hazards
  expect(Object.keys(hazardsWith([]))).toEqual(plan(folder).subjects[0]!.setup.system.promises.map(({ name }) => name))
  expect(hazardsWith(['tuning.sql'])).toEqual({})
})

it.each([
  ['billing/postgresql.conf', '', 'postgresql'],
  ['compose.yml', 'services:\n  cache:\n    image: redis:7', 'redis'],
  ['application.properties', 'spring.kafka.producer.acks=1', 'kafka'],
])('a skipped %s is an undecided subject of its own', (name, text, system) => {
  const { subjects } = plan(writeFolder({ ...SERVER, [name]: `${'#\n'.repeat(100_001)}${text}` }))
  const undecided = subjects.filter((each) => Object.keys(each.undecided).length > 0 && each.server?.endsWith(name))
  expect([subjects.length, undecided.map(({ setup }) => setup.system.name)]).toEqual([2, [system]])
})

const ALIASES = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`).join('\n')

it.each([
  ['large.properties', /at most 4 MiB/, 'acks=1\n'.repeat(1_000_000)],
  ['long.properties', /at most 100000 lines/, 'a\n'.repeat(100_001)],
  ['wide.cnf', /lines of at most/, `[mysqld]\n${'a'.repeat(40_000)}`],
  ['flow.yaml', /100 levels of nesting/, `a: ${'['.repeat(200_000)}`],
  ['block.yaml', /100 levels of nesting/, '- '.repeat(200_000)],
  ['deep.json', /100 levels of nesting/, '{"a":'.repeat(200_000)],
  ['deep.tf', /100 levels of nesting/, `a = ${'['.repeat(200_000)}`],
  ['aliases.yaml', /after expanding aliases/, `a0: &a0 x\n${ALIASES}`],
  ['redis.conf', /or a cycle/, 'include redis.conf'],
])('refuses %s', (name, cause, text) => {
  expect(() => plan(writeFolder({ [name]: text }), name)).toThrow(cause)
})
