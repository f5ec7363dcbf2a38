import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { configWith, vocabulary } from '../index.js'

const { role, protocol } = vocabulary<{ role: 'node'; config: { size: unknown } }>()
const node = role({ init: () => Record({})() })
const declare = (options: object, size: unknown = 1) =>
  protocol({
    name: 'sized',
    roles: { node },
    cluster: () => ({ node: 1 }),
    configs: { default: { size } },
    fields: { size: { about: 'a size', ...options } },
    workload: () => [],
  })
const LISTS = [[{ f: 'put' }]]

test.each([
  [{ hwole: true }, LISTS, "unknown option 'hwole'; did you mean whole?"],
  [{ least: 1, tried: 2, mots: 3 }, 1, "unknown option 'mots'; did you mean most?"],
  [{ value: [1, 2] }, 1, "unknown option 'value'; did you mean values?"],
  [{ budgets: { crash: 1 }, settings: 'x' }, {}, "unknown option 'settings'; did you mean setting?"],
  [{ setting: { name: 'x', mean: {} } }, 1, "unknown option 'mean'; did you mean means?"],
  [{ values: [1, 2], tried: [3] }, 1, "'tried' has no effect beside 'values'"],
  [{ least: 1, tried: 2, whole: true }, 1, "'whole' has no effect beside 'least'"],
  [{ most: 3 }, 1, "expected the option 'least' beside 'most'"],
  [{ tried: 3 }, 1, "expected the option 'least' beside 'tried'"],
  [{ whole: true }, ['a', 'b'], 'does not hold one list of operations per client'],
  [{ whole: 'yes' }, LISTS, 'expected whole to be true or false'],
])('a field with %j is refused', (options, value, message) => {
  expect(() => declare(options, value)).toThrow(message)
})

test.each([
  [{ whole: true, tried: [LISTS] }, LISTS],
  [{ least: 1, tried: 2, most: 3, setting: { name: 'x', means: {} } }, 1],
  [{ values: [1, 2], setting: 'x' }, 1],
  [{ budgets: { crash: 1 } }, {}],
])('a field with %j is accepted', (options, value) => {
  expect(() => declare(options, value)).not.toThrow()
})

test('a flaw is consulted for any kind of field', () => {
  const { definition } = declare({ least: 1, tried: 5, flaw: (size: number) => (size % 2 ? undefined : 'odd') })
  expect(configWith('sized', definition, { size: 3 })).toEqual({ size: 3 })
  expect(() => configWith('sized', definition, { size: 2 })).toThrow('to be odd')
})
