import { is, List, Map, Record, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, vocabulary, vocabularyOf } from '../../kernel/index.js'
import { anyValue, oneOf, variables } from '../../kernel/machine/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { suiteOf } from '../../properties/internal.js'
import {
  type AnyProperty,
  always,
  eventually,
  eventuallyAlways,
  everyStep,
  finallyHolds,
  leadsTo,
  machineSuite,
  refines,
} from '../../properties/kinds/index.js'
import { compareDirectRuns } from './compare.js'

const { role, next, send, choose, protocol } = vocabulary<{
  role: 'source' | 'sink'
  message: { type: 'row'; id: number }
}>()
const Source = Record({ hasSent: true })
const Sink = Record({ ids: Set<number>(), picked: 0, log: List<number>() })
type Sink = ReturnType<typeof Sink>
interface View {
  readonly nodes: { readonly sink: readonly [Sink, Sink] }
  readonly observers: { readonly first: number }
}

/** Two sinks get the rows 1 and 2 in any order. `receive` sees the row in `ids` already. */
function pipeline(receive: (state: Sink, id: number) => unknown = (state) => next(state), rest = {}): AnyProtocol {
  const source = role({
    init: ({ nodes }) =>
      next(Source(), ...nodes.sink.flatMap((to) => [1, 2].map((id) => send(to, { type: 'row', id })))),
  })
  const sink = role({
    init: () => Sink(),
    receive: { row: (state, { id }) => receive(state.set('ids', state.ids.add(id)), id) as never },
  })
  const cluster = () => ({ source: 1, sink: 2 })
  const configs = { default: {} }
  return protocol({ name: 'pipeline', roles: { source, sink }, cluster, configs, workload: () => [], ...rest })
}

function compare(model: AnyProtocol, ...properties: unknown[]) {
  const { doubts, divergent } = compareDirectRuns(model, properties as AnyProperty[], {}, 200)
  const reasons = doubts.map(({ gap }) => gap.reason.replace(/ \(\S+test\.ts:\d+\)/, ' (line)'))
  return { reasons, divergent, misjudged: doubts.filter(({ isMisjudged }) => isMisjudged).length }
}

const CLEAN = { reasons: [], divergent: [], misjudged: 0 }
const misjudged = (subject: string) => ({
  ...CLEAN,
  reasons: [`its answer depends on ${subject} (line)`],
  misjudged: 1,
})
const startsLow = ({ ids }: Pick<Sink, 'ids'>): boolean => ids.size < 2 || ids.first() === 1

describe('a property of a protocol', () => {
  const low = variables(() => ({ isLow: oneOf(true, false) })).machine({
    name: 'low',
    configs: { default: {} },
    init: () => ({ isLow: true }),
    actions: () => ({}),
  })

  test.for([
    always<View>('always', ({ nodes }) => nodes.sink.every(startsLow)),
    finallyHolds<View>('finally', ({ nodes }) => nodes.sink.every(startsLow)),
    eventually<View>('eventually', ({ nodes }) => nodes.sink.every(startsLow)),
    everyStep<View>('step', (_, { nodes }) => nodes.sink.every(startsLow)),
    everyStep<View>('node step', { form: 'node', role: 'sink', holds: (_, after) => startsLow(after) }),
    refines(low, ({ nodes }: View) => ({ isLow: nodes.sink.every(startsLow) })),
  ])('is misjudged if it depends on an order: $name', (property) => {
    expect(compare(pipeline(), property)).toEqual(misjudged('the iteration order of sink.ids'))
  })

  test('cannot pass if it compares by identity, but can if it compares by content', () => {
    const model = pipeline((state) => next(state.set('log', state.log.push(0))))
    const byIdentity = finallyHolds<View>('same', ({ nodes: { sink } }) => sink[0].log === sink[1].log)
    const byContent = finallyHolds<View>('equal', ({ nodes: { sink } }) => is(sink[0].log, sink[1].log))
    expect(compare(model, byIdentity, byContent)).toEqual({
      ...misjudged('the identity of the value of sink.log'),
      misjudged: 0,
    })
  })

  test('is misjudged if it remembers, even if it is right along every run', () => {
    let previous = 0
    const property = always<View>('grows', ({ nodes }) => {
      const { size } = nodes.sink[0].ids
      const grows = size === 0 || size >= previous
      previous = size
      return grows
    })
    expect(compare(pipeline(), property)).toEqual(misjudged("the variable 'previous' outside the state"))
  })

  test('is still searched if both ways agree on some violation', () => {
    const property = finallyHolds<View>('both', ({ nodes: { sink } }) => startsLow(sink[0]) && sink[1].picked === 1)
    const model = pipeline((state, id) => next(state.set('picked', id)))
    expect(compare(model, property)).toMatchObject({ reasons: [expect.any(String)], misjudged: 0 })
  })
})

