/** Every case must be reachable with some value of FAULTLINE_TEST_SEED. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { subsample } from './thorough.js'

test('consecutive seeds cover every case, and no seed selects nothing', () => {
  const size = fc.integer({ min: 1, max: 50 })
  fc.assert(
    fc.property(size, size, fc.nat(), (length, stride, seed) => {
      const cases = Array.from({ length }, (_, i) => i)
      const shares = Array.from({ length: stride }, (_, i) => subsample(cases, stride, seed + i))
      expect(new Set(shares.flat())).toEqual(new Set(cases))
      for (const share of shares) {
        expect(share.length).toBeGreaterThan(0)
        expect(share.length).toBeLessThanOrEqual(Math.ceil(length / stride))
      }
    }),
  )
})
