/** The name of a model or of a real system leads to what can go wrong, and never to the proof of another design. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { expectRefused, fileWith, folder, quickly } from '../run.js'

const listed = async (words: string): Promise<string> => flowed((await quickly(`list ${words}`)).stdout)

test('list leads with the anomalies, and leaves the details to --verbose', async () => {
  const [brief, verbose] = [await listed('cdc'), await listed('cdc --verbose')]
  expect(brief).toMatch(/change data capture.*by a setting.*--config overwrite.*by a mistake.*deletes-last.*differs/s)
  for (const detail of ['the initial snapshot', 'merge=tombstones', 'offsetToCommit', 'no key has two rows']) {
    expect(brief).not.toContain(detail)
    expect(verbose).toContain(detail)
  }
  expect(verbose).toMatch(/merge=versions, guard=epoch, errors=0\s+represents a copy-on-write table of Hudi/)
})

test.each([
  ['debezium', 'upsert-sink --config fenced', 'a row never goes back'],
  ['Hudi', 'upsert-sink --config fenced-versions', 'a row never goes back'],
  ['narayana', 'xa-commit/aborts-after-log-error --config scans', 'commits'],
  ['postgres', 'streaming-replication --config asynchronous', 'no acknowledged write is lost'],
])('list %s names an anomaly, and check shows it', async (system, command, property) => {
  expect(await listed(system)).toContain(`faultline check ${command}`)
  const { code, stdout, stderr } = await quickly(`check ${system} --quick --bail`, { cwd: folder() })
  expect(code).toBe(1)
  expect(stderr).toContain(`note: checking ${command.replace('--config', 'in the config')}, which represents`)
  expect(stdout).toMatch(new RegExp(`VIOLATED.*${property}`))
})

test.each([
  ['mysql', 'rpl_semi_sync_replica_enabled=ON'],
  ['debezium', 'Debezium has no such setting'],
  ['upsert-sink --config fenced-versions', 'In Hudi, use a soft delete'],
])('the fix of %s says what it takes there, within twelve lines of the diagram', async (words, advice) => {
  const { stdout } = await quickly(`check ${words} --quick`, { cwd: folder() })
  expect(flowed(stdout)).toMatch(new RegExp(`Fix: .*${advice}`))
  const lines = stdout.trimEnd().split('\n')
  expect(lines.length - lines.indexOf('', lines.indexOf('') + 1)).toBeLessThanOrEqual(12)
})

test('the full check that a report suggests keeps the selected property', async () => {
  const selection = 'quorum-store --config abd --property read-your-writes'
  const { stdout } = await quickly(`check ${selection} --quick`, { cwd: folder() })
  expect(stdout).toContain(`a full check: faultline check ${selection}`)
})

test("a system's settings are left to --verbose", async () => {
  expect(await listed('mysql')).not.toContain('sync_binlog')
  expect(await listed('mysql --verbose')).toContain('sync_binlog')
})

test('an anomaly is a result of list, and no target of check', async () => {
  const { code, stdout, stderr } = await quickly('list Dirty reads')
  expect([code, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/^dirty-read\n.*faultline check kafka-transactions --config read-uncommitted/s)
  const { anomaly, checks } = JSON.parse((await quickly('list split-brain --json')).stdout)
  expect([anomaly, checks[0].protocol]).toEqual(['split-brain', 'sentinel-failover'])
  await expectRefused('check split-brain', /These checks show it:.*faultline check sentinel-failover/s)
  await expectRefused('list raft etcd', /expected one protocol, file, system or anomaly/)
})

test('list answers with related checks, and does not promise that they show the anomaly', async () => {
  expect(await listed('partial broadcast')).toMatch(/checks that show it.*multi-leader --config all-to-all-broken/s)
  expect(await listed('clock skew')).toMatch(/mentions it.*related checks.*--config last-write-wins-skewed/s)
  expect(JSON.parse(await listed('G-single --json'))).toMatchObject({ anomaly: 'G-single', onlyRelated: true })
  await expectRefused('list paxos', /did you mean multi-paxos\?/)
})

test("a system's name selects no design that the system lacks", async () => {
  await expectRefused('check debezium --config tombstones', /represents Debezium \(fenced\), got tombstones/)
  await expectRefused('check seata', /did you mean xa-commit, which cites Seata\?.*faultline list seata/s)
  await expectRefused('exhaust hudi', /faultline list hudi/)
  await expectRefused('check hudi raft', /faultline list hudi/)
  await expectRefused('list debezim', /did you mean debezium\?/)
  expect(await listed('seata')).toMatch(/no configuration is known to represent it.*xa-commit\/ignores-prepare-error/s)
  const { stdout } = await quickly('check debezium --config fenced --quick --json', { cwd: folder() })
  expect(JSON.stringify(JSON.parse(stdout))).toContain('"config":"fenced"')
})

test('a model or a folder comes before a system of its name', async () => {
  expect(await listed('etcd')).toMatch(/^etcd\s+reads at any member.*see also\s+etcd-lock/s)
  const cwd = folder()
  mkdirSync(join(cwd, 'hudi'))
  for (const command of ['list hudi', 'check hudi'])
    expect((await quickly(command, { cwd })).stderr).toContain('in the folder hudi')
})

test('a pass of a shipped configuration points to the anomalies, in place of the next configuration', {
  tags: ['long'],
}, async () => {
  const report = async (words: string) => (await quickly(`check ${words} --quick --verbose`, { cwd: folder() })).stdout
  const sink = await report('cdc')
  expect(sink).toMatch(/^Next .*\n +what can go wrong in \d other configurations: .*faultline list upsert-sink$/m)
  expect(sink).not.toContain('another configuration:')
  expect(await report('change-feed')).toMatch(/what can go wrong in an implementation: .*faultline list change-feed/)
  expect(await report('cdc --config overwrite')).not.toContain('what can go wrong')
})

test("a variant claims neither its base's system nor its description", async () => {
  const file = fileWith(
    `import { suite, vocabularyOf } from 'faultline'
import { upsertSink } from 'faultline/models/upsert-sink'
import { propertiesOf } from 'faultline/properties'
const { variant } = vocabularyOf(upsertSink)
const newest = variant(upsertSink, 'newest', { rules: { supersedes: (a, b) => a.version > b.version } })
export default suite(newest, propertiesOf(upsertSink))
`,
    'newest.ts',
  )
  for (const flags of [[], ['--verbose'], ['--markdown']]) {
    const { code, stdout } = await quickly(['list', file, ...flags])
    expect([code, stdout]).toEqual([0, expect.stringContaining('overwrite')])
    expect(stdout).not.toMatch(/Debezium|Hudi|initial snapshot/)
  }
})
