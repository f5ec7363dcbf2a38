import { expect, test } from 'vitest'
import { pingPong } from '../../test/protocols/minimal.js'
import { expectApplicableFaults } from './fault-budgets.js'

test('a misspelt fault is refused, since it would otherwise go unchecked', () => {
  const targets = [{ protocol: pingPong(1) }]
  expect(() => expectApplicableFaults(targets, { crash: 1 })).not.toThrow()
  expect(() => expectApplicableFaults(targets, { crush: 1 })).toThrow(/crush.*crash/s)
})
