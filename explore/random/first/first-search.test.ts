import { Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { type OpId, System, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { type AnyProperty, always, finallyHolds } from '../../../properties/kinds/index.js'
import { type TickingView, ticking, ticksOf } from '../../../test/soundness/ticking.js'
import { Judge } from '../../judging/judge.js'
import { replayPath } from '../guided/path.js'
import { confirmedViolations, FirstSearch } from './first-search.js'

const { role, next, send, complete, setTimer, protocol } = vocabulary<{
  role: 'front' | 'store'
  message: { type: 'add'; op: OpId } | { type: 'added'; op: OpId } | { type: 'refused'; op: OpId }
  operation: { f: 'add' }
  timer: 'retry'
  config: { fronts: number; adds: number; faults: { duplication?: number; loss?: number }; isVerbose?: boolean }
}>()
const Store = Record({ total: 0, seen: Set<OpId>() })
const Front = Record({ sent: 0, waiting: Set<OpId>() })
const CONFIGS = {
  calm: { fronts: 1, adds: 1, faults: {} },
  busy: { fronts: 3, adds: 2, faults: { duplication: 1 } },
  pair: { fronts: 1, adds: 1, faults: { duplication: 1 } },
  verbose: { fronts: 1, adds: 1, faults: { duplication: 1 }, isVerbose: true },
  two: { fronts: 1, adds: 2, faults: {} },
  lossy: { fronts: 1, adds: 1, faults: { loss: 1 } },
}

/** Fronts forward additions to a store, and repeat them until they are acknowledged. */
const counter = (bug?: 'counts twice' | 'throws' | 'refuses a second') =>
  protocol({
    name: 'counter',
    roles: {
      front: role({
        init: () => Front(),
        invoke: {
          add: (state, { id }) =>
            next(
              state.merge({ sent: state.sent + 1, waiting: state.waiting.add(id) }),
              send('store', { type: 'add', op: id }),
              setTimer('retry'),
            ),
        },
        receive: {
          refused: (state, { op }) => next(state, send('store', { type: 'add', op })),
          added: (state, { op }) =>
            state.waiting.has(op) ? next(state.set('waiting', state.waiting.delete(op)), complete(op)) : next(state),
        },
        timeout: {
          retry: (state) =>
            state.waiting.isEmpty()
              ? next(state)
              : next(state, ...state.waiting.map((op) => send('store', { type: 'add', op })), setTimer('retry')),
        },
      }),
      store: role({
        init: () => Store(),
        receive: {
          add(state, { op, from }) {
            const reply = send(from, { type: 'added', op })
            if (bug === 'refuses a second' && state.total > 0) return next(state, send(from, { type: 'refused', op }))
            if (!state.seen.has(op) || bug === 'counts twice')
              return next(state.merge({ total: state.total + 1, seen: state.seen.add(op) }), reply)
            if (bug === 'throws') throw new Error('repeated')
            return next(state, reply)
          },
        },
      }),
    },
    cluster: ({ fronts }) => ({ front: fronts, store: 1 }),
    configs: CONFIGS,
    faults: ({ faults }) => faults,
    bounds: ({ faults }) => ({ timeout: faults.loss ? 2 : 0 }),
    workload: ({ fronts, adds }) =>
      Array.from({ length: fronts }, () => Array.from({ length: adds }, () => ({ f: 'add' as const }))),
  })

type View = ViewOf<ReturnType<typeof counter>>

const invariant = (name: string, holds: (view: View) => boolean) => always(name, holds) as AnyProperty
const atTheEnd = (name: string, holds: (view: View) => boolean) => finallyHolds(name, holds) as AnyProperty
const sentOf = ({ nodes }: View): number => nodes.front.reduce((sum: number, { sent }) => sum + sent, 0)
const countsOnce = invariant('counts once', (view) => view.nodes.store[0]!.total <= sentOf(view))
const countsAll = atTheEnd('counts all', (view) => view.nodes.store[0]!.total >= sentOf(view))
const REQUEST = { seed: 1, depth: 60, work: 30_000, until: ['counts once', 'counts all', 'is answered'] }

function search(
  model: ReturnType<typeof counter>,
  configs: string[],
  properties: AnyProperty[],
  request = {},
  options = {},
) {
  const configurations = configs.map((config) => ({
    protocol: model,
    options: { config },
    properties,
    isGeneral: config === 'busy',
  }))
  const result = new FirstSearch(configurations, { ...REQUEST, ...request }).run(options)
  const findings = result.findings.map(({ index, path }) => {
    const judge = new Judge(new System(model, { config: configs[index]! }))
    const confirm = () => confirmedViolations(path, properties, judge).map(({ property }) => property)
    return { config: configs[index], path, confirm }
  })
  return { ...result, findings }
}

test('finds a bug that only the last configuration shows, and the run is confirmed on a new system', () => {
  const { end, findings, work } = search(counter('counts twice'), ['calm', 'calm', 'pair'], [countsOnce])
  expect([end, findings.map(({ config }) => config)]).toEqual(['found', ['pair']])
  expect(findings[0]!.confirm()).toEqual(['counts once'])
  expect(work).toBeLessThan(1_000)
})

test('the same steps confirm nothing on a correct model', () => {
  const { path } = search(counter('counts twice'), ['calm', 'pair'], [countsOnce]).findings[0]!
  const judge = new Judge(new System(counter(), { config: 'pair' }))
  expect(replayPath(judge.system, path).length).toBe(path.length)
  expect(confirmedViolations(path, [countsOnce, countsAll], judge)).toEqual([])
})

test.each([1, 2, 3])(
  'a bug of the general configuration is reported in the smallest one that has it (seed %i)',
  (seed) => {
    const model = counter('counts twice')
    expect(search(model, ['busy', 'calm'], [countsOnce], { seed }).findings[0]!.config).toBe('busy')
    expect(search(model, ['busy', 'calm', 'pair'], [countsOnce], { seed }).findings[0]!.config).toBe('pair')
  },
)

test.each([1, 2, 3])('a bug is reported without a setting that it does not need (seed %i)', (seed) => {
  const { findings } = search(counter('counts twice'), ['verbose', 'pair'], [countsOnce], { seed })
  expect(findings[0]!.config).toBe('pair')
})

test('a correct model spends its work, and far less of it if the configurations are small', () => {
  const small = search(counter(), ['calm', 'pair', 'lossy'], [countsOnce, countsAll])
  const large = search(counter(), ['calm', 'busy'], [countsOnce, countsAll], { work: 6_000 })
  expect([small.end, small.findings, large.end, large.findings]).toEqual(['spent', [], 'spent', []])
  expect(small.work).toBeLessThan(3_000)
  expect(large.work).toBeGreaterThanOrEqual(6_000)
  expect(large.work).toBeLessThan(6_500)
})

test('finds a run after which the protocol retries for ever', () => {
  const isAnswered = atTheEnd('is answered', ({ nodes }) => nodes.front[0]!.waiting.isEmpty())
  expect(search(counter(), ['calm', 'two'], [isAnswered]).findings).toEqual([])
  const { findings } = search(counter('refuses a second'), ['calm', 'two'], [isAnswered])
  expect(findings.map(({ config, confirm }) => [config, confirm()])).toEqual([['two', ['is answered']]])
})

test('a handler that throws is a finding, whose steps throw again', () => {
  const { end, findings } = search(counter('throws'), ['calm', 'pair'], [countsOnce])
  expect([end, findings[0]!.config]).toEqual(['found', 'pair'])
  expect(findings[0]!.confirm).toThrow('repeated')
})

test('the violation of a lemma is recorded once, and the search goes on to a decisive one', () => {
  const staysAtZero = invariant('stays at zero', (view) => view.nodes.store[0]!.total === 0)
  const correct = search(counter(), ['calm', 'pair'], [staysAtZero, countsOnce])
  expect([correct.end, correct.findings.map(({ confirm }) => confirm())]).toEqual(['spent', [['stays at zero']]])
  const buggy = search(counter('counts twice'), ['calm', 'pair'], [staysAtZero, countsOnce])
  expect(buggy.end).toBe('found')
  expect(buggy.findings.at(-1)!.confirm()).toContain('counts once')
})

test('a covering run that cannot be followed is skipped', () => {
  const impossible = [{ position: 99, alternative: 7 }]
  const configuration = { protocol: counter(), options: { config: 'pair' }, properties: [countsOnce], isGeneral: false }
  expect(new FirstSearch([{ ...configuration, coveringRuns: [impossible, []] }], REQUEST).run()).toMatchObject({
    end: 'spent',
    findings: [],
  })
})

test('a pause changes nothing that the search finds, and loses no work', () => {
  const configurations = ['calm', 'busy'].map((config) => ({
    protocol: counter('counts twice'),
    options: { config },
    properties: [countsOnce],
    isGeneral: false,
  }))
  const paused = new FirstSearch(configurations, REQUEST)
  expect(paused.run({ pauseAt: 1 })).toMatchObject({ end: 'paused', findings: [] })
  expect(paused.run()).toEqual({ ...new FirstSearch(configurations, REQUEST).run(), end: 'found' })
})

test('a search that is stopped does not count as spent', () => {
  expect(search(counter(), ['calm', 'pair'], [countsOnce], {}, { shouldStop: () => true }).end).toBe('stopped')
})

test('a correct protocol that needs more steps than the probe takes is not blamed', () => {
  const model = ticking(50_000, 2)
  const properties = [finallyHolds<TickingView>('ends', (view) => ticksOf(view) === 50_000) as AnyProperty]
  const request = { seed: 1, depth: 60, work: 20, until: ['ends'] }
  expect(
    new FirstSearch([{ protocol: model, options: {}, properties, isGeneral: false }], request).run().findings,
  ).toEqual([])
})
