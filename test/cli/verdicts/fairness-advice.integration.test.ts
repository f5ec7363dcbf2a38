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
const { machine } = variables(() => ({ job: oneOf('new', 'running', 'done'), lamp: oneOf('on', 'off') }))
const jobs = machine({
  name: 'jobs',
  configs: { default: {} },
  init: () => ({ job: 'new', lamp: 'off' }),
  actions: () => ({
    start: ({ job }) => job === 'new' && { job: 'running' },
    blink: ({ lamp }) => ({ lamp: lamp === 'on' ? 'off' : 'on' }),
    finish: ({ job }) => job === 'running' && { job: 'done' },
  }),
})
export const checks = machineSuite(jobs, [eventually('done', ({ job }) => job === 'done', OPTIONS)])`

async function check(options: string) {
  const cwd = projectWith()
  writeFileSync(join(cwd, 'model.ts'), MACHINE.replace('OPTIONS', options))
  const { code, stdout } = await quickly('check model.ts --quick --workers 1', { cwd })
  return { code, text: stdout.replaceAll(/\s+/g, ' ') }
}

test('an action that the goal does not need is left out, and the advice gives a pass', async () => {
  const advised = "{ fairness: { weak: ['start', 'finish'] } }"
  expect(await check('{}')).toEqual({ code: 2, text: expect.stringContaining(advised) })
  expect((await check(advised)).code).toBe(0)
  expect((await check("{ fairness: { weak: ['start'] } }")).code).toBe(1)
})
