/** Compares the checker with the definitions on random histories, half of them valid at each level. */
import { expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { checkHistory } from './check.js'
import { decideLevel } from './judge.js'
import { ruleOf } from './levels/levels.js'
import { observe } from './observations/observe.js'
import { type Comparison, compareWithReference } from './reference/compare.js'

/** For each level and definition. */
const HISTORIES = Number(process.env.FAULTLINE_ISOLATION_RUNS ?? tries(100, 10_000))
const seed = process.env.FAULTLINE_ISOLATION_SEED ?? 'whole'

type Decide = Comparison['decide']

function agrees(histories: number, decide: Decide): void {
  const judged = compareWithReference({ seed, histories, decide })
  expect(judged).toHaveLength(26)
  for (const { held, failed, unknown } of judged)
    expect([held, failed, unknown]).toEqual([histories / 2, histories / 2, 0])
}

test(`verdicts agree with the definitions, on ${HISTORIES} histories for each level and definition`, () => {
  agrees(HISTORIES, (history, level, definition) => {
    const { verdict } = decideLevel(observe(history), ruleOf(level, definition), {})
    return verdict === 'unknown' ? 'unknown' : verdict === 'valid'
  })
})

test('verdicts with explanations agree too, and every invalid one has evidence', () => {
  agrees(60, (history, level, definition) => {
    const result = checkHistory(history, level, { definition })
    if (result.verdict === 'invalid')
      expect(result.evidence?.contradiction ?? result.evidence?.flaw, result.reason).toBeDefined()
    return result.verdict === 'unknown' ? 'unknown' : result.verdict === 'valid'
  })
})
