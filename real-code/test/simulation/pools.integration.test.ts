/**
 * A pool of `pg` against a real server: its timeouts, and the source lines of the statements that wait in it.
 * @module-tag long
 */
import { expect, test } from 'vitest'
import type { AnyProtocol, AnyView } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { LONG } from '../../../test/cli/run.js'
import { postgres, simulation } from '../../simulation/index.js'
import { fieldIn, searchSimulation } from './inline-program.js'
import { programPath } from './sandbox-driver.js'

const db = postgres({ setup: 'create table payments (amount int)', watch: { payments: 'select amount from payments' } })

function search(role: string, holds: (view: AnyView) => boolean, config = {}) {
  const options = { file: programPath('pools.mjs'), cluster: { [role]: 1 }, roles: { db }, workload: [[{ f: 'run' }]] }
  const protocol = simulation({ name: 'pools', config, ...options } as never) as unknown as AnyProtocol
  return searchSimulation(protocol, [always('it holds', holds)])
}

test(
  'a retry after a query timeout pays twice',
  () => {
    const paysOnce = (view: AnyView) => fieldIn<{ payments: unknown[] }>(view, 'db', 'data').payments.length <= 1
    expect(search('payer', paysOnce).verdicts['it holds']).toBe('valid')
    expect(search('payer', paysOnce, { query_timeout: 5_000 }).verdicts['it holds']).toBe('invalid')
  },
  LONG.testMs,
)

test(
  'a statement that waited for a connection has its own line',
  () => {
    const { steps } = search('queue', ({ history }) => history.length < 2).traces['it holds']!
    const lines = JSON.stringify(steps).matchAll(/pools\.mjs:(\d+)[^"]*?select (\d+)/g)
    expect([...new Set(Array.from(lines, ([, line, statement]) => `${statement} at ${line}`))]).toEqual([
      '13 at 13',
      '8 at 8',
      '15 at 15',
    ])
  },
  LONG.testMs,
)
