import { expect, test } from 'vitest'
import type { Operation } from '../../history/index.js'
import { register } from '../specifications/index.js'
import { reduceToCore } from './core.js'

test('shrinking builds no candidates once its budget is spent', () => {
  const count = 1_000
  let visits = 0
  const operations = Array.from(
    { length: count },
    (_, at): Operation => ({
      get index() {
        visits += 1
        return at
      },
      ...{ process: 0, f: 'read', input: null, output: at, status: 'ok', invoked: 2 * at, completed: 2 * at + 1 },
    }),
  )
  const isIllegal = () => ({ isIllegal: false, cost: 100_000 })
  const options = { specification: register(), isIllegal, isTimed: false, suspects: [], shouldStop: () => false }
  expect(reduceToCore(operations, options)).toHaveLength(count)
  // Each candidate visits every operation.
  expect(visits).toBeLessThan(10 * count)
})
