import { describe, expect, test } from 'vitest'
import type { AnyProtocol } from '../../../kernel/index.js'
import { isWithinLimits, limitsExceededBy, parseWorldLimits } from './index.js'

const small = { servers: 3, clients: [[{ f: 'read' }], [{ f: 'read' }]], faults: { crash: 1 }, mode: 'a' }
const large = { servers: 5, clients: [[{ f: 'read' }, { f: 'read' }, { f: 'read' }]], faults: { crash: 1, loss: 4 } }

test('the limits that a world exceeds keep it out, and keep the named configurations in', () => {
  const limits = limitsExceededBy(large, [small])
  expect(limits).toEqual({ servers: 3, clients: 2, faults: { loss: 0 } })
  for (const [field, limit] of Object.entries(limits)) expect(isWithinLimits(large, { [field]: limit })).toBe(false)
  expect(isWithinLimits(small, limits)).toBe(true)
})

test('one number limits every kind of fault', () => {
  expect([3, 4].map((faults) => isWithinLimits(large, { faults }))).toEqual([false, true])
})

describe('the option', () => {
  const fields = { servers: { least: 1, tried: 3 }, faults: { budgets: { crash: 1 } } }
  const parse = (given: unknown) =>
    parseWorldLimits({ name: 'p', definition: { fields } } as unknown as AnyProtocol, given)

  test.each([false, {}, { servers: 3, faults: { crash: 2 } }, { bounds: { timeout: 2, giveUp: 0 } }])(
    'accepts %j',
    (given) => {
      expect(parse(given)).toEqual(given)
    },
  )

  test.each([
    [true, /expected worlds to be false/],
    [{ server: 3 }, /servers/],
    [{ servers: '3' }, /worlds\.servers/],
    [{ faults: { crashes: 1 } }, /crash/],
    [{ faults: { crash: -1 } }, /worlds\.faults\.crash/],
    [{ bound: { timeout: 2 } }, /bounds/],
    [{ bounds: 2 }, /worlds\.bounds to be an object/],
    [{ bounds: { timeouts: 2 } }, /timeout/],
    [{ bounds: { crash: 2 } }, /bounds in worlds\.bounds/],
    [{ bounds: { timeout: 2.5 } }, /worlds\.bounds\.timeout to be a whole number/],
  ])('rejects %j', (given, message) => {
    expect(() => parse(given)).toThrow(message)
  })
})
