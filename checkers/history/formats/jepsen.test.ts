import { describe, expect, test } from 'vitest'
import type { HistoryError } from '../error.js'
import { readHistory, readTransactions } from '../read.js'

const op = '{:process 0, :type :invoke, :f :write, :value 1}'
const ok = '{:process 0, :type :ok, :f :write, :value 1}'
const event = (process: string | number, type: string, f: string, value?: string) =>
  `{:process ${process} :type :${type} :f :${f}${value === undefined ? '' : ` :value ${value}`}}`
const historyOf = (...events: string[]) => readHistory(events.join('\n')).history
/** The parsed values of writes with these EDN arguments. */
const valuesOf = (...values: string[]) =>
  historyOf(...values.map((value, process) => event(process, 'invoke', 'write', value))).map(({ value }) => value)

function messageOf(text: string): string {
  try {
    readHistory(text, { file: 'h.edn' })
  } catch (error) {
    return (error as HistoryError).message
  }
  return 'a history'
}

describe('EDN', () => {
  test('is read as a sequence of maps, or as one vector or list', () => {
    const expected = historyOf(op, ok)
    expect(expected).toHaveLength(2)
    for (const text of [
      `[${op} ${ok}]`,
      `( ; a list\n${op}\n${ok}\n)`,
      `${op},${ok}`,
      `${op} #_${op} ${ok} #_ {:process 1}`,
      `[\n${op.replaceAll(',', '\n')}${ok}]`,
    ]) {
      expect(readHistory(text)).toMatchObject({ format: 'edn', history: expected })
    }
  })

  test('defaults to a compare-and-set register that starts at nil and ignores nil reads, as in Knossos', () => {
    expect(readHistory(`${op}${ok}`).defaults).toEqual({ model: 'cas-register' })
  })

  test.each([
    ['a truncated vector', `[${op}\n ${ok}`, 2],
    ['a truncated event', `${op}\n${ok}\n{:process 0, :type :invoke, :f :write, :va`, 3],
    ['a truncated string', `${op}${ok}\n{:process 0 :value "ab`, 2],
  ])('that is truncated loses its incomplete event, with a note: %s', (_, text, line) => {
    const { operations, notes } = readHistory(text)
    expect(operations).toBe(1)
    expect(notes).toEqual([`the file is cut off: what begins in line ${line} is left out`])
  })

  test.each([
    [
      'a bracket missing in the middle',
      `${op.slice(0, -1)}\n${ok}`,
      'expected "}" for the bracket of line 1, column 1',
    ],
    ['mismatched brackets', `[${op}\n${ok})`, 'h.edn:2:45: expected "]" for the bracket of line 1, column 1'],
    ['text after the vector', `[${op}${ok}]\n${op}`, 'h.edn:2:1: expected nothing behind the closing bracket'],
    ['another bracket', `[${op}${ok}]]`, 'expected a value, got "]"'],
    ['no map', `${op} 17`, 'h.edn:1:50: expected an operation: a map {…}, got "17"'],
    ['no type', `\n{:process 0,\n :f :read}`, 'h.edn:3:10: expected the field "type" in this map'],
    ['an unknown type', op.replace('invoke', 'call'), 'h.edn:1:20: expected one of the types invoke, ok, fail, info'],
    ['a misspelled field', op.replace(':value', ':vaule'), 'h.edn:1:40: expected the field "value", got "vaule"'],
    ['a repeated field', op.replace(':value', ':f'), 'expected the key :f only once'],
    [
      'an index twice',
      `{:index 4 ${op.slice(1)}\n{:index 4 ${ok.slice(1)}`,
      'h.edn:2:9: expected an index above 4, got 4',
    ],
    [
      'a completion without an invocation',
      `${op}\n${event(1, 'ok', 'read')}`,
      'expected an invocation of read by process 1',
    ],
    ['two open operations', `${op}\n${op}`, 'h.edn:2:1: expected the completion of write'],
    ['excessive nesting', `{:value ${'['.repeat(600)}${']'.repeat(600)}}`, 'expected values nested at most 500 deep'],
    [
      'an object in a value that counts',
      event(0, 'invoke', 'write', '#object[a.B 0x1f "x"]'),
      'h.edn:1:44: expected a value that can be compared, got "#object[a.B" (let the client write down what it holds',
    ],
  ])('is refused with %s', (_, text, message) => {
    expect(messageOf(text)).toContain(message)
  })
})

