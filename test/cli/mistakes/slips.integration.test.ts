/** A slip that would make a property pass in every state is an error, with its line and its fix. Similar idioms are not. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { quickly } from '../run.js'

const folder = mkdtempSync(join(tmpdir(), 'faultline-slips-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The shop sends its charge twice, so the bank ends with two equal rows. */
const protocolWith = (properties: string, observe = '0') => `
import { vocabulary } from 'faultline'
import { always, eventually, finallyHolds, leadsTo, sometimes, suite } from 'faultline/properties'
import { isDeepStrictEqual } from 'node:util'
import * as I from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
interface Config { limit: number; verbose?: boolean }
const Row = I.Record({ order: '', amount: 0 })
const Bank = I.Record({ charges: 0, rows: I.List(), counts: I.Map(), pairs: I.Set([I.List(['a', 1])]) })
const STRICT = { retries: 1 }
const charge = send('bank', { type: 'charge', order: 'a', lines: [{ price: 1 }] })
const shop = role({
  init: () => I.Record({})(),
  invoke: { buy: (state, { id }) => next(state, charge, charge, complete(id, { receipt: 1 })) },
  receive: { paid: (state) => next(state) },
})
const bank = role({
  init: () => Bank(),
  receive: {
    charge: (state, { order }) => {
      const rows = state.rows.push(Row({ order, amount: 1 }))
      const counts = state.counts.set(order, rows.size)
      return next(state.merge({ charges: rows.size, rows, counts }), send('shop', { type: 'paid', total: 1 }))
    },
  },
})
const configs = { small: { limit: 1, policy: STRICT, stock: { b: 1 } }, large: { limit: 2, policy: { pause: 1 }, extra: 1 } }
const payments = protocol({
  name: 'payments', roles: { shop, bank }, cluster: () => ({ shop: 1, bank: 1 }), configs,
  workload: () => [[{ f: 'buy' }]],
  observers: { seen: { init: () => 0, observe: (count, seen) => ${observe} } },
})
const holds = (test) => (view) => {
  const [bank] = view.nodes.bank
  return test(bank, view)
}
export const checks = suite(payments, [
  ${properties}
])`

const PARAMETERS = '(bank, { nodes, ids, config, inFlight, history, observers })'
const invariant = (body: string, name = 'tested') => `always('${name}', holds(${PARAMETERS} => ${body})),`

const machineWith = (holds: string) => `
import { each, oneOf, subsetOf, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
const [LOW, HIGH] = [{ depth: 0 }, { depth: 1 }]
const { machine } = variables(() => ({ level: oneOf(LOW, HIGH), open: subsetOf(['a', 'b']), pumps: each(['a'], oneOf(LOW)) }))
const tank = machine({
  name: 'tank', configs: { one: { limit: 1, extra: 1 }, two: { limit: 2 } },
  init: () => ({ level: LOW, open: [], pumps: LOW }),
  actions: () => ({ Fill: (s) => ({ level: HIGH, open: s.open.add('a', 'b') }) }),
})
export const tanks = machineSuite(tank, [always('tested', (s) => ${holds})])`

let fileCount = 0
async function run(source: string, command = 'exhaust', ...flags: string[]) {
  const file = `model${fileCount++}.ts`
  writeFileSync(join(folder, file), source)
  const effort = command === 'check' ? ['--runs', '10', '--states', '100'] : []
  const ended = await quickly([command, file, '--workers', '1', '--no-database', ...effort, ...flags], { cwd: folder })
  return { ...ended, file }
}

/** `marker` is text on the line that the error must name. */
async function expectRefusal(source: string, marker: string, fix: string, ...command: string[]): Promise<void> {
  const { code, stdout, stderr, file } = await run(source, ...command)
  expect(stderr, stdout).toContain(fix)
  expect(stderr).toContain(`${file}:${source.slice(0, source.lastIndexOf(marker)).split('\n').length})`)
  expect(code).toBe(254)
}

