/** `audit` gives no verdict that depends on a version which the files do not state. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../../../test/cli/run.js'

const compose = (image: string, path: string): string =>
  fileWith(
    `services:\n  db:\n    image: ${image}\n    environment: { POSTGRES_PASSWORD: x }\n    volumes: ['data:${path}']\n`,
    'compose.yml',
  )

const audit = (...words: string[]) => quickly(['audit', ...words, '--require', 'survives-restart', '--workers', '1'])

test.each([
  ['/var/lib/postgresql/data', 0],
  ['/var/lib/postgresql', 2],
])('a derived image with a volume at %s is undecided until its version is named', async (path, namedCode) => {
  const file = compose('example/shop-postgresql:14', path)
  const { code, stdout } = await audit(file)
  expect(code).toBe(2)
  expect(stdout).toMatch(/^PostgreSQL, .*it depends on the version.*postgresql@<version>/s)
  expect(stdout).not.toContain('18/docker')
  expect((await audit('postgresql@14', file)).code).toBe(namedCode)
})

test('a verdict that all versions share stands without a version', async () => {
  expect((await audit(fileWith('fsync = on\n', 'postgresql.conf'))).code).toBe(0)
  expect((await audit(fileWith('fsync = off\n', 'postgresql.conf'))).code).toBe(1)
})

const SEMISYNC = 'rpl_semi_sync_master_enabled=1\nrpl_semi_sync_master_timeout=4294967295'

test.each([
  [
    'delta',
    '3.2',
    '4.4',
    'no-duplicates',
    'spark-defaults.conf',
    'spark.databricks.delta.commit.idempotencyCheck.enabled true',
  ],
  ['mysql', '5.7', '8.0', 'survives-failover', 'my.cnf', `[mysqld]\nsync_binlog=1\n${SEMISYNC}`],
])(
  'a setting that %s@%s silently ignores gives no pass without a version',
  async (system, old, recent, promise, name, text) => {
    const file = fileWith(`${text}\n`, name)
    const codeOf = async (target: string) =>
      (await quickly(['audit', target, file, '--require', promise, '--quiet', '--workers', '1'])).code
    expect([await codeOf(`${system}@${old}`), await codeOf(`${system}@${recent}`), await codeOf(system)]).toEqual([
      1, 0, 2,
    ])
  },
)
