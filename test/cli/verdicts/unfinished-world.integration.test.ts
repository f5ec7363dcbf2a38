/** The command line and Vitest give the same verdict on a generated world that meets the watchdog. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { createLinkedProject, vitest } from '../docs-project.js'
import { faultline } from '../run.js'

/** The watchdog reads the thread's CPU time before and after a world. Each reading here is a minute later, so nothing has to be slow. */
const MODEL = `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'

let minutes = 0
process.threadCpuUsage = () => ({ user: ++minutes * 60e6, system: 0 })

const { role, next, setTimer, protocol } = vocabulary()
const Host = Record({ isUp: false })
const host = role({ init: () => next(Host(), setTimer('boot')), timeout: { boot: () => next(Host({ isUp: true })) } })
const fleet = protocol({
  name: 'fleet',
  roles: { host },
  cluster: ({ hosts }) => ({ host: hosts }),
  configs: { small: { hosts: 1 } },
  fields: { hosts: { about: 'the number of hosts', least: 1 } },
  workload: () => [],
})
export const checks = suite(fleet, [always('known', ({ nodes }) => nodes.host.every(({ isUp }) => isUp !== null))])
`
const TEST = `import { testSuite } from 'faultline/vitest'
import { checks } from './fleet.js'

testSuite(checks, { runs: 20 })
`

test('a world that meets the watchdog passes neither the command line nor testSuite', async () => {
  const cwd = createLinkedProject()
  writeFileSync(join(cwd, 'fleet.js'), MODEL)
  writeFileSync(join(cwd, 'fleet.test.js'), TEST)
  const command = await faultline('check fleet.js --runs 20 --workers 1', { cwd })
  const tests = await vitest(cwd)
  expect([command.code, tests.code]).toEqual([2, 1])
  expect(tests.stdout).toMatch(/Tests +1 failed \| 1 passed/)
  for (const report of [command.stdout, tests.stderr].map((each) => flowed(each))) {
    expect(report).toContain('The check of fleet did not end in a generated world')
    expect(report).toContain('was still running after 30 s of CPU time')
  }
})
