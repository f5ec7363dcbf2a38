import { expect, it } from 'vitest'
import { audited } from '../../test/audit/audited.js'
import { readSubjects, setupOf } from '../index.js'
import { postgresql, redisSystem as redis } from '../registry.js'

const setupWith = (files: Record<string, string>) =>
  setupOf(
    redis,
    '7.2',
    Object.entries(files).map(([file, text]) => ({ file, text })),
  )
const setup = (text: string) => setupWith({ 'redis.conf': text })

it.each([
  ['redis.conf', '# a cache\nrequirepass secret\nsave 60 1\nSAVE ""\n  appendonly "YES"\nmin-slaves-to-write\t\'1\'\n'],
  ['a pipe', 'requirepass\nsecret\nappendonly\nyes\nmin-slaves-to-write\n1\nsave\n\n'],
  ['a pipe, RESP3', 'save \nrequirepass secret\nappendonly yes\nmin-replicas-to-write 1\n'],
  ['a terminal', '> config get *\n 1) "save"\n 2) ""\n 3) "appendonly"\n 4) "yes"\n 5) "min-slaves-to-write"\n 6) "1"'],
  ['a terminal, RESP3', '1# "save" => ""\n2# "appendonly" => "yes"\n3# "min-slaves-to-write" => "1"'],
  ['--json', '{"save":"","appendonly":"yes","min-slaves-to-write":"1"}'],
  ['--csv', '"save","","appendonly","yes","min-slaves-to-write","1"'],
])('reads %s', (_, text) => {
  for (const written of [text, text.replaceAll('\n', '\r\n')]) {
    expect(setup(written).values).toMatchObject({ save: '', appendonly: 'yes', 'min-replicas-to-write': 1 })
    expect(setup(written).others).not.toContain('secret')
    expect(
      readSubjects([postgresql, redis], [{ file: 'settings', text: written }]).subjects[0]!.setup.system.name,
    ).toBe('redis')
  }
})

it('adds up save lines, and counts the sentinels of each master', () => {
  expect(setup('save 900 1\nsave 300 10')).toMatchObject({ values: { save: '900 1 300 10' }, remarks: [] })
  const lines = ['monitor a h 6379 1', 'monitor b h 6380 3', 'known-sentinel a h 1 x', 'known-sentinel b h 2 y']
  const { subjects } = readSubjects(
    [redis],
    [{ file: 'a.conf', text: lines.map((line) => `SENTINEL ${line}`).join('\n') }],
  )
  expect(subjects.map(({ label, setup: { values } }) => [label, values.quorum, values.sentinels])).toEqual([
    ['master a', 1, 2],
    ['master b', 3, 2],
  ])
})

it("does not mistake a replica's persistence for the master's", () => {
  const replica = 'slaveof h 6379\nappendonly yes'
  expect(setupWith({ 'a.conf': 'save ""', 'b.conf': replica }).values.appendonly).toBe('no')
  expect(setupWith({ 'b.conf': replica, 's.conf': 'sentinel monitor a h 6379 2' }).values.appendonly).toBe('yes')
})

it.each([
  ['appendonly true', /yes or no, got 'true' \(redis.conf:1\)/],
  ['appendonly=yes', /a space between them/],
  ['appendonly yes # safe', /comment after appendonly on a line of its own/],
  ['min-replicas-max-lag 10s', /a whole number from 0/],
  ['save 900\nsave 300', /pairs of seconds and changes/],
  ['sentinel monitor a h 6379', /<quorum>/],
  ['sentinel monitor a h 6379 4', /--assume sentinels=/],
  ['1) "save"', /names and values in turn/],
])('refuses %j', (text, cause) => {
  expect(() => setup(text)).toThrow(cause)
})

it('points out misspelt names, repeated ones and includes', () => {
  expect(setup('apendonly yes\nappendfsync no\nappendfsync always\ninclude more.conf').remarks).toEqual([
    expect.stringContaining('did you mean appendonly?'),
    expect.stringContaining('appendfsync=always (redis.conf:3) applies'),
    expect.stringContaining("include 'more.conf' is not followed"),
  ])
})

const safe = { appendonly: 'yes', appendfsync: 'always', 'min-replicas-to-write': '1', sentinels: '2', quorum: '1' }
it.each([
  [
    {},
    {
      'survives-restart': 3,
      'keeps-data-set': 'holds',
      'survives-failover': 12,
      'stops-when-isolated': 2,
      'fails-over': 'holds',
    },
  ],
  [safe, { 'survives-restart': 'holds', 'survives-failover': 9, 'stops-when-isolated': 'holds', 'fails-over': 1 }],
  [
    { ...safe, 'no-appendfsync-on-rewrite': 'yes', 'min-slaves-max-lag': '0' },
    { 'survives-restart': 3, 'stops-when-isolated': 2 },
  ],
  [{ version: '6.0', sentinels: '2' }, { 'keeps-data-set': 5 }],
])('with %j', (assumed, answers) => {
  expect(audited(redis, {}, assumed)).toMatchObject(answers)
})
