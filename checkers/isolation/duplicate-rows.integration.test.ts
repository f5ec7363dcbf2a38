/** A query that returns a row twice violates every level, in each notation and format. */
import { describe, expect, test } from 'vitest'
import { type History, readHistory, readTransactions, type Value, writeEdn, writeJsonLines } from '../history/index.js'
import { checkHistory, isolation } from './check.js'
import { explainIsolation } from './explanation/index.js'
import { isolationLevels } from './levels/index.js'

/** The table has rows 1 and 2. T2 changes row 1, and T3 queries meanwhile. */
const historyWith = (rows: Value, end: 'ok' | 'info' = 'ok', write: Value = [['w', 1, 12]]): History => [
  { process: 0, type: 'invoke', f: 'init', value: { 1: 10, 2: 20 } },
  { process: 0, type: 'ok', f: 'init', value: { 1: 10, 2: 20 } },
  { process: 0, type: 'invoke', f: 'txn', value: write },
  { process: 1, type: 'invoke', f: 'txn', value: [['rp', 'true', null]] },
  { process: 0, type: end, f: 'txn', value: write },
  { process: 1, type: 'ok', f: 'txn', value: [['rp', 'true', rows]] },
]

const pairs = (text: string): Value => JSON.parse(`[${text}]`)

test.each([
  ['[1,10],[2,20],[1,12]', 'found row 1 → 10, and the same query returned that row again, as 12.'],
  ['[1,10],[1,10],[2,20]', 'found row 1 → 10, and the same query returned that row again.'],
  ['[2,20],[1,12],[2,20],[2,20]', 'found row 2 → 20, and the same query returned that row again.'],
])('the rows %s violate every level', (rows, sentence) => {
  const history = historyWith(pairs(rows))
  for (const definition of ['adya', 'biswas-enea'] as const)
    for (const level of isolationLevels) {
      const { verdict, evidence } = isolation(level, { definition }).check(history)
      expect([verdict, evidence?.anomaly], level).toEqual(['invalid', 'duplicate-rows'])
      expect(explainIsolation(evidence!)[0]).toContain(`T3 queried (all rows) and ${sentence}`)
    }
  expect(checkHistory(history, 'all').anomalies).toMatchObject([{ name: 'duplicate-rows', count: 1 }])
})

test('an unrecorded write explains the value of a copy, but not that there are two', () => {
  const history = historyWith(pairs('[1,10],[2,20],[1,99]'), 'info', [['rp', 'true', null]])
  const { strongest, weakestFailing, anomalies } = checkHistory(history, 'all')
  expect([strongest, weakestFailing]).toEqual([[], ['read-uncommitted']])
  expect(anomalies.map(({ name }) => name)).toEqual(['duplicate-rows'])
})

test('two queries of one transaction may each return the row', () => {
  const query = ['rp', ['keys', 1, 1], [[1, 10]]]
  const events = (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f: 'txn', value: [query, query] }))
  expect(checkHistory([...historyWith([]).slice(0, 2), ...events], 'all').verdict).toBe('valid')
})

const event = (type: string, steps: string): string => `{"process":0,"type":"${type}","f":"txn","value":${steps}}`
const cell = (text: string): string => `"${text.replaceAll('"', '""')}"`
const edn = (steps: string): string =>
  steps
    .replace(/"(\d+)":/g, '$1 ')
    .replace(/"(\w+)"/g, ':$1')
    .replace('null', 'nil')

describe.each<[string, (invoked: string, completed: string) => string]>([
  ['JSON Lines', (a, b) => `${event('invoke', a)}\n${event('ok', b)}\n`],
  [
    'a line too long for the scanner',
    (a, b) => `${event('invoke', a)}\n${event('ok', b.replace(',', `,${' '.repeat(300)}`))}\n`,
  ],
  ['a line with a trailing comma', (a, b) => `${event('invoke', a)}\n${event('ok', `${b},`)}\n`],
  ['keywords in JSON', (a, b) => `${event('invoke', a)}\n${event('ok', b)}\n`.replaceAll('"rp"', '":rp"')],
  ['a JSON array', (a, b) => `[\n${event('invoke', a)},\n${event('ok', b)}\n]`],
  ['a list inside an object', (a, b) => `{"history":[${event('invoke', a)},${event('ok', b)}]}`],
  [
    'a Docker log',
    (a, b) => [event('invoke', a), event('ok', b)].map((log) => `${JSON.stringify({ log })}\n`).join(''),
  ],
  ['timed operations', (a, b) => `{"client":0,"op":"txn","input":${a},"output":${b},"start":1,"end":2}\n`],
  ['CSV', (a, b) => `process,type,f,value\n0,invoke,txn,${cell(a)}\n0,ok,txn,${cell(b)}\n`],
  [
    'EDN',
    (a, b) => `{:process 0 :type :invoke :f :txn :value ${edn(a)}}\n{:process 0 :type :ok :f :txn :value ${edn(b)}}\n`,
  ],
  [
    'a Jepsen log',
    (a, b) => `INFO  jepsen.util - 0\t:invoke\t:txn\t${edn(a)}\nINFO  jepsen.util - 0\t:ok\t:txn\t${edn(b)}\n`,
  ],
])('in %s', (_, format) => {
  const textWith = (rows: string): string =>
    format('[["w",1,10],["w",2,20],["rp",["keys",1,2],null]]', `[["w",1,10],["w",2,20],["rp",["keys",1,2],${rows}]]`)
  const anomaliesOf = (text: string): string[] =>
    checkHistory(readTransactions(text), 'all').anomalies.map(({ name }) => name)

  test('a map with each row once passes', () => {
    expect(checkHistory(readTransactions(textWith('{"1":10,"2":20}')), 'all').verdict).toBe('valid')
  })

  test.each(['{"1":11,"2":20,"1":10}', '{"1":10,"1":10,"2":20}', '[[1,11],[2,20],[1,10]]'])(
    '%s is a violation, also after a conversion',
    (rows) => {
      const text = textWith(rows)
      expect(anomaliesOf(text)).toEqual(['duplicate-rows'])
      expect(checkHistory(readTransactions(text), 'serializable').evidence?.keys).toEqual([1])
      for (const write of [writeJsonLines, writeEdn])
        expect(anomaliesOf(write(readHistory(text).history))).toEqual(['duplicate-rows'])
    },
  )
})
