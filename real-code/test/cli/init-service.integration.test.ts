/** `init --service` in existing projects. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectRefused, faultline, folder, quickly } from '../../../test/cli/run.js'

const COUNTER = `let count = 0
require('node:http').createServer((req, res) => {
  if (req.url !== process.env.ROUTE) return res.writeHead(404).end()
  const seen = count
  setTimeout(() => res.end(String((count = seen + 1))), 10)
}).listen(3000)`

function project(manifest: object, files: Record<string, string> = {}): string {
  const cwd = folder()
  mkdirSync(join(cwd, 'src'))
  const all = { 'package.json': JSON.stringify(manifest), "src/it's.js": COUNTER, ...files }
  for (const [name, text] of Object.entries(all)) writeFileSync(join(cwd, name), text)
  return cwd
}

const INIT = "init --service src/it's.js"
const written = (cwd: string) => readFileSync(join(cwd, 'service.check.mjs'), 'utf8')

test('the file is no pass until its requests are filled in, and then finds a race', { tags: ['long'] }, async () => {
  const cwd = project({}, { '.env.example': 'ROUTE="/count"\r\n', '.env': 'KEY=private' })
  expect((await quickly(INIT, { cwd })).stdout).toContain('npx faultline check service.check.mjs')
  expect(written(cwd)).not.toContain('private')
  const check = () => faultline('check service.check.mjs --no-database --workers 1', { cwd })
  expect(await check()).toMatchObject({ code: 2, stdout: expect.stringContaining('404') })
  writeFileSync(join(cwd, 'service.check.mjs'), written(cwd).replaceAll('/replace-me', '/count'))
  expect(await check()).toMatchObject({ code: 1, stdout: expect.stringContaining('VIOLATED: behaves serially') })
})

test('the roles follow the dependencies', async () => {
  const cwd = project(
    { dependencies: { pg: '*', ioredis: '*' } },
    {
      'schema.sql': '',
      'src/db.ts': 'process.env.DATABASE_URL + process.env.CACHE_HOST',
    },
  )
  await quickly(INIT, { cwd })
  expect(written(cwd)).toMatch(/DATABASE_URL: 'postgres:\/\/db\/app',\s+\/\/ CACHE_HOST: '',\s+\/\/ ROUTE: '',\s+\}/)
  expect(written(cwd)).toContain(
    "db: postgres({ setup: [new URL('schema.sql', import.meta.url)] }),\n    cache: redis(),",
  )
})

test('a missing entry file and an existing check file are refused', async () => {
  const cwd = project({}, { 'service.check.mjs': 'mine' })
  await expectRefused('init --service main.js', /there is no such file/, { cwd })
  await expectRefused(INIT, /exists: edit it/, { cwd })
  expect(written(cwd)).toBe('mine')
})

test('a guessed migration runs only once it is enabled, and .env does not redirect it', async () => {
  const cwd = project({ dependencies: { pg: '*', 'node-pg-migrate': '*' } }, { '.env': 'DB_HOST=own\nDATABASE_PORT=1' })
  for (const name of ['migrations', 'node_modules/.bin']) mkdirSync(join(cwd, name), { recursive: true })
  writeFileSync(join(cwd, 'migrations/1.js'), '')
  const tool = `#!/usr/bin/env node
    process.loadEnvFile('.env')
    const { DB_HOST, DATABASE_PORT, PGPORT } = process.env
    require('node:fs').writeFileSync('address', DB_HOST + ' ' + (DATABASE_PORT === PGPORT))`
  writeFileSync(join(cwd, 'node_modules/.bin/node-pg-migrate'), tool, { mode: 0o755 })
  expect((await quickly(INIT, { cwd })).stdout).toContain('could change your own database')
  const check = () => faultline('check service.check.mjs --runs 1 --states 0 --no-database --workers 1', { cwd })
  expect((await check()).code).toBe(2)
  expect(existsSync(join(cwd, 'address'))).toBe(false)
  writeFileSync(join(cwd, 'service.check.mjs'), written(cwd).replace('// { command', '{ command'))
  expect((await check()).stderr).toContain('may have changed another database')
  expect(readFileSync(join(cwd, 'address'), 'utf8')).toBe('127.0.0.1 true')
})
