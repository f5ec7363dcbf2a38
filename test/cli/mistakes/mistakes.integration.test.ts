/** Ordinary programming mistakes in a model file are refused or warned about, with their line; similar idioms are not. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import type { ModelWarning } from '../../../index.js'
import { faultline, quickly } from '../run.js'

const folder = mkdtempSync(join(tmpdir(), 'faultline-mistakes-'))
afterAll(() => rmSync(folder, { recursive: true }))

const protocolWith = ({
  top = '',
  step = '',
  result = 'next(after)',
  holds = 'desk.tickets < 9',
  options = '{}',
  entry = '',
  role = '',
  more = '',
}) => `
import { always, sometimes, suite, vocabulary } from 'faultline'
import { List, Map, Record, Set } from 'immutable'
${top}
const { role, next, choose, send, setTimer, protocol } = vocabulary()
const Desk = Record({ tickets: 0, refunds: 0, log: List(), seats: Map(), held: null })
const desk = role({
  ${role}
  init: () => next(Desk(), send('desk', { type: 'book' })),
  receive: {
    note: (state) => next(state),
    book: (state, message) => {
      let after = state.set('tickets', state.tickets + 1).set('log', state.log.push('booked'));
      ${step}
      return ${result}
    },
  },
})
const booking = protocol({
  name: 'booking', roles: { desk }, cluster: () => ({ desk: 1 }), configs: { small: { seats: 1 } }, workload: () => [],
  ${entry || 'faults: { duplication: 1 },'}
})
export const bookings = suite(booking, [
  always('bounded', ({ nodes }) => nodes.desk[0].tickets < 9),
  always('tested', ({ nodes: { desk: [desk] } }) => ${holds}, ${options}),
  ${more}
])`

const machineWith = ({
  action = '(s) => s.level < 2 && { level: s.level + 1 }',
  holds = '(s) => s.level < 3',
  entry = '',
}) => `
import { oneOf, subsetOf, variables } from 'faultline/machine'
import { always, machineSuite } from 'faultline/properties'
const { machine } = variables(() => ({ level: oneOf(0, 1, 2), mode: oneOf('idle', 'flooded'), open: subsetOf(['a']) }))
const tank = machine({
  name: 'tank', configs: { one: {} }, init: () => ({ level: 0, mode: 'idle', open: [] }),
  actions: () => ({ Fill: ${action} }),
  ${entry}
})
export const tanks = machineSuite(tank, [always('tested', ${holds})])`

const CLASSES = 'class Hold extends Record({ seat: 1 }) {}; class Free extends Record({ seat: 1 }) {}'
const sendBoth = (a: string, b: string) =>
  `next(after, ...[${a}, ${b}].map((data) => send('desk', { type: 'note', data })))`

const files = new Map<string, string>()
function run(source: string, command: string, ...flags: string[]) {
  if (!files.has(source)) {
    files.set(source, `model${files.size}.ts`)
    writeFileSync(join(folder, files.get(source)!), source)
  }
  const effort = command === 'check' ? ['--runs', '30', '--states', '100'] : []
  return quickly([command, files.get(source)!, '--workers', '1', '--no-database', ...effort, ...flags], { cwd: folder })
}

const lineOf = (source: string, text: string): number => source.slice(0, source.lastIndexOf(text)).split('\n').length

test('a new process refuses an alias of Math.random that is taken before the protocol is declared', async () => {
  writeFileSync(join(folder, 'alias.ts'), protocolWith({ top: 'const { random } = Math', step: 'random()' }))
  const { code, stderr } = await faultline('check alias.ts --no-database', { cwd: folder })
  expect(stderr).toContain('it calls Math.random()')
  expect(code).toBe(254)
})

test('a line separator in a string does not hide a dropped effect', async () => {
  const source = protocolWith({ top: "export const text = 'a\u2028b'", step: "send('desk', { type: 'note' })" })
  expect(await run(source, 'exhaust')).toMatchObject({ code: 254, stderr: expect.stringContaining('not returned') })
})

describe.each(['check', 'exhaust'])('%s', (command) => {
  // The first column occurs in the message, and on the line that the message must name.
  test.each([
    ['Math.random', protocolWith({ step: 'if (Math.random() > 2) return next(state)' })],
    ['random()', protocolWith({ top: 'const { random } = Math', step: 'try { random() } catch {}' })],
    ['new Date()', protocolWith({ holds: 'desk.tickets < new Date().getTime()' })],
    ['Date.now', protocolWith({ more: "sometimes('late', () => Date.now() > 0)" })],
    ['Temporal.Now.instant', protocolWith({ step: 'Temporal.Now.instant()' })],
    ['performance.now', protocolWith({ step: 'performance.now()' })],
    ['randomUUID', protocolWith({ top: "import { randomUUID } from 'node:crypto'", step: 'randomUUID()' })],
    ['setTimeout', protocolWith({ step: 'setTimeout(() => {})' })],
    [
      'setImmediate',
      protocolWith({ top: "import { setImmediate } from 'node:timers/promises'", step: 'setImmediate()' }),
    ],
    ['inflight', protocolWith({ more: "always('quiet', (view) => !view.inflight?.length)," })],
    ['leaders', protocolWith({ more: "always('one', ({ observers }) => !(observers.leaders > 1))," })],
    [
      'slef',
      protocolWith({
        role: 'recover: (state, context) => next(state.set(`held`, !context.slef)),',
        entry: 'faults: { crash: 1, restart: 1 },',
      }),
    ],
    [
      'seet',
      protocolWith({ top: CLASSES, result: "next(after.set('held', new Hold()).mergeDeep({ held: { seet: 2 } }))" }),
    ],
    ['send(', protocolWith({ step: "if (state.tickets > 0) send('desk', { type: 'note' })" })],
    ['send(', protocolWith({ step: "['desk'].forEach((to) => send(to, { type: 'note' }))" })],
    ['setTimer(', protocolWith({ step: "setTimer('retry')" })],
    ['tikets', protocolWith({ holds: '!(desk.tikets > 1)' })],
    ['total', protocolWith({ holds: "!(desk.get('total') > 1)" })],
    ['seets', protocolWith({ holds: "desk.getIn(['seets', 1], 0) < 2" })],
    ['refnds', protocolWith({ result: "next(after.set('refnds', 1))" })],
    ['places', protocolWith({ result: "next(after.setIn(['places', 1], 1))" })],
    ['refnds', protocolWith({ result: 'next(after.merge({ refnds: 1 }))' })],
    ['tikets', protocolWith({ result: 'next(Desk({ tikets: 1 }))' })],
    ['.length', protocolWith({ holds: '!(desk.log.length > 1)' })],
    ['[0]', protocolWith({ holds: 'desk.log[0] !== 1' })],
    ['Object.values', protocolWith({ holds: '!Object.values(desk.seats).includes(2)' })],
    ['falts', protocolWith({ entry: 'falts: { loss: 1 },' })],
    ['durabel', protocolWith({ role: "durabel: ['tickets']," })],
    ['onyl', protocolWith({ options: "{ onyl: ['small'] }" })],
    ['oder', protocolWith({ entry: "network: { oder: 'fifo' }," })],
    ['Math.random', machineWith({ action: '() => Math.random() < 2 && { level: 1 }' })],
    ['Date.now', machineWith({ holds: '(s) => s.level < Date.now()' })],
    ['levle', machineWith({ holds: '(s) => !(s.levle > 1)' })],
    ['.length', machineWith({ holds: '(s) => !(s.open.length > 1)' })],
    ['constraints', machineWith({ entry: 'constraints: () => () => true,' })],
  ])('refuses %s (%#)', async (text, source) => {
    const { code, stderr } = await run(source, command)
    expect(stderr).toContain(text)
    expect(stderr).toContain(`${files.get(source)}:${lineOf(source, text)})`)
    expect(code).toBe(254)
  })

  test.each([
    ['constant-field', 'desk.refunds', protocolWith({ holds: 'desk.refunds <= desk.tickets' })],
    ['dropped-update', "'refunds'", protocolWith({ step: "after.set('refunds', 1)" })],
    ['dropped-update', 'next(state)', protocolWith({ step: 'if (state.tickets > 0) next(state)' })],
    ['dropped-update', 'choose(', protocolWith({ step: 'choose({ a: next(state), b: next(after) })' })],
    ['dropped-update', "'tickets', 0", protocolWith({ step: "after.set('tickets', 0)" })],
    ['dropped-update', "'lost'", protocolWith({ step: "after.log.push('lost')" })],
    ['dropped-update', 'seats.set', protocolWith({ step: ';[1, 2].forEach((seat) => state.seats.set(seat, true))' })],
    ['shared-state', 'let isOpen', protocolWith({ top: 'let isOpen = false', step: 'isOpen = true' })],
    ['shared-state', 'const sold', protocolWith({ top: 'const sold = []', step: 'sold.push(message.from)' })],
    ['dropped-effect', 'const reply', protocolWith({ step: "const reply = send('desk', { type: 'note' })" })],
    [
      'misspelt-text',
      'boked',
      protocolWith({
        top: "const isBooking = (entry) => entry === 'boked'",
        holds: 'desk.log.filter(isBooking).size < 2',
      }),
    ],
    ['never-applies', 'only', protocolWith({ options: '{ only: ({ seats }) => seats > 1 }' })],
    ['no-restart', 'crash', protocolWith({ entry: 'faults: { crash: 1 },' })],
    ['environment', 'NO_SUCH', protocolWith({ step: 'if (process.env.NO_SUCH_VARIABLE) return next(state)' })],
    [
      'throwing-predicate',
      'logged',
      protocolWith({ more: "sometimes('logged', ({ nodes }) => nodes.desk[0].log.first().length > 0)" }),
    ],
    ['merged-values', 'protocol(', protocolWith({ result: sendBoth('[1]', 'List([1])') })],
    ['merged-values', 'protocol(', protocolWith({ result: "next(after.set('held', -state.refunds))" })],
    [
      'merged-values',
      'Set(',
      protocolWith({ top: CLASSES, result: "next(after.set('held', Set([new Hold(), new Free()])))" }),
    ],
    ['constant-field', 'tested', machineWith({ holds: "(s) => s.level < 3 && s.mode !== 'flooded'" })],
    [
      'misspelt-text',
      'floded',
      machineWith({ action: "() => ({ mode: 'flooded' })", holds: "(s) => s.mode !== 'floded'" }),
    ],
  ])('warns: %s (%#)', async (code, text, source) => {
    const result = await run(source, command, '--json')
    expect(result.code, result.stderr).toBe(code === 'misspelt-text' ? 2 : 0)
    const { warnings } = JSON.parse(result.stdout) as { warnings: ModelWarning[] }
    expect(warnings).toMatchObject([{ code, file: files.get(source), line: lineOf(source, text) }])
  })

  test('prints one warning for all constant fields, unless it is verbose', async () => {
    const more =
      "always('also', ({ nodes }) => nodes.desk[0].refunds < nodes.desk[0].tickets + nodes.desk[0].seats.size + 1)"
    const source = protocolWith({ holds: 'desk.refunds <= desk.tickets', more })
    const warnings = async (...flags: string[]) =>
      (await run(source, command, ...flags)).stdout.match(/^warning: .*never changed/gm)
    expect(await warnings()).toEqual(['warning: properties read desk.refunds and desk.seats, which never changed'])
    expect(await warnings('--verbose')).toHaveLength(3)
  })

  test.each([[[]], [['--quiet']]])('prints warnings with %j', async (flags) => {
    const { stdout } = await run(protocolWith({ holds: 'desk.refunds <= desk.tickets' }), command, ...flags)
    expect(stdout).toMatch(/^warning: model\d+\.ts:\d+: property 'tested' reads desk\.refunds, which never changed/m)
  })

  test.each([
    [
      'a conditional effect',
      protocolWith({
        step: "const reply = send('desk', { type: 'note' })",
        result: 'state.tickets ? next(after, reply) : next(after)',
      }),
    ],
    [
      'filtering the effects of a helper',
      protocolWith({
        step: "const { effects } = next(state, setTimer('retry'))",
        result: 'next(after, ...effects.slice(1))',
      }),
    ],
    ['a conditional update', protocolWith({ result: 'next(state.tickets ? state : after)' })],
    ['merging a message', protocolWith({ result: 'next(Desk({ ...after.merge(message).toObject(), ...message }))' })],
    ['withMutations', protocolWith({ result: "next(after.withMutations((draft) => { draft.set('refunds', 1) }))" })],
    [
      'a plain object with a field of the state',
      protocolWith({ step: "const copy = { log: [] }; copy.log.push('a')" }),
    ],
    ['an iterator', protocolWith({ step: 'const items = state.log.values(); items.next()' })],
    ['a shadowed module variable', protocolWith({ top: 'let total = 0', step: 'let total = 1; total += 1' })],
    [
      'an Immutable constant',
      protocolWith({ top: 'const NONE = new Set()', result: "next(after.set('held', NONE.add(1)))" }),
    ],
    ['a fixed date', protocolWith({ step: 'if (!(new Date(0) instanceof Date)) throw new Error()' })],
    ['probing a field of another class', protocolWith({ top: CLASSES, holds: '(desk.seat ?? desk.tickets) < 9' })],
    ['a class defined in a handler', protocolWith({ result: sendBoth('Record({ a: 1 })()', 'Record({ a: 1 })()') })],
    ['crash-stop', protocolWith({ entry: 'faults: { crash: 1, restart: 0 },' })],
    ['a string that must not occur', protocolWith({ holds: "!desk.log.includes('unbooked')" })],
    ['a correct machine', machineWith({})],
  ])('accepts %s', async (_, source) => {
    const { code, stdout, stderr } = await run(source, command)
    expect(stdout).not.toContain('warning')
    expect(code, stderr).toBe(0)
  })

  test.each([
    [
      'Record classes in a state',
      1,
      'tested',
      protocolWith({
        top: CLASSES,
        result:
          "choose({ a: next(after.set('held', Set([new Hold()]))), b: next(after.set('held', Set([new Free()]))) })",
        holds: '!(desk.held?.first() instanceof Free)',
      }),
    ],
    [
      'Record classes in a message',
      254,
      'two classes (Free, Hold)',
      protocolWith({ top: CLASSES, result: sendBoth('new Hold()', 'new Free()') }),
    ],
    [
      'a nested list of properties',
      254,
      'entry 3 of the suite, got an array',
      protocolWith({ more: "[always('no', () => false)]" }),
    ],
    ['a bare predicate', 254, 'entry 3 of the suite', protocolWith({ more: '() => false' })],
    [
      'a function as the network',
      254,
      'network: expected an object',
      protocolWith({ entry: "network: () => ({ delivery: 'repeated' })," }),
    ],
    ['a list as the options of a property', 254, 'expected an object', protocolWith({ options: "['small']" })],
    [
      'a history checker that throws',
      254,
      'the history checker threw: no model (model',
      protocolWith({
        top: "import { history } from 'faultline'",
        more: "history('own', { name: 'own', check() { throw new Error('no model') } })",
      }),
    ],
    ['an array as the answer', 1, 'got an array', protocolWith({ holds: '[true]' })],
    ['a machine property without a return', 1, 'got undefined', machineWith({ holds: '(s) => { s.level < 1 }' })],
    ['an async machine property', 1, 'got a Promise', machineWith({ holds: 'async (s) => s.level < 1' })],
    ['an async action', 254, 'got a Promise', machineWith({ action: 'async () => ({ level: 1 })' })],
  ])('does not pass with %s', async (_, exitCode, text, source) => {
    const { code, stdout, stderr } = await run(source, command)
    expect((stdout + stderr).replace(/\s+/g, ' ')).toContain(text)
    expect(code).toBe(exitCode)
  })
})
