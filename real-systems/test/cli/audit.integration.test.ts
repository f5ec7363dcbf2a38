/** End-to-end tests of `faultline audit`, from files to exit code. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { expectRefused, fileWith, folder, quickly } from '../../../test/cli/run.js'
import { splitCases } from '../../../test/harness/long-cases.js'
import { systems } from '../../audit/index.js'
import { settingsMarkdown } from '../../cli/text/system-reference.js'

const SETTINGS = '\ufeff[mysqld]\r\nserver_id=7\r\nsync_binlog = 0\r\n'
const json = async (...args: string[]) => {
  const { code, stdout } = await quickly(['audit', ...args, '--json'])
  return { code, ...JSON.parse(stdout) }
}

test('reports a broken promise with its cause, its change and the cost', async () => {
  const file = fileWith(SETTINGS, 'my.cnf')
  const { code, stdout } = await quickly(['audit', 'mysql@8.0', file, '--show', 'survives-restart', '--verbose'])
  expect(code).toBe(1)
  expect(stdout).toMatch(/^MySQL 8\.0, .*my\.cnf: 0 of 3 promises hold, 3 are broken\n✗ no acknowledged write is lost/)
  expect(stdout).toMatch(/^ {2}sync_binlog=0 .*my\.cnf:3$/m)
  expect(stdout).toMatch(/CHANGE {4}sync_binlog=1; then it holds in every reachable state/)
  expect(stdout).toMatch(/COST .*write waits for 2 messages in a row instead of 0/)
  expect(stdout).toMatch(/ALLOWED {3}crash ≤ 1, restart ≤ 1/)
  expect(stdout).toMatch(/^(?:✗| ) VIOLATED: no acknowledged write is lost/m)
  expect(stdout).toMatch(/^Not considered: server_id\.$/m)
})

test('a promise holds after the proposed change, and the exit code reflects the required promises', async () => {
  // Without log_bin, MySQL 5.7 would not replicate at all.
  const file = fileWith(`${SETTINGS}log_bin=binlog\r\n`, 'db@eu.cnf')
  const before = await json(file, '--require', 'survives-failover')
  expect(before).toMatchObject({ code: 1, system: 'mysql' })
  const change = Object.entries(before.promises[1].change).flatMap(([name, value]) => ['--assume', `${name}=${value}`])
  const after = await json(file, ...change, '--require', 'survives-failover')
  expect(after).toMatchObject({
    code: 0,
    promises: [{ verdict: 'unknown', selected: false }, { verdict: 'valid' }, {}],
  })
  expect(after.settings).toContainEqual({ name: 'rpl_semi_sync_source_enabled', value: 'ON', from: 'assumed' })
})

test('a change has only the necessary settings', async () => {
  const { promises } = await json('mysql', '--assume', 'rpl_semi_sync_source_wait_point=AFTER_COMMIT')
  expect(promises.map(({ change = {} }) => Object.keys(change).length)).toEqual([0, 2, 3])
})

test('a change names the promises that it breaks', async () => {
  const { promises } = await json('mongodb@4.4')
  expect(promises[2]).toMatchObject({ change: { readConcernLevel: 'majority' }, breaks: ['reads-own-writes'] })
})

test('a change names the other changes that it defeats', { tags: ['long'] }, async () => {
  const { example } = systems.find(({ name }) => name === 'flink')!
  const { promises } = await json(
    'flink',
    ...Object.entries({ ...example, 'job.downtime': '30d' }).flatMap((pair) => ['--assume', pair.join('=')]),
  )
  expect(promises[1]).toMatchObject({
    change: { 'sink.delivery-guarantee': 'at-least-once' },
    undoes: ['no-duplicates'],
  })
})

test('Flink does not pass with checkpoints that are lost with a TaskManager', async () => {
  const file = fileWith('execution.checkpointing.interval: 1min\nstate.checkpoints.dir: file:///a\n', 'flink-conf.yaml')
  const { code, promises } = await json(file, '--require', 'no-loss')
  expect([code, promises[1].reason]).toEqual([2, expect.stringContaining('job.shared-mount')])
})

test('Delta Lake with its defaults may commit twice, and the fix needs an upgrade', async () => {
  const { promises } = await json('delta@3.2')
  expect(promises[1]).toMatchObject({ name: 'no-duplicates', verdict: 'invalid', upgrade: '4.4' })
})

test('--faults replaces budgets; one that the model does not have leaves the promise undecided', async () => {
  const args = ['mysql', '--assume', 'sync_binlog=0', '--require', 'survives-restart', '--faults']
  expect((await json(...args, '{"crash":0}')).code).toBe(0)
  const { code, promises } = await json(...args, '{"byzantine":1}')
  expect([code, promises[0].reason]).toEqual([2, "the model semi-synchronous has no fault 'byzantine'"])
})

test('the page leads to the run that breaks a promise, and the text of files stays text', {
  tags: ['long'],
}, async () => {
  const cwd = folder()
  const file = fileWith(
    'kind: MongoDBCommunity\nmetadata:\n  name: <script>alert(1)</script>\nspec:\n  members: 3\n',
    'mongo.yaml',
  )
  await quickly(['audit', file, '--html', 'a#1.html'], { cwd })
  const page = readFileSync(join(cwd, 'a#1.html'), 'utf8')
  expect(page).toContain('alert(1)')
  expect(page).not.toContain('<script>')
  expect(page).toContain('href="a%231.reads-survive.html"')
  const [, report] = /id="report-gzip">([^<]*)/.exec(readFileSync(join(cwd, 'a#1.reads-survive.html'), 'utf8'))!
  expect(gunzipSync(Buffer.from(report!, 'base64')).toString()).toContain('readConcernLevel=majority')
})

test('a table format is recognised by the classes that Spark loads, and a file that sets nothing is refused', async () => {
  const spark = fileWith('spark.sql.extensions io.delta.sql.DeltaSparkSessionExtension', 'spark-defaults.conf')
  expect(await json(spark)).toMatchObject({ system: 'delta' })
  await expectRefused(['audit', spark, fileWith('', 'empty.conf')], /got an empty file/)
  await expectRefused(['audit', 'iceberg', spark], /got those of Delta Lake/)
})

test('list has the settings of a system, with their defaults by version', async () => {
  expect((await quickly(['list', 'kafka', '--verbose'])).stdout.replace(/\s+/g, ' ')).toContain(
    'Default: 1, from 3.0 all.',
  )
  expect((await quickly(['list', 'postgresql', '--verbose'])).stdout.replace(/\s+/g, ' ')).toContain('Default: any.')
})

const pageOf = (name: string) =>
  readFileSync(new URL(`../../../docs/real-systems/systems/${name}.md`, import.meta.url), 'utf8')

test.each(systems)('the page of $name has its settings and promises (npm run docs writes it)', (system) => {
  expect(pageOf(system.name)).toContain(settingsMarkdown(system))
  for (const { name, text } of system.promises) expect(pageOf(system.name)).toContain(`\`${name}\`: ${text}`)
})

splitCases(
  systems.map(({ name }) => name),
  (name) => ['mysql', 'iceberg'].includes(name),
  (cases) => {
    test.each(cases)('the page of %s is up to date', async (name) =>
      expect((await quickly(['audit', name, '--markdown'])).stdout).toBe(pageOf(name)),
    )
  },
)

test('invalid input is rejected with the reason', async () => {
  const file = fileWith('maxconn 4096\n', 'haproxy.cfg')
  await expectRefused(['audit', 'kafak', file], /no system 'kafak': did you mean kafka\?/)
  await expectRefused(['audit', file], /expected settings of a system that is known, got none in .*haproxy\.cfg/)
  await expectRefused(['audit', 'kafka', fileWith(SETTINGS, 'my.cnf')], /of Apache Kafka, got those of MySQL in /)
  await expectRefused(['audit', 'kafka', 'nowhere.properties'], /there is no such file/)
  await expectRefused(['audit', 'kafka', '--assume', 'acks'], /expected --assume name=value, got acks/)
  await expectRefused(
    ['audit', 'kafka', '--require', 'no-los'],
    /no promise 'no-los' of Apache Kafka: did you mean no-loss/,
  )
})
