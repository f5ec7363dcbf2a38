/** No promise or lemma rests on how ties between leaders are broken, and no tie excuses a write that is lost without one. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { multiLeader, type Revision, variant } from '../../../models/multi-leader/index.js'
import { suite } from '../../kinds/index.js'
import { multiLeaderSuite } from './suite.js'

type Order = (a: Revision, b: Revision) => boolean
const TIE_DEPENDENT = ['causal', 'sequential', 'a write prevails over what its client had read']

const orderedBy = (isLater: Order) =>
  suite(variant(multiLeader, 'reordered', { rules: { isLater } }), multiLeaderSuite.properties as never)
const breakingTies = (wins: Order) =>
  orderedBy((a, b) => (a.clock !== b.clock ? a.clock > b.clock : a.by === b.by ? a.number > b.number : wins(a, b)))
const EFFORT = { quick: true, runs: 50, guided: 0, workers: 1 } as const

test.each(TIE_DEPENDENT)(
  'the base itself keeps "%s", which its suite does not promise for variants',
  async (property) => {
    const proof = await exhaust(multiLeaderSuite, { config: 'last-write-wins', property, workers: 1 })
    expect(proof).toMatchObject({ verdict: 'valid', complete: true })
  },
)

test.each(['last-write-wins', 'last-write-wins-skewed'])('the mirror image of the base passes %s', async (config) => {
  const mirrored = breakingTies((a, b) => a.by < b.by)
  const { asExpected, targets } = await check(mirrored, { ...EFFORT, config })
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
  const write = (value: number, at: string) => ({ f: 'write', key: 'x', value, at })
  const config = JSON.stringify({ clients: [[write(1, 'leader1'), write(2, 'leader1')], [write(3, 'leader2')]] })
  expect(await exhaust(byNumber, { config, property, workers: 1 })).toMatchObject({ verdict: 'valid', complete: true })
})

// A search of the permuted base would find a write that is lost in a tie, and excuse this one.
test.each(['last-write-wins', 'last-write-wins-skewed'])('an older timestamp that wins fails %s', async (config) => {
  const olderWins = orderedBy((a, b) =>
    a.clock !== b.clock ? a.clock < b.clock : a.by === b.by ? a.number > b.number : a.by > b.by,
  )
  const { targets } = await check(olderWins, { ...EFFORT, config, property: 'causal' })
  expect(targets[0]!.properties[0]!.inherited?.status).toBe('lapsed')
})
