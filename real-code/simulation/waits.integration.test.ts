/** A wait that will end is no hang, however long it takes, and an endless one never passes. */
import { expect, test } from 'vitest'
import { searchSimulation, simulateSource } from '../test/simulation/inline-program.js'

const HANGS = 'no operation hangs'

/** `isReady` is true at once in the runs in which the second client comes first. */
function verdictOf(body: string, { hasProducer = false, idleRounds = 2 } = {}) {
  const source = `const sleep = (ms = 100) => new Promise((resolve) => setTimeout(resolve, ms))
    export const db = ({ disk }) => ({ get: () => disk.isReady, set() { disk.isReady = true } })
    export function app({ call }) {
      let hasBegun = false
      const isReady = () => call('db', 'get')
      return { async run() { hasBegun = true; ${body} }, produce: () => hasBegun || call('db', 'set') }
    }`
  const workload = [[{ f: 'run' }], ...(hasProducer ? [[{ f: 'produce' }]] : [])]
  const options = { cluster: { app: 1, db: 1 }, services: ['db'], workload, bounds: { timeout: 1 }, idleRounds }
  return searchSimulation(simulateSource(source, options)).verdicts[HANGS]
}

const COUNTED = 'for (let i = 0; i < 300 && !(await isReady()); i++) await sleep()'

test.each([
  ['a counter', COUNTED],
  ['a countdown', 'for (let left = 300; left--; ) await sleep()'],
  ['nested counters', 'for (let i = 0; i < 100; i++) for (let j = 0; j < 3; j++) await sleep()'],
  ['recursion', 'const poll = async (n) => n === 500 || (await sleep(), poll(n + 1)); await poll(0)'],
  ['an interval', 'let n = 0; await new Promise((resolve) => setInterval(() => ++n === 300 && resolve(), 100))'],
  ['a list of delays', 'for (const ms of Array(300).fill(100)) await sleep(ms)'],
  ['a list that shrinks', 'const all = Array(300).fill(100); for (let ms; (ms = all?.pop()); ) await sleep(ms)'],
  ['an iterator', 'const all = Array(300).fill(100).values(); while (!all.next().done) await sleep()'],
  ['a linked list', 'let at; for (let i = 0; i < 300; i++) at = { next: at }; while ((at = at.next)) await sleep()'],
  ['a chain of promises', 'await Array(300).fill().reduce((last) => last.then(() => sleep()), sleep())'],
  ['a list of delays in for await', 'for await (const ms of Array(300).fill(100)) await sleep(ms)'],
  ['a Temporal value', "for (let t = new Temporal.PlainTime(); !t.equals('00:05'); t = t.add('PT1S')) await sleep()"],
  // Only this wait outlasts the check of progress, which makes it slow.
  ['chance', 'while (Math.random() > 1e-6) await sleep()'],
])('a wait that is bounded by %s is unknown', (_, body) => {
  expect(verdictOf(body)).toBe('unknown')
})

test.each([
  ['a poll', 'while (!(await isReady())) await sleep()'],
  ['a capped backoff', 'for (let ms = 10; !(await isReady()); ms = Math.min(2 * ms, 80)) await sleep(ms)'],
  ['a poll of several keys', 'for (;;) for (const _ of [1, 2]) await sleep()'],
  ['a count that nothing reads', 'for (let polls = 0; ; polls++) await sleep()'],
  ['a promise beside a heartbeat', 'setInterval(isReady, 100); await new Promise(() => {})'],
])('%s without an end is a hang', (_, body) => {
  expect(verdictOf(body)).toBe('invalid')
})

test('an undecided wait does not pass because other runs finish', () => {
  const endless = 'for (let i = 0; !(await isReady()); i++) await sleep(i > 5 ? 200 : 100)'
  expect(verdictOf(endless, { hasProducer: true })).toBe('unknown')
})

test('a bounded wait passes once the probe sees its end', () => {
  expect(verdictOf(COUNTED, { hasProducer: true, idleRounds: 16 })).toBe('valid')
})
