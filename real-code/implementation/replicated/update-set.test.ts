import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { UpdateSet } from './update-set.js'

const IDS = ['a', 'b', 'c', 'd', 'e']

test('an update is complete exactly if it has arrived with all that it depends on', async () => {
  const dependencies = fc.tuple(...IDS.map((_, i) => fc.subarray(IDS.slice(0, i))))
  const property = fc.property(dependencies, fc.array(fc.constantFrom(...IDS)), (after, arrivals) => {
    const afterOf = (id: string) => after[IDS.indexOf(id)]!
    const isComplete = (id: string): boolean => arrivals.includes(id) && afterOf(id).every(isComplete)
    const set = new UpdateSet()
    for (const id of arrivals) set.add({ ids: [id], after: afterOf(id), perhaps: [] })
    const perhaps = IDS.filter((id) => arrivals.includes(id) && !isComplete(id))
    expect(set.saved()).toEqual({ ids: IDS.filter(isComplete), after: [], perhaps })
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
})
