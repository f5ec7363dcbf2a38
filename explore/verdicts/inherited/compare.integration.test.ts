import { Record } from 'immutable'
import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { type AnyProtocol, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { type AnyProperty, always, eventually, finallyHolds } from '../../../properties/index.js'
import { Sampler } from '../../random/sample/sampler.js'
import { compareWithBase } from './compare.js'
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

function compare(base: Model, changed: Model, given: unknown, states = 1_000) {
  const property = given as AnyProperty
  const sampler = new Sampler(changed as unknown as AnyProtocol, [])
  const find = violationFinder(sampler.judge, property)
  const run = Array.from({ length: 200 }).findIndex((_, i) => find(sampler.runAt(1, i, 20)))
  const compared = {
    property,
    base: { protocol: base as unknown as AnyProtocol, property },
    found: sampler.runAt(1, run, 20),
    origin: { seed: 1, run },
  }
  const options = { seed: 1, depth: 20, runs: 200, suspects: 16, states, modelFile: null, shouldStop: () => false }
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
  for (let pairs = 0; pairs < 40; ) {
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

test('a search of the base that does not finish decides nothing', () => {
  const counting = modelOf({
    a: (state) => next(state.set('value', state.value - 1), send('sink', { type: 'a' })),
    b: ignore,
  })
  const broken = modelOf({ a: (state) => next(state.set('value', BAD)), b: ignore })
  expect(compare(counting, broken, safe, 50)).toMatchObject({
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
