import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { HistoryEvent, Value } from '../../kernel/base/history-event.js'
import { tries } from '../../test/harness/thorough.js'
import { convertHistory, writtenFormats } from './convert.js'
import { writeEdn } from './formats/write-edn.js'
import { writeJsonLines } from './formats/write-json-lines.js'
import { readHistory } from './read.js'

const number = fc
  .oneof(fc.integer(), fc.maxSafeInteger(), fc.double({ noNaN: true, noDefaultInfinity: true }))
  .map((n) => (Object.is(n, -0) || (Number.isInteger(n) && !Number.isSafeInteger(n)) ? 0 : n))
const name = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 6 })
const { value } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    number,
    name,
    fc.boolean(),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(name, tie('value'), { maxKeys: 3, noNullPrototype: true }),
    fc.tuple(fc.constantFrom('r', 'w', 'append'), tie('value'), tie('value')),
  ),
}))
const optional = <T>(of: fc.Arbitrary<T>) => fc.option(of, { nil: undefined })

/** Sequential operations with any outcome, including none. */
const history = fc
  .array(
    fc.record({
      f: fc.oneof(fc.constantFrom('read', 'write', 'cas', 'txn'), name),
      type: fc.constantFrom('ok', 'fail', 'info', undefined),
      // A nil key is the same as no key.
      key: optional(value.filter((key) => key !== null)),
      values: fc.tuple(optional(value), optional(value)),
      node: optional(name),
      error: optional(name),
      process: fc.oneof(fc.nat(5), fc.nat(2 ** 40)),
      isTimed: fc.boolean(),
    }),
    { minLength: 1, maxLength: 8 },
  )
  .map((operations) =>
    operations.flatMap(({ f, type, key, values, node, error, process, isTimed }, i): HistoryEvent[] => {
      const common = {
        process: process * 10 + i,
        f,
        ...(key === undefined ? {} : { key }),
        ...(isTimed ? { time: i * 1.25 } : {}),
        ...(node === undefined ? {} : { node }),
      }
      const [argument, result] = values.map((held) => (held === undefined ? {} : { value: held }))
      const invoke = { ...common, type: 'invoke' as const, ...argument }
      return type === undefined
        ? [invoke]
        : [invoke, { ...common, type, ...result, ...(error === undefined ? {} : { error }) }]
    }),
  )

describe('writing and reading a history round-trips', () => {
  test.each([
    ['jsonl', writeJsonLines],
    ['edn', writeEdn],
  ] as const)('%s', async (format, write) => {
    await fc.assert(
      fc.property(history, (events) => {
        const text = write(events)
        expect(readHistory(text, { format }).history).toEqual(events)
        expect(readHistory(text).format).toBe(format)
      }),
      { numRuns: tries(300, 1_000), seed: 1 },
    )
  })

  test('as jepsen.independent pairs, if every event has a key', () => {
    const events: HistoryEvent[] = [
      { process: 0, type: 'invoke', f: 'read', key: 'x', value: null },
      { process: 0, type: 'ok', f: 'read', key: 'x', value: [1, 2] },
    ]
    const text = writeEdn(events, { pairs: true })
    expect(text).toBe(
      '{:index 0, :process 0, :type :invoke, :f :read, :value ["x" nil]}\n{:index 1, :process 0, :type :ok, :f :read, :value ["x" [1 2]]}\n',
    )
    expect(readHistory(text).history).toEqual(events)
    expect(() => writeEdn([{ process: 0, type: 'invoke', f: 'read' }], { pairs: true })).toThrow(
      'event 0: expected a key in every event, got invoke read without one',
    )
  })

  test.each([Number.NaN, Number.POSITIVE_INFINITY, 2 ** 60])(
    'or throws for %d, which cannot be represented',
    (value) => {
      for (const write of [writeJsonLines, writeEdn]) {
        expect(() => write([{ process: 0, type: 'invoke', f: 'write', value: [value] }])).toThrow('expected')
      }
    },
  )
})

