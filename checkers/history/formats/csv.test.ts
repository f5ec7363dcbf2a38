import { describe, expect, test } from 'vitest'
import { HistoryError } from '../error.js'
import { readHistory, recogniseFormat } from '../read.js'

const rows = (...lines: readonly string[]) => `${lines.join('\n')}\n`

const events = rows('process,type,f,value', '0,invoke,write,3', '1,invoke,read,', '0,ok,write,3', '1,ok,read,3')
const operations = rows('client;op;value;start;end', 'a;write;3;10;14', 'b;read;3;11;15', 'a;read;;16;17')

function errorOf(text: string): string {
  try {
    readHistory(text, { file: 'h.csv' })
  } catch (error) {
    if (error instanceof HistoryError) return error.message
    throw error
  }
  throw new Error(`Expected an error, got a history from ${JSON.stringify(text)}`)
}

describe('tables with one event per row', () => {
  const expected = [
    { process: 0, type: 'invoke', f: 'write', value: 3 },
    { process: 1, type: 'invoke', f: 'read', value: null },
    { process: 0, type: 'ok', f: 'write', value: 3 },
    { process: 1, type: 'ok', f: 'read', value: 3 },
  ]

  test.each([
    ['commas', events],
    ['semicolons', events.replaceAll(',', ';')],
    ['tabs', events.replaceAll(',', '\t')],
    ['quotes around all cells', events.replace(/[^,\n]+/g, '"$&"')],
    [
      'other column names and letter cases',
      events.replace('process,type,f', 'Client ID,Event type,Operation').replace('ok', 'OK'),
    ],
    ['unused columns', events.replace(/^/gm, 'x,').replace(/\nx,$/, '\n')],
    ['empty rows and columns', events.replaceAll('\n', ',,\n\n,,,,\n')],
    ['blanks around cells', events.replaceAll(',', ' , ')],
    ['blanks around quotes', events.replace(/[^,\n]+/g, ' "$&" ')],
    ['mixed line endings', events.replace(/3\n/g, '3\r\n')],
    ['rows without their last empty cell', events.replace('read,\n', 'read\n')],
    ['integers as pandas writes them', events.replace(/\b\d\b/g, '$&.0')],
  ])('are read with %s', (_, text) => {
    expect(recogniseFormat(text)).toBe('csv')
    expect(readHistory(text)).toMatchObject({ format: 'csv', defaults: { model: 'register' }, history: expected })
  })

  test('may have title lines above the header, which produce a note', () => {
    const { history, notes } = readHistory(`sep=,\nRun 7 of 2026\n,,\n${events}`)
    expect(history).toEqual(expected)
    expect(notes).toEqual(['2 rows above the header left out'])
  })

  test('keep ambiguous cells as strings, and parse numbers, booleans and JSON', () => {
    const value = (cell: string) =>
      readHistory(rows('process,type,f,key,value', `0,invoke,write,k,${cell}`)).history[0]!.value
    for (const text of ['1,234', '007', '1.50', '1e5', 'a "b"\n\nc', '9007199254740993', '[x', '-', ' a , "b" , c '])
      expect(value(`"${text.replaceAll('"', '""')}"`)).toBe(text)
    expect(['2.5', '-3', 'TRUE', 'nil', '"[1, [null, ""x""]]"', '3.0E+00'].map(value)).toEqual([
      2.5,
      -3,
      true,
      null,
      [1, [null, 'x']],
      3,
    ])
  })
})

