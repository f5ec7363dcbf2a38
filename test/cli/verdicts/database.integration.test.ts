/** The example database: saved failures are replayed first on the current model, and removed once they pass. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type CheckOutput, contract, targetOf } from '../contract.js'
import { type Ended, faultline, filesIn, folder, quickly, reloading } from '../run.js'

/** Fails on one of many delivery orders: a few hundred runs find it, a single one does not. */
const MODEL = `
import { always, sometimes, suite, vocabulary } from 'faultline'
import { List, Record } from 'immutable'
const { role, next, send, protocol } = vocabulary<{ role: 'a' | 'b'; message: { type: 'item'; n: number }; config: { items: number } }>()
const State = Record({ seen: List<number>() })
const a = role({
  init: (context) => next(State(), ...Array.from({ length: context.config.items }, (_, n) => send('b', { type: 'item', n }))),
})
const b = role({
  init: () => State(),
  receive: { item: (state, { n }) => /* react */ next(state.set('seen', state.seen.push(n))) },
})
const order = protocol({
  name: 'order', roles: { a, b }, cluster: () => ({ a: 1, b: 1 }),
  configs: { four: { items: 4 }, three: { items: 3 } }, workload: () => [], faults: { loss: 1 },
})
export const orderSuite = suite(order, [
  always('never backwards', ({ nodes }) => nodes.b[0]!.seen.join() !== '3,2,1,0'),
  always('never 0, 3, 1, 2', ({ nodes }) => nodes.b[0]!.seen.join() !== '0,3,1,2'),
  sometimes('something arrives', ({ nodes }) => nodes.b[0]!.seen.size > 0),
])
`
const MANY = 'check model.ts --config four --runs 500 --workers 1'
const ONE = 'check model.ts --config four --runs 1 --seed 3 --workers 1'
const BACKWARDS = join('.faultline', 'order.four.never-backwards.json')
const ZERO_FIRST = join('.faultline', 'order.four.never-0-3-1-2.json')
/** An edit that makes 'never backwards' hold. */
const FIX: [string, string] = ["seen.join() !== '3,2,1,0'", 'seen.size < 5']

function change(cwd: string, from: string, to: string): void {
  const file = join(cwd, 'model.ts')
  const text = readFileSync(file, 'utf8')
  expect(text).toContain(from)
  writeFileSync(file, text.replace(from, to))
}

/** A project in which a check has saved both failures. */
const project = mkdtempSync(join(tmpdir(), 'faultline-'))
afterAll(() => rmSync(project, { recursive: true, force: true }))
beforeAll(async () => {
  writeFileSync(join(project, 'model.ts'), MODEL)
  expect(await quickly(MANY, { cwd: project })).toMatchObject({ code: 1, stderr: '' })
  expect(entriesOf(project)).toEqual([ZERO_FIRST, BACKWARDS])
})

/** Returns a fresh copy of that project. */
function withFailures(): string {
  const cwd = folder()
  cpSync(project, cwd, { recursive: true })
  return cwd
}

const entriesOf = (cwd: string): string[] => Object.keys(filesIn(cwd)).filter((file) => file.startsWith('.faultline'))

const savedOf = (ended: Ended) => targetOf(ended).saved

test('a saved failure is reproduced even if the random runs miss it, and the report names its file', async () => {
  const cwd = withFailures()
  const before = filesIn(cwd)
  const [text, json, without, single] = await Promise.all([
    quickly(ONE, { cwd }),
    quickly(`${ONE} --json`, { cwd }),
    quickly(`${ONE} --json --no-database`, { cwd }),
    quickly(`${ONE} --json --path 0`, { cwd }),
  ])
  expect(text).toMatchObject({ code: 1, stderr: '' })
  expect(text.stdout).toContain(`(again, from ${BACKWARDS})`)
  expect(text.stdout).toContain(`${BACKWARDS} still fails`)
  expect(text.stdout).toContain('VIOLATED: never backwards')
  expect(json.code).toBe(1)
  expect(targetOf(json)).toMatchObject({
    verdict: 'invalid',
    asExpected: false,
    runs: 1,
    properties: [
      { name: 'never backwards', verdict: 'invalid', counterexample: { length: 4, from: BACKWARDS, trace: BACKWARDS } },
      { name: 'never 0, 3, 1, 2', verdict: 'invalid', counterexample: { from: ZERO_FIRST } },
      { name: 'something arrives', verdict: 'valid' },
    ],
    saved: [
      { file: ZERO_FIRST, property: 'never 0, 3, 1, 2', status: 'fails' },
      { file: BACKWARDS, property: 'never backwards', status: 'fails' },
    ],
  })
  // `--no-database` and `--path` behave as if the database were empty.
  for (const ended of [without, single]) {
    expect(ended.code).toBe(0)
    expect(targetOf(ended)).not.toHaveProperty('saved')
  }
  expect(filesIn(cwd)).toEqual(before)
})

