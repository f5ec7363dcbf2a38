/** Punctual clocks, immediates, and the start-up of async roles. */
import { describe, expect, test } from 'vitest'
import { SymbolicChecker } from '../../../explore/exhaustive/symbolic/index.js'
import { type AnyView, replayExactly, System } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { keyValueStore } from '../../simulation/index.js'
import { fieldIn, observedValues, reachableStates, searchSimulation, simulateSource } from './inline-program.js'

describe('a lease that renews itself', () => {
  const LEASE = `export const app = ({ call, self, show }) => ({
    async elect() {
      show.leads = await call('kv', 'compareAndSet', 'leader', undefined, self, { ttlMs: 2000 })
      if (show.leads) setInterval(async () => (show.leads = await call('kv', 'compareAndSet', 'leader', self, self, { ttlMs: 2000 })), 1000)
    },
  })`
  const oneLeader = always<AnyView>(
    'one leader',
    (view) => !(fieldIn(view, 'app1').leads && fieldIn(view, 'app2').leads),
  )
  const lease = (clock: object, more = {}) =>
    simulateSource(LEASE, {
      cluster: { app: 2 },
      roles: { kv: keyValueStore() },
      workload: [[{ f: 'elect', at: 'app1' }], [{ f: 'elect', at: 'app2' }]],
      clock: { horizon: 3, ...clock },
      ...more,
    })
  const timely = { synchronous: true, punctual: true }

  test.each([
    ['valid', timely, {}],
    ['valid', timely, { bounds: { timeout: 1 } }],
    ['invalid', timely, { faults: { pause: 1 } }],
    ['invalid', { synchronous: true }, {}],
    ['invalid', { punctual: true }, {}],
  ])('is %s with %o and %o', { tags: ['long'] }, (verdict, clock, more) => {
    expect(searchSimulation(lease(clock, more), [oneLeader]).verdicts['one leader']).toBe(verdict)
  })

  test('is quiescent while it only renews', () => {
    expect(searchSimulation(lease(timely)).verdicts['no operation hangs']).toBe('valid')
  })

  test.each([timely, { punctual: true }])(
    'has the same states in the kernel and in both engines with %o',
    { tags: ['long'] },
    (clock) => {
      const protocol = lease(clock)
      const { length } = reachableStates(new System(protocol))
      const anything = always<AnyView>('anything', (view) => view.time >= 0)
      expect(searchSimulation(protocol, [anything]).states).toBe(length)
      expect(new SymbolicChecker(protocol, [anything], {}).run(() => undefined).distinct).toBe(length)
    },
  )
})

describe('an immediate', () => {
  const program = (more = {}) =>
    simulateSource(
      `export function app({ show }) {
        setTimeout(() => (show.timer = true), 10)
        setImmediate(() => setImmediate(() => (show.immediate = true)))
      }`,
      { cluster: { app: 1 }, ...more },
    )
  const shown = (view: AnyView) => Object.keys(fieldIn(view, 'app')).sort().join()

  test.each([{}, { clock: { horizon: 1, tickMs: 10 } }])('spends no timeout with %o', (more) => {
    expect(observedValues(program({ bounds: { timeout: 0 }, ...more }), shown)).toEqual(['', 'immediate'])
    expect(observedValues(program({ bounds: { timeout: 1 }, ...more }), shown)).toEqual([
      '',
      'immediate',
      'immediate,timer',
      'timer',
    ])
  })

  test('is still found under the name that it had in earlier traces', () => {
    const former = { type: 'timeout', node: 'app', timer: 'timer', choice: '0 ms' } as const
    const { run, stuckAt } = replayExactly(new System(program()), [former, former])
    expect([run.length, stuckAt]).toEqual([2, undefined])
  })
})

test('faults begin once an async role has started', () => {
  const options = { cluster: { app: 1 }, roles: { kv: keyValueStore() }, faults: { callFailure: 1 } }
  const setUp = "call('kv', 'set', 'k', 1).then(() => (show.start = 'ready'), () => (show.start = 'failed'))"
  const startsOf = (source: string) =>
    observedValues(simulateSource(source, options), (view) => fieldIn(view, 'app').start)
  expect(startsOf(`export function app({ call, show }) { ${setUp} }`)).toEqual(['failed', 'ready'])
  expect(startsOf(`export async function app({ call, show }) { await ${setUp} }`)).toEqual(['ready'])
})