describe('EDN values', () => {
  test('are converted to JSON values', () => {
    const value = '[:a "b" \\c nil 1.5 #inst "2020" (1 2) {:k #_ignored 3, 4 true} -0 7N 2.50M #x/Y [1]]'
    expect(valuesOf(value)).toEqual([['a', 'b', 'c', null, 1.5, '2020', [1, 2], { k: 3, '4': true }, 0, 7, 2.5, [1]]])
  })

  test('are equal if they are equal in EDN: sets and maps are unordered', () => {
    const [first, second, third] = valuesOf('#{10 9 :b nil "a"}', '#{"a" nil :b 9 10}', '{#{1 2} {:a 1 :b 2}}')
    expect(first).toEqual(second)
    expect(first).toEqual([9, 10, 'a', 'b', null])
    expect(third).toEqual(valuesOf('{#{2 1} {:b 2 :a 1}}')[0])
  })

  test.each([
    [':a', '"a"'],
    ['"a"', ':a'],
    ['\\a', 'a'],
    ['1/2', '"1/2"'],
    ['9007199254740993', '9007199254740992'],
    ['9007199254740993', '"9007199254740993"'],
    ['0.12345678901234567M', '0.12345678901234568M'],
    ['##Inf', '##-Inf'],
    ['{:a 1}', '{"a" 1}'],
    ['{1 1}', '{"1" 1}'],
    ['#inst "2020"', '"2020"'],
  ])('stay distinct if they are distinct in EDN: %s and %s', (one, other) => {
    const [first, second, again] = valuesOf(one, other, one)
    expect(first).not.toEqual(second)
    expect(again).toEqual(first)
  })

  test('keep the keywords of steps, even if a key or value has the same name', () => {
    const { transactions } = readTransactions(event(0, 'invoke', 'txn', '[[:w "r" :w] [:w :r "w"]]'))
    expect(transactions[0]!.accesses.map(({ type }) => type)).toEqual(['write', 'write'])
  })
})

describe('unused fields', () => {
  const anything = [
    '1761225307057190246',
    '#object[java.net.SocketTimeoutException 0x5d8fd6f1 "timeout"]',
    '#<TimeoutException java.util.concurrent.TimeoutException: (5 ms)>',
    ':n1:2379',
    '::local/name',
    '#:jepsen{:node "n1", :_/id 4}',
    '##NaN',
    '1/2',
    '017',
    '1e999',
    '\\(',
    '\\o101',
    'a.b/c',
    '^{:line 3} [x]',
    '#"a\\d\\"(b"',
    '{[:a 1] :b, nil 2}',
    '#_1 nil',
    "#'clojure.core/inc",
  ]
  test.each(anything)('may hold %s', (value) => {
    const stored = ok.replace('}', `, :exception ${value}, :link {:a [${value}]}}`)
    expect(historyOf(op, stored)).toEqual(historyOf(op, ok))
  })

  test('include the values of indeterminate completions, errors, nodes and nemesis events', () => {
    for (const value of anything) {
      const end = `{:process 0, :type :info, :f :write, :value ${value}, :error ${value}, :node ${value}}`
      const nemesis = event(':nemesis', 'info', 'kill', value)
      expect(readHistory([op, end, nemesis].join('\n'))).toMatchObject({ operations: 1, annotations: { length: 1 } })
    }
  })
})

describe('clients', () => {
  test('are the processes that invoke an operation, whatever their names', () => {
    const { history, annotations, notes } = readHistory(
      [
        event(':c0', 'invoke', 'write', '1'),
        event(1, 'invoke', 'read'),
        event('"2"', 'invoke', 'read'),
        event('[:a 1]', 'invoke', 'read'),
        event(':nemesis-2', 'invoke', 'start'),
        event(':chaos', 'info', 'kill'),
        event(':c0', 'info', 'write'),
      ].join('\n'),
    )
    expect(history.map(({ process }) => process)).toEqual([0, 1, 2, 3, 0])
    expect(annotations.map(({ process }) => process)).toEqual(['nemesis-2', 'chaos'])
    expect(notes).toEqual(['clients have numbers here: 0 is "c0", 3 is "[\\"a\\",1]"'])
  })

  test('have their original names in errors', () => {
    expect(messageOf(`${event(':c0', 'invoke', 'read')}\n${event(':c1', 'ok', 'read')}`)).toContain('by process c1')
  })

  test('default to one if no event has a process; a mixture is rejected', () => {
    const anonymous = (text: string) => text.replace(':process 0, ', '')
    expect(historyOf(anonymous(op), anonymous(ok))).toEqual(historyOf(op, ok))
    expect(messageOf(`${op}\n${anonymous(ok)}`)).toContain('expected a process in every event or in none')
    expect(messageOf(`${anonymous(op)}\n${ok}`)).toContain('(the first without in line 1)')
  })

  test('exclude the nemesis, whose events become annotations', () => {
    const { history, annotations, operations, lines } = readHistory(
      `${op}\n{:process :nemesis, :type :info, :f :kill, :value ["n1"], :time 5}\n${ok}`,
    )
    expect([history.length, operations, [...(lines as Uint32Array)]]).toEqual([2, 1, [1, 3]])
    expect(annotations).toEqual([
      { position: 1, line: 2, process: 'nemesis', type: 'info', f: 'kill', value: ['n1'], time: 5 },
    ])
  })
})

