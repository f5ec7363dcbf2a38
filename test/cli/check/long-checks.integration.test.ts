/**
 * What a check writes to a redirected standard error while it takes long.
 * @module-tag long
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder } from '../run.js'

const COUNTER = `let count = 0
require('node:http').createServer((_, res) => {
  const seen = count
  setTimeout(() => res.end(String((count = seen + 1))), 10)
}).listen(3000)`
const CHECK = `import { suite } from 'faultline'
import { behavesSerially, httpService, request, simulation } from 'faultline/simulation'
const workload = [[request('POST /')], [request('POST /')]]
export const checks = suite(simulation({ name: 'web', roles: { api: httpService({ entry: 'main.cjs' }) }, workload }), [behavesSerially()])`

test('a long check logs its progress and its violation, and prints the same report', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'main.cjs'), COUNTER)
  writeFileSync(join(cwd, 'web.check.mjs'), CHECK)
  const check = (seconds: string, flags = '') =>
    faultline(`check web.check.mjs --workers 1 --no-database --bail ${flags}`, {
      cwd,
      env: { FAULTLINE_PROGRESS_SECONDS: seconds },
    })
  const [long, short] = [await check('0.001'), await check('1000')]
  expect(long.stderr).toMatch(/^progress: 0\/1 targets/m)
  expect(long.stderr).toContain("found: web (default) violates 'behaves serially'")
  expect(short).toMatchObject({ code: 1, stdout: long.stdout, stderr: '' })
  expect((await check('0.001', '--quiet')).stderr).toBe('')
})
