/** A machine that states no fairness is advised the least with which its liveness holds. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { quickly } from '../run.js'
import { projectWith } from '../sharded.js'

const MACHINE = `
import { eventually } from 'faultline'
import { oneOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const { machine } = variables((_: { needsLamp?: boolean }) => ({ job: oneOf('new', 'running', 'done'), lamp: oneOf('on', 'off') }))
const jobs = machine({
  name: 'jobs',
  configs: CONFIGS,
  init: () => ({ job: 'new', lamp: 'off' }),
  actions: ({ needsLamp }) => ({
    start: ({ job }) => job === 'new' && { job: 'running' },
    blink: ({ lamp }) => ({ lamp: needsLamp || lamp === 'off' ? 'on' : 'off' }),
    ring: () => ({}),
    finish: ({ job, lamp }) => job === 'running' && (!needsLamp || lamp === 'on') && { job: 'done' },
  }),
})
export const checks = machineSuite(jobs, [eventually('done', ({ job }) => job === 'done', OPTIONS)])`

async function check(options: string, configs = '{ default: {} }') {
  const cwd = projectWith()
  writeFileSync(join(cwd, 'model.ts'), MACHINE.replace('OPTIONS', options).replace('CONFIGS', configs))
  const { code, stdout } = await quickly('check model.ts --quick --workers 1', { cwd })
  return { code, text: stdout.replaceAll(/\s+/g, ' ') }
}

test('an action that the goal does not need is left out, and the advice gives a pass', async () => {
  const advised = "{ fairness: { weak: ['start', 'finish'] } }"
  expect(await check('{}')).toEqual({ code: 2, text: expect.stringContaining(advised) })
  expect((await check(advised)).code).toBe(0)
  expect((await check("{ fairness: { weak: ['start'] } }")).code).toBe(1)
})

test('an action that another configuration needs stays in the advice', async () => {
  const configs = '{ plain: {}, lit: { needsLamp: true } }'
  const advised = "{ fairness: { weak: ['start', 'blink', 'finish'] } }"
  const { text } = await check('{}', configs)
  expect(new Set(text.match(/\{ fairness: \{[^}]*\} \}/g))).toEqual(new Set([advised]))
  expect((await check(advised, configs)).code).toBe(0)
})