describe('keys of jepsen.independent', () => {
  const pairs = [
    event(0, 'invoke', 'read', '["x" nil]'),
    event(1, 'invoke', 'cas', '["y" [1 2]]'),
    event(0, 'ok', 'read', '["x" 5]'),
  ]

  test('are the first elements of pairs, if a read has only a key', () => {
    expect(historyOf(...pairs)).toEqual([
      { process: 0, type: 'invoke', f: 'read', key: 'x', value: null },
      { process: 1, type: 'invoke', f: 'cas', key: 'y', value: [1, 2] },
      { process: 0, type: 'ok', f: 'read', key: 'x', value: 5 },
    ])
  })

  test('may be any value, and may be absent from completions', () => {
    const listed = pairs.map((pair) => pair.replace('"x"', '[:t 1]').replace('"y"', '{:t 2}'))
    const history = historyOf(...listed, event(1, 'info', 'cas'), event(':nemesis', 'info', 'start', '3'))
    expect(history.map(({ key }) => key)).toEqual([['t', 1], { t: 2 }, ['t', 1], undefined])
  })

  test('are recognised in values that are tagged as pairs', () => {
    for (const tag of ['jepsen.independent.Tuple', 'clojure.lang.MapEntry']) {
      const write = event(0, 'invoke', 'write', `#${tag} [1 3]`)
      expect(historyOf(write)).toEqual([{ process: 0, type: 'invoke', f: 'write', key: 1, value: 3 }])
    }
  })

  test('are not inferred if a write has no pair, or if the pairs are arguments', () => {
    expect(historyOf(...pairs, event(2, 'invoke', 'write', 'nil'))[0]!.value).toEqual(['x', null])
    expect(valuesOf('[1 2]')).toEqual([[1, 2]])
    expect(historyOf(event(1, 'invoke', 'cas', '[1 nil]'))[0]!.value).toEqual([1, null])
  })
})

describe('completions', () => {
  test('supply the written value if the invocation lacks it or the completion adds a version', () => {
    const inputs = (...events: string[]) =>
      historyOf(...events)
        .filter(({ type }) => type === 'invoke')
        .map(({ value }) => value)
    expect(inputs(event(0, 'invoke', 'enqueue', 'nil'), event(0, 'ok', 'enqueue', '7'))).toEqual([7])
    expect(inputs(event(0, 'invoke', 'add'), event(0, 'ok', 'add', '7'))).toEqual([7])
    expect(inputs(event(0, 'invoke', 'write', '"a"'), event(0, 'ok', 'write', '{:value "a" :version 2}'))).toEqual([
      { value: 'a', version: 2 },
    ])
    // A boolean or nil result does not replace the argument.
    expect(inputs(event(0, 'invoke', 'add', '5'), event(0, 'ok', 'add', 'true'))).toEqual([5])
    expect(inputs(event(0, 'invoke', 'write', '5'), event(0, 'ok', 'write', 'nil'))).toEqual([5])
    expect(inputs(event(0, 'invoke', 'write', '5'), event(0, 'info', 'write', '6'))).toEqual([5])
  })

  test("produce a note if their value differs from the invocation's", () => {
    const { notes } = readHistory([op, ok.replace('1}', '4}'), op, ok.replace('1}', '5}')].join('\n'))
    expect(notes).toEqual([
      'what an :ok completion says was written counts, not what its invocation asked for (line 2: 4, not 1, and 1 more)',
    ])
  })

  test('without invocations get one at the previous completion of their client', () => {
    const { history, notes } = readHistory(
      [event(0, 'ok', 'write', '1'), event(1, 'ok', 'read', '1'), event(0, 'fail', 'write', '2')].join('\n'),
    )
    expect(history.map(({ process, type, f, value }) => [process, type, f, value])).toEqual([
      [0, 'invoke', 'write', 1],
      [1, 'invoke', 'read', undefined],
      [0, 'ok', 'write', 1],
      [0, 'invoke', 'write', 2],
      [1, 'ok', 'read', 1],
      [0, 'fail', 'write', 2],
    ])
    expect(notes).toHaveLength(1)
  })

  test('without invocations or processes each get their own session', () => {
    const { transactions } = readTransactions('{:type :ok :value [[:append :x 1]]}\n{:type :ok :value [[:r :x [1]]]}')
    expect(transactions.map(({ session, invoked, completed }) => [session, invoked, completed])).toEqual([
      [0, 0, 2],
      [1, 1, 3],
    ])
  })
})
