/** StrykerJS runs only the tests that executed a mutant's code, so under it no two tests may share a check. */
import { describe, expect, test } from 'vitest'
import { testSuite } from '../../api/vitest.js'
import { suiteWithBug } from './counting.js'

describe('under StrykerJS', () => {
  process.env.STRYKER_MUTATOR_WORKER = '0'
  // Vitest collects the nested block after this function, and before the next block.
  testSuite(suiteWithBug, { runs: 10 })
  describe('afterwards', () => {
    delete process.env.STRYKER_MUTATOR_WORKER
    test('each configuration and planted bug is one test', ({ task }) => {
      const [declared] = task.suite!.suite!.tasks
      expect(declared!.type === 'suite' && declared!.tasks.map(({ name }) => name)).toEqual([
        'once: every property is as expected',
        "twice is caught by 'an item counts once'",
      ])
    })
  })
})