describe('tables with one operation per row', () => {
  test('are ordered by time, and operations that touch are concurrent by default', () => {
    const { history, notes } = readHistory(operations)
    expect(history.map(({ process, type, value, time }) => [process, type, value, time])).toEqual([
      [0, 'invoke', 3, 10],
      [1, 'invoke', undefined, 11],
      [0, 'ok', 3, 14],
      [1, 'ok', 3, 15],
      [0, 'invoke', undefined, 16],
      [0, 'ok', null, 17],
    ])
    expect(notes).toEqual(['clients have numbers here: 0 is "a", 1 is "b"'])
    const meeting = rows('op,value,start,end', 'write,1,1,2', 'read,1,2,3')
    const types = (ties?: 'sequential') => readHistory(meeting, ties ? { ties } : {}).history.map(({ type }) => type)
    expect([types(), types('sequential')]).toEqual([
      ['invoke', 'invoke', 'ok', 'ok'],
      ['invoke', 'ok', 'invoke', 'ok'],
    ])
  })

  test('may have an outcome column, and may omit the end time', () => {
    const text = rows('op,key,input,output,status,start,end', 'put,x,1,,fail,1,2', 'get,x,,7,,3,4', 'put,x,2,,,5,')
    expect(readHistory(text).history.map(({ type, key, value }) => [type, key, value])).toEqual([
      ['invoke', 'x', 1],
      ['fail', 'x', 1],
      ['invoke', 'x', undefined],
      ['ok', 'x', 7],
      ['invoke', 'x', 2],
    ])
  })

  test.each([
    ['nanoseconds since 1970', ['1767312245000000001', '1767312245000000002', '1767312245000000003'], [0, 1, 2]],
    ['dates', ['2026-01-02 00:04:05', '2026-01-02 00:04:06', '2026-01-02 00:04:07.5'], [0, 1e9, 2.5e9]],
    ['decimal commas', ['1,5', '1,25', '2'].toSorted(), [1.25, 1.5, 2]],
  ])('may have times in %s', (_, [a, b, c], expected) => {
    const text = rows('op;value;start;end', `write;1;${a};${b}`, `read;1;${c};${c}`)
    expect(readHistory(text).history.map(({ time }) => time)).toEqual([...expected, expected[2]])
  })
})

test.each([
  ['an end before the start', operations.replace('10;14', '14;10'), 'h.csv:2:14: expected an end that is not before'],
  ['a rounded time', operations.replace('10', '1.76731E+18'), 'got "1.76731E+18" (a spreadsheet has rounded it'],
  ['an invalid time', operations.replace('10', '01/02/2026 3:04'), 'h.csv:2:11: expected a time, got "01/02/2026'],
  ['no time', operations.replace('10', ''), 'expected a time, got an empty cell'],
  [
    'times that may be thousands',
    operations.replace('10;14', '999;1.000').replace('11;15', '998;999'),
    'expected an end that is not before the start, 999, got "1.000" (numbers are read without',
  ],
  [
    'times that may be thousands or thousandths',
    rows('op,value,start,end', 'write,1,1.000,1.500', 'read,1,998,999'),
    'h.csv:2:1: expected times that are read in one way only, got some with three digits behind a point or comma and',
  ],
  ['an extra cell', events.replace('write,3', 'write,3,4'), 'h.csv:2:1: expected 4 cells, as in the header, got 5'],
  ['an unknown type', events.replace('invoke', 'call'), 'h.csv:2:3: expected the type of an event (invoke, ok, fail,'],
  ['an unclosed quote', events.replace('write', '"write'), 'expected the closing quote of a cell'],
  [
    'text after a closing quote',
    events.replace('read,3', 'read,"3"4'),
    'h.csv:5:1: expected quotes only around a cell',
  ],
  [
    'stray quotes in two rows',
    events.replaceAll('write,3', 'write,3"'),
    'h.csv:2:1: expected quotes only around a cell',
  ],
  [
    'an error below a cell of two lines',
    events.replace('3', '"a\r\nb"').replace('1,ok', '1,no'),
    'h.csv:6:3: expected',
  ],
  ['a repeated column', events.replace('value', 'f'), 'h.csv:1:1: expected one column for f, got two'],
  ['no header', events.replace(/.*\n/, ''), 'h.csv:1:1: expected a header with the columns process, type, f and value'],
  ['nothing under the header', 'process,type,f,value\n', 'expected a history with events, got none'],
])('a table is refused with %s', (_, text, message) => {
  expect(errorOf(text)).toContain(message)
})

test('recognises a header whose quoted title spans lines', () => {
  const text = rows('client,op,value,start,end,"Latency', '(ms)"', 'a,write,3,10,14,4')
  expect(readHistory(text).history).toHaveLength(2)
})
