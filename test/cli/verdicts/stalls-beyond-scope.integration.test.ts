/** Progress beyond the declared scope: with far bounds, with one more node, and in generated worlds. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { folder, model, quickly, repeating } from '../run.js'

const STALLS = model('stalls.ts')
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ')
const check = (name: string, flags = '', cwd = folder()) =>
  quickly(`check ${STALLS}/${name} --quick --workers 1 ${flags}`, { cwd })

test.each([
  ['promisesSuccess', 1, "violates 'it succeeds' when the bounds of usual are raised. It was found with 6 timeouts."],
  ['liesToTwo', 1, 'when the bounds of usual are raised. It was found with 2 replicas and 6 timeouts.'],
  ['skipsFourth', 2, "makes no progress towards 'it succeeds' in a generated world. It was found with 4 replicas."],
  ['skipsFourthEventually', 2, 'in a generated world. It was found with 4 replicas.'],
  ['skipsFourthWithoutTimer', 1, "violates 'every replica stores it' in a generated world. It was found with 4"],
])('%s ends with %i, and the printed command repeats that', async (name, exit, sentence) => {
  const cwd = folder()
  const { code, stdout } = await check(name, '--no-database', cwd)
  expect(oneLine(stdout)).toContain(sentence)
  expect(code).toBe(exit)
  const again = await repeating(/^ *To check it there: (.*)$/m.exec(stdout)![1]!, { cwd })
  expect(again.code).toBe(exit)
})

test('a design that spins after its last attempt is unknown', async () => {
  const { code, stdout } = await check('spins', '--runs 10 --states 0')
  expect(oneLine(stdout)).toContain(
    "makes no progress towards 'it succeeds or fails' when the bounds of usual are raised",
  )
  expect(code).toBe(2)
})

test('a finally is judged with far bounds and one more node together', async () => {
  const { code, stdout } = await check('silentWithTwo')
  expect(oneLine(stdout)).toContain(
    "violates 'it succeeds or fails' when the bounds of usual are raised. It was found with 2 replicas and 6 timeouts.",
  )
  expect(code).toBe(1)
})

test.each(['assumesBound', 'liesToTwoButHasOne', 'reachesAll'])('%s passes', async (name) => {
  expect((await check(name)).code).toBe(0)
})

test('a failure that needs one more node is saved, and is replayed with that node', async () => {
  const cwd = folder()
  await check('liesToTwo', '', cwd)
  // A single run of one step finds nothing by itself.
  const { code, stdout } = await check('liesToTwo', '--runs 1 --depth 1 --states 0', cwd)
  expect(oneLine(stdout)).toContain('It was found with 2 replicas and 6 timeouts.')
  expect(code).toBe(1)
})

describe('what happens only with far bounds', () => {
  test('reaches a sometimes, in the text, in JSON and on a page', async () => {
    const cwd = folder()
    const { code, stdout } = await check('mayFail', '--report pages', cwd)
    expect(stdout).toMatch(/it gives up +sometimes +reached only with 6 timeouts\n/)
    expect(code).toBe(0)
    expect(readFileSync(join(cwd, 'pages', 'index.html'), 'utf8')).toMatch(/href="[^"]*it-gives-up[^"]*"/)
    const { targets } = JSON.parse((await check('mayFail', '--json')).stdout)
    expect(targets[0].properties[1]).toMatchObject({ verdict: 'valid', reachedWith: { timeout: 6 } })
  })

  test('is beyond exhaust, which names the bound', async () => {
    const { stdout } = await quickly(`exhaust ${STALLS}/mayFail --workers 1`, { cwd: folder() })
    expect(oneLine(stdout)).toMatch(/not reached: .*; it may need more than \d+ timeouts?, which check tries/)
  })

  test('changes a field, which then gets no warning', async () => {
    expect((await check('readsLateField')).stdout).not.toContain('lost update')
    expect((await check('readsLateField', '--bounds {"timeout":2}')).stdout).toContain('lost update')
  })

  test('may lie beyond those too, so the report does not rule it out', async () => {
    const { code, stdout } = await check('failsLater')
    expect(stdout).toContain('but one with higher bounds may')
    expect(stdout).not.toContain('more cannot help')
    expect(code).toBe(2)
  })
})
