import { List, Map, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import type { HistoryChecker } from '../../../checkers/index.js'
import { type AnyView, catchModelError, ModelError, replayExactly, System } from '../../../kernel/index.js'
import { type AnyProperty, always, eventually, finallyHolds, sometimes } from '../../../properties/kinds/index.js'
import { counters, erased, type ToyOptions, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { countDistinct } from '../../judging/coverage/distinct.js'
import { LassoFinder } from '../../liveness/progress/index.js'
import { walk } from '../../walks/walk.js'
import { Sampler } from '../sample/sampler.js'
import { agreementOf } from './agreement.js'
import { Corpus } from './corpus.js'
import { Features } from './features.js'
import { replayPath } from './path.js'
import { type GuidedRequest, guidedSearch } from './search.js'
import type { GuidedStrategyName } from './strategy.js'

const { next, send, setTimer, cancelTimer, complete } = toyWords

/** The order in which two timers must fire. One wrong step jams the lock, so a random run opens it once in 2^24. */
const CODE = '011010001011101000110110'

function lock(onOpen: () => void = () => {}) {
  const press = (digit: string) => (state: ToyState) => {
    const count = CODE[state.count] === digit ? state.count + 1 : -1
    if (count === CODE.length) onOpen()
    const timer = count < 0 || count === CODE.length ? cancelTimer : setTimer
    return next(state.set('count', count), timer('tick'), timer('tock'))
  }
  return erased(
    toy(
      {
        init: () => next(ToyState(), setTimer('tick'), setTimer('tock')),
        timeout: { tick: press('0'), tock: press('1') },
        invoke: { go: (state, { id }) => next(state, complete(id, state.count)) },
      },
      { workload: [[{ f: 'go' }]] },
    ),
  )
}

const countOf = ({ nodes }: AnyView): number => (nodes.node![0] as ToyState).count
const isShut = (view: AnyView): boolean => countOf(view) < CODE.length
const historyProperty = (check: (events: readonly { value?: unknown }[]) => object): AnyProperty =>
  ({
    name: 'history',
    kind: 'history',
    checker: { name: 'history', check } as unknown as HistoryChecker,
  }) as AnyProperty
const neverReadsOpen = historyProperty((events) => ({
  verdict: events.some(({ value }) => value === CODE.length) ? 'invalid' : 'valid',
  reason: 'the lock was read open',
}))
const shut = always('shut', isShut)

function searchWith(strategy: GuidedStrategyName, sampler: Sampler, request: Partial<GuidedRequest>, options: object) {
  const open = sampler.properties.map(({ name }) => name)
  const { diagnostics: _, ...result } = guidedSearch(
    sampler,
    { strategy, seed: 1, steps: 20_000, depth: 200, open, until: [], ...request },
    options,
  )
  return result
}

describe.each(['phases', 'bursts'] as const)('guided search with %s', (strategy) => {
  const search = (sampler: Sampler, request: Partial<GuidedRequest> = {}, options = {}) =>
    searchWith(strategy, sampler, request, options)

  test.each<[string, AnyProperty]>([
    ['always', shut],
    ['finally', finallyHolds('shut', isShut)],
    ['sometimes', sometimes('open', (view: AnyView) => !isShut(view))],
    ['history', neverReadsOpen],
  ])('decides a deep %s property that as many random steps miss', (kind, property) => {
    const sampler = new Sampler(lock(), [property])
    const { findings, end, steps } = search(sampler)
    expect(end).toBe('decided')
    const fresh = new Sampler(lock(), [property])
    const run = replayPath(fresh.system, findings[0]!.path)
    const decidedAt = kind === 'sometimes' ? fresh.judge.reachedAt(run, property) : fresh.judge.failsAt(run, property)
    expect(decidedAt).toBeGreaterThanOrEqual(CODE.length)
    const random = fresh.batch({ seed: 1, start: 0, count: Math.ceil(steps / 2), depth: 200, open: [property.name] })
    expect(random.steps).toBeGreaterThanOrEqual(steps)
    expect(random.findings[0]!.run).toBeUndefined()
  })

  test('checks a finally property only in quiescent states', () => {
    const isNotHalfway = (view: AnyView) => countOf(view) !== 5
    const sampler = new Sampler(lock(), [always('always', isNotHalfway), finallyHolds('finally', isNotHalfway)])
    const { findings, end } = search(sampler, { steps: 3_000 })
    expect([end, findings.map(({ property }) => property)]).toEqual(['budget', ['always']])
  })

  test('never exceeds the depth limit', () => {
    const sampler = new Sampler(lock(), [shut])
    expect(search(sampler, { depth: CODE.length - 1, steps: 5_000 }).findings).toEqual([])
    expect(search(sampler, { depth: CODE.length }).findings[0]!.path).toHaveLength(CODE.length)
  })

  test('repeats a finding with its own step count as the budget, whatever the other properties', () => {
    const both = search(new Sampler(lock(), [always('early', (view: AnyView) => countOf(view) < 9), shut]))
    const finding = both.findings.find(({ property }) => property === 'shut')!
    expect(search(new Sampler(lock(), [shut]), { steps: finding.steps }).findings).toEqual([finding])
  })

  test('gives the same result with cold caches, warm caches and frequent rebuilds', () => {
    const protocol = counters({ loss: 2, duplication: 2, crash: 2, restart: 1, partition: 1 })
    const sampler = () => new Sampler(protocol, [always('few', ({ inFlight }: AnyView) => inFlight.length < 99)])
    const request = { steps: strategy === 'phases' ? 2_600 : 1_500 }
    const cold = search(sampler(), request)
    const warm = sampler()
    search(warm, { ...request, seed: 2 })
    expect(search(warm, request)).toEqual(cold)
    const rebuilt = sampler()
    const first = rebuilt.system
    expect(search(rebuilt, request, { tableMax: 30 })).toEqual(cold)
    expect(rebuilt.system).not.toBe(first)
    expect(search(sampler(), { ...request, seed: 2 })).not.toEqual(cold)
  })

  test('ends when every saved state is terminal, and when asked to stop', () => {
    const idle = new Sampler(erased(toy({})), [shut])
    expect(search(idle, { steps: 50 })).toMatchObject({ end: 'budget', findings: [] })
    expect(search(idle, {}, { shouldStop: () => true })).toMatchObject({ end: 'stopped', steps: 0 })
  })

  test('reports histories that the checker could not decide', () => {
    const unsure = historyProperty(() => ({ verdict: 'unknown', reason: 'too long' }))
    expect([...search(new Sampler(lock(), [unsure]), { steps: 10 }).undecided]).toEqual([['history', 'too long']])
  })

  test('blames a handler that throws on the event that called it, even if it was only looked at', () => {
    const broken = erased(
      toy(
        {
          init: ({ self }) =>
            next(ToyState(), send(self, { type: 'ping', n: 1 }), send(self, { type: 'note', text: '' })),
          receive: {
            ping: (state) => next(state.set('count', 1)),
            note: (state) => {
              if (state.count === 1) throw new Error('boom')
              return next(state)
            },
          },
        },
        { nodes: 2 },
      ),
    )
    for (let seed = 1; seed <= 10; seed++) {
      const error = catchModelError(() => search(new Sampler(broken, [shut]), { seed })) as ModelError
      expect(error.schedule.at(-1)).toMatchObject({ type: 'deliver', message: { type: 'note' } })
      expect(() => replayExactly(new System(broken), error.schedule)).toThrow(/boom/)
    }
  })

  test.each<[string, ToyOptions]>([
    ['FIFO links', { network: { order: 'fifo' } }],
    ['a synchronous clock', { clock: { horizon: 30, synchronous: true } }],
  ])('gets past messages without effect, which hold up %s', (_, options) => {
    const relay = toy(
      {
        init: ({ self }) => next(ToyState(), send(self, { type: 'ping', n: 1 })),
        receive: {
          note: (state) => next(state),
          ping: (state, { n }, context) =>
            options.clock !== undefined && context.now < n
              ? next(state, send(context.self, { type: 'note', text: '' }), setTimer('tick'))
              : next(
                  state.set('count', n),
                  send(context.self, { type: 'note', text: '' }),
                  send(context.self, { type: 'ping', n: n + 1 }),
                ),
        },
        timeout: { tick: (state, { self }) => next(state, send(self, { type: 'ping', n: state.count + 1 })) },
      },
      options,
    )
    expect(search(new Sampler(erased(relay), [shut]), { steps: 10_000, depth: 400 }).end).toBe('decided')
  })

  test('finds a deep run that continues into a fair cycle', () => {
    const jams = eventually('it jams', (view: AnyView) => countOf(view) < 0)
    const sampler = new Sampler(lock(), [jams])
    const stem = replayPath(sampler.system, search(sampler).findings[0]!.path)
    expect(new LassoFinder(sampler.system, jams).extend(stem)!.start).toBeGreaterThanOrEqual(CODE.length)
  })

  test('throws a handler error with its schedule, after reporting earlier findings', () => {
    const broken = lock(() => {
      throw new Error('boom')
    })
    const reported: string[] = []
    const onProgress = ({ findings }: ReturnType<typeof search>) =>
      reported.push(...findings.map((each) => each.property))
    const properties = [always('early', (view: AnyView) => countOf(view) < CODE.length - 1), shut]
    let error: unknown
    try {
      search(new Sampler(broken, properties), {}, { onProgress })
    } catch (thrown) {
      error = thrown
    }
    expect(error).toBeInstanceOf(ModelError)
    expect(reported).toContain('early')
    expect(() => replayExactly(new System(broken), (error as ModelError).schedule)).toThrow(/boom/)
  })
})

describe('coverage features', () => {
  test('two states share a key exactly if the multisets of that field are equal', () => {
    const system = new System(counters({ crash: 2, restart: 2, loss: 1 }), { config: 'three' })
    const features = new Features(system)
    const states = Array.from({ length: 40 }, (_, seed) => walk(system, randomSource(seed), 30).states).flat()
    const fields = [...features.names.entries()].filter(([, name]) => /^(?!observers)\w+\./.test(name))
    let most = 0
    for (const [feature, name] of fields) {
      const [role, field] = name.split('.') as [string, string]
      const pairs = states.map((state) => {
        features.moveTo(state)
        const values = system.cluster.nodes.flatMap((node, i) =>
          node.role === role
            ? [JSON.stringify((system.locals.jsonOf(state[i]!) as Record<string, unknown>)[field])]
            : [],
        )
        return [features.keys[feature], values.sort().join()] as const
      })
      const counts = [pairs.map(([key]) => key), pairs.map(([, text]) => text), pairs.map(String)].map(
        (all) => Set<unknown>(all).size,
      )
      expect(counts).toEqual([counts[0], counts[0], counts[0]])
      most = Math.max(most, counts[0]!)
    }
    expect(most).toBeGreaterThan(3)
  })

  test('the corpus holds no more cells than its limit', () => {
    const { system } = new Sampler(lock(), [])
    const features = new Features(system)
    const corpus = new Corpus(features.names.length, 2 * features.names.length)
    const saved = { state: system.initial, path: undefined, depth: 0, budget: 0 }
    for (let key = 0; key < 100; key++) {
      features.keys[0] = key
      corpus.offer(features, 0, saved)
    }
    expect(countDistinct(corpus.sketch()).count).toBe(2)
  })

  test.each<[readonly unknown[], string]>([
    [[1, 1, 2], '1,0,2'],
    [[null, 'a'], '0,1,0'],
    [[List([1]), List([1, 2]), List([2])], '0,1,2'],
    [[Set([1]), Set([2, 1]), Set([1])], '1,2,0'],
    [[Map({ a: List([1]) }), Map({ a: List([1, 2]), b: List() }), Map({ a: List([3]) })], '0,1,2'],
  ])('agreement counts equal, ahead and diverged pairs: %j', (values, counts) => {
    expect([agreementOf(values), agreementOf(values.toReversed())]).toEqual([counts, counts])
  })
})
