import { expect, test } from 'vitest'
import { findLostWitness } from './lost-witness.js'
import type { TrialProperty, TrialResult } from './trial.js'

const trial = (property: Partial<TrialProperty>, runs = 10_000, truncatedRuns = 0): TrialResult => ({
  properties: [
    { name: 'p', kind: 'sometimes', verdict: 'valid', expected: 'holds', isFinal: true, isProved: false, ...property },
  ],
  budgets: undefined,
  runs,
  truncatedRuns,
  error: undefined,
})
const unreached = { verdict: 'unknown', cause: 'limit' } as const
const vacuous = { kind: 'always', verdict: 'unknown', cause: 'vacuous' } as const
const unrefuted = { kind: 'always', expected: 'refuted' } as const

test.each([
  ['a complete search', trial({ ...unreached, isProved: true }), trial({}), 'is no longer reached'],
  ['20 times the runs', trial(unreached), trial({ run: 499 }), 'is no longer reached in 10,000 runs'],
  ['a vacuous pass', trial(vacuous), trial({ kind: 'always' }, 400), 'becomes vacuous in 10,000 runs'],
  [
    'a missing violation',
    trial(unrefuted),
    trial({ ...unrefuted, verdict: 'invalid', run: 3 }),
    'is no longer violated in 10,000 runs',
  ],
])('a witness is lost after %s', (_, mutant, original, reason) => {
  expect(findLostWitness(mutant, [original])).toEqual({ property: 'p', reason })
})

test.each([
  ['only a search found it in the original', trial(unreached), trial({})],
  ['it is rare in the original', trial(unreached), trial({ run: 500 })],
  ['the runs hit the depth limit', trial(unreached, 10_000, 10_000), trial({ run: 0 })],
  ['the trial was shorter than a default check', trial({ ...unreached, isFinal: false }), trial({ run: 0 })],
  ['liveness hit the state limit', trial({ ...unreached, kind: 'eventually' }), trial({ kind: 'eventually' }, 1)],
  ['a checker gave up', trial({ ...vacuous, cause: 'undecided', isProved: true }), trial({ kind: 'always' }, 1)],
  ['only a search refuted it in the original', trial(unrefuted), trial({ ...unrefuted, verdict: 'invalid' })],
])('no witness is lost if %s', (_, mutant, original) => {
  expect(findLostWitness(mutant, [original])).toBeUndefined()
})
