/** Which predicates may be applied to values that the model never passes to them. */
import { expect, test } from 'vitest'
import { SourceFile } from './file.js'
import { PureFunctions } from './pure-functions.js'

const IMPORTS = "import { Record, Set } from 'immutable'\nimport { choose, range } from 'faultline/machine'\n"

const isPure = (predicate: string, source = '', isPartial = false): boolean => {
  const sources = [new SourceFile('/model.ts', IMPORTS + source)]
  return new PureFunctions({ sources, isPartial }).parameterCountOf(predicate) !== undefined
}

test.each([
  ['(m) => m.type === "1a" && m.bal > maxBal.get(acc)'],
  ['({ to, n = 0 }) => { const next = n + 1; if (to === p) return false; return Math.abs(next) > 2 }'],
  ['(a) => committed.every((b) => a.index !== b.index || quorum.includes(`term` + b.term))'],
  [
    '(m) => msgs.has(Message({ ...m })) && range(0, m.n).some(isOdd)',
    'const Message = Record({})\nconst isOdd = (n: number): boolean => n % 2 === 1',
  ],
  [
    '(m) => isVote(m)',
    'function isVote<T>(m: { type: T }) { return kindOf(m) === 1 }\nconst kindOf = (m) => m.type as number',
  ],
  ['(m) => (0, __vi_import_0__.Set)([m]).size > 0'],
  ['(m) => m.total > 0', 'const config = { get total() { return 1 }, count: anyValue() }'],
])('%s is pure', (predicate, source?: string) => {
  expect(isPure(predicate, source)).toBe(true)
})

test.each([
  ['(m) => { seen++; return m > 0 }'],
  ['(m) => (last = m) > 0'],
  ['(m, _ = (seen += 1)) => true'],
  ['(m) => delete open[m]'],
  ['(m) => found.push(m) > 0'],
  ['(m) => visited.add(m).size > 0'],
  ['(m) => found["pu" + "sh"](m) > 0'],
  ['(m) => pattern.test(m)'],
  ['(m) => { while (parent.get(m) !== m); return true }'],
  ['(m) => tag`text`'],
  ['(m) => new Counter().ok'],
  ['function (m) { return this.limit > m }'],
  ['function () { return arguments[1] > 0 }'],
  ['async (m) => true'],
  ['function () { [native code] }'],
  ['(m) => Math.random() > m'],
  ['(m) => choose("c", [true, false])'],
  ['(m) => unknown(m)'],
  ['(m) => note(m)', 'let seen = 0\nconst note = (m) => ++seen > m'],
  ['(m) => quorum.some(note)', 'let seen = 0\nconst note = (m) => ++seen > m'],
  ['(m) => test(m)', 'const test = (m) => m > 0\nconst any = (set, test) => set.some((m) => test(m))'],
  ['(m) => test(m)', 'let test = (m) => m > 0'],
  ['(m) => String(m) === ""', 'const String = (m) => log.push(m)'],
  ['(m) => reaches(m)', 'const reaches = (m) => m === root || reaches(parent.get(m))'],
  ['(m) => tally.includes(m)', 'const tally = { includes(m) { return ++seen > m } }'],
  ['(m) => tally.has(m)', 'tally.has = (m) => ++seen > m'],
  ['(m) => tally.next > m', 'const tally = { get next() { return ++seen } }'],
  ['(m) => tally > m', 'class Tally { valueOf() { return ++seen } }'],
  ['(m) => tally > m', 'const tally = { [Symbol.toPrimitive]: () => ++seen }'],
  ['(m) => tally.n > m', 'const tally = new Proxy({}, handler)'],
  ['(m) => rest.some((n) => n > m)', 'const rest = [1, 2].values()'],
  ['(m) => lazy.includes(m)', 'const lazy = list.toSeq().map(() => ++seen)'],
])('%s is in doubt, given "%s"', (predicate, source = '') => {
  expect(isPure(predicate, source)).toBe(false)
})

test('nothing is pure if a file of the model cannot be read', () => {
  expect([false, true].map((isPartial) => isPure('(m) => m > 0', '', isPartial))).toEqual([true, false])
})
