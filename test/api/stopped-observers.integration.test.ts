/** An observer that cannot read a changed design affects only the properties that read it. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check } from '../../api/check.js'
import { exhaust } from '../../api/exhaust.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import {
  always,
  eventually,
  eventuallyAlways,
  everyStep,
  finallyHolds,
  leadsTo,
  type Property,
  type Suite,
  sometimes,
  suite,
} from '../../properties/kinds/index.js'

const { role, next, complete, protocol, variant } = vocabulary<{ role: 'server'; operation: { f: 'add' } }>()
const Server = Record({ total: 0, note: 'kept' as string | null })
type Server = ReturnType<typeof Server>

const counterWith = (measure: (state: Server) => number) =>
  protocol({
    name: 'counter',
    roles: {
      server: role({
        init: () => Server(),
        invoke: { add: (state, { id }) => next(state.set('total', state.total + 1), complete(id)) },
      }),
    },
    configs: { default: {} },
    cluster: () => ({ server: 1 }),
    workload: () => [[{ f: 'add' }, { f: 'add' }, { f: 'add' }]],
    observers: {
      width: { init: () => 0, observe: (_: number, { after }) => measure(after) },
      highest: { init: () => 0, observe: (highest: number, { after }) => Math.max(highest, after.total) },
    },
  })
const counter = counterWith(({ note }) => note!.length)
type View = ViewOf<typeof counter>

const withoutNote = (amount: number, base = counter) =>
  variant(base, 'without-note', {
    server: {
      invoke: { add: (state, { id }) => next(state.merge({ total: state.total + amount, note: null }), complete(id)) },
    },
  })

const isNarrow = ({ observers }: View): boolean => observers.width < 9
const isMeasured = ({ observers }: View): boolean => observers.width > 0
const lemmas = [
  always<View>('always narrow', isNarrow, { lemma: true }),
  finallyHolds<View>('finally narrow', isNarrow, { lemma: true }),
  everyStep<View>('never narrower', (before, after) => before.observers.width <= after.observers.width, {
    lemma: true,
  }),
  sometimes<View>('measured', isMeasured, { lemma: true }),
  eventually<View>('eventually measured', isMeasured, { lemma: true }),
  eventuallyAlways<View>('stays measured', isMeasured, { lemma: true }),
  leadsTo<View>('empty, then measured', ({ nodes }) => nodes.server[0]!.total === 0, isMeasured, { lemma: true }),
  leadsTo<View>(
    'measured, then noted',
    isMeasured,
    ({ nodes }) => nodes.server[0]!.total === 3 && nodes.server[0]!.note !== null,
    { lemma: true },
  ),
]
const contract = [
  always<View>('at most 4', ({ observers }) => observers.highest <= 4),
  finallyHolds<View>('at least 3', ({ nodes }) => nodes.server[0]!.total >= 3),
]
const properties: Property<View>[] = [...lemmas, ...contract]
const waived = Object.fromEntries(lemmas.map(({ name }) => [name, 'there is no note']))

describe.each([
  ['check', (given: Suite) => check(given, { runs: 20, guided: 0 })],
  ['exhaust', (given: Suite) => exhaust(given)],
])('%s', (_, run) => {
  test('proves the contract, and blames the lemmas that read the observer', async () => {
    const result = await run(suite(withoutNote(1), properties))
    expect(result.onlyLemmas).toMatchObject({
      contract: { proved: 2, passed: 0, unknown: 0 },
      waivers: [{ lemmas: Object.keys(waived) }],
    })
    expect(JSON.stringify(result)).toContain('the observer width has failed')
  })

  test('passes the original, whose observer works', async () => {
    const result = await run(suite(counter, properties))
    expect(result.verdict).toBe('valid')
  })

  test('is an error if a liveness property of the contract reads the observer', async () => {
    const given = suite(withoutNote(1), [...properties, eventually<View>('live', isMeasured)], { waived })
    await expect(run(given)).rejects.toThrow("'live' needs this observer")
  })

  test('passes with the waiver, and says that the observer stopped', async () => {
    const result = await run(suite(withoutNote(1), properties, { waived }))
    expect(result.verdict).toBe('valid')
    expect(JSON.stringify(result)).toContain('stopped-observer')
  })

  test('finds a bug after the failure, through another observer', async () => {
    const { verdict, onlyLemmas } = await run(suite(withoutNote(2), properties, { waived }))
    expect({ verdict, onlyLemmas }).toEqual({ verdict: 'invalid', onlyLemmas: undefined })
  })

  test.each<[string, (state: Server) => number]>([
    ['reads a missing field', (state) => (state as unknown as { totl: number }).totl],
    ['returns no value', () => new Date(0) as never],
  ])('goes on in an edited model whose observer %s', async (_, measure) => {
    expect((await run(suite(counterWith(measure), properties))).onlyLemmas?.contract.proved).toBe(2)
    await expect(run(suite(counterWith(measure), contract))).rejects.toThrow('observers.width.observe')
  })

  test('is an error if the contract reads the observer, even inside a try', async () => {
    const lenient = always<View>('lenient', (view) => {
      try {
        return isNarrow(view)
      } catch {
        return true
      }
    })
    await expect(run(suite(withoutNote(1), [...properties, lenient], { waived }))).rejects.toThrow(
      /observers\.width\.observe: .*'lenient' needs this observer/s,
    )
  })

  test('is an error if the observer throws on purpose', async () => {
    const asserting = counterWith(({ note }) => {
      if (note === null) throw new Error('the note is lost')
      return note.length
    })
    await expect(run(suite(withoutNote(1, asserting), properties, { waived }))).rejects.toThrow('the note is lost')
  })
})