const TUPLES = 'bank.rows.map((row) => [row.order, row.amount])'
const OBJECTS = 'bank.rows.map(({ order }) => ({ order }))'

describe('an invariant is refused', () => {
  test.each([
    ['!(nodes.bank.charges > 1)', 'of the array nodes.bank, which is undefined; read it from an element'],
    ['(nodes.bank.charges ?? 0) < 2', '[0].charges'],
    ['!nodes.bank[ids.bank[0]]?.charges', 'stateOf(id)'],
    ['!nodes.charges', "the field 'charges' of nodes"],
    ['!ids.bnak', 'did you mean bank?'],
    ['!observers.charges', "the field 'charges' of observers"],
    ['!(bank.total > 1)', "the field 'total', which does not exist"],
    ['!(bank.charges > config.limt)', 'no configuration has it; did you mean limit?'],
    ['bank.charges <= (config.limt ?? 9)', 'did you mean limit?'],
    ["!(bank.charges > config['charges'])", "the field 'charges' of config"],
    ['{ const { limt } = config; return !(bank.charges > limt) }', 'did you mean limit?'],
    ['{ return config.most === bank.charges + 9 || true }', "the field 'most' of config"],
    ['!(bank.charges > config.retries)', 'did you mean policy.retries?'],
    ['(config.retries ? false : true) && !(bank.charges > config.retries)', 'did you mean policy.retries?'],
    ['!(bank.charges > config.policy.retrys)', 'did you mean retries?'],
    ["!inFlight.some((each) => each.type === 'paid')", 'did you mean message.type?'],
    ['!inFlight.some(({ message }) => message.amount > 1)', 'no message has it'],
    ['!inFlight.some(({ message: { ordr } }) => ordr)', 'did you mean order?'],
    ['!inFlight.some(({ message }) => message.lines?.[0].prize > 0)', 'did you mean price?'],
    ['!(inFlight.filter(Boolean).size > 1)', 'use .length'],
    ['!inFlight.some(({ message }) => message.lines?.size > 0)', 'use .length'],
    ["!history.some((event) => event.status === 'ok')", 'of a history event'],
    ['!history.some(({ value }) => value?.reciept > 0)', 'did you mean receipt?'],
    ['!(bank.counts.a > 1)', "use .get('a')"],
    ["['a'].every((order) => (bank.counts[order] ?? 0) < 2)", 'use .get(key)'],
    ['!bank.rows[1]', 'use .get(1)'],
    ['!(bank.rows.amount > 1)', '.last().amount'],
    ['!(bank.toJS().rows.size > 1)', 'use .length'],
    ['!(bank.rows.toArray().filter(Boolean).size > 1)', 'use .length'],
    ['!(bank.toObject().chrages > 1)', 'did you mean charges?'],
    ['!(bank.counts.keys().length > 0)', 'use [...iterator].length'],
    ["new Set(bank.rows.map((row) => row.set('amount', 2))).size === bank.charges", "List from 'immutable'"],
    ['!bank.rows.toJS().some((row) => row.amont > 0)', 'did you mean amount?'],

    [`${TUPLES}.toSet().size === bank.charges`, 'List([…])'],
    [`I.OrderedSet(${TUPLES}).size === bank.charges`, 'an array as a key'],
    [`${OBJECTS}.toSet().size === bank.charges`, 'a Record'],
    [`I.Map(${TUPLES}.map((key) => [key, 1])).size === bank.charges`, 'an array as a key'],
    ['bank.rows.groupBy(({ order }) => ({ order })).every((rows) => rows.size < 2)', 'a plain object as a key'],
    ['bank.rows.countBy((row) => [row.order]).every((count) => count < 2)', 'an array as a key'],
    ["!bank.pairs.has(['a', bank.charges])", 'an array as a key'],
    [`!${TUPLES}.includes(['a', 1])`, 'an array as a key'],
    [`[...${TUPLES}].every((row, i, all) => all.indexOf(row) === i)`, 'an array as a key'],
    [`new Set(${TUPLES}).size === bank.charges`, 'JSON.stringify'],
    ['new Set(inFlight).size === inFlight.length', 'a plain object as a key'],
    ["!new Map([[['a', 2], 1]]).get(['a', bank.charges])", 'an array as a key'],
    [
      `{ const seen = new Set(); return ${OBJECTS}.every((key) => !seen.has(key) && !!seen.add(key)) }`,
      'a plain object',
    ],

    ['!bank.counts.valueSeq().filter((count) => count > 1).size', 'use .count()'],
    ['(bank.rows.toSeq().flatMap((row) => [row]).map(String).size ?? 0) < 2', 'use .count()'],
    ['!bank.counts.toSeq().filterNot((count) => count < 2).keySeq().size', 'use .count()'],

    ['!nodes.bank.some((each) => { each.charges > 1 })', 'the callback of .some(…) returns nothing'],
    ['![...bank.rows].find(function (row) { [row].map((each) => { return each }) })', '.find(…)'],
    ['bank.rows.count((row) => { row.amount > 0 }) < 2', '.count(…)'],
    ['bank.counts.filter((count) => { count > 1 }).isEmpty()', '.filter(…)'],
    ['bank.rows.toSeq().filter((row) => { row.amount > 0 }).isEmpty()', '.filter(…)'],
    ['nodes.bank.every(async (each) => each.charges < 2)', 'remove async'],
    ['nodes.bank.every((each) => each.rows.isEmpty)', 'call it: .isEmpty()'],
    ['nodes.bank.every(({ rows }) => rows.filter((row) => row.amount < 1))', 'use .some(…) or .every(…)'],

    ['!(bank.rows >= 2)', 'as a number, which gives NaN; use its .size'],
    ['![1, 2].some((most) => bank.counts > most)', 'use its .size'],
    ['!(bank.toJSON().chrages > 1)', 'did you mean charges?'],
    [
      'bank.rows.toArray().map((row) => I.List([row.order])).every((key, i, all) => all.indexOf(key) === i)',
      'native Set',
    ],
  ])('%s', (body, fix) => expectRefusal(protocolWith(invariant(body)), body, fix))

  test('Map.groupBy', () => {
    const body = 'Map.groupBy(bank.rows, (row) => [row.order]).size === bank.charges'
    return expectRefusal(protocolWith(invariant(body)), body, 'an array as a key')
  })
})

