/** Random runs of a program whose timers never stop. */
import { expect, test } from 'vitest'
import { Sampler } from '../../../explore/random/sample/sampler.js'
import { hasEndlessTimers } from '../../../explore/walks/background.js'
import { type AnyProtocol, type AnyView, System } from '../../../kernel/index.js'
import { type AnyProperty, always, finallyHolds } from '../../../properties/kinds/index.js'
import { partitionedLog } from '../../simulation/index.js'
import { fieldIn, observedValues, simulateSource } from './inline-program.js'

const DEPTH = 60
const RUNS = 200

const protocolOf = (body: string, options = {}) =>
  simulateSource(`export function app({ call, show }) { ${body} }`, { cluster: { app: 1 }, ...options })

const batchOf = (protocol: AnyProtocol, property: AnyProperty) =>
  new Sampler(protocol, [property]).batch({ seed: 1, start: 0, count: RUNS, depth: DEPTH, open: [property.name] })

test('the runs end once the timers are idle', () => {
  const protocol = protocolOf('let n = 0; setInterval(() => { show.n = Math.min(++n, 3) }, 100)')
  const { steps, findings } = batchOf(
    protocol,
    finallyHolds<AnyView>('done', (view) => fieldIn(view, 'app').n === 3),
  )
  expect(findings).toEqual([{ property: 'done', nonVacuousRuns: RUNS }])
  expect(steps / RUNS).toBeLessThan(6)
})

test('some runs go on, and find a timer that acts later than the idle probe looks', () => {
  const protocol = protocolOf('let n = 0; setInterval(() => { if (++n === 20) show.isLate = true }, 100)')
  const { findings } = batchOf(
    protocol,
    always<AnyView>('early', (view) => !fieldIn(view, 'app').isLate),
  )
  expect(findings[0]!.run).toBeDefined()
})

const INTERVAL = 'setInterval(() => {}, 100)'
const WITH_LOG = { roles: { kafka: partitionedLog({ t: [[]] }) } }
const pollLoop = (rest: string) =>
  `void (async () => { for (;;) { await call('kafka', 'poll', { group: 'g', topics: ['t'], wait: false }); ${rest} } })()`

test.each([
  ['setInterval', 'setInterval(() => {}, 100)', true],
  ['setTimeout', 'setTimeout(() => setTimeout(() => {}, 200), 100)', false],
])('whether an idle poll goes on timing out beside %s', (_, timer, goesOn) => {
  const protocol = protocolOf(`${timer}; ${pollLoop('')}`, {
    ...WITH_LOG,
    faults: { eviction: 0 },
    bounds: { timeout: 2 },
  })
  const messages = observedValues(protocol, ({ inFlight }) => [...inFlight].map(({ message }) => message.type).join())
  expect(messages.join().includes('pollTimeout')).toBe(goesOn)
})

test.each([
  ['an interval', INTERVAL, {}, true],
  ['an interval with a bound', INTERVAL, { bounds: { timeout: 3 } }, false],
  ['an interval up to a horizon', INTERVAL, { clock: { horizon: 2, tickMs: 100 } }, false],
  ['a single timer', 'setTimeout(() => {}, 100)', {}, false],
  ['polls alone', pollLoop(''), WITH_LOG, false],
  ['polls and commits', pollLoop("await call('kafka', 'commit', { group: 'g', offsets: [] })"), WITH_LOG, true],
])('whether no search can end, with %s', (_, body, options, isEndless) => {
  expect(hasEndlessTimers(new System(protocolOf(body, options)))).toBe(isEndless)
})
