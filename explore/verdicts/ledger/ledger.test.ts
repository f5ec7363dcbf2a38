import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ModelError } from '../../../kernel/index.js'
import { tries } from '../../../test/harness/thorough.js'
import type { Gap } from './facts.js'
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
const KINDS = ['always', 'finally', 'eventually'] as const
type Kind = (typeof KINDS)[number]
const kind = fc.constantFrom(...KINDS)
const RUNS = { numRuns: tries(1_000, 50_000), seed: 1 }

const verdictAfter = (given: readonly LedgerFact[], kind: Kind) =>
  new Ledger().add(...given).verdict({ name: 'p', kind }, 'holds')

test('a verdict depends on neither the order nor the repetition of the facts', async () => {
  const reordered = facts.chain((given) =>
    fc
      .subarray(given)
      .chain((again) => fc.shuffledSubarray([...given, ...again], { minLength: given.length + again.length }))
      .map((other) => [given, other] as const),
  )
  await fc.assert(
    fc.property(reordered, kind, ([given, other], kind) => {
      expect(verdictAfter(other, kind)).toEqual(verdictAfter(given, kind))
    }),
    RUNS,
  )
})

/** A property is violated exactly if it has a witness, and passes only if work tested it and nothing speaks against it. */
function isJustified(verdict: string, given: readonly LedgerFact[], kind: Kind): boolean {
  const own = given.filter((each) => (each.property ?? 'p') === 'p')
  const has = (type: LedgerFact['type']) => own.some((each) => each.type === type)
  if ((verdict === 'invalid') !== has('witness')) return false
  if (verdict !== 'valid') return true
  if (has('undecided') || has('unexercised') || has('stop') || has('error')) return false
  const testedBy = (type: 'searched' | 'sampled') => own.some((each) => each.type === type && each.gap === undefined)
  const searches = own.filter((each) => each.type === 'searched')
  const isSearchComplete = searches.some(({ end }) => end === 'complete')
  // Only a complete search for cycles refutes a stall.
  if (has('stall') && !(kind === 'eventually' && isSearchComplete)) return false
  if (kind !== 'eventually') return testedBy('sampled')
  // Liveness is left to the runs only while a search has begun, and none is complete.
  return testedBy('searched') || (searches.length > 0 && !isSearchComplete && testedBy('sampled'))
}

/** Every combination of at most one fact of each type, apart from witnesses and errors. The ledger keeps no more than that. */
function combinationsOfFacts(): readonly (readonly LedgerFact[])[] {
  const property = 'p'
  const gapOf = (cause: Gap['cause']): Gap => ({ cause, reason: 'a' })
  const gaps = [undefined, gapOf('vacuous'), gapOf('limit'), gapOf('undecided')]
  const factsByType: readonly (readonly LedgerFact[])[] = [
    gaps.map((gap) => ({ type: 'sampled', property, runs: 1, gap })),
    (['complete', 'states', 'stop'] as const).flatMap((end) =>
      gaps.map((gap) => ({ type: 'searched', property, limit: 1, end, gap }) as LedgerFact),
    ),
    [{ type: 'stall', property, source: 'run', origin: {}, gap: gapOf('no-progress') }],
    [{ type: 'undecided', property, gap: gapOf('undecided') }],
    [{ type: 'unexercised', property, gap: gapOf('vacuous') }],
    (['limit', 'bail', 'assertion'] as const).map((by) => ({ type: 'stop', by, reason: 'a' })),
  ]
  return factsByType.reduce<readonly (readonly LedgerFact[])[]>(
    (combinations, choices) => combinations.flatMap((some) => [some, ...choices.map((fact) => [...some, fact])]),
    [[]],
  )
}

const WITNESS: LedgerFact = { type: 'witness', property: 'p', source: 'run', verdict: 'invalid', origin: { run: 0 } }

test.each<[string, LedgerFact[], string[]]>([
  ['alone', [], ['unknown', 'valid']],
  ['with an error', [errorFact(new ModelError('a handler', 'a'))], ['unknown']],
  ['with a witness', [WITNESS], ['invalid']],
])('every combination of facts justifies its verdict: %s', (_, added, verdicts) => {
  const rows = combinationsOfFacts().flatMap((combination) => {
    const given = [...combination, ...added]
    return KINDS.map((kind) => ({ given, kind, verdict: verdictAfter(given, kind).verdict }))
  })
  expect(rows).toHaveLength(6_240)
  expect(rows.find(({ verdict, given, kind }) => !isJustified(verdict, given, kind))).toBeUndefined()
  expect([...new Set(rows.map(({ verdict }) => verdict))].sort()).toEqual(verdicts)
})

test('several facts of one type, and facts about another property, justify the verdict too', async () => {
  await fc.assert(
    fc.property(facts, kind, (given, kind) => isJustified(verdictAfter(given, kind).verdict, given, kind)),
    RUNS,
  )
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
