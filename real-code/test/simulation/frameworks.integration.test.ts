/** Unmodified web frameworks, HTTP clients and published bugs. Their packages are installed apart from Faultline's own. */
import { execFileSync } from 'node:child_process'
import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { faultline, folder, LONG } from '../../../test/cli/run.js'
import { splitCases } from '../../../test/harness/long-cases.js'

const at = (path: string) => join(import.meta.dirname, path)
let packages: string

beforeAll(() => {
  packages = execFileSync(at('../../../tools/frameworks.sh'), { encoding: 'utf8' }).trim()
})

async function run(command: string, env: Record<string, string>) {
  const cwd = folder()
  cpSync(at('frameworks'), cwd, { recursive: true })
  symlinkSync(packages, join(cwd, 'node_modules'))
  return faultline(`${command} --workers 1`, { cwd, env, ...LONG })
}

async function expectViolation(file: string, env: Record<string, string>, difference: RegExp) {
  const { code, stdout, stderr } = await run(`check ${file} --bail --states 0 --no-database`, env)
  expect(code, stdout + stderr).toBe(1)
  expect(stdout.replace(/\s+/g, ' ')).toMatch(difference)
}

async function expectProof(file: string, env: Record<string, string>) {
  const { code, stdout, stderr } = await run(`exhaust ${file}`, env)
  expect(code, stdout + stderr).toBe(0)
  expect(stdout).toMatch(/(behaves serially|retries are idempotent) +finally +proved/)
  expect(stdout).not.toContain('Never ran')
}

splitCases(
  ['express', 'fastify', 'nest', 'hono', 'trpc', 'koa'],
  (app) => app === 'hono',
  (cases) => {
    describe.each(cases)('%s', (APP) => {
      const file = 'apps/wallet.check.mjs'
      test('the lost update is found', () =>
        expectViolation(file, { APP }, /db\.wallet: \{"balance":(5|10)\} here, but \{"balance":15\}/))
      test('its fix is proved', () => expectProof(file, { APP, FIXED: 'true' }))
    })
  },
)

test('axios and the Stripe SDK reach a mock, where a retry without a key charges twice', {
  tags: ['long'],
}, async () => {
  await expectViolation('clients/shop.check.mjs', {}, /db\.charges: .*"amount":900\} is only here/)
  await expectProof('clients/shop.check.mjs', { FIXED: 'true' })
})

describe('published bugs', { tags: ['long'] }, () => {
  const file = 'published/published.check.mjs'
  const bugs: [string, RegExp][] = [
    ['connect-redis-285', /theme: "dark" is missing here/],
    ['connect-redis-328', /cache\.sess:one\S+ \S+ is only here/],
    ['koa2-ratelimit-63', /"1" here, but "2" in the serial run/],
    ['sequelize-3931', /db\.tags: \{"id":2,"name":"new"\} is only here/],
    ['typeorm-3608', /"likes":1,"version":3\} here, but \{"id":1,"likes":2/],
  ]
  test.each(bugs)('%s is found', (CASE, difference) => expectViolation(file, { CASE }, difference))
  test('the fix of connect-redis-285 is proved', () => expectProof(file, { CASE: 'connect-redis-285-fixed' }))
})