describe('a handler', () => {
  const faults = { faults: { duplication: 1 } }
  const picksFirst = pipeline((state) => next(state.set('picked', state.ids.first(0))), faults)

  test('that diverges puts only the properties in doubt that its runs violate', () => {
    const bounded = always<View>('bounded', ({ nodes }) => nodes.sink[0].picked <= 2)
    expect(compare(picksFirst, bounded)).toEqual({ ...CLEAN, divergent: ['sink.receive.row'] })
    const logs = pipeline((state) => next(state.set('log', state.log.push(state.ids.first(0)))), faults)
    const third = always<View>('third', ({ nodes }) => nodes.sink.every(({ log }) => log.join() !== '2,2,2'))
    expect(compare(logs, third).reasons).toEqual([
      'violated when the model is run directly, because sink.receive.row depends on the iteration order of sink.ids (line)',
    ])
  })

  test.for<[string, (goal: (view: View) => boolean) => unknown]>([
    ['eventually', (goal) => eventually<View>('p', goal)],
    ['eventuallyAlways', (goal) => eventuallyAlways<View>('p', goal)],
    ['leadsTo', (goal) => leadsTo<View>('p', ({ nodes }) => nodes.sink[0].ids.size === 1, goal)],
  ])('that diverges puts %s in doubt only if a run ends without the goal', ([, declare]) => {
    const picksLow = declare(({ nodes }) => nodes.sink[0].picked === 1)
    const picksAny = declare(({ nodes }) => nodes.sink[0].picked > 0)
    expect(compare(picksFirst, picksLow).reasons).toEqual([expect.stringContaining('violated when the model is run')])
    expect(compare(picksFirst, picksAny).reasons).toEqual([])
  })

  test('that diverges puts liveness in doubt with a clock, unless time alone reaches the goal', () => {
    const timed = pipeline((state) => next(state.set('picked', state.ids.first(0))), {
      ...faults,
      clock: { horizon: 2 },
    })
    const reasonsFor = (goal: (isLow: boolean, time: number) => boolean) =>
      compare(
        timed,
        eventually<View & { time: number }>('p', ({ nodes, time }) => goal(nodes.sink[0].picked === 1, time)),
      ).reasons
    expect(reasonsFor((isLow) => isLow)).toEqual([expect.stringContaining('violated when the model is run')])
    expect(reasonsFor((isLow, time) => time > 0 && isLow)).toHaveLength(1)
    expect(reasonsFor((isLow, time) => isLow || time > 50)).toEqual([])
  })

  test('that diverges leaves liveness alone while a timer waits for a later time', () => {
    const { role, next, setTimer } = vocabulary<{ role: 'sink'; timer: 'pick' | 'repair' }>()
    const sink = role({
      init: () => next(Sink({ ids: Set([2, 1]) }), setTimer('pick')),
      timeout: {
        pick: (state) => next(state.set('picked', state.ids.first(0)), setTimer('repair')),
        repair: (state, { now }) => (now < 9 ? next(state, setTimer('repair')) : next(state.set('picked', 1))),
      },
    })
    const model = pipeline(undefined, { roles: { sink }, cluster: () => ({ sink: 1 }), clock: { horizon: 2 } })
    const picksLow = eventually<View>('p', ({ nodes }) => nodes.sink[0].picked === 1)
    expect(compare(model, picksLow)).toEqual({ ...CLEAN, divergent: ['sink.timeout.pick'] })
  })

  test('may offer its alternatives in any order', () => {
    const offer = (state: Sink) =>
      choose(Object.fromEntries([...state.ids].map((id, i) => [i, next(state.set('picked', id))])))
    expect(compare(pipeline(offer, faults))).toEqual(CLEAN)
  })

  test('that fails only once is an error, and one that always fails is left to the check', () => {
    let calls = 0
    expect(() => compare(pipeline((state) => next(state.set('picked', Math.min(calls++, 1)))))).toThrow('impure')
    expect(compare(pipeline(() => undefined))).toEqual(CLEAN)
  })
})