test('a word in the name of a property does not declare a field', () => {
  const body = '!bank.rows.toJS().some((row) => row.balance > 0)'
  return expectRefusal(protocolWith(invariant(body, 'no row has a balance')), body, "the field 'balance'")
})

describe('every search and kind of property is guarded', () => {
  const slip = 'holds((bank, { config }) => !(bank.charges > config.limt))'
  const settled = 'holds((bank) => bank.charges === 2)'
  test.each([
    [`always('p', ${slip})`, ['check']],
    [`always('p', ${slip})`, ['exhaust', '--search', 'symbolic']],
    [`sometimes('p', ${slip})`, ['check']],
    [`finallyHolds('p', ${slip})`, ['check']],
    [`finallyHolds('p', ${slip})`, ['exhaust']],
    [`eventually('p', ${slip})`, ['exhaust']],
    [`leadsTo('p', ${slip}, ${settled})`, ['exhaust']],
  ])('%s: %j', (property, command) => expectRefusal(protocolWith(property), slip, 'did you mean limit?', ...command))

  test.each([
    ["count + Number(seen.event.message?.ordr === 'a')", 'did you mean order?'],
    ['count + Number(seen.sent.some(({ to }) => { to }))', 'returns nothing'],
  ])('an observer: %s', (observe, fix) =>
    expectRefusal(protocolWith(invariant('observers.seen < 1'), observe), observe, fix),
  )

  describe.each(['check', 'exhaust'])('%s of a machine', (command) => {
    test.each([
      ['!(s.level.depth > s.config.limt)', 'did you mean limit?'],
      ['!(s.level.dept > 0)', 'did you mean depth?'],
      ["!(s.pumps.get('a').height > 0)", "the field 'height' of a variable's value"],
      ['!(s.depth > 0)', "the field 'depth'"],
      ['!(s.open.filter(Boolean).size > 1)', 'use .length'],
      ['new Set([...s.open].map(() => [1])).size === s.open.size', 'an array as a key'],
      ['!s.open.filter((valve) => { valve }).length', 'returns nothing'],
      ['!(s.pumps.keys.size > 0)', 'use .length'],
      ['!(s.open >= 2)', 'use its .size'],
      ['![...s.open].some((valve) => { valve })', 'returns nothing'],
    ])('%s', (holds, fix) => expectRefusal(machineWith(holds), holds, fix, command))

    test('a value is identical to its constant', async () => {
      expect((await run(machineWith('s.config.extra !== 2 && s.level !== HIGH'), command)).code).toBe(1)
    })
  })
})

