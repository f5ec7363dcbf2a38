/** `faultline run`, and what handlers log in it and in `replay`. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, folder, quickly } from '../run.js'

/** Two clients add to a store over a network that may lose every message, so most runs do not finish. */
const adding = (ending: string, onAdd = ''): string =>
  fileWith(
    `import { always, sometimes, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, send, complete, protocol } = vocabulary()
const State = Record({ total: 0 })
const gateway = role({
  init: () => State(),
  invoke: { add: (state, { id, value }) => next(state, send('store', { type: 'add', id, value })) },
  receive: { added: (state, { id }) => next(state, complete(id)) },
})
const store = role({
  init: () => State(),
  receive: {
    add(state, { from, id, value }) {
      ${onAdd}
      return next(state.set('total', state.total + value), send(from, { type: 'added', id }))
    },
  },
})
export const adding = protocol({
  name: 'adding',
  roles: { gateway, store },
  cluster: () => ({ gateway: 1, store: 1 }),
  configs: { one: {} },
  workload: () => [[{ f: 'add', value: 3 }], [{ f: 'add', value: 40 }]],
  faults: { loss: 4, crash: 1 },
})
const total = ({ nodes }) => nodes.store[0].total
${ending}`,
    'adding.ts',
  )

const withProperty = (property: string): string => adding(`export const checks = suite(adding, [${property}])`)
const runsOf = async (line: string) => JSON.parse((await quickly(`run ${line} --json`)).stdout).runs

test('a model without a suite is drawn in a run that finishes, and check points to that', async () => {
  const drawings = new Set<string>()
  for (const seed of [1, 2, 3, 1]) {
    const { code, stdout } = await quickly(`run ${adding('')} --seed ${seed}`)
    expect([code, stdout.match(/→ ok/g)]).toEqual([0, ['→ ok', '→ ok']])
    drawings.add(stdout.replace(/--seed \d/, ''))
  }
  expect(drawings.size).toBeOneOf([2, 3])
  for (const file of [adding(''), withProperty('')])
    expect(await quickly(`check ${file}`)).toMatchObject({
      code: 254,
      stderr: expect.stringContaining('faultline run '),
    })
})

test('several runs are different, and each replays', async () => {
  const cwd = folder()
  await quickly(`run ${adding('')} --runs 8 --out runs`, { cwd })
  const files = readdirSync(join(cwd, 'runs')).map((name) => join(cwd, 'runs', name))
  expect(new Set(files.map((file) => JSON.parse(readFileSync(file, 'utf8')).fingerprint)).size).toBe(8)
  expect(await quickly(`replay ${files[7]}`)).toMatchObject({ code: 0, stdout: expect.stringContaining('RUN: adding') })
})

test('--until stops where its sometimes is reached, and is no success if that never happens', async () => {
  const file = withProperty(
    "sometimes('forty', (view) => total(view) === 40), sometimes('seven', (view) => total(view) === 7)",
  )
  const [{ end, trace }] = await runsOf(`${file} --until forty`)
  expect([end, trace.steps.at(-1).changes]).toMatchObject(['reached', [{ after: 40 }]])
  expect(await quickly(`run ${file} --until seven`)).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('--show seven'),
  })
  expect(await quickly(`run ${file} --until fourty`)).toMatchObject({
    code: 254,
    stderr: expect.stringContaining('forty'),
  })
})

test.each([
  ['fails', '(view) => total(view) < 43', '{}', 1],
  ['is expected to fail', '(view) => total(view) < 43', "{ refuted: { one: 'it adds' } }", 0],
  [
    'is expected to fail, but throws',
    "(view) => total(view) < 43 || JSON.parse('{')",
    "{ refuted: { one: 'it adds' } }",
    1,
  ],
])('a run in which a property %s says so', async (_, predicate, options, exit) => {
  const { code, stdout } = await quickly(`run ${withProperty(`always('small', ${predicate}, ${options})`)}`)
  expect([code, stdout]).toEqual([exit, expect.stringContaining("violates 'small'")])
})

test('an exception is shrunk, and each logged line appears once under its step, also in replay', async () => {
  const cwd = folder()
  const file = adding('', "console.log('adds', value); if (value === 40) throw new Error('too much')")
  const drawn = await quickly(`run ${file}`, { cwd })
  const replayed = await quickly('replay faultline-traces/adding.one.no-exceptions.json', { cwd })
  for (const { code, stdout, stderr } of [drawn, replayed]) {
    expect([code, (stdout + stderr).match(/adds \d+/g)]).toEqual([1, ['adds 40']])
    expect(stdout).toMatch(/✗ +2 .*store ← gateway: add.*\n.*logs: adds 40\n.*exception thrown/)
  }
})

test('a machine that never ends is cut, and logs only the choice that it takes', async () => {
  const file = fileWith(
    `import { anyValue, choose, variables } from 'faultline/machine'
export const counter = variables(() => ({ n: anyValue() })).machine({
  name: 'counter',
  configs: { one: {} },
  init: () => [{ n: 0 }, { n: 1 }],
  actions: () => ({ Add: ({ n }) => { const sum = n + choose('by', [1, 2, 3]); console.log(sum); return { n: sum } } }),
})`,
    'counter.ts',
  )
  const { runs, logs } = JSON.parse((await quickly(`run ${file} --json`)).stdout)
  const states: { state: { n: number } }[] = runs[0].trace.steps.slice(1)
  expect([runs[0].end, states.length]).toEqual(['cut', 30])
  expect(logs).toEqual(states.map(({ state }, i) => ({ step: i + 1, text: String(state.n) })))
})

test('a simulated service logs each request once, although its memory stays the same', async () => {
  const program = fileWith(
    "export const echo = () => ({ say(value) { console.log('heard', value); return value } })",
    'echo.mjs',
  )
  const file = fileWith(
    `import { simulation } from 'faultline/simulation'
export const echoing = simulation({
  name: 'echoing',
  file: ${JSON.stringify(program)},
  cluster: { echo: 1 },
  services: ['echo'],
  workload: [['a', 'b', 'c'].map((value) => ({ f: 'say', value }))],
})`,
    'echoing.ts',
  )
  const { stdout, stderr } = await quickly(`run ${file}`)
  expect(stdout.match(/logs: .*/g), stderr).toEqual(['logs: heard a', 'logs: heard b', 'logs: heard c'])
})