test('a property decided by a saved failure needs no runs; other properties and configurations are unaffected', async () => {
  const cwd = withFailures()
  const before = filesIn(cwd)
  const [alone, other, three] = await Promise.all([
    quickly([...ONE.split(' '), '--json', '--property', 'never backwards'], { cwd }),
    quickly([...ONE.split(' '), '--json', '--property', 'something arrives'], { cwd }),
    quickly(`${ONE} --json --config three`, { cwd }),
  ])
  expect(targetOf(alone)).toMatchObject({ verdict: 'invalid', runs: 0, bounds: { loss: 1 } })
  for (const ended of [other, three]) {
    expect(ended.code).toBe(0)
    expect(savedOf(ended)).toBeUndefined()
  }
  expect(filesIn(cwd)).toEqual(before)
})

test('a fixed failure is reported and removed; the others stay', async () => {
  const cwd = withFailures()
  change(cwd, ...FIX)
  const ended = await quickly(ONE, { cwd })
  expect(ended).toMatchObject({ code: 1, stderr: '' })
  expect(ended.stdout).toContain(`${BACKWARDS} no longer fails: removed`)
  expect(ended.stdout).toContain('The other properties were not all checked to the end')
  expect(entriesOf(cwd)).toEqual([ZERO_FIRST])
  const again = await quickly(`${ONE} --json`, { cwd })
  expect(savedOf(again)).toMatchObject([{ file: ZERO_FIRST, status: 'fails' }])
})

test('a failure that no longer fails is kept until a check has decided its property', async () => {
  const cwd = withFailures()
  // The saved run passes, but the predicate ignores the state, so a pass would be vacuous.
  change(cwd, "({ nodes }) => nodes.b[0]!.seen.join() !== '3,2,1,0'", '() => true')
  const undecided = await quickly(`${ONE} --json`, { cwd })
  expect(targetOf(undecided).properties).toContainEqual(
    expect.objectContaining({ name: 'never backwards', verdict: 'unknown' }),
  )
  expect(savedOf(undecided)).toContainEqual(
    expect.objectContaining({ file: BACKWARDS, status: 'kept', reason: 'the check did not decide the property' }),
  )
  expect(entriesOf(cwd)).toEqual([ZERO_FIRST, BACKWARDS])
})

test('a trace still replays after the model gains a field that no step changes', async () => {
  const cwd = withFailures()
  change(cwd, 'Record({ seen: List<number>() })', 'Record({ seen: List<number>(), colour: "red" })')
  expect((await quickly(['replay', BACKWARDS], { cwd })).code).toBe(1)
})

test('a failure whose trace has changed is saved again', async () => {
  const cwd = withFailures()
  change(cwd, 'Record({ seen: List<number>() })', 'Record({ seen: List<number>(), colour: "red" })')
  change(cwd, "next(state.set('seen'", "next(state.set('colour', 'blue').set('seen'")
  const stale = await quickly(['replay', BACKWARDS], { cwd })
  expect(stale.code).toBe(254)
  const ended = await quickly(`${ONE} --json`, { cwd })
  expect(savedOf(ended)).toMatchObject([{ status: 'fails' }, { status: 'fails' }])
  const replayed = await quickly(['replay', BACKWARDS], { cwd })
  expect(replayed.code).toBe(1)
  expect(readFileSync(join(cwd, BACKWARDS), 'utf8')).toContain('"colour":"red"')
})

