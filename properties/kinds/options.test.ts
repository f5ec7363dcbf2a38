import { expect, test } from 'vitest'
import { toy, toyWords } from '../../test/protocols/minimal.js'
import { always } from './property.js'
import { suite } from './suite.js'

test('a planted bug without a model is refused with its position', () => {
  const base = toy({})
  const declared = (...variants: unknown[]) => suite(base, [always('a', () => true)], { variants } as never)
  const bug = { variant: toyWords.variant(base, 'forgetful', { node: { durable: [] } }), caughtBy: 'a' }
  expect(declared(bug).variants).toHaveLength(1)
  for (const missing of [{ variant: undefined, caughtBy: 'a' }, { caughtBy: 'a' }, undefined])
    expect(() => declared(bug, missing)).toThrow('expected a model as `variant` in entry 2 of variants')
})
