import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { tries } from '../../test/harness/thorough.js'
import { type Itf, type ItfTrace, renderItfTrace } from '../itf/index.js'
import { isTlcTrace, parseTlcTrace } from './index.js'

const read = (text: string): ItfTrace => {
  expect(isTlcTrace(text)).toBe(true)
  return parseTlcTrace(text, 'run.out')
}
const drawn = (text: string) =>
  renderItfTrace(read(text), { width: 100, ascii: false, color: false })
    .split('\n')
    .filter((line) => !line.startsWith('─') && line !== '')

/** TLC's output for a lift that never arrives. */
const RUN = String.raw`TLC2 Version 2.19 of 08 August 2024 (rev: 5a47802)
Semantic processing of module Lift
Error: Temporal properties were violated.

Error: The following behavior constitutes a counter-example:

State 1: <Initial predicate>
/\ at = -1
/\ calls = {}
/\ log = << >>
/\ door = (n1 :> [open |-> TRUE, by |-> "Ann \"A\""] @@ n2 :> [open |-> FALSE, by |-> Nobody])

State 2: <Call(n1) line 9, col 3 to line 11, col 20 of module Lift>
/\ at = -1
/\ calls = {n1}
/\ log = << <<"call", n1>>,
   <<"wait", 1..3>> >>
/\ door = ( n1 :> [open |-> TRUE, by |-> "Ann \"A\""] @@
  n2 :> [open |-> FALSE, by |-> Nobody] )

`
const END =
  '\n13 states generated, 9 distinct states found, 0 states left on queue.\nFinished in 01s at (2026-01-02 03:04:05)\n'

describe('TLC text output', () => {
  test('is found in the output of a run, and drawn as states', () => {
    expect(drawn(`${RUN}Back to state 1: <Leave line 14, col 3 to line 15, col 9 of module Lift>\n${END}`)).toEqual([
      'TRACE OF STATES · Lift · Temporal properties were violated · 2 states · 4 variables',
      '↺ states 0 to 1 repeat forever',
      '  0  start     at -1   calls {}   log []',
      `                 door {n1→{open true, by 'Ann "A"'}, n2→{open false, by Nobody}}`,
      '  1  Call(n1)  calls + n1; log + [call, n1] + [wait, {1, 2, 3}]',
      '↺ and again from state 0',
    ])
  })

  test('treats stuttering as a loop on the last state', () => {
    expect(read(`${RUN}State 3: Stuttering${END}`)).toMatchObject({ states: [{}, {}], loop: 1 })
    expect(read(RUN).loop).toBeUndefined()
  })

  const states = [
    { '#meta': { index: 0 }, x: { '#bigint': '0' }, y: 'a' },
    { '#meta': { index: 1, action: 'Next' }, x: { '#bigint': '1' }, y: 'a' },
  ]
  const next = '<Next line 5, col 9 to line 5, col 20 of module M>'
  test.each([
    ['with differences only', `State 1: <Initial predicate>\n/\\ x = 0\n/\\ y = a\n\nState 2: ${next}\n/\\ x = 1\n`],
    [
      'for tools',
      `@!@!@STARTMSG 2217:4 @!@!@\n1: <Initial predicate>\n/\\ x = 0\n/\\ y = a\n\n@!@!@ENDMSG 2217 @!@!@\n` +
        `@!@!@STARTMSG 2217:4 @!@!@\n2: ${next}\n/\\ x = 1\n/\\ y = a\n\n@!@!@ENDMSG 2217 @!@!@\n` +
        `@!@!@STARTMSG 2122:4 @!@!@\n1: ${next}\n@!@!@ENDMSG 2122 @!@!@\n`,
    ],
    [
      'with -continue',
      `State 1: <Initial predicate>\n/\\ x = 0\n/\\ y = a\n\nState 2: ${next}\n/\\ x = 1\n/\\ y = a\n\n` +
        `State 1: <Initial predicate>\n/\\ x = 7\n/\\ y = b\n\nState 2: ${next}\n/\\ x = 8\n/\\ y = a\n`,
    ],
  ])('is read %s', (_, text) => {
    expect(read(text).states).toEqual(states)
  })

  test('is read for one variable, a lone initial state, and a simulation', () => {
    const x = (number: number) => ({ x: { '#bigint': String(number) } })
    expect(read(`State 1: <Initial predicate>\nx = 0\nState 2: <Inc>\nx = 1\nFinished checking`).states).toMatchObject([
      x(0),
      x(1),
    ])
    const initial = read('Error: Invariant Small is violated by the initial state:\n/\\ x = 4\n\nFinished')
    expect([initial.states, initial['#meta']?.description]).toMatchObject([
      [x(4)],
      'Invariant Small is violated by the initial state',
    ])
    expect(read('---- MODULE t ----\nSTATE_1 == \n/\\ x = 0\n\nSTATE_2 == \n/\\ x = 1\n====').states).toMatchObject([
      x(0),
      x(1),
    ])
  })

  test('keeps an unevaluated expression as text', () => {
    const text = 'State 1: <Initial predicate>\n/\\ s = SUBSET {1,\n  2}\n/\\ f = [i \\in 1..2 |-> i]\n/\\ x = 1\n'
    expect(read(text).states[0]).toMatchObject({
      s: { '#unserializable': 'SUBSET {1, 2}' },
      f: { '#unserializable': '[i \\in 1..2 |-> i]' },
      x: { '#bigint': '1' },
    })
  })

  test.each([
    ['/\\ x = <<1, 2', 'run.out:2:14: expected ",", got the end of the file — it may be cut off'],
    ['/\\ x = "a', 'run.out:2:8: expected a value, got "\\"a"'],
    ['/\\ x', 'run.out:2:5: expected "=", got the end of the file'],
    [`/\\ x = ${'{'.repeat(300)}`, 'run.out:2:209: expected values nested at most 200 deep'],
  ])('is refused with the location if truncated: %s', (line, message) => {
    expect(() => read(`State 1: <Initial predicate>\n${line}`)).toThrow(message)
  })
})