test('a failure found under larger fault budgets is kept; one that is now expected is removed', async () => {
  const cwd = folder()
  const lost = "!(nodes.b[0]!.seen.join() === '3,2,1' && inFlight.length === 0)"
  const needsLoss = MODEL.replace(
    "({ nodes }) => nodes.b[0]!.seen.join() !== '3,2,1,0'",
    `({ nodes, inFlight }) => ${lost}`,
  )
  writeFileSync(join(cwd, 'model.ts'), needsLoss)
  const property = ['--property', 'never backwards', '--json']
  expect((await quickly([...MANY.split(' '), ...property], { cwd })).code).toBe(1)
  expect(entriesOf(cwd)).toEqual([BACKWARDS])
  const run = [...ONE.split(' '), ...property]
  const kept = await quickly([...run, '--faults', '{"loss":0}'], { cwd })
  expect(kept.code).toBe(0)
  expect(savedOf(kept)).toMatchObject([{ status: 'kept', reason: 'it was found under larger fault budgets' }])
  const more = await quickly([...run, '--faults', '{"loss":null}'], { cwd })
  expect(savedOf(more)).toMatchObject([{ status: 'fails' }])

  change(cwd, lost, `${lost}, { refuted: { four: 'nobody sorts them' } }`)
  const expected = await reloading([...run, '--faults', '{"loss":0}'], { cwd })
  expect(savedOf(expected)).toMatchObject([{ status: 'expected' }])
  expect(entriesOf(cwd)).toEqual([])
})

interface Editable {
  version: number
  protocol: string
  variant: string | null
  modelFile: string | null
  config: { name: string | null; value: unknown }
  property: { name: string }
}

