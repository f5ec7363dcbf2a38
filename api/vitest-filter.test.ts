import { expect, test } from 'vitest'
import { nameUnderFilter } from './vitest-filter.js'

const NAMES = { current: "once: 'the title' is reachable", former: "once: 'the name' holds" }
const BLOCK = { name: 'counting', suite: { name: 'outer' } }

test.each<[RegExp, keyof typeof NAMES]>([
  [/the name/, 'former'],
  [/holds$/, 'former'],
  [/^outer counting once: 'the name' holds$/, 'former'],
  [/^outer > counting > once: 'the name' holds$/, 'former'],
  [/^(?!.*the name)/, 'former'],
  [/^outer counting (?!once: 'the name')/, 'former'],
  [/the title/, 'current'],
  [/the (name|title)/, 'current'],
  [/^(?!.*the title)/, 'current'],
  [/once:/, 'current'],
  [/^counting once: 'the name'/, 'current'],
  [/another test/, 'current'],
])('under the filter %s, a test has its %s name', (filter, expected) => {
  expect(nameUnderFilter(NAMES, BLOCK, filter)).toBe(NAMES[expected])
})
