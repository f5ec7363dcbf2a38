import { expect, test } from 'vitest'
import { TestRandom } from '../testing/random.js'
import { someSubsetExplains, type Transfer } from './bank-uncertain.js'

const ACCOUNTS = ['a', 'b', 'c']

const changeBy = (transfers: readonly Transfer[]): number[] =>
  ACCOUNTS.map((account) =>
    transfers.reduce(
      (sum, { from, to, amount }) => sum + amount * (Number(to === account) - Number(from === account)),
      0,
    ),
  )

test('agrees with trying every subset', () => {
  const answers = new Set<boolean | undefined>()
  for (let seed = 0; seed < 500; seed += 1) {
    const rng = new TestRandom(`bank ${seed}`)
    const draw = (): Transfer => ({
      from: ACCOUNTS[rng.below(3)]!,
      to: ACCOUNTS[rng.below(3)]!,
      amount: rng.below(5),
    })
    const transfers = Array.from({ length: rng.below(8) }, draw)
    const change = changeBy([draw(), draw()])
    const subsets = Array.from({ length: 2 ** transfers.length }, (_, bits) =>
      transfers.filter((_, i) => bits & (1 << i)),
    )
    const answer = someSubsetExplains(transfers, new Map(ACCOUNTS.map((account, i) => [account, change[i]!])))
    expect(answer, `seed ${seed}`).toBe(subsets.some((subset) => changeBy(subset).join() === change.join()))
    answers.add(answer)
  }
  expect(answers).toEqual(new Set([true, false]))
})