describe('a conversion', () => {
  const log =
    '{:process :nemesis :type :info :f :kill :value 3}{:process 0 :type :invoke :f :write :value 1}{:process :nemesis :type :info :f :heal}'

  test.each(writtenFormats)('to %s keeps nemesis events at their positions', (to) => {
    const recorded = readHistory(log)
    const again = readHistory([...convertHistory(recorded, to).lines].join(''))
    expect(again.history).toEqual(recorded.history)
    expect(again.annotations.map(({ line: _, ...rest }) => rest)).toEqual(
      recorded.annotations.map(({ line: _, ...rest }) => rest),
    )
  })

  test('to JSON Lines keeps the defaults, and lists the lost EDN types', () => {
    const register = readHistory(log)
    const { lines, losses } = convertHistory(register, 'jsonl')
    expect(losses).toEqual([])
    const ours = readHistory([...lines].join(''))
    expect(ours.defaults).toEqual(register.defaults)
    // The settings survive a second conversion. EDN does not need to state them.
    expect(readHistory([...convertHistory(ours, 'jsonl').lines].join('')).defaults).toEqual(ours.defaults)
    expect(convertHistory(ours, 'edn').losses).toEqual([])
    const kinds = readHistory('{:process 0 :type :invoke :f :write :value [:a {1 #{2}} #x/Y [3]]}')
    expect(convertHistory(kinds, 'jsonl').losses).toEqual([
      'the tag #x/Y',
      'kinds of values: :a and its like become texts',
      'kinds of keys: 1 and its like become texts',
      'which lists are sets',
    ])
  })

  test('to EDN lists the defaults that would change', () => {
    const lines = (first: string) =>
      readHistory(`${first}
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":1,"type":"invoke","f":"read"}
        {"process":1,"type":"ok","f":"read","value":null}`)
    const meant =
      '{"process":"faultline","type":"info","f":"judge","value":{"initial":0,"nil":"wildcard","failedCas":"constrains"}}'
    expect(convertHistory(lines(meant), 'edn').losses).toEqual([
      "that objects hold 0 at first (judge with --initial '0')",
      'what reading nil means (judge with --nil wildcard)',
      'that a failed compare-and-set is an observation',
    ])
  })

  test('from EDN to EDN preserves the source text of every value', () => {
    const values = [
      ':a',
      '"a"',
      'b',
      '\\c',
      '\\u000a',
      '1/2',
      '9007199254740993',
      '{0 90, 1 10}',
      '{:from 0, "to" {nil #{1 2}}}',
      '#{1 2}',
      '#{}',
      '[[:append :x 1] [:r "x" [1]]]',
      '[:send 1 [2 3]]',
      '{[1 :k] 2}',
      '#inst "2020-01-01"',
    ]
    const text = values
      .map(
        (value, process) => `{:index ${process + 1}, :process ${process}, :type :invoke, :f :write, :value ${value}}\n`,
      )
      .join('')
    const nemesis = '{:index 0, :process :nemesis, :type :info, :f :join, :value {[:join "n4"] :ok}}\n'
    const { lines, losses } = convertHistory(readHistory(nemesis + text), 'edn')
    const [, ...written] = lines
    expect(written.join('')).toBe(nemesis + text)
    expect(losses).toEqual([])
  })

  test('drops decreasing times, which the native format rejects', () => {
    const line = (type: string, time: number) => `{:process 0 :type :${type} :f :write :value 1 :time ${time}}\n`
    const { lines, losses } = convertHistory(readHistory(line('invoke', 9) + line('ok', 3)), 'jsonl')
    expect(losses).toEqual(['the times, which fall where the order of the events is another'])
    const ours = readHistory([...lines].join(''))
    expect(ours.history.map(({ time }) => time)).toEqual([undefined, undefined])
  })
})