test('idioms that resemble the slips are accepted, and keep their meaning', async () => {
  const idioms = [
    '!config.extra && !config.verbose && !config.policy.pause && (config.optional ?? 1) === 1',
    '{ const { ceiling = 9, floor } = config; return bank.charges < ceiling + (floor ?? 0) }',
    "['a', 'c'].every((item) => !config.stock[item])",
    'config.policy === STRICT && structuredClone(config).limit === 1',
    'isDeepStrictEqual(nodes.bank.map(() => ({ ...config.policy })), [config.policy])',
    'I.fromJS(config).getIn(["policy", "retries"]) === 1 && !JSON.stringify([inFlight, history, ids]).includes("?")',
    "inFlight.every(({ message }) => !(message.total > 1) && !('missing' in message) && !message.note?.length)",
    'inFlight.every((entry) => inFlight.some(({ message }) => message === entry.message))',
    'history.every(({ key, error, value }) => !key && !error && !(value?.receipt > 1))',
    '[inFlight, bank.rows].every((each) => (each.size ?? each.length) < 9 && (each.toJS ? each.toJS() : each))',
    "[inFlight, config].every((each) => typeof each.toJS !== 'function' && !each.equals?.(1))",
    '!nodes.bank[1] && !history[-1] && (nodes.replica ?? []).length === 0',
    '{ const seq = bank.rows.toSeq().filter(Boolean); return (seq.size ?? seq.count()) === bank.charges }',
    'I.List(bank.rows.toSeq().filter(Boolean)).concat(bank.rows.toSeq().skipWhile(Boolean)).equals(bank.rows)',
    'bank.rows.toSeq().map(String).size === bank.charges',
    "I.List([1]) < I.List([2]) && I.List([bank.rows, bank.rows]).sort().size === 2 && '' + bank.rows === String(bank.rows)",
    'nodes.bank.every((each) => each.rows) && nodes.bank.every((each) => each.charges >= 0 && each.rows.map(String))',
    'I.List([STRICT, STRICT]).every((a, _, all) => all.every((b) => b === STRICT || b.retries > a.retries))',
    '!bank.rows.some((row) => { if (row.amount > 1) return true }) && !inFlight.find(({ message }) => message.total > 1 || undefined)',
    `{ const rows = [...${OBJECTS}], index = new Map(rows.map((row, i) => [row, i])); return rows.every((row, i) => index.get(row) === i) }`,
    '{ const rest = new Set(inFlight); rest.delete([...rest][0]); return rest.size === Math.max(0, inFlight.length - 1) }',
    'new Set(bank.rows.map(() => ({}))).size === bank.charges',
    `${TUPLES}.toSet().every(([order]) => order === 'a')`,
    `${TUPLES}.map((row) => I.List(row)).toSet().size < 2 && new Set(${TUPLES}.map((row) => JSON.stringify(row))).size < 2`,
  ]
  const properties = idioms.map((body, i) => invariant(body, `idiom ${i}`)).join('\n')
  const { code, stdout, stderr } = await run(protocolWith(properties, 'count + (seen.event.message?.total ?? 0)'))
  expect(stderr).toBe('')
  expect(stdout).not.toContain('uses the field')
  expect(code, stdout).toBe(0)
})

