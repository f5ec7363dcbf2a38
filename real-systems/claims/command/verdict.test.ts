import { expect, test } from 'vitest'
import {
  type Claim,
  type ClaimEvidence,
  holds,
  limits,
  refutes,
  repairs,
  supports,
  violated,
} from '../statements/claim.js'
import { type ClaimVerdict, chaptersOf, type EvidenceOutcome, type JudgedClaim, judgeClaim } from './verdict.js'

const pro = supports('usually', holds('store', 'safe'))
const contra = refutes('as stated', violated('store', 'safe'))
const exception = limits('after a crash', violated('store', 'safe'))
const remedy = repairs('with fencing', holds('store', 'safe'))

const judge = (evidence: ClaimEvidence[], results: string, more: Partial<Claim> = {}): JudgedClaim =>
  judgeClaim(
    { id: 'x', topic: 'cap', says: 'It is safe.', origin: { kind: 'folklore' }, systems: [], evidence, ...more },
    results.split(' ').map((result) => ({ result: result as EvidenceOutcome['result'], property: 'safe', basis: '' })),
  )

test.each<[ClaimVerdict, boolean | null, string, ClaimEvidence[]]>([
  ['holds', true, 'holds', [pro]],
  ['conditional', true, 'holds violated', [pro, exception]],
  ['refuted', true, 'holds violated violated', [pro, exception, contra]],
  ['undecided', true, '', []],
  ['refuted', false, 'violated', [pro]],
  ['holds', false, 'holds', [contra]],
  ['holds', false, 'holds holds', [pro, exception]],
  ['holds', false, 'holds violated', [pro, remedy]],
  ['undecided', null, 'holds unknown', [pro, exception]],
  ['refuted', null, 'unknown violated', [pro, contra]],
  ['holds', null, 'holds unknown', [pro, remedy]],
])('%s, as expected: %s, from the results "%s"', (verdict, asExpected, results, evidence) => {
  expect(judge(evidence, results)).toMatchObject({ verdict, asExpected })
})

test('a claim that is modelled in part can be refuted, but cannot hold', () => {
  const open = 'No model of the rest.'
  expect(judge([pro], 'holds', { open }).verdict).toBe('partial')
  expect(judge([contra], 'violated', { open }).verdict).toBe('refuted')
})

test('popular claims come first if they turn out wrong, and undecided ones last', () => {
  const all = [
    judge([], '', { id: 'open' }),
    judge([pro], 'holds', { id: 'right', isPopular: true }),
    judge([contra], 'violated', { id: 'obscure' }),
    judge([contra], 'violated', { id: 'myth', isPopular: true }),
  ]
  expect(chaptersOf(all).map(({ claims }) => claims.map(({ claim }) => claim.id))).toEqual([
    ['myth'],
    ['right', 'obscure'],
    ['open'],
  ])
})
