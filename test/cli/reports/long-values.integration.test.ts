/** An explanation tells apart values that differ only in the middle, or in their spaces. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const [OLD, NEW] = ['old', 'new'].map((name) => `${'a'.repeat(50)}/${name}/${'z'.repeat(50)}`) as [string, string]
const unwrapped = (text: string): string => text.replace(/\s/g, '')

const protocolWith = (
  property: string,
): string => `import { always, everyStep, history, suite, vocabulary } from 'faultline'
import { linearizable, register } from 'faultline/checkers'
import { Record } from 'immutable'
const { role, next, complete, protocol } = vocabulary()
const store = role({
  init: () => Record({ stored: '${OLD}', cached: '${OLD}' })(),
  invoke: {
    write: (state, { id, value }) => next(state.set('stored', value), complete(id, value)),
    read: (state, { id }) => next(state, complete(id, state.cached)),
  },
})
const workload = () => [[{ f: 'write', value: '${NEW}' }, { f: 'read' }]]
const cache = protocol({ name: 'cache', roles: { store }, cluster: () => ({ store: 1 }), configs: { one: {} }, workload })
export const checks = suite(cache, [${property}])`

const machineWith = (property: string): string => `import { always, everyStep } from 'faultline'
import { oneOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ stored: oneOf('${OLD}', '${NEW}'), cached: oneOf('${OLD}', '${NEW}') }))
const init = () => ({ stored: '${OLD}', cached: '${OLD}' })
const cache = machine({ name: 'cache', configs: { one: {} }, init, actions: () => ({ Write: () => ({ stored: '${NEW}' }) }) })
export const checks = machineSuite(cache, [${property}])`

const STATE = [`stored = ${NEW}`, `cached = ${OLD}`]
const STEP = [`stored changed from ${OLD} to ${NEW}`]
const HISTORY = [`read()→"${OLD}" by`, `write("${NEW}") by`]

test.each([
  ['an invariant', protocolWith("always('p', ({ nodes: { store: [s] } }) => s.stored === s.cached)"), STATE],
  ['a step', protocolWith("everyStep('p', (a, b) => a.nodes.store[0].stored === b.nodes.store[0].stored)"), STEP],
  ['a history', protocolWith(`history('p', linearizable(register({ initial: '${OLD}' })))`), HISTORY],
  ["a machine's invariant", machineWith("always('p', ({ stored, cached }) => stored === cached)"), STATE],
  ["a machine's step", machineWith("everyStep('p', (a, b) => a.stored === b.stored)"), STEP],
])('in %s', async (_, model, phrases) => {
  const { code, stdout, stderr } = await quickly(`check ${fileWith(model, 'cache.ts')} --quick`)
  expect(code, stderr).toBe(1)
  for (const phrase of phrases) expect(unwrapped(stdout), stdout).toContain(unwrapped(phrase))
})

/** The report on a machine whose variable `b` starts equal to `a`, and must stay so. */
async function checkChange(before: string, after: string): Promise<string> {
  const model = `import { always } from 'faultline'
import { anyValue, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { is, Map, Range } from 'immutable'
const { machine } = variables(() => ({ a: anyValue(), b: anyValue() }))
const opaque = (n) => 'Qx7'.repeat(5) + n
const init = () => ({ a: ${before}, b: ${before} })
const pair = machine({ name: 'pair', configs: { one: {} }, init, actions: () => ({ Change: ({ a }) => ({ b: ${after} }) }) })
export const checks = machineSuite(pair, [always('p', ({ a, b }) => is(a, b))])`
  const { code, stdout, stderr } = await quickly(`check ${fileWith(model, 'pair.ts')} --quick`)
  expect(code, stderr).toBe(1)
  return stdout
}

test("names the entry that a machine's map has lost", async () => {
  const report = await checkChange("Map(Range(0, 20).map((i) => ['k' + i, i]))", "a.delete('k17')")
  expect(report).toContain('b.k17 = ∅ (since step 1)')
})

test('keeps the repeated spaces of a value', async () => {
  const report = await checkChange("'Ada Lovelace'", "'Ada  Lovelace'")
  expect(report).toContain("a = 'Ada Lovelace'")
  expect(report).toContain("b = 'Ada  Lovelace' (since step 1)")
})

test.each([
  ['a key', (n: number) => `Map([['postgres://app:' + opaque(${n}) + '@db', 1]])`],
  ['a passphrase', (n: number) => `Map({ passwords: Map({ admin: "it's long ".repeat(9) + opaque(${n}) }) })`],
])('hides the secret in %s that differs', async (_, value) => {
  const report = await checkChange(value(1), value(2))
  expect(report).toContain('***')
  expect(unwrapped(report)).not.toContain('Qx7Qx7')
})

async function checkStaleRead(first: unknown, second: unknown): Promise<string> {
  const calls = [
    { f: 'write', value: first },
    { f: 'write', value: second },
    { f: 'read', value: first },
  ]
  const events = calls.flatMap((call) => ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, ...call })))
  const { code, stdout } = await quickly(`history ${fileWith(events.join('\n'), 'stale.jsonl')}`)
  expect(code).toBe(1)
  return unwrapped(stdout)
}

test('in a recorded history', async () => {
  const report = await checkStaleRead(OLD, NEW)
  for (const phrase of HISTORY) expect(report).toContain(unwrapped(phrase))
  expect(report).toContain(unwrapped(`ends with write("${OLD}")`))
})

test('a value that is shown whole hides its secret', async () => {
  const record = (state: string) => ({ about: 'a'.repeat(50), password: 'Qx7'.repeat(40), state, zone: 'z'.repeat(50) })
  const report = await checkStaleRead(record('old'), record('new'))
  expect(report).toContain('"state":"old"')
  expect(report).not.toContain('Qx7')
})

const accountsWith = (property: string): string => `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const account = (balance) => ({ tenant: 'acme-corporation', region: 'eu-west-1', owner: 'somebody', balance })
const bank = role({
  init: () => Record({ n: 0 })(),
  invoke: {
    get: (state, { id }) => {
      const found = account([10, -1, 20, 30][state.n])
      return next(state.set('n', state.n + 1), complete(id, found), send('audit', { type: 'log', account: found }))
    },
  },
})
const audit = role({ init: () => Record({})(), receive: { log: (state) => next(state) } })
const workload = () => [Array(4).fill({ f: 'get' })]
const accounts = protocol({ name: 'accounts', roles: { bank, audit }, cluster: () => ({ bank: 1, audit: 1 }), configs: { one: {} }, workload })
export const checks = suite(accounts, [always('p', ({ nodes, history, inFlight }) => nodes.bank[0].n < 4 || ${property})])`

test.each([
  ['history', "history.every(({ type, value }) => type !== 'ok' || value.balance >= 0)"],
  ['history', 'history[3].value.balance === history[1].value.balance'],
  ['inFlight', 'inFlight.every(({ message }) => message.account.balance >= 0)'],
])('a shortened %s keeps the item and the field that decide', async (name, property) => {
  const { code, stdout, stderr } = await quickly(`check ${fileWith(accountsWith(property), 'accounts.ts')} --quick`)
  expect(code, stderr).toBe(1)
  const [list] = new RegExp(`${name} = \\[.*?\\(since`, 's').exec(stdout)!
  expect(list).toMatch(/balance -1.*… \d more/s)
})
