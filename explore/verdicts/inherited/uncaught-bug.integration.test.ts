import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { always } from '../../../properties/kinds/index.js'
import { splitCases } from '../../../test/harness/long-cases.js'
import { missesOriginalBug } from './uncaught-bug.js'

const neverStop = () => false
const twoPhaseCommit = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')!

test('a property that cannot fail misses the bug, and one that cannot read the original is not blamed', () => {
  const misses = (holds: (view: never) => boolean) =>
    missesOriginalBug(twoPhaseCommit, 'impatient-participant', always('edited', holds) as never, neverStop)
  expect(misses(() => true)).toBe(true)
  expect(
    misses(({ nodes }: { nodes: { participant: { outcome: string }[] } }) => !nodes.participant[0]!.outcome[0]),
  ).toBe(false)
})

splitCases(
  catalogue.map((suite) => ({ name: suite.protocol.name, suite })),
  ({ suite }) => suite === twoPhaseCommit,
  (cases) =>
    test.each(cases)('no unedited property of $name misses its bug', ({ suite }) => {
      const missed = suite.variants.filter(({ protocol, caughtBy }) =>
        missesOriginalBug(suite, protocol.variant!, suite.properties.find(({ name }) => name === caughtBy)!, neverStop),
      )
      expect(missed.map(({ protocol }) => protocol.variant)).toEqual([])
    }),
)
