/** The rows that a summary draws for the calls and the silent steps of a program. */
import { expect, test } from 'vitest'
import { drawTrace } from '../../../api/traces.js'
import type { AnyView } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { fieldIn, searchSimulation, simulateSource } from './inline-program.js'

const DB = `export const db = ({ disk }) => ({
  add: () => (disk.n = (disk.n ?? 0) + 1),
  refuse() { throw new Error('full') },
  end: () => void (disk.hasEnded = true),
})`

/** The shortest run in which `body`, which starts at line 2, gets to its end. */
function traceOf(body: string, options: object = {}): Trace {
  const source = `export const app = ({ call, show }) => ({ async run() {\n${body}\nawait call('db', 'end')\n} })\n${DB}`
  const scenario = { cluster: { app: 1, db: 1 }, services: ['db'], workload: [[{ f: 'run' }]], ...options }
  const isRunning = always<AnyView>('running', (view) => !fieldIn(view, 'db', 'disk').hasEnded)
  return searchSimulation(simulateSource(source, scenario), [isRunning]).traces.running!
}

const draw = (trace: Trace, verbose = false): string => drawTrace(trace, { width: 160, verbose })
const numbersIn = (text: string): number[] => Array.from(text.matchAll(/^[ ▸✗] +(\d+) /gm), ([, n]) => Number(n))

test('a call has one row with its result and its line, and the full text has every step', () => {
  const trace = traceOf("await call('db', 'add')\nawait call('db', 'add')")
  const stored = JSON.stringify(trace)
  expect(numbersIn(draw(trace))).toEqual([1, 2, 4, 6])
  expect(draw(trace)).toContain('db ← app: add() → 1; disk.n = 1; program.js:2')
  expect(draw(trace)).toContain('db ← app: add() → 2; disk.n 1→2; program.js:3')
  expect(draw(trace)).toContain("at program.js:4: await call('db', 'end')")
  expect(numbersIn(draw(trace, true))).toEqual([1, 2, 3, 4, 5, 6])
  expect(draw({ ...trace, servers: {} })).toMatch(/db ← app: add\(\) → 2 +program.js:3/)
  expect(JSON.stringify(trace)).toBe(stored)
})

test('a step that the explanation cites keeps its row', () => {
  const { explanation: _, ...trace } = traceOf("await call('db', 'add')")
  expect(numbersIn(draw({ ...trace, why: ['The app decides in @3.'] }))).toEqual([1, 2, 3, 4])
})

test('a reply keeps its row if it changes the caller, or is an error', () => {
  expect(draw(traceOf("show.n = await call('db', 'add')"))).toMatch(/app ← db: add returns 1.*show.n = 1/s)
  expect(draw(traceOf("await call('db', 'refuse').catch(() => {})"))).toMatch(
    /db ← app: refuse\(\) throws 'Error: full'.*app ← db: refuse throws 'Error: full'/s,
  )
})

test('a request or reply that a timer overtakes is shown as late', () => {
  const body = "let isLate; setTimeout(() => { isLate = true }, 5); await call('db', 'add'); if (!isLate) return"
  const trace = traceOf(body)
  expect(draw(trace)).toMatch(/sends add to db.*app: timeout.*add\(\) → 1; sent in step 1/s)
  const steps = trace.steps.with(1, trace.steps[2]!).with(2, trace.steps[1]!)
  expect(draw({ ...trace, steps })).toMatch(/add\(\) → 1.*app: timeout.*app ← db: add returns 1; sent in step 2/s)
})

test('a call that takes effect and fails says that its reply is missing', () => {
  const body = "if ((await call('db', 'add').catch(() => call('db', 'add'))) !== 2) return"
  const text = draw(traceOf(body, { faults: { callFailure: 1 } }))
  expect(text).toMatch(/add\(\) → 1;.* reply not delivered/)
  expect(text).toContain('FAULT app: its call db.add() fails')
})

test('each copy of a request has its own result', () => {
  const text = draw(traceOf("if ((await call('db', 'add')) !== 2) return", { faults: { duplication: 1 } }))
  expect(text).toMatch(/DUPLICATED.*add\(\) → 1;[^\n]*program.js:2.*add\(\) → 2; AGAIN[^\n]*program.js:2/s)
})

const SLEEPS = 'for (let i = 0; i < 5; i++) await new Promise((wake) => setTimeout(wake, 1))'

test('steps without a visible effect share a row, which says where their timers were set', () => {
  const trace = traceOf(SLEEPS)
  expect(numbersIn(draw(trace))).toEqual([1, 6, 7])
  for (const text of [draw(trace), draw({ ...trace, servers: {} })])
    expect(text).toMatch(/2–5 .*app: 4 steps with no visible effect\n.*timer set at program.js:2.*\n +6 /)
  expect(numbersIn(draw(trace, true))).toEqual([1, 2, 3, 4, 5, 6, 7])
})

test('a step that has an effect, or that is cited, is not folded with silent ones', () => {
  expect(draw(traceOf(`${SLEEPS}.then(() => { show.i = i })`))).not.toContain('no visible effect')
  const { explanation: _, ...trace } = traceOf(SLEEPS)
  expect(draw({ ...trace, why: ['The app decides in @4.'] })).toMatch(/2–3 .*app: 2 steps.*4 .*app: timeout/s)
})
