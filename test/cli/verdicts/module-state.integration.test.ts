/** Module-level values that decide results prevent a pass, and those that only save work do not. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const SET_ONCE = 'let owner\nconst wins = (id) => (owner ??= id) === id'
const HARMLESS = {
  'a memo table': "const memo = new Map()\nconst wins = (id) => memo.get(id) ?? memo.set(id, id === 'a').get(id)",
  'a lazy constant': "let order\nconst wins = (id) => (order ??= ['a', 'b'])[0] === id",
  'a counter': "let calls = 0\nconst wins = (id) => ++calls > 0 && id === 'a'",
}

/** The roles `a` and `b` each call `wins` once, from `entry`. The property cannot fail, so only a doubt prevents its pass. */
const protocolWith = (top: string, entry: string, more = '') => `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
${top}
const { role, next, send, setTimer, complete, protocol } = vocabulary()
const Node = Record({ leads: false, steps: 0 })
const decide = (state, self) => state.merge({ leads: wins(self), steps: state.steps + 1 })
const node = () => role({ init: () => Node(), ${entry} })
const election = protocol({
  name: 'election', roles: { a: node(), b: node() }, cluster: () => ({ a: 1, b: 1 }), configs: { default: {} }, workload: () => [], ${more}
})
export const checks = suite(election, [always('few steps', ({ nodes }) => nodes.a[0].steps + nodes.b[0].steps < 9)])`

const TIMER =
  "init: () => next(Node(), setTimer('go')), timeout: { go: (state, { self }) => next(decide(state, self)) }"

const machineWith = (top: string, action: string) => `
import { always } from 'faultline'
import { anyValue, choose, oneOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { Record } from 'immutable'
${top}
const Result = Record({ by: '', leads: false })
const { machine, forSome } = variables(() => ({ result: anyValue(), isDone: oneOf(false, true) }))
const claim = (id, { result, isDone }) => !isDone && { isDone: true, result: Result({ by: id + result.by, leads: wins(id) }) }
const election = machine({ name: 'election', configs: { only: {} }, init: () => ({ result: Result(), isDone: false }), actions: () => ({ Claim: ${action} }) })
export const checks = machineSuite(election, [always('short', ({ result }) => result.by.length < 2)])`

const FOR_SOME = "forSome(['a', 'b'], (id) => (state) => claim(id, state))"

async function run(source: string, command = 'exhaust') {
  const [verb, ...flags] = command.split(' ')
  const cwd = dirname(fileWith(source, 'model.ts'))
  const { code, stdout, stderr } = await quickly([verb!, 'model.ts', '--no-database', ...flags], { cwd })
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') }
}

const STATEFUL: Readonly<Record<string, readonly [name: string, source: (top: string) => string]>> = {
  'a timer': ['[ab].timeout.go', (top) => protocolWith(top, TIMER)],
  'a message': [
    '[ab].receive.go',
    (top) =>
      protocolWith(
        top,
        "init: ({ self }) => next(Node(), send(self, { type: 'go' })), receive: { go: (state, _, { self }) => next(decide(state, self)) }",
      ),
  ],
  'an operation': [
    '[ab].invoke.go',
    (top) =>
      protocolWith(
        top,
        'invoke: { go: (state, { id }, { self }) => next(decide(state, self), complete(id)) }',
        "workload: () => [[{ f: 'go', at: 'a' }], [{ f: 'go', at: 'b' }]]",
      ),
  ],
  'a restart': [
    '[ab].recover',
    (top) =>
      protocolWith(top, 'recover: (state, { self }) => next(decide(state, self))', 'faults: { crash: 1, restart: 1 }'),
  ],
  'a handler that reads its clock': [
    '[ab].timeout.go',
    (top) =>
      protocolWith(
        top,
        TIMER.replace(
          '{ self }) => next(decide(state, self))',
          '{ self, now }) => next(now > 0 ? decide(state, self) : state)',
        ),
        'clock: { horizon: 2 }',
      ),
  ],
  'an observer': [
    'observers.winner',
    (top) =>
      protocolWith(
        top,
        TIMER.replace('decide(state, self)', "state.set('steps', 1)"),
        'observers: { winner: { init: () => false, observe: (_, { node, event }) => event.type === "timeout" && wins(node) } }',
      ),
  ],
  'an action': ['Claim', (top) => machineWith(top, FOR_SOME)],
  'an action that chooses': ['Claim', (top) => machineWith(top, "(state) => claim(choose('id', ['a', 'b']), state)")],
}

