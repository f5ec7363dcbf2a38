/** A transaction with an unknown outcome has committed or aborted, so a level holds exactly if it does in one of those cases. */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { checkHistory } from './check.js'
import { explainIsolation } from './explanation/index.js'
import { parseTransactions } from './reference/notation.js'

type Step = readonly [type: string, key: number, value: number | readonly number[] | null]

/** Concurrent transactions on two keys, whose reads return any written values. The first only writes, since it gets no answer. */
const transactions = (write: 'append' | 'w'): fc.Arbitrary<Step[][]> => {
  const step = fc.record({ isWrite: fc.boolean(), key: fc.nat(1) })
  const shapes = fc.array(fc.array(step, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 })
  return shapes.chain((shape) => {
    const drafts = shape.map((steps, t) =>
      steps.map(({ isWrite, key }, i) => ({ key, value: isWrite || t === 0 ? 3 * t + i + 1 : undefined })),
    )
    const resultOf = (key: number): fc.Arbitrary<Step[2]> => {
      const written = drafts.flat().flatMap((each) => (each.key === key ? (each.value ?? []) : []))
      return write === 'w' ? fc.constantFrom(null, ...written) : fc.shuffledSubarray(written)
    }
    const stepOf = ({ key, value }: (typeof drafts)[number][number]): fc.Arbitrary<Step> =>
      value === undefined ? resultOf(key).map((result) => ['r', key, result]) : fc.constant([write, key, value])
    return fc.tuple(...drafts.map((steps) => fc.tuple(...steps.map(stepOf))))
  })
}

/** The first transaction ends last, with this type. */
function historyOf(all: readonly Step[][], type: 'info' | 'ok' | 'fail') {
  const request = (steps: readonly Step[]) => steps.map((step) => (step[0] === 'r' ? ['r', step[1], null] : step))
  const ends = all.map((value, process) => ({ process, type: process === 0 ? type : 'ok', f: 'txn', value }))
  const starts = all.map((steps, process) => ({ process, type: 'invoke', f: 'txn', value: request(steps) }))
  return [...starts, ...ends.slice(1), ends[0]] as never
}

describe.each(['adya', 'biswas-enea'] as const)('by the definitions of %s', (definition) => {
  test.each(['append', 'w'] as const)('the law holds at every level, with the step %s', async (write) => {
    const law = fc.property(transactions(write), (all) => {
      const [unknown, committed, aborted] = (['info', 'ok', 'fail'] as const).map((type) =>
        checkHistory(historyOf(all, type), 'all', { definition }).levels.map(({ verdict }) => verdict),
      )
      expect(unknown).toEqual(committed!.map((verdict, i) => (verdict === 'valid' ? verdict : aborted![i])))
    })
    await fc.assert(law, { seed: 1, numRuns: 200 })
  })
})

describe('read uncommitted', () => {
  const judge = (text: string) => checkHistory(parseTransactions(text.replaceAll('; ', '\n')), 'read-uncommitted')

  test.each([
    ['two committed appends in one place', 's0: a x 1; s1: a x 2; s2: r x [1]; s3: r x [2]', 'invalid'],
    ['a fork at an aborted append', 's0: a x 1; s1 aborted: a x 2; s2: r x [1]; s3: r x [2]', 'valid'],
    ['a fork at an append that timed out', 's0: a x 1; s1 unknown: a x 2; s2: r x [1]; s3: r x [2]', 'valid'],
    [
      'a fork behind an aborted append',
      's0 aborted: a x 1; s1: a x 2; s2: a x 3; s3: r x [1 2]; s4: r x [3]',
      'invalid',
    ],
    ['a cycle through a writer that timed out', 's0 unknown: a x 1, a x 2; s1: a x 3; s2: r x [1 3]', 'valid'],
    ['that cycle if the writer committed', 's0: a x 1, a x 2; s1: a x 3; s2: r x [1 3]', 'invalid'],
    [
      'a cycle beside a fork at an aborted append',
      's0: a x 1, a y 1; s1: a x 2, a y 2; s2 aborted: a x 3; s3: r x [1 2], r y [2 1]; s4: r x [3]',
      'invalid',
    ],
  ])('judges %s', (_, text, verdict) => {
    expect(judge(text).verdict).toBe(verdict)
  })

  test('says so if its proof leaves elements out of the lists', () => {
    const found = judge('s0 aborted: a x 1; s1: a x 2; s2: a x 3; s3: r x [1 2]; s4: r x [3]')
    expect(String(found.verdict === 'invalid' && explainIsolation(found.evidence!))).toContain('without the elements')
  })

  test('is not named as the level that a cycle through a writer that timed out refutes', () => {
    const { anomalies } = checkHistory(parseTransactions('s0 unknown: a x 1, a x 2\ns1: a x 3\ns2: r x [1 3]'), 'all')
    expect(anomalies.find(({ name }) => name === 'G0')!.refutes).toBe('read-committed')
  })
})
