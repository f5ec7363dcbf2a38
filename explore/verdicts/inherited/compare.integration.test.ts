import { Record } from 'immutable'
import seedrandom from 'seedrandom'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, System, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { type AnyProperty, always, eventually, finallyHolds, history } from '../../../properties/kinds/index.js'
import type { PropertyBase } from '../../../properties/kinds/origin/index.js'
import { type TickingView, ticking, ticksOf } from '../../../test/soundness/ticking.js'
import { Judge } from '../../judging/judge.js'
import { Sampler } from '../../random/sample/sampler.js'
import { BaseModel } from './base-model.js'
import { BaseSearch } from './base-search.js'
import { compareWithBase } from './compare.js'
import { judgeContinuations } from './continuation.js'
import { isViolatedByBase } from './gained.js'
import { violationFinder } from './violations.js'

type Letter = 'a' | 'b'
const { role, next, send, choose, protocol } = vocabulary<{
  role: 'source' | 'sink'
  message: { type: 'a' } | { type: 'b' }
  config: object
}>()
const Sink = Record({ value: 0 })
type Handler = (
  state: ReturnType<typeof Sink>,
) => ReturnType<typeof next<ReturnType<typeof Sink>>> | ReturnType<typeof choose<ReturnType<typeof Sink>>>

const modelOf = (receive: { a: Handler; b: Handler }, faults = {}) =>
  protocol({
    name: 'letters',
    roles: {
      source: role({ init: () => next(Record({})(), send('sink', { type: 'a' }), send('sink', { type: 'b' })) }),
      sink: role({ init: () => Sink(), receive }),
    },
    cluster: () => ({ source: 1, sink: 1 }),
    configs: { plain: {} },
    workload: () => [],
    faults,
  })
type Model = ReturnType<typeof modelOf>
type View = ViewOf<Model>

interface Comparing extends Partial<Omit<PropertyBase, 'protocol'>> {
  readonly states?: number
  readonly shouldStop?: () => boolean
}

function compare(base: Model, changed: Model, given: unknown, comparing: Comparing = {}) {
  const { states = 1_000, shouldStop = () => false, ...ofBase } = comparing
  const property = given as AnyProperty
  const sampler = new Sampler(changed as unknown as AnyProtocol, [])
  const find = violationFinder(sampler.judge, property)
  const run = Array.from({ length: 200 }).findIndex((_, i) => find(sampler.runAt(1, i, 20)))
  const compared = {
    property,
    base: { protocol: base as unknown as AnyProtocol, property, ...ofBase },
    found: sampler.runAt(1, run, 20),
    origin: { seed: 1, run },
  }
  const options = { seed: 1, depth: 20, runs: 200, suspects: 16, states, modelFile: null, shouldStop }
  return compareWithBase(sampler, [compared], options)[0]!
}

type Table = { readonly [letter in Letter]: readonly number[] }
const BAD = 3
const safe = always<View>('safe', ({ nodes }) => nodes.sink[0]!.value !== BAD)

const automaton = ({ a, b }: Table): Model =>
  modelOf(
    {
      a: (state) => next(state.set('value', a[state.value] ?? BAD)),
      b: (state) => next(state.set('value', b[state.value] ?? BAD)),
    },
    { duplication: 1 },
  )

/** The reference: tries every order of the messages. */
const canViolate = (table: Table, letters: readonly Letter[], value = 0): boolean =>
  value === BAD || letters.some((letter, i) => canViolate(table, letters.toSpliced(i, 1), table[letter][value]))

test('an anomaly is new exactly if the base lacks it for some choice of the duplicated message', () => {
  const random = seedrandom.alea('tables')
  const row = (): number[] => [BAD, BAD + 1, BAD + 1].map((limit) => Math.floor(random() * limit))
  const scenarios = ['ab', 'aab', 'abb'].map((letters) => [...letters] as Letter[])
  const statuses = new Set<string>()
  for (let pairs = 0; pairs < 40;) {
    const [base, changed] = [
      { a: row(), b: row() },
      { a: row(), b: row() },
    ]
    if (![base, changed].every((table) => scenarios.some((each) => canViolate(table, each)))) continue
    const isNew = scenarios.some((each) => canViolate(changed, each) && !canViolate(base, each))
    const { status } = compare(automaton(base), automaton(changed), safe)
    expect(status, JSON.stringify({ base, changed })).toBe(isNew ? 'lapsed' : 'applies')
    statuses.add(status)
    pairs++
  }
  expect(statuses.size).toBe(2)
})

const ignore: Handler = (state) => next(state)
const finish: Handler = (state) => next(state.set('value', 1))
const isDone = ({ nodes }: View): boolean => nodes.sink[0]!.value === 1
const PROGRESS = [finallyHolds<View>('done', isDone), eventually<View>('done', isDone)]

