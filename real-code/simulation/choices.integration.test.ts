import { expect, test } from 'vitest'
import type { AnyView } from '../../kernel/index.js'
import { always, finallyHolds } from '../../properties/kinds/index.js'
import {
  fieldIn,
  observedValues,
  outcomesAfter,
  searchSimulation,
  simulateSource,
} from '../test/simulation/inline-program.js'

const ONE_CALL = { cluster: { app: 1 }, workload: [[{ f: 'run' }]] }
const method = (body: string) => `export const app = ({ choose, call, show }) => ({ async run() { ${body} } })`
const outcomesOf = (source: string, options = {}) =>
  observedValues(simulateSource(source, { ...ONE_CALL, ...options }), outcomesAfter(1))

test('every combination is tried, where a choice depends on an earlier one', () => {
  const source = method(
    "return Array.from({ length: choose('size', [1, 2]) }, () => choose('letter', ['a', 'b'])).join('')",
  )
  expect(outcomesOf(source)).toEqual(['a', 'aa', 'ab', 'b', 'ba', 'bb'].map((text) => `ok "${text}"`))
})

test('a service chooses anew in each call, although its states merge', () => {
  const source = `${method("return await call('coin', 'toss') + await call('coin', 'toss')")}
    export const coin = ({ choose }) => ({ toss: () => choose('side', [0, 1]) })`
  expect(outcomesOf(source, { cluster: { app: 1, coin: 1 }, services: ['coin'] })).toEqual(['ok 0', 'ok 1', 'ok 2'])
})

test.each([[[]], [['app']]])('the first start chooses, with the services %j', (services) => {
  const source = "export function app({ choose }) { const n = choose('n', [1, 2]); return { run: () => n } }"
  expect(outcomesOf(source, { services })).toEqual(['ok 1', 'ok 2'])
})

test('a restart chooses again', () => {
  const source = "export function app({ choose, disk }) { disk.text = (disk.text ?? '') + choose('x', ['a', 'b']) }"
  const protocol = simulateSource(source, { cluster: { app: 1 }, faults: { crash: 1, restart: 1 } })
  expect(observedValues(protocol, (view) => fieldIn(view, 'app', 'disk').text).join()).toBe('a,aa,ab,b,ba,bb')
})

test('a trace has the label, and numbers the options that look alike', () => {
  const source = method("show.n = choose('size', [1, 2]) + choose('policy', [() => 0, () => 10])()")
  const small = always<AnyView>('small', (view) => fieldIn(view, 'app').n !== 12)
  const { traces } = searchSimulation(simulateSource(source, ONE_CALL), [small])
  expect(traces.small).toMatchObject({ steps: [{ event: { choice: 'size: 2, policy: option 2' } }] })
})

test('a timer is not idle if only a later option has an effect', () => {
  const source = `export function app({ choose, show }) {
    setInterval(() => { if (choose('flush', [false, true])) show.done = true }, 10) }`
  const protocol = simulateSource(source, { cluster: { app: 1 }, bounds: { timeout: 1 } })
  const done = finallyHolds<AnyView>('done', (view) => fieldIn(view, 'app').done === true)
  expect(searchSimulation(protocol, [done]).verdicts.done).toBe('valid')
})

test.each([
  [method("choose('x', [])"), /an array of at least one option/],
  [method("while (choose('again', [true, false]));"), /the loop around 'again'/],
  [
    `export async function app({ choose }) {
      await new Promise(setImmediate); choose('x', [1, 2]); return { run() {} } }`,
    /calls choose during the start-up/,
  ],
])('a choice that cannot be searched is refused: %#', (source, message) => {
  expect(() => outcomesOf(source)).toThrow(message)
})