test.each([
  `${TUPLES}.map((row) => I.List(row)).toSet().size === bank.charges`,
  `new Set(${TUPLES}.map((row) => JSON.stringify(row))).size === bank.charges`,
  'bank.counts.valueSeq().filter((count) => count > 1).count() === 0',
  '!nodes.bank.some((each) => each.charges > config.limit)',
])('the advised form finds the bug: %s', async (body) => {
  expect((await run(protocolWith(invariant(body)))).code).toBe(1)
})

describe('equal elements', () => {
  /** Both workers take the lock, and their equal requests stay in flight. The client repeats its operation. */
  const twins = (properties: string) => `
import { always, suite, vocabulary } from 'faultline'
import { List, Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const [Worker, Row] = [Record({ locked: true, rows: List() }), Record({ id: 1 })]
const note = send('sink', { type: 'note' })
const worker = role({
  init: () => Worker(),
  invoke: { put: (state, { id }) => next(state.set('rows', state.rows.push(Row())), note, complete(id, 1)) },
})
const sink = role({ init: () => Record({})(), receive: { note: (state) => next(state) } })
const twins = protocol({
  name: 'twins', roles: { worker, sink }, cluster: () => ({ worker: 2, sink: 1 }), configs: { one: {} },
  workload: () => [[{ f: 'put' }, { f: 'put' }]],
})
export const checks = suite(twins, [${properties}])`

  test.each([
    'v.nodes.worker.every((a) => v.nodes.worker.every((b) => a === b || a.rows.size !== b.rows.size))',
    '{ for (const a of v.history) for (const b of v.history) if (a !== b && a.type === b.type) return false; return true }',
    'v.history.every((event, i, all) => all.indexOf(event) === i)',
    'new Set(v.nodes.worker).size === v.nodes.worker.length',
    'v.nodes.worker.every(({ rows }) => rows.every((a) => rows.every((b) => a === b || a.id !== b.id)))',
    'v.inFlight.map((each) => each.message).every((a, _, all) => !all.some((b) => b !== a && a.type === b.type))',
  ])('do not hide a duplicate: %s', async (body) => {
    const { code, stderr } = await run(twins(`always('tested', (v) => ${body})`))
    expect(code, stderr).toBe(1)
  })

  test('are separate members of a Set, and keys of a Map, if they are events', async () => {
    const properties = [
      'new Set(v.history).size === v.history.length',
      'new Set([...v.history, ...v.history.filter(Boolean)]).size === v.history.length',
      '[...new Map(v.history.map((event, i) => [event, i])).values()].every((at, i) => at === i)',
    ].map((body, i) => `always('property ${i}', (v) => ${body})`)
    const { code, stdout, stderr } = await run(twins(properties.join(',\n')))
    expect(code, stdout + stderr).toBe(0)
  })

  test('keep their identity from one read to the next', async () => {
    const properties = ['v.history', 'v.inFlight', 'v.nodes.worker'].flatMap((array) => [
      `always('${array} is stable', (v) => ${array}.every((each, i) => ${array}[i] === each))`,
      `always('${array} has positions', (v) => ${array}.map((each) => ${array}.indexOf(each)).every((at, i) => at === i))`,
    ])
    const { code, stdout, stderr } = await run(twins(properties.join(',\n')))
    expect(code, stdout + stderr).toBe(0)
  })
})
