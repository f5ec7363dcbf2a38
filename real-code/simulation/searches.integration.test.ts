/** Every search gives a simulation the same states, with the events that only programs have. */
import { expect, test } from 'vitest'
import type { Checkpoint } from '../../explore/exhaustive/explicit/breadth-first.js'
import { exhaustVerdictOf } from '../../explore/exhaustive/explicit/conclude.js'
import { searchOf, symbolicSearchOf } from '../../explore/exhaustive/index.js'
import { Sampler } from '../../explore/index.js'
import { guidedSearch } from '../../explore/random/guided/index.js'
import { type AnyView, System } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import { eventually } from '../../properties/kinds/liveness.js'
import { always, finallyHolds } from '../../properties/kinds/property.js'
import { fieldIn, observedValues, reachableStates, simulateSource } from '../test/simulation/inline-program.js'
import { keyValueStore, nothingUncaught } from './index.js'

const SOURCE = `export const app = ({ call, disk }) => ({ async run() {
  disk.started = true
  await call('kv', 'increment', 'n').catch(() => new Promise((resolve) => setTimeout(resolve, 1000)).then(() => call('kv', 'increment', 'n')))
} })`
const OPTIONS = {
  cluster: { app: 1 },
  roles: { kv: keyValueStore() },
  workload: [[{ f: 'run' }]],
  clock: { horizon: 1 },
}
const faulty = () => simulateSource(SOURCE, { ...OPTIONS, faults: { crash: 1, restart: 1, callFailure: 1 } })

const atMost = (limit: number): AnyProperty =>
  always<AnyView>(`at most ${limit}`, (view) => (fieldIn<{ n?: number }>(view, 'kv', 'disk').n ?? 0) <= limit)
const toTheEnd = () => undefined

test('breadth-first, depth-first, symbolic and resumed searches agree', () => {
  const checkpoints: Checkpoint[] = []
  const offer = (take: () => Checkpoint) => {
    const { image, ...rest } = take()
    const copy = { ...image, tables: image.tables.slice(), states: image.states.slice(), log: image.log.slice() }
    checkpoints.push({ ...structuredClone(rest), image: copy })
  }
  const { distinct } = searchOf(faulty(), [atMost(2)], { checkpoints: { offer } }).run(toTheEnd)
  expect(distinct).toBeGreaterThan(100)
  const last = checkpoints[checkpoints.length >> 1]!
  const reports = [
    searchOf(faulty(), [atMost(2)], { order: 'depth-first' }),
    symbolicSearchOf(faulty(), [atMost(2)]),
    searchOf(faulty(), [atMost(2)], { reductions: { obsolete: true, symmetry: true } }),
    searchOf(faulty(), [atMost(2)], { checkpoints: { last, offer: () => {} } }),
  ].map((search) => search.run(toTheEnd))
  expect(reports.map((report) => [report.end, report.distinct])).toEqual(Array(4).fill(['complete', distinct]))
  expect(reports[3]!.resumed).toBeDefined()
  const counts = observedValues(faulty(), (view) => fieldIn(view, 'kv', 'disk').n)
  expect(counts).toEqual(['1', '2'])
})

test('all searches lose the same requests and operations in a crash, with and without a restart', () => {
  const source = `export const db = ({ disk }) => ({ put: (n) => void (disk[n] = true) })
    export const app = ({ send }) => ({ run: (n) => send('db', 'put', n) })`
  for (const restart of [0, 1]) {
    const workload = [[1, 2].map((value) => ({ f: 'run', value }))]
    const protocol = simulateSource(source, { cluster: { app: 1, db: 1 }, workload, faults: { crash: 1, restart } })
    const counts = [searchOf, symbolicSearchOf].map(
      (search) => search(protocol, [nothingUncaught]).run(toTheEnd).distinct,
    )
    expect(counts).toEqual(Array(2).fill(reachableStates(new System(protocol)).length))
  }
})

test.each([
  ['an idle interval', 'const beat = setInterval(() => {}, 100)', {}],
  ['an idle interval and a clock', 'const beat = setInterval(() => {}, 1000)', { clock: { horizon: 1 } }],
  ['an interval that writes', 'const beat = setInterval(() => { disk.n = (disk.n ?? 0) + 1 }, 100)', {}],
  ['an idle poll', "const beat = setInterval(() => call('db', 'get'), 100)", {}],
])('symbolic search finds the same quiescent states and hangs with %s', (_, timer, options) => {
  const source = `export const db = () => ({ get: () => 1 })
    export const app = ({ call, disk }) => ({ async run() { ${timer}; await call('db', 'get'); clearInterval(beat) } })`
  const scenario = { cluster: { app: 1, db: 1 }, workload: [[{ f: 'run' }]], bounds: { timeout: 1 }, ...options }
  const protocol = simulateSource(source, { ...scenario, faults: { crash: 1, restart: 1 } })
  const searches = [searchOf, symbolicSearchOf]
  const holds = finallyHolds<AnyView>('up', (view) => view.isUp('db')) as AnyProperty
  const [explicit, symbolic] = searches.map((search) => search(protocol, [holds]).run(toTheEnd))
  expect(explicit!.quiescentStates).toBeGreaterThan(0)
  expect(symbolic).toMatchObject({ distinct: explicit!.distinct, quiescentStates: explicit!.quiescentStates })
  const builtIn = protocol.definition.runtime!.properties as AnyProperty[]
  const [first, second] = searches.map((search) => search(protocol, builtIn).run(toTheEnd).end)
  expect(second).toBe(first)
})

test('fairness does not force a client to lose its operation at a crashed node', () => {
  const source = 'export const app = () => ({ run() {} })'
  const protocol = simulateSource(source, { cluster: { app: 1 }, workload: [[{ f: 'run' }]], faults: { crash: 1 } })
  const isInvoked = eventually<AnyView>('invoked', ({ history }) => history.length > 0) as AnyProperty
  const report = searchOf(protocol, [isInvoked]).run(toTheEnd)
  expect(exhaustVerdictOf(isInvoked, report, null, undefined).verdict).toBe('invalid')
})

test.each(['phases', 'bursts'] as const)('guided search with %s finds the retry that counts twice', (strategy) => {
  const request = { seed: 1, steps: 10_000, depth: 50, open: ['at most 1'], until: ['at most 1'] }
  expect(guidedSearch(new Sampler(faulty(), [atMost(1)]), { ...request, strategy }).findings).toHaveLength(1)
})

test('liveness assumes that a step which has begun continues', () => {
  const isCounted = eventually<AnyView>('counted', (view) => fieldIn(view, 'kv', 'disk').n === 1) as AnyProperty
  const verdictWith = (faults: object) => {
    const report = searchOf(simulateSource(SOURCE, { ...OPTIONS, clock: undefined as never, faults }), [isCounted]).run(
      toTheEnd,
    )
    return exhaustVerdictOf(isCounted, report, null, undefined).verdict
  }
  expect([verdictWith({}), verdictWith({ loss: 1 })]).toEqual(['valid', 'invalid'])
})