test('unusable entries are reported and set aside, and the check continues', async () => {
  const cwd = withFailures()
  const good = readFileSync(join(cwd, BACKWARDS), 'utf8')
  const edited = (edit: (trace: Editable) => void) => {
    const trace = JSON.parse(good) as Editable
    edit(trace)
    return JSON.stringify(trace)
  }
  const bad: Record<string, readonly [text: string, problem: RegExp]> = {
    binary: ['\0\x01', /binary\.json:1:1: expected/],
    empty: ['', /empty\.json:1:1: expected a trace, got an empty file/],
    truncated: [good.slice(0, 300), /truncated\.json:.*the file is cut off/],
    newer: [edited((t) => (t.version = 9)), /newer\.json:.*expected version 1 .*got 9/],
    protocol: [edited((t) => (t.protocol = 'ordre')), /no protocol 'ordre' \(named in .*: did you mean order/],
    stranger: [
      edited((t) => Object.assign(t, { modelFile: null, protocol: 'two-phase-comit' })),
      /no protocol 'two-phase-comit' .*did you mean two-phase-commit\?/,
    ],
    variant: [edited((t) => (t.variant = 'gone')), /no protocol 'order\/gone'/],
    config: [edited((t) => (t.config.name = 'five')), /no config 'five' of order \(named in/],
    fields: [
      edited((t) => (t.config = { name: null, value: { itms: 4 } })),
      /no field 'itms' in configs of order .*did you mean items/,
    ],
    property: [edited((t) => (t.property.name = 'gone')), /no property 'gone' of order /],
    'order.three.never-backwards': [
      good,
      /hold a failure of order\.three\.never-backwards, got order\.four\.never-backwards/,
    ],
  }
  for (const [name, [text]] of Object.entries(bad)) writeFileSync(join(cwd, '.faultline', `${name}.json`), text)
  // One of the names is already taken in the set-aside folder.
  mkdirSync(join(cwd, '.faultline/set-aside'))
  writeFileSync(join(cwd, '.faultline/set-aside/empty.json'), 'older')

  const ended = await quickly(`${ONE} --json --config three`, { cwd })
  expect(ended.code).toBe(0)
  for (const [, problem] of Object.values(bad)) expect(ended.stderr).toMatch(problem)
  expect(ended.stderr.match(/^warning: a saved failure is unusable, and was moved to /gm)).toHaveLength(
    Object.keys(bad).length,
  )
  const after = filesIn(join(cwd, '.faultline'))
  const aside = Object.entries(bad).map(([name, [text]]) => [
    join('set-aside', `${name}${name === 'empty' ? '-2' : ''}.json`),
    text,
  ])
  expect(after).toMatchObject({ ...Object.fromEntries(aside), [join('set-aside', 'empty.json')]: 'older' })
  expect(entriesOf(cwd).filter((file) => !file.includes('set-aside'))).toEqual([ZERO_FIRST, BACKWARDS])
  expect((await quickly(`${ONE} --json`, { cwd })).stderr).toBe('')
})

test('two suites whose failures have the same name keep both', async () => {
  const cwd = withFailures()
  writeFileSync(join(cwd, 'other.ts'), MODEL)
  const other = MANY.replace('model.ts', 'other.ts')
  const ended = await quickly(`${other} --json`, { cwd })
  expect(entriesOf(cwd)).toHaveLength(4)
  expect(targetOf(ended).counterexample!.trace).toBe(BACKWARDS.replace('.json', '-2.json'))
  const both = await quickly('check model.ts other.ts --config four --runs 1 --seed 3 --json', { cwd })
  const { targets } = contract<CheckOutput>(both, 'check')
  expect(targets.map((target) => target.saved?.length)).toEqual([2, 2])
})

test('concurrent checks do not interfere or lose entries', async () => {
  const cwd = withFailures()
  change(cwd, ...FIX)
  for (let i = 0; i < 20; i++) writeFileSync(join(cwd, `.faultline/bad${i}.json`), `not JSON ${i}`)
  const all = await Promise.all(Array.from({ length: 4 }, () => faultline(MANY, { cwd })))
  for (const { code, stderr } of all) {
    expect(code).toBe(1)
    expect(stderr).not.toMatch(/error/)
  }
  const aside = filesIn(join(cwd, '.faultline/set-aside'))
  expect(Object.values(aside).sort()).toEqual(Array.from({ length: 20 }, (_, i) => `not JSON ${i}`).sort())
  expect(entriesOf(cwd).filter((file) => !file.includes('set-aside'))).toEqual([ZERO_FIRST])
})

test('the time limit stops a model that hangs on a saved failure, and the entry is kept', async () => {
  const cwd = withFailures()
  const before = entriesOf(cwd)
  writeFileSync(
    join(cwd, 'model.ts'),
    MODEL.replace('/* react */ next(', 'state.seen.join() === "3,2,1" ? forEver() : next(') +
      // Blocks without using the CPU.
      '\nfunction forEver(): never { for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0) }\n',
  )
  const ended = await faultline(`${ONE} --json --time-limit 8s`, { cwd })
  expect(ended.code).toBe(1)
  expect(savedOf(ended)).toMatchObject([
    { file: ZERO_FIRST, status: 'fails' },
    { file: BACKWARDS, status: 'undecided', reason: 'time limit of 8 s reached' },
  ])
  expect(targetOf(ended).properties[0]).toMatchObject({ verdict: 'unknown', reason: 'time limit of 8 s reached' })
  expect(entriesOf(cwd)).toEqual(before)
})

test('with --no-database, a failure is written to the default trace folder', async () => {
  const cwd = folder()
  writeFileSync(join(cwd, 'model.ts'), MODEL)
  const ended = await quickly(`${MANY} --no-database --json`, { cwd })
  expect(ended.code).toBe(1)
  expect(entriesOf(cwd)).toEqual([])
  expect(filesIn(cwd)).toHaveProperty([targetOf(ended).counterexample!.trace!])
})

const LEASE = `
import { finallyHolds, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, setTimer, complete, protocol } = vocabulary()
const Server = Record({ isHeld: false, until: 0 })
const server = role({
  init: () => Server(),
  invoke: { get: (_, { id }, { now }) => next(Server({ isHeld: true, until: now + 1 }), complete(id), setTimer('end')) },
  timeout: {
    end: (state, { now }) => (now < state.until ? next(state, setTimer('end')) : next(Server({ isHeld: state.until > 1 }))),
  },
})
const lease = protocol({
  name: 'lease', roles: { server }, cluster: () => ({ server: 1 }), configs: { only: {} },
  workload: () => [[{ f: 'get' }]], clock: { horizon: 1 }, bounds: { timeout: 2 },
})
export const checks = suite(lease, [finallyHolds('freed', ({ nodes }) => !nodes.server[0].isHeld)])
`

test('a failure past the horizon is retired once its fix is proved', async () => {
  const cwd = folder()
  const command = 'check model.ts --runs 20 --states 500 --workers 1 --json'
  writeFileSync(join(cwd, 'model.ts'), LEASE)
  expect((await reloading(command, { cwd })).code).toBe(1)
  change(cwd, 'state.until > 1', 'false')
  expect(savedOf(await reloading(command, { cwd }))).toMatchObject([{ status: 'mended' }])
})
