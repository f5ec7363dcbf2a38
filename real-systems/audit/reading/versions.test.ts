import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { composeService, readTestSubjects } from '../../test/audit/inputs.js'
import { systems } from '../registry.js'
import { changesOf } from './versions.js'

function versionsOf(...args: Parameters<typeof readTestSubjects>): [title: string, ...versions: string[]] {
  const { title, setup, alternatives } = readTestSubjects(...args)[0]!
  return [title, ...alternatives.map((other) => other.setup.version), setup.version]
}

const ENVIRONMENT = 'environment: { POSTGRES_PASSWORD: x }'

describe('the plausible versions', () => {
  test.each([
    'postgres',
    'postgres:latest',
    'postgres:alpine',
    `postgres@sha256:${'0'.repeat(64)}`,
    'postgres:$VERSION',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of Compose
    'postgres:${VERSION:-14}-alpine',
    'example/shop-postgresql:14',
    'example/postgres:14',
  ])('of %s are all known ones, and the heading names none', (image) => {
    expect(versionsOf(composeService(image, ENVIRONMENT))).toEqual(['PostgreSQL', '9.6', '10', '18'])
  })

  test.each([
    ['postgres:14', ['PostgreSQL 14', '14']],
    ['registry.example:5000/postgres:14.2-$FLAVOUR', ['PostgreSQL 14.2', '14.2']],
    ['redis:6', ['Redis 6', '6.0', '6.2']],
    ['mysql:8', ['MySQL 8', '8.0', '8.0.26', '8.4']],
    ['mariadb:latest', ['MariaDB', '5.7']],
    ['valkey/valkey', ['Valkey', '7.2', '8.4']],
  ])('of %s are %j', (image, expected) => {
    expect(versionsOf(composeService(image))).toEqual(expected)
  })

  test.each([
    ['{ context: . }', ['PostgreSQL 14', '14']],
    ['{ context: ., args: { V: "18" } }', ['PostgreSQL 18', '18']],
    ['{ context: ., args: [V=16] }', ['PostgreSQL 16', '16']],
    ['{ context: ., args: [V] }', ['PostgreSQL', '9.6', '10', '18']],
    ['{ context: ., target: next }', ['PostgreSQL 17', '17']],
  ])('of the build %s are %j', (build, expected) => {
    const Dockerfile = 'ARG V=14\nFROM postgres:17 AS next\nFROM postgres:$V\n'
    expect(versionsOf({ 'compose.yml': `services:\n  db:\n    build: ${build}\n`, Dockerfile })).toEqual(expected)
  })

  test('of a broker with ZooKeeper end at 3.9', () => {
    const versions = versionsOf({ 'server.properties': 'broker.id=1\nzookeeper.connect=zk:2181' })
    expect([versions[0], versions[1], versions.at(-1)]).toEqual(['Apache Kafka', '0.11', '3.9'])
  })

  test('include those that silently ignore a setting, unless a server reported it', () => {
    const stated = { 'server.properties': 'node.id=1\neligible.leader.replicas.version=1' }
    expect(versionsOf(stated)).toContain('3.6')
    const reported = { 'features.txt': 'Feature: eligible.leader.replicas.version FinalizedVersionLevel: 1' }
    expect(versionsOf(reported, { system: 'kafka' })[1]).toBe('4.0')
    expect(versionsOf({ 'my.cnf': '[mysqld]\nloose-rpl_semi_sync_source_enabled=ON' })).toContain('5.7')
  })

  test('leave out those that would not start with the settings', () => {
    const files = { 'postgresql.conf': "synchronous_standby_names = 'ANY 1 (a, b)'" }
    expect(versionsOf(files)).toEqual(['PostgreSQL', '10', '18'])
    const semisync = { 'my.cnf': '[mysqld]\nrpl_semi_sync_source_enabled=ON' }
    expect(versionsOf(semisync)).toEqual(['MySQL', '8.0.26', '8.4', '9.5'])
  })
})

test.each([
  ['14', '/var/lib/postgresql/data', false],
  ['14', '/var/lib/postgresql', true],
  ['18', '/var/lib/postgresql/data', true],
  ['18', '/var/lib/postgresql', false],
])('a derived image of version %s with a volume at %s is at risk: %s', (version, path, isAtRisk) => {
  const files = composeService('example/shop-postgresql:3', ENVIRONMENT, `volumes: ['data:${path}']`)
  const [subject] = readTestSubjects(files, { system: `postgresql@${version}` })
  expect('survives-restart' in subject!.hazards).toBe(isAtRisk)
})

test.each(systems)('every version that the readers and promises of $name test for is a known change', (system) => {
  const folder = new URL(`../${system.name}/`, import.meta.url)
  const tested = readdirSync(folder)
    .filter((name) => !/test|advice/.test(name))
    .flatMap((name) => [...readFileSync(new URL(name, folder), 'utf8').matchAll(/isVersionAtLeast\(version, '(.+?)'/g)])
  expect(changesOf(system)).toEqual(
    expect.arrayContaining([system.versions.oldest, ...tested.map((match) => match[1])]),
  )
})

test.each([
  ['mysql:12.0', true],
  ['mysql:9.5.1', false],
])('whether %s is assumed to behave like the newest known version: %s', (image, isAssumed) => {
  const [subject] = readTestSubjects(composeService(image))
  expect(/behaves like 9\.5, the newest known/.test(JSON.stringify(subject))).toBe(isAssumed)
})