test('values round-trip in any layout', async () => {
  const name = fc.stringMatching(/^[a-z_][a-z0-9_]{0,4}$/).filter((text) => !/^_+$/.test(text))
  const { value } = fc.letrec<{ value: Itf }>((tie) => ({
    value: fc.oneof(
      { depthSize: 'small' },
      fc.boolean(),
      fc.maxSafeInteger().map((number): Itf => ({ '#bigint': String(number) })),
      fc.string({ maxLength: 5 }).map((text) => `"${text}`),
      name,
      fc.array(tie('value'), { maxLength: 3 }),
      fc.array(tie('value'), { maxLength: 3 }).map((items): Itf => ({ '#set': items })),
      fc
        .array(fc.tuple(tie('value'), tie('value')), { minLength: 1, maxLength: 3 })
        .map((pairs): Itf => ({ '#map': pairs })),
      fc.dictionary(name, tie('value'), { minKeys: 1, maxKeys: 3, noNullPrototype: true }),
    ),
  }))
  const blank = fc.iterator(fc.constantFrom('', ' ', '  ', '\n   '), { minLength: Infinity })
  await fc.assert(
    fc.property(value, blank, (expected, blanks) => {
      const text = `State 1: <Initial predicate>\n/\\ v = ${written(expected, () => blanks.next().value!)}\n/\\ w = 1\n\nState 2: Stuttering\n`
      expect(read(text).states[0]).toMatchObject({ v: unquoted(expected), w: { '#bigint': '1' } })
    }),
    { numRuns: tries(200, 5000) },
  )
})

/** Formats a value as TLC does. Strings start with a quote here, to distinguish them from model values. */
function written(value: Itf, blank: () => string): string {
  const all = (items: readonly Itf[]) => items.map((item) => blank() + written(item, blank)).join(`${blank()},`)
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE'
  if (typeof value === 'string') return value.startsWith('"') ? JSON.stringify(value.slice(1)) : value
  if (Array.isArray(value)) return `<<${all(value)}${blank()}>>`
  const { '#bigint': digits, '#set': items, '#map': pairs, ...fields } = value as Record<string, never>
  if (digits !== undefined) return digits
  if (items !== undefined) return `{${all(items)}${blank()}}`
  if (pairs !== undefined)
    return `(${(pairs as [Itf, Itf][]).map(([key, to]) => `${written(key, blank)}${blank()} :> ${written(to, blank)}`).join(' @@ ')})`
  return `[${Object.entries(fields)
    .map(([name, field]) => `${blank()}${name} |-> ${written(field, blank)}`)
    .join(',')}]`
}

function unquoted(value: Itf): Itf {
  if (typeof value === 'string') return value.startsWith('"') ? value.slice(1) : value
  if (typeof value !== 'object') return value
  if (Array.isArray(value)) return value.map(unquoted)
  if ('#bigint' in value) return value
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, unquoted(field as Itf)]))
}

describe('TLC JSON output', () => {
  const [first, second] = [
    { x: 0, who: ['a'] },
    { x: 1, who: [] },
  ]
  const step = (from: [number, object], name: string, to: [number, object]) => [
    from,
    { name, location: { module: 'M' } },
    to,
  ]
  const counterexample = {
    state: [
      [2, second],
      [1, first],
    ],
    action: [step([2, second], 'Back', [1, first]), step([1, first], 'Next', [2, second])],
  }

  test.each([
    ['by itself', counterexample],
    ['in an object', { vars: ['x', 'who'], counterexample }],
  ])('is read %s', (_, value) => {
    expect(read(JSON.stringify(value))).toEqual({
      '#meta': { format: 'ITF', source: 'M' },
      vars: ['x', 'who'],
      states: [
        { '#meta': { index: 0 }, x: { '#bigint': '0' }, who: ['a'] },
        { '#meta': { index: 1, action: 'Next' }, x: { '#bigint': '1' }, who: [] },
      ],
      loop: 0,
    })
  })

  test('may be bare states, and is not confused with a history', () => {
    expect(read(JSON.stringify([first, second]))).toMatchObject({ vars: ['x', 'who'], states: [{}, {}] })
    expect(isTlcTrace('[{"process":0,"type":"invoke"}]')).toBe(false)
    expect(() => read('[{"x":1},{"y":1}]')).toThrow(
      'run.out:1:1: expected states with the variables x, got y in state 2',
    )
  })
})
