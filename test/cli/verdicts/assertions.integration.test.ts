/** Failed assertions on the command line: across threads, in saved failures, and in pages. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline, folder, quickly, reloading } from '../run.js'

/** An assertion fails one step after the coordinates add up to `limit`. */
const grid = (limit: number): string => `import assert from 'node:assert'
import { always } from 'faultline'
import { oneOf, range, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const axis = oneOf(...range(0, 60))
const { machine } = variables(() => ({ x: axis, y: axis, z: axis }))
const actions = () => ({
  X: ({ x }) => x < 60 && { x: x + 1 },
  Y: ({ y }) => y < 60 && { y: y + 1 },
  Z: ({ x, y, z }) => { assert(x + y + z < ${limit}, 'too far'); return z < 60 && { z: z + 1 } },
})
const model = machine({ name: 'grid', configs: { one: {} }, init: () => ({ x: 0, y: 0, z: 0 }), actions })
export const gridSuite = machineSuite(model, [always('bounded', ({ x }) => x <= 60)])
`

function project(limit: number): string {
  const cwd = folder()
  writeFileSync(join(cwd, 'grid.ts'), grid(limit))
  return cwd
}

test('a failed assertion is saved, fails again, and is removed once it is fixed', async () => {
  const cwd = project(5)
  const check = 'check grid.ts --runs 5 --states 1000 --guided 0 --workers 1'
  const first = await faultline(`${check} --report pages`, { cwd })
  expect(first.code).toBe(1)
  expect(first.stdout).toContain('An assertion failed in step 6: too far (grid.ts:10)')
  expect(readFileSync(join(cwd, 'pages/index.html'), 'utf8')).toContain('grid.one.assertions-hold.html')
  expect((await quickly(check, { cwd })).stdout).toContain('(again, from .faultline/')
  writeFileSync(join(cwd, 'grid.ts'), grid(1000))
  const fixed = await reloading(check, { cwd })
  expect([fixed.code, fixed.stdout]).toEqual([0, expect.stringContaining('no longer fails: removed')])
})

test('exhaust gives the same counterexample on one and two workers', async () => {
  const cwd = project(50)
  const [one, two] = [
    await quickly('exhaust grid.ts --workers 1 --json', { cwd }),
    await faultline('exhaust grid.ts --workers 2 --json', { cwd }),
  ].map(({ code, stdout }) => ({ code, properties: JSON.parse(stdout).properties }))
  expect(one).toMatchObject({
    code: 1,
    properties: [{ name: 'assertions hold', counterexample: { length: 51 } }, { verdict: 'unknown' }],
  })
  expect(two).toEqual(one)
})