test.each(Object.entries(STATEFUL))('a value that %s sets once prevents a proof', async (_, [name, source]) => {
  const { code, text } = await run(source(SET_ONCE))
  expect(text).toMatch(new RegExp(`unknown: the result of ${name} depends on earlier calls.*model\\.ts:\\d+`))
  expect(code).toBe(2)
  expect((await run(source(HARMLESS['a memo table']))).code).toBe(0)
})

test.each([protocolWith(SET_ONCE, TIMER), machineWith(SET_ONCE, FOR_SOME)])(
  'it prevents a quick pass too (%#)',
  async (source) => {
    expect(await run(source, 'check --quick')).toEqual({ code: 2, text: expect.stringContaining('on earlier calls') })
  },
)

test('it is found although the first and the last call of the runs are of one node', async () => {
  const inTurn = protocolWith(
    SET_ONCE,
    'invoke: { go: (state, { id }, { self }) => next(decide(state, self), complete(id)) }',
    "workload: () => [['a', 'b', 'a'].map((at) => ({ f: 'go', at }))]",
  )
  expect((await run(inTurn)).text).toContain('on earlier calls')
})

test('a violation that is found stands', async () => {
  expect((await run(protocolWith(SET_ONCE, TIMER).replace('< 9', '< 2'))).code).toBe(1)
})

test.each(Object.entries(HARMLESS))('%s does not prevent a proof', async (_, top) => {
  expect(await run(protocolWith(top, TIMER))).toEqual({ code: 0, text: expect.stringContaining('Proved') })
})

test.each([
  [HARMLESS['a memo table'], 0],
  [HARMLESS['a lazy constant'], 0],
  ["let calls = 0\nconst wins = (id) => { calls++; return id === 'a' }", 0],
  [SET_ONCE, 2],
])('a file that cannot be evaluated again is judged by its source (%#)', async (top, code) => {
  expect((await run(protocolWith(`await 0\n${top}`, TIMER))).code).toBe(code)
})

test('a constant that differs in each copy is no state', async () => {
  const salted = protocolWith('const salt = Math.random()\nconst wins = () => salt', TIMER)
  expect(await run(salted)).toEqual({ code: 0, text: expect.stringContaining('Proved') })
})

test.each([
  [
    'a protocol',
    protocolWith('', TIMER.replace('{ self }) => next(decide(state, self', '{ config }) => next(decide(state, config')),
  ],
  [
    'a machine',
    machineWith('', "(state) => claim('a', state)")
      .replace('wins(id)', 'wins(config)')
      .replace('{ result, isDone }', '{ result, isDone, config }'),
  ],
])('a value that %s computes once from its configuration prevents a pass of the suite', async (_, source) => {
  const withTop = (top: string) =>
    `${top}\n${source.replace(/configs: \{ \w+: \{\} \}/, 'configs: { odd: { size: 3 }, even: { size: 2 } }')}`
  const once = await run(withTop('let first\nconst wins = ({ size }) => (first ??= size) > 2'), 'check --quick')
  expect(once).toEqual({ code: 2, text: expect.stringContaining('on earlier calls') })
  const keyed = 'const memo = {}\nconst wins = ({ size }) => (memo[size] ??= size) > 2'
  expect((await run(withTop(keyed), 'check --quick')).code).toBe(0)
})

test.each([
  ['init', 'Node({ steps: sizeOf(config) })', 'true'],
  ['a property', 'Node({ steps: 3 })', 'nodes.a[0].steps <= sizeOf(config)'],
])('so does one that only %s reads', async (_, initial, holds) => {
  const source = (top: string) => `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
${top}
const { role, next, setTimer, protocol } = vocabulary()
const Node = Record({ steps: 0, isDone: false })
const a = role({ init: ({ config }) => next(${initial}, setTimer('go')), timeout: { go: (state) => next(state.set('isDone', true)) } })
const sized = protocol({ name: 'sized', roles: { a }, cluster: () => ({ a: 1 }), configs: { small: { size: 2 }, large: { size: 3 } }, workload: () => [] })
export const checks = suite(sized, [always('fits', ({ nodes, config }) => nodes.a[0].steps < 9 && ${holds})])`
  const once = await run(source('let first\nconst sizeOf = ({ size }) => (first ??= size)'), 'check --config large')
  expect(once).toEqual({ code: 2, text: expect.stringContaining('on earlier calls') })
  expect((await run(source('const sizeOf = ({ size }) => size'), 'check --config large')).code).toBe(0)
})
