/** No promise or lemma rests on how ties between leaders are broken, and no tie excuses a write that is lost without one. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { multiLeader, type Revision, variant } from '../../../models/multi-leader/index.js'
import { suite } from '../../index.js'
import { multiLeaderSuite } from './suite.js'

type Order = (a: Revision, b: Revision) => boolean
const TIE_DEPENDENT = ['causal', 'sequential', 'a write prevails over what its client had read']

const orderedBy = (isLater: Order) =>
  suite(variant(multiLeader, 'reordered', { rules: { isLater } }), multiLeaderSuite.properties as never)
const breakingTies = (wins: Order) =>
  orderedBy((a, b) => (a.clock !== b.clock ? a.clock > b.clock : a.by === b.by ? a.number > b.number : wins(a, b)))
const QUICK = { quick: true, workers: 1 } as const

test.each(TIE_DEPENDENT)(
  'the base itself keeps "%s", which its suite does not promise for variants',
  async (property) => {
    const proof = await exhaust(multiLeaderSuite, { config: 'last-write-wins', property, workers: 1 })
    expect(proof).toMatchObject({ verdict: 'valid', complete: true })
  },
)

test.each(['last-write-wins', 'last-write-wins-skewed'])('the mirror image of the base passes %s', async (config) => {
  const mirrored = breakingTies((a, b) => a.by < b.by)
  const { asExpected, targets } = await check(mirrored, { ...QUICK, config })
  expect(asExpected).toBe(true)
  expect(targets[0]!.properties.find(({ name }) => name === 'causal')!.inherited).toMatchObject({
    status: 'applies',
    permutation: { leader1: 'leader2', leader2: 'leader1' },
  })
})

test.each([
  'a leader drops a write only for one that supersedes it',
  'the timestamp of a key on a leader never decreases',
])('a tie-break by the number of a write keeps the lemma "%s"', async (property) => {
  const byNumber = breakingTies((a, b) => (a.number === b.number ? a.by > b.by : a.number > b.number))
  const { verdict } = await check(byNumber, { ...QUICK, config: 'general-repeated-values', property })
  expect(verdict).toBe('valid')
})

// A search of the permuted base would find a write that is lost in a tie, and excuse this one.
test.each(['last-write-wins', 'last-write-wins-skewed'])('an older timestamp that wins fails %s', async (config) => {
  const olderWins = orderedBy((a, b) =>
    a.clock !== b.clock ? a.clock < b.clock : a.by === b.by ? a.number > b.number : a.by > b.by,
  )
  const { targets } = await check(olderWins, { ...QUICK, config, property: 'causal' })
  expect(targets[0]!.properties[0]!.inherited?.status).toBe('lapsed')
})
