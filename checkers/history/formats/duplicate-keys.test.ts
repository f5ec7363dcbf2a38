/** A repeated key that could change a verdict is an error. `isolation/duplicate-rows.test.ts` has those of queries. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readHistory, readTransactions } from '../index.js'
import { findDuplicateKeys } from './duplicate-keys.js'

const INVOKE = '{"process":0,"type":"invoke","f":"read"}\n'
const completedWith = (fields: string): string => `${INVOKE}{"process":0,"type":"ok","f":"read",${fields}}\n`

test.each([
  [completedWith('"value":{"a":1,"a":2}'), '2:52: expected the field "a" only once in "value"'],
  [completedWith('"value":[[{"a":":","\\u0061":2}]]'), 'the field "a" only once in "value"'],
  [completedWith('"value":[["rp","true",{"1":{"a":1,"a":2}}]]'), 'the field "a" only once in "value"'],
  [completedWith('"value":[["r","x",{"1":1,"1":2}]]'), 'the field "1" only once in "value"'],
  [completedWith('"key":{"id":1,"id":2},"value":1'), 'the field "id" only once in "key"'],
  [completedWith('"value":1,"\\u0076alue":2'), 'the field "value" only once'],
  [completedWith('"value":1,"final":true,"final":false'), 'the field "final" only once'],
  [completedWith('"value":1,"success":false,"success":true'), 'the field "success" only once'],
  [`{"process":"faultline","type":"info","f":"judge","value":{"initial":{"1":1,"1":2}}}\n${INVOKE}`, '"1" only once'],
  ['{"client":0,"op":"read","value":1,"start":1,"end":2,"end":9}\n', 'the field "end" only once'],
  ['process,type,f,value\n0,invoke,read,\n0,ok,read,"{""a"":1,""a"":2}"\n', '3:1: expected the field "a" only once'],
  ['{:process 0 :type :invoke :f :init :value {1 10 1 11}}', 'the key 1 only once'],
])('refuses %s', (text, message) => {
  expect(() => readHistory(text)).toThrow(message)
})

test("refuses a repeated field in dbcop's JSON", () => {
  const text = '[[{"events":[{"Write":{"variable":0,"version":1}}],"committed":false,"committed":true}]]'
  expect(() => readTransactions(text)).toThrow('the field "committed" only once')
})

test.each([
  completedWith('"value":1,"thread":"a","thread":"b"'),
  completedWith('"value":1,"labels":{"zone":"a","zone":"b"}'),
  `${completedWith('"value":1')}{"level":"info","value":{"a":1,"a":2}}\n`,
])('ignores the repeated fields of a logger in %s', (text) => {
  expect(readHistory(text).history.at(-1)).toMatchObject({ type: 'ok', value: 1 })
})

test('finds a repeated key beside any value, and none in the value alone', async () => {
  await fc.assert(
    fc.property(fc.json(), fc.string(), (value, key) => {
      const find = (text: string) => findDuplicateKeys(text, JSON.parse(text))
      const field = `${JSON.stringify(key)}:${value}`
      expect(find(`{${field}}`)).toBeUndefined()
      expect(find(`[{${field},${field}}]`)?.ambiguous).toMatchObject([{ key }])
    }),
    { seed: 1 },
  )
})