const counting = modelOf({
  a: (state) => next(state.set('value', state.value - 1), send('sink', { type: 'a' })),
  b: ignore,
})
const broken = modelOf({ a: (state) => next(state.set('value', BAD)), b: ignore })
const idle = modelOf({ a: ignore, b: ignore })

test('a search of the base that does not finish decides nothing', () => {
  expect(compare(counting, broken, safe, { states: 50 })).toMatchObject({
    status: 'unknown',
    reason: expect.stringContaining('50 states'),
  })
})

test.each(PROGRESS)('$kind: the loss of another message is no excuse', (property) => {
  const base = modelOf({ a: finish, b: ignore }, { loss: 1 })
  expect(compare(base, modelOf({ a: ignore, b: finish }, { loss: 1 }), property).status).toBe('lapsed')
  expect(compare(base, modelOf({ a: finish, b: ignore }, { loss: 1 }), property).status).toBe('applies')
})

test('the loss of a renamed message is compared with the loss of its original', () => {
  const renamed = (receive: { c: Handler; b: Handler }): Model => {
    const sent = ['c', 'b'].map((type) => send('sink', { type } as never))
    const source = role({ init: () => next(Record({})(), ...sent) })
    const sink = role({ init: () => Sink(), receive: receive as never })
    return protocol({ ...modelOf({ a: ignore, b: ignore }, { loss: 1 }).definition, roles: { source, sink } }) as never
  }
  const changed = renamed({ c: finish, b: ignore })
  expect(compare(modelOf({ a: finish, b: ignore }, { loss: 1 }), changed, PROGRESS[0]).status).toBe('applies')
  expect(compare(modelOf({ a: ignore, b: finish }, { loss: 1 }), changed, PROGRESS[0]).status).toBe('lapsed')
})

test.each(PROGRESS)('$kind: an outcome that did not occur is no excuse', (property) => {
  const paying = (paid: number) =>
    modelOf({ a: (state) => choose({ paid: next(state.set('value', paid)), declined: next(state) }), b: ignore })
  const statuses = [paying(1), paying(2), modelOf({ a: ignore, b: ignore })].map(
    (changed) => compare(paying(1), changed, property).status,
  )
  expect(statuses).toEqual(['applies', 'lapsed', 'lapsed'])
})

test.each([
  ['keeps its label', 'other'],
  ['has a joined label', 'paid'],
])('an inner outcome that %s is compared with the same one of the base', (_, sibling) => {
  const paying = (state: ReturnType<typeof Sink>, paid: number, declined: number) =>
    choose({ paid: next(state.set('value', paid)), declined: next(state.set('value', declined)) })
  const base = modelOf({ a: (state) => paying(state, 1, BAD), b: ignore })
  const wrapping = (paid: number, declined: number) =>
    modelOf({ a: (state) => choose({ usual: paying(state, paid, declined), [sibling]: next(state) }), b: ignore })
  expect(compare(base, wrapping(1, BAD), safe).status).toBe('applies')
  expect(compare(base, wrapping(BAD, 1), safe).status).toBe('lapsed')
})

test('a base that retries after a failure does not excuse giving up', () => {
  const trying = (retries: boolean) =>
    modelOf({
      a: (state) =>
        choose({
          works: next(state.set('value', 1)),
          fails: retries ? next(state, send('sink', { type: 'a' })) : next(state),
        }),
      b: ignore,
    })
  expect(compare(trying(true), trying(false), PROGRESS[0]).status).toBe('lapsed')
})

const LIMITS = { states: 50, shouldStop: () => false }
const failing = modelOf({
  a: () => {
    throw new Error('out of order')
  },
  b: ignore,
})

