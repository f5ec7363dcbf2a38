import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sortInFlight } from './in-flight.js'

const words = (maxLength: number) => fc.array(fc.nat(40), { maxLength, size: 'max' })

test.each([
  ['value', undefined],
  ['rank', (envelope: number) => envelope % 5],
])('sorting by %s agrees with a stable sort, and changes only the network', async (_, rank) => {
  const keyOf = rank ?? ((envelope: number) => envelope)
  await fc.assert(
    fc.property(words(3), words(80), words(3), (before, network, after) => {
      const vector = Int32Array.from([...before, ...network, ...after])
      sortInFlight(vector, before.length, before.length + network.length, rank)
      expect([...vector]).toEqual([...before, ...network.toSorted((a, b) => keyOf(a) - keyOf(b)), ...after])
    }),
  )
})
