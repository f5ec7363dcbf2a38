/** Compares parallel searches with sequential ones: counts, levels, verdicts and traces must be equal. */
import { expect, test } from 'vitest'
import { machineSpecs } from '../../../properties/index.js'
import { createSearchWorkers } from '../../../runner/search/threads.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { resultOf, smallSearches } from '../../../test/searches/declared.js'
import { exhaustMachine } from '../../../test/searches/machines.js'
import { releaseAfterTest } from '../../../test/searches/release.js'
import type { SearchWorkers } from '../../engine/engine.js'

/** Workers that take part from the first state on. */
const forcedWorkers = (threads: number): SearchWorkers | undefined => {
  const searchWorkers = createSearchWorkers(threads)
  return searchWorkers && { ...searchWorkers, from: 0, isForced: true }
}

splitCases(smallSearches, oneIn(36), (cases) => {
  test.each(cases)('$name', ({ search }) => {
    const [alone, ...together] = [1, 2, 5].map((threads) => {
      const searched = releaseAfterTest(search({ searchWorkers: forcedWorkers(threads) }))
      searched.run()
      return resultOf(searched)
    })
    for (const found of together) expect(found).toEqual(alone)
  })
})

const machines = machineSpecs.filter(({ machine }) => machine.name !== 'specs/paxos')

test.each(machines.map((suite) => [suite.machine.name, suite] as const))('%s', (_, suite) => {
  const found = [1, 2, 5].map((threads) => {
    const { report, properties } = exhaustMachine(suite, { searchWorkers: forcedWorkers(threads) })
    const { storage: _, handlerCalls: __, ...rest } = report
    return { ...rest, properties }
  })
  expect(found[1]).toEqual(found[0])
  expect(found[2]).toEqual(found[0])
})
