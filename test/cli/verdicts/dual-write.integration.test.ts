/** By default, a crash can separate a handler's write from its sends. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const CRASH = '{ crash: 1, restart: 1 }'

/** A service stores an order and publishes its event. `recovery` is what it sends after a restart. */
const design = (faults: string, recovery = '[]') => `
import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const publish = () => send('broker', { type: 'event' })
const service = role({
  init: () => Record({ isStored: false })(),
  durable: ['isStored'],
  invoke: { order: (state, { id }) => next(state.set('isStored', true), publish(), complete(id)) },
  recover: (state) => next(state, ...(state.isStored ? ${recovery} : [])),
})
const broker = role({
  reliable: true,
  init: () => Record({ hasEvent: false })(),
  receive: { event: (state) => next(state.set('hasEvent', true)) },
})
const orders = protocol({
  name: 'orders', roles: { service, broker }, cluster: () => ({ service: 1, broker: 1 }), configs: { default: {} },
  workload: () => [[{ f: 'order' }]], faults: ${faults},
})
export const checks = suite(orders, [
  finallyHolds('is published', ({ nodes }) => nodes.service[0].isStored === nodes.broker[0].hasEvent),
])`

async function run(command: string, source: string, ...flags: string[]) {
  const cwd = dirname(fileWith(source, 'model.ts'))
  const { code, stdout, stderr } = await quickly([command, 'model.ts', '--no-database', ...flags], { cwd })
  return { code, text: `${stdout}${stderr}`.replace(/\s+/g, ' '), cwd }
}

test.each(['check', 'exhaust'])(
  '%s finds the dual write, and names the outbox and the declaration',
  async (command) => {
    const { code, text } = await run(command, design(CRASH))
    expect(code).toBe(1)
    expect(text).toContain('FAULT event from service to broker is LOST in the crash')
    expect(text).toMatch(
      /The message lost in step 3 had not left service.*outbox.*Does the real service .*durableSends: true/,
    )
  },
)

/** The receiver forgets its value in a crash. A shortest run drops its acknowledgement, since a second value would repair the loss. */
const FORGETFUL = `
import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, protocol } = vocabulary()
const a = role({
  reliable: true,
  init: () => next(Record({})(), send('b', { type: 'put', n: 1 })),
  receive: { ack: (state, { n }) => (n === 1 ? next(state, send('b', { type: 'put', n: 2 })) : next(state)) },
})
const b = role({
  init: () => Record({ n: 0 })(),
  receive: { put: (state, { n }) => next(state.set('n', n), send('a', { type: 'ack', n })) },
})
const pair = protocol({
  name: 'pair', roles: { a, b }, cluster: () => ({ a: 1, b: 1 }), configs: { default: {} }, workload: () => [], faults: ${CRASH},
})
export const checks = suite(pair, [finallyHolds('b has a value', ({ nodes }) => nodes.b[0].n > 0)])`

test.each(['check', 'exhaust'])(
  '%s advises no outbox if a later crash does the harm without a loss',
  async (command) => {
    const { text } = await run(command, FORGETFUL)
    expect(text).toMatch(/LOST in the crash.*also violated if a crash loses no message/)
    expect(text).not.toContain('unsent: 0')
  },
)

test.each(['check', 'exhaust'])('%s proves both repairs that the note names', async (command) => {
  const resent = await run(command, design(CRASH, '[publish()]'))
  expect(resent.code).toBe(0)
  expect(resent.text).toContain('no message is lost in transit')
  expect(resent.text).not.toMatch(/unsent|warning/)
  const declared = await run(command, design('{ crash: 1, restart: 1, unsent: 0 }'))
  expect(declared.code).toBe(0)
  expect(declared.text).toContain('sends are durable (unsent: 0)')
})

test.each([
  ['{}', '{"crash":1,"restart":1}', 1],
  ['{ unsent: 0 }', '{"crash":1,"restart":1}', 0],
  ['{ crash: 1, restart: 1, unsent: 0 }', '{"unsent":null}', 1],
  [CRASH, '{"unsent":0}', 0],
])('with the faults %s, --faults %s exits with %i', async (faults, flag, code) => {
  expect((await run('exhaust', design(faults), '--faults', flag)).code).toBe(code)
})

test('only a budget that was asked for is reported if no message can be dropped', async () => {
  const silent = (faults: string) =>
    design(faults).replace('true), publish(), ', 'true), ').replace('=== nodes.broker[0].hasEvent', '|| true')
  expect((await run('check', silent(CRASH))).text).not.toContain('unsent')
  expect((await run('check', silent('{ crash: 1, unsent: 1 }'))).text).toContain('fault unsent cannot occur')
})

test.each(['check', 'exhaust'])(
  '%s does not advise an outbox where the loss only shortens the run',
  async (command) => {
    const forgetful = design(CRASH)
      .replace("durable: ['isStored'],", 'receive: { ack: (state) => next(state) },')
      .replace('true)) },\n})\nconst orders', "true), send('service', { type: 'ack' })) },\n})\nconst orders")
      .replace(
        '({ nodes }) => nodes.service[0].isStored === nodes.broker[0].hasEvent',
        '({ nodes, history }) => nodes.service[0].isStored || history.length === 0',
      )
    const { code, text } = await run(command, forgetful)
    expect(code).toBe(1)
    expect(text).toContain('LOST in the crash')
    expect(text).toContain('The loss only keeps this run short')
    expect(text).not.toContain('outbox')
  },
)

test('a trace without the budget replays without the fault', async () => {
  const { cwd } = await run('exhaust', design(CRASH), '--out', 'traces')
  const file = join(cwd, 'traces', readdirSync(join(cwd, 'traces'))[0]!)
  const replay = () => quickly(['replay', file], { cwd })
  expect((await replay()).code).toBe(1)
  const trace = JSON.parse(readFileSync(file, 'utf8'))
  const { unsent, ...budgets } = trace.budgets
  expect(unsent).toBeNull()
  writeFileSync(file, JSON.stringify({ ...trace, budgets }))
  expect((await replay()).code).not.toBe(1)
})

test('the order saga loses events in a crash unless it has its outbox', async () => {
  const exhaust = (config: string) =>
    quickly(['exhaust', 'order-saga', '--config', config, '--faults', '{"crash":1,"restart":1}', '--no-database'])
  expect((await exhaust('confirmed-last')).code).toBe(1)
  expect((await exhaust('outbox')).code).toBe(0)
})
