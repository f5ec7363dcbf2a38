/** What a program gets from each call of a log, in all reachable states. */
import { expect, test } from 'vitest'
import { type AnyView, System, viewOf } from '../../../../kernel/index.js'
import { partitionedLog } from '../../../simulation/index.js'
import type { LogState } from '../../../simulation/services/log/state.js'
import { fieldIn, observedValues, reachableStates, simulateSource } from '../inline-program.js'

/** `body` is on line 2. */
const programOf = (body: string) => `export function app({ call, send, show }) {
  const run = async () => { ${body} }
  const poll = (options) => call('kafka', 'poll', { group: 'g', topics: ['t'], ...options })
  const read = async () => { for (;;) { const batch = await poll(); if (batch.records.length > 0) return batch } }
  const commit = (offset) => call('kafka', 'commit', { group: 'g', offsets: [{ topic: 't', partition: 0, offset }] })
  const text = ({ records }) => records.map(({ offset, value }) => offset + ':' + value).join(' ')
  run().then((result) => { show.result = result })
}`

const protocolOf = (body: string, t: unknown[][], faults = {}, app = 1) =>
  simulateSource(programOf(body), {
    cluster: { app },
    roles: { kafka: partitionedLog({ t }) },
    faults: { eviction: 0, ...faults },
  })

const resultsOf = (...args: Parameters<typeof protocolOf>) =>
  observedValues(protocolOf(...args), (view) => fieldIn(view, 'app').result)

test('a batch is any prefix of each partition, up to max, with gaps and null values', () => {
  const batches = resultsOf('return text(await poll({ max: 2 }))', [['a', undefined, null], ['b']])
  expect(batches).toEqual(['', '0:a', '0:a 0:b', '0:a 2:null', '0:b'])
})

test('a value keeps its type', () => {
  expect(resultsOf('return (await read()).records[0].value.at.getTime()', [[{ at: new Date(5) }]])).toEqual(['5'])
})

test('two consumers share the partitions without an eviction', () => {
  const both = (view: AnyView) => ['app1', 'app2'].map((node) => fieldIn(view, node).result).join()
  const outcomes = observedValues(protocolOf('return text(await poll())', [['a'], ['b']], {}, 2), both)
  expect(outcomes).toEqual(expect.arrayContaining(['0:a,0:b', '0:b,0:a', '0:a 0:b,']))
  expect(outcomes).not.toContain('0:a,0:a')
})

test('no fault of the network strikes a poll or a seek', () => {
  const body = `await read(); await call('kafka', 'seek', { group: 'g', topic: 't', partition: 0, offset: 0 })
    return text(await poll())`
  const protocol = protocolOf(body, [['a']], { loss: 1, duplication: 1, callFailure: 1 })
  const atRest = (view: AnyView) => {
    const { partsLeft } = view.stateOf('app') as { partsLeft: number }
    return [...view.inFlight].length + partsLeft === 0 ? (fieldIn(view, 'app').result ?? 'stuck') : undefined
  }
  expect(observedValues(protocol, atRest)).toEqual(['0:a'])
})

test('a produce goes to any partition, and may be repeated or fail', () => {
  const body = "return call('kafka', 'produce', { topic: 't', value: 'x' }).catch(({ code }) => code)"
  expect(resultsOf(body, [[], ['a']])).toEqual(['0', '1'])
  expect(resultsOf(body, [[]], { duplication: 1, callFailure: 1 })).toEqual(['0', '1', 'ECONNREFUSED', 'ECONNRESET'])
})

test('a commit from before an eviction is refused, even if it arrives after the consumer has rejoined', () => {
  const body = 'await read(); const late = commit(1); return [text(await read()), await late].join()'
  expect(resultsOf(body, [['a']], { eviction: 1 })).toEqual(['0:a,false'])
})

test.each([
  ['a refused commit', 'await commit(0)'],
  ['several refused commits', 'await commit(0); await commit(0); await commit(0)'],
  ['a seek back', "await call('kafka', 'seek', { group: 'g', topic: 't', partition: 0, offset: 0 })"],
])('a zombie reads on at most once after %s', (_, setback) => {
  const body = `for (let polls = 1; polls <= 4; polls++) {
    if ((await poll({ max: 1 })).lost.length > 0) return 'lost'
    ${setback} }`
  const system = new System(protocolOf(body, [[...'abcd']], { eviction: 1 }))
  const setbacks = reachableStates(system).flatMap((state) => {
    const { members } = viewOf(system, state).stateOf('kafka') as LogState
    return [...members.values()].flatMap((member) => (member.isEvicted && !member.poll ? member.setbacks : []))
  })
  expect(new Set(setbacks)).toEqual(new Set([0, 1]))
})

test('the start-up leaves polls to the search', () => {
  const options = { cluster: { app: 1 }, roles: { kafka: partitionedLog({ t: [['a', 'b']] }) } }
  const poll = "call('kafka', 'poll', { group: 'g', topics: ['t'] })"
  const background = `export async function app({ call, show }) {
    ${poll}.then(({ records }) => { show.size = records.length }); await new Promise(setImmediate) }`
  expect(observedValues(simulateSource(background, options), (view) => fieldIn(view, 'app').size)).toEqual([
    '0',
    '1',
    '2',
  ])
  expect(() => simulateSource(`export async function app({ call }) { await ${poll} }`, options)).toThrow(
    /answers no poll during the start-up.*void run\(\)/,
  )
})

test.each([
  ["await poll({ topics: ['u'] })", "no topic is named 'u'"],
  ['await poll({ autocommit: true })', 'did you mean autoCommit?'],
  ['await poll({ autoCommit: true })', "expected autoCommit to be 'next-poll' or 'on-delivery' or false, got true"],
  ["await commit('1')", "expected offset to be a whole number of at least 0, got '1'"],
  ["await call('kafka', 'produce', { topic: 't', partition: 1, value: 1 })", 'expected a partition of t (0), got 1'],
  ['await Promise.all([poll(), poll()])', 'still waits'],
  ["await call('kafka', 'subscribe', {})", 'no such method'],
  ["send('kafka', 'commit', { group: 'g', offsets: [] })", 'expected call, got send'],
])('%s is an error with its line', (body, problem) => {
  const run = () => resultsOf(body, [['a']])
  expect(run).toThrow(problem)
  expect(run).toThrow('program.js:2')
})

test('a topic needs partitions, and an eviction needs a log', () => {
  expect(() => partitionedLog({ t: ['a'] as never })).toThrow('an array for each partition')
  const options = { cluster: { app: 1 }, faults: { eviction: 1 } }
  expect(() => new System(simulateSource('export function app() {}', options))).toThrow('expected a partitionedLog')
})
