/** The wording of counterexamples, as text and as the captions of a page. */
import { expect, test } from 'vitest'
import { drawTrace } from '../../api/traces.js'
import type { AnyView } from '../../kernel/index.js'
import { always, finallyHolds } from '../../properties/kinds/property.js'
import { parseTrace } from '../../traces/file/index.js'
import { captionOf, computeFolding, fitEventText, Geometry, indexOf } from '../../traces/picture/index.js'
import { reportOf } from '../../traces/report/index.js'
import type { Trace } from '../../traces/trace.js'
import { fieldIn, searchSimulation, simulateSource } from '../test/simulation/inline-program.js'
import { keyValueStore } from './index.js'

const WITH_DB = { cluster: { app: 1, db: 1 }, services: ['db'], workload: [[{ f: 'run' }]] }

function captionsOf(trace: Trace): string[] {
  const report = reportOf(trace)
  return report.steps.map((_, i) => fitEventText(captionOf(report, indexOf(report), i + 1, undefined), 10, 1_000))
}

test('a counterexample shows calls, arguments and the line of the await, and nothing internal', () => {
  const source = `export const db = ({ disk }) => ({ put: (key, row) => void (disk[key] = row.n) })
    export function app({ call }) {
      const ask = (...request) => call('db', ...request)
      return { async run() {
        await ask('put', 'x', { n: 1 })
      } }
    }`
  const isEmpty = always<AnyView>('empty', (view) => fieldIn(view, 'db', 'disk').x === undefined)
  const trace = searchSimulation(simulateSource(source, WITH_DB), [isEmpty]).traces.empty!
  const text = drawTrace(trace, { width: 160 })
  expect(text).toContain('put(x, {n 1})')
  expect(text).toContain("at program.js:5: await ask('put', 'x', { n: 1 })")
  expect(text).not.toMatch(/\$|0\.1|partsLeft|stored|serving/)
  expect(Object.keys(trace.nodes[0]!.initial as object)).toEqual(['disk', 'show', 'uncaught'])
})

test('a tick names the keys that expire, and a reply its value', () => {
  const source = `export const app = ({ call, show }) => ({ async run() {
    await call('kv', 'set', 'lock', 'a value that makes this line longer than one line of a caption', { ttlMs: 1500 })
    show.isLost = (await call('kv', 'get', 'lock')) === undefined
  } })`
  const options = {
    cluster: { app: 1 },
    roles: { kv: keyValueStore() },
    workload: WITH_DB.workload,
    clock: { horizon: 2 },
  }
  const isHeld = always<AnyView>('held', (view) => !fieldIn(view, 'app').isLost)
  const trace = searchSimulation(simulateSource(source, options), [isHeld]).traces.held!
  const text = drawTrace(trace, { width: 200 })
  expect(text).toMatch(/1000 ms after the start\n[\s\S]*2000 ms after the start; kv's key 'lock' expires/)
  expect(text).toContain('get returns undefined')
  expect(captionsOf(trace).slice(-2)).toEqual(['kv receives get(lock) from app', 'kv.get returns undefined to app'])
  const report = reportOf(trace)
  const linesAt = (width: number) => new Geometry(report, computeFolding(report), { width }).summaryLines
  expect([linesAt(3_000), linesAt(800)]).toEqual([1, 3])
})

test('a request that is lost in a crash is shown as such, and survives the trace format', () => {
  const source = `export const db = ({ disk }) => ({ put: () => void (disk.x = 1) })
    export const app = ({ send }) => void send('db', 'put')`
  const protocol = simulateSource(source, { cluster: { app: 1, db: 1 }, faults: { crash: 1, restart: 1 } })
  const isStored = finallyHolds<AnyView>('stored', (view) => fieldIn(view, 'db', 'disk').x === 1)
  const trace = parseTrace(JSON.stringify(searchSimulation(protocol, [isStored]).traces.stored), 'trace.json')
  const text = drawTrace(trace, { width: 160 })
  expect(text).toContain('lost in the crash of db, before it had any effect')
  expect(drawTrace(trace, { width: 160, verbose: true })).toContain('loss of put in the crash (step 2)')
  expect(captionsOf(trace)).toEqual(['db crashes', 'lost: put() from app to db', 'db restarts'])
})

test('a refused call is shown as never sent', () => {
  const source = `export const db = () => ({ put() {} })
    export const app = ({ call, disk }) => ({ run: () => call('db', 'put').catch(({ code }) => { disk.code = code }) })`
  const protocol = simulateSource(source, { ...WITH_DB, services: ['app', 'db'], faults: { callFailure: 1 } })
  const isSent = always<AnyView>('sent', (view) => fieldIn(view, 'app', 'disk').code !== 'ECONNREFUSED')
  const trace = parseTrace(JSON.stringify(searchSimulation(protocol, [isSent]).traces.sent), 'trace.json')
  const text = drawTrace(trace, { width: 200 })
  expect(text).toContain('is about to call db.put()')
  expect(text).toContain('calls db.put(), which is refused and never sent')
  expect(drawTrace(trace, { width: 200, verbose: true })).toMatch(/app continues; put not sent: .*refused/)
})
