/** Compares searches that resume from a checkpoint with an uninterrupted one. */
import { List } from 'immutable'
import { expect, test } from 'vitest'
import { anyValue, oneOf, range, variables } from '../../../kernel/machine/index.js'
import { catalogue } from '../../../properties/index.js'
import { machineSuite } from '../../../properties/kinds/index.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { copyCheckpoint } from '../../../test/searches/checkpoints.js'
import { resultOf, smallSearches } from '../../../test/searches/declared.js'
import { exhaustMachine } from '../../../test/searches/machines.js'
import { releaseAfterTest, runAndRelease } from '../../../test/searches/release.js'
import { ModelMismatch } from '../../engine/query-log.js'
import { declaredSearch } from '../declared.js'
import type { Checkpoint } from './breadth-first.js'

splitCases(smallSearches, oneIn(40), (cases) => {
  test.each(cases)('$name', ({ search }) => {
    const checkpoints: Checkpoint[] = []
    let offers = 0
    const offer = (take: () => Checkpoint) => {
      if (offers++ % 7 === 3) checkpoints.push(copyCheckpoint(take()))
    }
    const undisturbed = releaseAfterTest(search({ checkpoints: { offer } }))
    undisturbed.run()
    const expected = resultOf(undisturbed)
    expect(checkpoints.length).toBeGreaterThan(0)
    for (const checkpoint of checkpoints.slice(-3)) {
      const later = releaseAfterTest(search({ checkpoints: { last: checkpoint, offer: () => {} } }))
      later.run()
      expect(resultOf(later)).toEqual(expected)
      expect(later.report().resumed).toEqual({
        states: checkpoint.progress.judged,
        levels: checkpoint.progress.levels.length - 1,
      })
    }
  })
})

test('a checkpoint of a different model is rejected', () => {
  const suite = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')!
  const [exhaustive] = suite.exhaustive
  let last: Checkpoint | undefined
  let offers = 0
  const offer = (take: () => Checkpoint) => {
    if (offers++ === 20) last = copyCheckpoint(take())
  }
  runAndRelease(declaredSearch(suite, null, exhaustive!, { checkpoints: { offer } }))
  const other = declaredSearch(suite, suite.variants[0]!, exhaustive!, { checkpoints: { last, offer } })
  expect(() => other.run()).toThrow(ModelMismatch)
})

/** Symmetric clients queue up, so canonicalisation creates values that no action returns. */
function queueing(round: number) {
  const clients = ['a', 'b', 'c', 'd']
  const { machine, forSome } = variables(() => ({ queue: anyValue<List<string>>(), round: oneOf(...range(0, 1)) }))
  const join = forSome(
    clients,
    (client) =>
      ({ queue }) =>
        !queue.includes(client) && { queue: queue.push(client) },
  )
  const queueing = machine({
    name: 'queueing',
    configs: { only: {} },
    symmetric: () => [clients],
    init: () => ({ queue: List<string>(), round }),
    actions: () => ({ Join: join, Leave: ({ queue }) => ({ queue: queue.shift() }) }),
  })
  return machineSuite(queueing, [])
}

function checkpointsOfQueueing(symmetry: boolean) {
  const taken: Checkpoint[] = []
  const offer = (take: () => Checkpoint) => void taken.push(copyCheckpoint(take()))
  return { taken, report: exhaustMachine(queueing(0), { reductions: { symmetry }, checkpoints: { offer } }).report }
}

test('a machine with symmetry and an open domain resumes from every checkpoint', () => {
  const { taken, report } = checkpointsOfQueueing(true)
  expect(taken.length).toBeGreaterThan(5)
  for (const last of taken) {
    const later = exhaustMachine(queueing(0), { reductions: { symmetry: true }, checkpoints: { last, offer() {} } })
    expect(later.report).toMatchObject({ end: 'complete', distinct: 5, generated: report.generated })
  }
})

test('a checkpoint is rejected if only the initial state has changed', () => {
  const last = checkpointsOfQueueing(false).taken.at(-1)
  expect(() => exhaustMachine(queueing(1), { checkpoints: { last, offer() {} } })).toThrow('its initial states differ')
})