test('an observer sees the values that a handler returned', () => {
  const observe = (first: number, { after }: { after: Sink }) => after.ids.first(first)
  const model = pipeline(undefined, { observers: { first: { init: () => 0, observe } } })
  const found = compare(
    model,
    finallyHolds<View>('low', ({ observers }) => observers.first === 1),
  )
  expect(found).toMatchObject({
    divergent: ['observers.first'],
    reasons: [expect.stringContaining('order of sink.ids')],
  })
})

describe('a machine', () => {
  interface Variables {
    readonly stamps: Map<number, number>
    readonly winner: number
  }
  const compareMachine = (pick: (keys: number[]) => number, property: unknown) => {
    const { machine, forSome } = variables(() => ({
      stamps: anyValue<Map<number, number>>(),
      winner: anyValue<number>(),
    }))
    const model = machine({
      name: 'writes',
      configs: { default: {} },
      init: () => ({ stamps: Map<number, number>(), winner: 1 }),
      actions: () => ({
        Write: forSome([1, 2], (id) => ({ stamps }) => ({ stamps: stamps.set(id, 0) })),
        Pick: ({ stamps }) => stamps.size === 2 && pick([...stamps.keys()]) === 2 && { winner: 2 },
      }),
    })
    const { protocol, properties } = suiteOf(machineSuite(model, [property as never]))
    return compare(protocol, ...properties)
  }
  const lowest = (keys: number[]): number => Math.min(...keys)
  const isSorted = ({ stamps }: Variables): boolean => stamps.keySeq().join() !== '2,1'

  test('takes an action that only searches disable', () => {
    const property = always<Variables>('one wins', ({ winner }) => winner === 1)
    expect(compareMachine(lowest, property)).toEqual(CLEAN)
    expect(compareMachine((keys) => keys[0]!, property).reasons).toEqual([
      'violated when the model is run directly, because Pick depends on the iteration order of stamps (line)',
    ])
  })

  test('has its liveness judged where a divergent run ends', () => {
    const property = eventuallyAlways<Variables>('one wins', ({ winner }) => winner === 1)
    expect(compareMachine(lowest, property)).toEqual(CLEAN)
    expect(compareMachine((keys) => keys[0]!, property).reasons).toEqual([expect.stringContaining('violated when')])
  })

  test.for([always('always', isSorted), everyStep<Variables>('step', (_, after) => isSorted(after))])(
    'has its properties compared: $name',
    (property) => expect(compareMachine(lowest, property)).toEqual(misjudged('the iteration order of stamps')),
  )
})

test('the fields that a variant adds exist from the initial state on', () => {
  const { variant } = vocabularyOf(twoPhaseCommit, { state: { participant: { prepares: 0 } } })
  const counting = variant(twoPhaseCommit, 'counting', (original) => ({
    participant: {
      receive: {
        prepare: (state, message, context) =>
          original.participant.receive.prepare(state.set('prepares', state.prepares + 1), message, context),
      },
    },
  }))
  expect(compare(counting as unknown as AnyProtocol)).toEqual(CLEAN)
})
