/** Long-running workers of a real job queue, whose polls and maintenance never stop. */
import { expect, test } from 'vitest'
import { backgroundCostOf } from '../../../explore/walks/background.js'
import { System } from '../../../kernel/index.js'
import { faultline } from '../../../test/cli/run.js'
import { redis } from '../../simulation/index.js'
import { simulateSource } from './inline-program.js'
import { programPath } from './sandbox-driver.js'

test('the default runs find the race between the handlers of two pg-boss workers', { tags: ['long'] }, async () => {
  const flags = ['--bail', '--states', '0', '--workers', '1']
  const ended = await faultline(['check', programPath('queue-workers.check.mjs'), ...flags], { hangMs: 290_000 })
  expect(ended.stdout, ended.stderr).toMatch(/VIOLATED: every deposit counts \(finally\)/)
  expect(ended.stdout).toMatch(/update accounts set balance = 5 /)
  expect(ended.stdout).toMatch(/update accounts set balance = 10 /)
  expect(ended.code).toBe(1)
})

test.each([
  ['reaches the server', "socket.write('*1\\r\\n$6\\r\\nDBSIZE\\r\\n')", 2],
  ['stays in the program', '', 1],
])('one periodic timer that %s', (_, action, cost) => {
  const source = `import { connect } from 'node:net'
    export function app() {
      const socket = connect(6379, 'cache').resume()
      setInterval(() => { ${action} }, 60_000)
      return {}
    }`
  const protocol = simulateSource(source, { cluster: { app: 1 }, roles: { cache: redis() } } as never)
  expect(backgroundCostOf(new System(protocol))).toBe(cost)
})
