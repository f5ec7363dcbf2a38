/** Retries that pile up or count leave no cycle to find, so only the progress probe keeps such liveness from passing. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../cli/run.js'

const pingWith = (faults: object, fair: readonly string[]) => `import { suite, vocabulary } from 'faultline'
import { eventually } from 'faultline/properties'
import { Record } from 'immutable'
const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary()
const Node = Record({ done: false })
const ping = (state) => next(state, send('server', { type: 'ping' }), setTimer('retry'))
const pong = (state) => next(state.set('done', true), cancelTimer('retry'))
const client = role({ reliable: true, init: () => ping(Node()), timeout: { retry: ping }, receive: { pong } })
const server = role({ init: () => Node(), receive: { ping: (state) => next(state, send('client', { type: 'pong' })) } })
const model = protocol({
  name: 'ping', roles: { client, server }, cluster: () => ({ client: 1, server: 1 }), workload: () => [],
  configs: { only: {} }, faults: ${JSON.stringify(faults)}, bounds: { timeout: 2 },
})
const fairness = { weak: ${JSON.stringify(['deliver', 'timeout', ...fair])} }
export const pings = suite(model, [eventually('answered', ({ nodes }) => nodes.client[0].done, { fairness })])
`

async function verdictOf(source: string, flags = '') {
  const { stdout } = await quickly(`check ${fileWith(source, 'model.ts')} --runs 20 --no-database --json${flags}`)
  const { verdict, reason } = JSON.parse(stdout).targets[0].properties[0]
  return [verdict, reason?.split(':')[0]]
}

test.each([
  ['restart', { crash: 1, restart: 1 }],
  ['resume', { pause: 1 }],
  ['heal', { partition: 1 }],
])('liveness relies on %s only if its fairness names it', async (recovery, faults) => {
  expect(await verdictOf(pingWith(faults, []))).toEqual(['unknown', 'no progress'])
  expect((await verdictOf(pingWith(faults, [recovery])))[0]).toBe('valid')
})

test('liveness relies on a delivery only if its fairness names it', async () => {
  const source = pingWith({}, []).replace('"deliver"', '"deliver ping"')
  expect(['unknown', 'invalid']).toContain((await verdictOf(source, ' --states 1000 --runs 1'))[0])
})

const nodeWith = (timeout: string, bound: number) => `import { suite, vocabulary } from 'faultline'
import { eventually } from 'faultline/properties'
import { Record } from 'immutable'
const { role, next, choose, setTimer, protocol } = vocabulary()
const Node = Record({ done: false, n: 0, bits: 0 })
const [finish, again] = [next(Node({ done: true })), (state) => next(state.set('n', state.n + 1), setTimer('go'))]
const node = role({ init: () => next(Node(), setTimer('go')), timeout: { go: (state) => ${timeout} } })
const model = protocol({
  name: 'timer', roles: { node }, cluster: () => ({ node: 1 }), workload: () => [], configs: { only: {} }, bounds: { timeout: ${bound} },
})
export const timers = suite(model, [eventually('done', ({ nodes }) => nodes.node[0].done)])
`

test('a timer beyond its bound is not covered because one of its outcomes was seen', async () => {
  const source = nodeWith('choose({ finish, fail: again(state) })', 1)
  const { stdout } = await quickly(`exhaust ${fileWith(source, 'model.ts')} --no-database`)
  expect(stdout).toMatch(/done +eventually +passed\n.*liveness in runs that need more than 1\s+timeout/s)
})

test('a continued run that reaches neither the goal nor a cycle is probed', async () => {
  const toss =
    "choose({ heads: again(state.set('bits', 2 * state.bits)), tails: again(state.set('bits', 2 * state.bits + 1)) })"
  const source = nodeWith(`state.n < 12 ? ${toss} : state.bits % 32 === 21 ? again(state) : finish`, 20)
  expect(await verdictOf(source, ' --states 5 --runs 2000 --guided 0')).toEqual(['unknown', 'no progress'])
})

const counterWith = (mayFinish: string) => `import { anyValue, oneOf, variables } from 'faultline/machine'
import { eventually, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ tries: anyValue(), done: oneOf(false, true) }))
const actions = () => ({
  Retry: ({ tries, done }) => !done && { tries: tries + 1 },
  Finish: ({ tries, done }) => !done && ${mayFinish} && { done: true },
})
const counter = machine({ name: 'counter', configs: { only: {} }, init: () => ({ tries: 0, done: false }), actions })
export const retries = machineSuite(counter, [eventually('done', ({ done }) => done, { fairness: { weak: ['Retry', 'Finish'] } })])
`

test('a machine that is stuck while it counts does not pass', async () => {
  expect(await verdictOf(counterWith('tries === 0'), ' --states 200')).toEqual(['unknown', 'no progress'])
  expect((await verdictOf(counterWith('true'), ' --states 200'))[0]).toBe('valid')
  const unfair = counterWith('true').replace("['Retry', 'Finish']", "['Retry']")
  expect(await verdictOf(unfair, ' --states 200')).toEqual(['unknown', 'no progress'])
})
