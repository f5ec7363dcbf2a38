import fc from 'fast-check'
import { expect, test } from 'vitest'
import { ModelError } from '../../../kernel/index.js'
import { tries } from '../../../test/thorough.js'
import { errorFact, Ledger, type LedgerFact, runPhases } from './index.js'

const property = fc.constantFrom('p', 'q')
const text = fc.constantFrom('a', 'b')
const gap = fc.record({ cause: fc.constantFrom('vacuous', 'limit', 'undecided'), reason: text })
const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 2 })
const fact = (type: string, fields: object) => fc.record({ type: fc.constant(type), property, ...fields })
const origin = fc.record({ run: fc.nat(3) })

const work = fc.oneof(
  fact('sampled', { runs: fc.nat(3), gap: maybe(gap) }),
  fact('searched', { limit: fc.nat(3), end: fc.constantFrom('complete', 'states', 'stop'), gap: maybe(gap) }),
)
const finding = fc.oneof(
  fact('witness', {
    source: fc.constantFrom('saved', 'run', 'guided', 'shard'),
    verdict: fc.constant('invalid'),
    origin,
  }),
  fact('stall', {
    source: fc.constantFrom('run', 'search'),
    origin,
    gap: fc.constant({ cause: 'no-progress', reason: 'c' }),
  }),
  fact('undecided', { gap: fc.record({ cause: fc.constant('undecided'), reason: text }) }),
  fact('unexercised', { gap }),
  fact('stop', { by: fc.constant('limit'), reason: text }),
  fc.record({ type: fc.constant('stop'), by: fc.constantFrom('bail', 'assertion'), reason: text }),
  text.map((message) => errorFact(new ModelError('a handler', message))),
)
const facts = fc.array(fc.oneof({ arbitrary: work, weight: 4 }, { arbitrary: finding, weight: 1 }), {
  maxLength: 10,
}) as fc.Arbitrary<LedgerFact[]>
const kind = fc.constantFrom('always' as const, 'finally' as const, 'eventually' as const)
const RUNS = { numRuns: tries(1_000, 50_000), seed: 1 }

const verdictAfter = (given: readonly LedgerFact[], kind: 'always' | 'finally' | 'eventually') =>
  new Ledger().add(...given).verdict({ name: 'p', kind }, 'holds')

test('a verdict depends on neither the order nor the repetition of the facts', () => {
  const reordered = facts.chain((given) =>
    fc
      .subarray(given)
      .chain((again) => fc.shuffledSubarray([...given, ...again], { minLength: given.length + again.length }))
      .map((other) => [given, other] as const),
  )
  fc.assert(
    fc.property(reordered, kind, ([given, other], kind) => {
      expect(verdictAfter(other, kind)).toEqual(verdictAfter(given, kind))
    }),
    RUNS,
  )
})

test('a property is violated exactly if it has a witness, and passes only if work tested it and nothing speaks against it', () => {
  const seen = new Set<string>()
  fc.assert(
    fc.property(facts, kind, (given, kind) => {
      const own = given.filter((each) => (each.property ?? 'p') === 'p')
      const has = (type: string) => own.some((each) => each.type === type)
      const { verdict } = verdictAfter(given, kind)
      seen.add(verdict)
      expect(verdict === 'invalid').toBe(has('witness'))
      if (verdict !== 'valid') return
      expect(['undecided', 'unexercised', 'stop', 'error'].filter(has)).toEqual([])
      const testedBy = (type: 'searched' | 'sampled') =>
        own.some((each) => each.type === type && each.gap === undefined)
      const searches = own.filter((each) => each.type === 'searched')
      // Liveness is left to the runs only while a search has begun, and none is complete.
      const isLeftToRuns = searches.length > 0 && searches.every(({ end }) => end !== 'complete')
      expect(
        kind === 'eventually' ? testedBy('searched') || (isLeftToRuns && testedBy('sampled')) : testedBy('sampled'),
      ).toBe(true)
      // Only a complete search for cycles refutes a stall.
      if (has('stall'))
        expect(kind === 'eventually' && own.some((each) => each.type === 'searched' && each.end === 'complete')).toBe(
          true,
        )
    }),
    RUNS,
  )
  expect([...seen].sort()).toEqual(['invalid', 'unknown', 'valid'])
})

test('a complete search in which a property is vacuous withdraws the pass of the runs', () => {
  const sampled: LedgerFact = { type: 'sampled', property: 'p', runs: 10 }
  const gap = { cause: 'vacuous', reason: 'a' } as const
  const searched = (end: 'states' | 'complete'): LedgerFact => ({ type: 'searched', property: 'p', limit: 9, end, gap })
  expect(verdictAfter([sampled, searched('states')], 'always').verdict).toBe('valid')
  expect(verdictAfter([sampled, searched('complete')], 'always').cause).toBe('vacuous')
})

test('after an error, the driver keeps the findings and runs only the mandatory phases', async () => {
  const ledger = new Ledger()
  const ran: string[] = []
  const failing = async () => {
    ledger.add({ type: 'witness', property: 'p', source: 'run', verdict: 'invalid', origin: { run: 0 } })
    throw new Error('oops')
  }
  const phases = [{ run: failing }, { run: async () => void ran.push('search') }]
  await runPhases([...phases, { isMandatory: true, run: async () => void ran.push('report') }], { ledger })
  expect(ran).toEqual(['report'])
  expect(['p', 'q'].map((name) => ledger.verdict({ name, kind: 'always' }, 'holds'))).toMatchObject([
    { verdict: 'invalid' },
    { verdict: 'unknown', reason: 'stopped by an error: oops' },
  ])
})