describe('a violation is neither excused nor called new', () => {
  const unknown = (words: string) => ({ status: 'unknown', reason: expect.stringContaining(words) })

  test('if the base fails with an error', () => {
    expect(compare(failing, broken, safe)).toMatchObject(unknown('ended with an error'))
  })

  test('if the base has a state that cannot be judged', () => {
    const property = history('safe', {
      name: 'hard',
      check: () => ({ verdict: 'unknown', reason: 'too hard' }),
    }) as AnyProperty
    expect(compare(idle, broken, safe, { property })).toMatchObject(unknown('left a state undecided: too hard'))
  })

  test('if the comparison is interrupted', () => {
    expect(compare(idle, broken, safe, { shouldStop: () => true })).toMatchObject(unknown('interrupted'))
  })

  test('if the base runs real code', () => {
    const real = { ...broken, definition: { ...broken.definition, runtime: {} } } as Model
    expect(compare(real, broken, safe)).toMatchObject(unknown('runs real code'))
  })

  test('if it is unclear which property of the base corresponds to it', () => {
    const [one, other] = [safe, always('other', () => true)] as [AnyProperty, AnyProperty]
    expect(compare(broken, broken, safe, { candidates: [one, other] })).toMatchObject(
      unknown("'safe' or 'other' was renamed"),
    )
    expect(compare(idle, broken, safe, { candidates: [one] })).toMatchObject(unknown("'safe' was renamed"))
    expect(compare(broken, broken, safe, { candidates: [one] }).status).toBe('applies')
  })

  test('if the base does not finish only because the search withholds one of its outcomes', () => {
    const again = (state: ReturnType<typeof Sink>) => next(state, send('sink', { type: 'a' }))
    const retrying = modelOf({
      a: (state) => choose({ works: next(state.set('value', 1)), fails: again(state) }),
      b: ignore,
    })
    const spinning = modelOf({ a: (state) => choose({ fails: again(state) }), b: ignore })
    expect(compare(retrying, spinning, PROGRESS[0])).toMatchObject(unknown('no proof of a violation'))
  })
})

test('a stall of the base that is not proved does not excuse a run that ends in a violation', () => {
  const [sampler, property] = [new Sampler(idle as unknown as AnyProtocol, []), PROGRESS[0] as AnyProperty]
  const violation = violationFinder(sampler.judge, property)(sampler.runAt(1, 0, 20))!
  const isSharedBy = (base: Model): boolean =>
    new BaseSearch(new BaseModel(base as unknown as AnyProtocol, sampler.system), property, LIMITS).sharesSteps(
      violation,
    )
  expect([violation.type, isSharedBy(idle), isSharedBy(counting)]).toEqual(['finite', true, false])
})

test('a base that is only slow does not excuse a model that never finishes', () => {
  const slow = modelOf({
    a: (state) =>
      state.value === -600 ? finish(state) : next(state.set('value', state.value - 1), send('sink', { type: 'a' })),
    b: ignore,
  })
  const spinning = modelOf({ a: (state) => next(state, send('sink', { type: 'a' })), b: ignore })
  expect(compare(slow, spinning, PROGRESS[0], { states: 5_000 }).status).toBe('lapsed')
  expect(compare(counting, spinning, PROGRESS[0]).status).toBe('applies')
})

test('a stall of the base that is not proved supports no claim of a gained guarantee', () => {
  const changed = new System(idle as unknown as AnyProtocol)
  const lacks = (base: Model): boolean =>
    isViolatedByBase(
      new BaseModel(base as unknown as AnyProtocol, changed),
      changed,
      PROGRESS[0] as AnyProperty,
      LIMITS,
    )
  expect([lacks(idle), lacks(counting)]).toEqual([true, false])
})

describe('the continuations of a replayed run', () => {
  const outcomeOf = (model: object, property: unknown): string => {
    const system = new System(model as AnyProtocol)
    return judgeContinuations(new Judge(system), system.initial, property as AnyProperty).type
  }
  const endsAt = (ticks: number) => finallyHolds<TickingView>('ends', (view) => ticksOf(view) === ticks)

  test('decide a finally if they all end', () => {
    expect([2, 3].map((ticks) => outcomeOf(ticking(2, 2), endsAt(ticks)))).toEqual(['holds', 'violated'])
  })

  test('decide nothing if a bound hides one, although another violates the property', () => {
    const { role, next, send, setTimer, choose, protocol } = vocabulary<{
      role: 'sink'
      message: { type: 'a' }
      timer: 'late'
    }>()
    const sink = role({
      init: () => next(Sink(), send('sink', { type: 'a' })),
      receive: { a: (state) => choose({ drops: next(state), defers: next(state, setTimer('late')) }) },
      timeout: { late: (state) => next(state.set('value', 1)) },
    })
    const deferring = protocol({
      name: 'deferring',
      roles: { sink },
      cluster: () => ({ sink: 1 }),
      configs: { plain: {} },
      workload: () => [],
      bounds: { timeout: 0 },
    })
    expect(outcomeOf(deferring, PROGRESS[0])).toBe('unknown')
  })

  test('decide nothing if they are too many, or if the model or the property throws', () => {
    const throwing = finallyHolds<View>('done', ({ nodes }) => nodes.sink[1]!.value === 1)
    expect(outcomeOf(ticking(6_000, 6_000), endsAt(0))).toBe('unknown')
    expect(outcomeOf(failing, PROGRESS[0])).toBe('unknown')
    expect(outcomeOf(idle, throwing)).toBe('unknown')
  })
})
