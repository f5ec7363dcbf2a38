/** Compares searches that spill to disk with in-memory ones: counts, levels, verdicts and traces must be equal. */
import { expect, test } from 'vitest'
import { isLiveness } from '../../../properties/kinds/index.js'
import { createSearchWorkers } from '../../../runner/search/threads.js'
import { oneIn, splitCases } from '../../../test/harness/long-cases.js'
import { resultOf, smallSearches } from '../../../test/searches/declared.js'
import { diskInMemory } from '../../../test/searches/disk.js'
import { releaseAfterTest } from '../../../test/searches/release.js'

// Liveness is not checked once states have been spilled.
const ofSafety = smallSearches.filter(({ properties }) => !properties.some(isLiveness))

splitCases(ofSafety, oneIn(36), (cases) => {
  test.each(cases)('$name', ({ search }) => {
    const inMemory = releaseAfterTest(search({}))
    inMemory.run()
    const expected = resultOf(inMemory)
    const searchWorkers = { ...createSearchWorkers(2)!, from: 0, isForced: true }
    for (const options of [{}, { searchWorkers }]) {
      const onDisk = releaseAfterTest(search({ ...options, disk: diskInMemory() }))
      expect(onDisk.run().storage.onDisk).toBeGreaterThan(0)
      expect(resultOf(onDisk)).toEqual(expected)
    }
  })
})
