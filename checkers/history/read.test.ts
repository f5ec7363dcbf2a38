import { describe, expect, test } from 'vitest'
import { HistoryError } from './error.js'
import { readHistory, recogniseFormat } from './read.js'
import { locate } from './recorded.js'

const log = 'INFO  jepsen.util - '
const etcd = [
  `${log}0\t:invoke\t:write\t4`,
  `${log}1\t:invoke\t:cas\t[4 2]`,
  `${log}0\t:ok\t:write\t4`,
  '',
  `${log}1\t:info\t:cas\t:timed-out`,
  `${log}2\t:invoke\t:read\tnil`,
  `${log}2\t:fail\t:read\t:timed-out`,
]

function errorOf(text: string, format?: string): HistoryError {
  try {
    readHistory(text, { file: 'h.log', ...(format === undefined ? {} : { format }) })
  } catch (error) {
    if (error instanceof HistoryError) return error
    throw error
  }
  throw new Error(`Expected an error, got a history from ${JSON.stringify(text)}`)
}

describe('formats', () => {
  test('are recognised from their first lines', () => {
    expect(recogniseFormat(`\uFEFF\n${etcd[0]}`)).toBe('jepsen-log')
    expect(recogniseFormat('{:process 0, :type :ok, :f :get, :key "1", :value ""}')).toBe('porcupine-kv')
    expect(recogniseFormat('{"process":0}')).toBe('jsonl')
    expect(recogniseFormat('; Jepsen\n[{:process 0')).toBe('edn')
    expect(recogniseFormat('[{"process":0')).toBe('json')
    expect(recogniseFormat('# stack\npush 1 1 2')).toBe('fastlin')
    expect(recogniseFormat('# stack\n0 1 2 PUSH 1')).toBe('fptlin')
    expect(recogniseFormat('w 1 2\n-----')).toBe('awdit')
    expect(recogniseFormat('r(1,2,3,4)')).toBe('polysi')
    expect(recogniseFormat('what is this')).toBeUndefined()
  })

  test('can be named; an unknown name or unrecognised text is an error that lists them', () => {
    expect(errorOf('{"process":0}', 'jepsen-log').message).toContain('h.log:1:1: expected "INFO')
    expect(errorOf('{}', 'edm').message).toMatch(
      /^expected a format \(.*jepsen-log, .*edn.*\), got "edm" \(did you mean edn\?\)$/,
    )
    expect(errorOf('what is this').message).toMatch(
      /expected a history in a known format \(.*jepsen-log, .*csv\), got "what is this" \(name it with --format\)$/,
    )
    expect(errorOf('\u007fELF\u0001\u0000\u0002').message).toMatch(/, got a binary file$/)
    expect(errorOf(' \n').message).toBe('h.log:1:1: expected a history, got an empty text')
  })

  test('give line numbers to the errors of a checker', () => {
    const recorded = readHistory(etcd.join('\n'), { file: 'a.log' })
    const error = new HistoryError({ position: 3, expected: 'something', got: 'else' })
    expect(locate(error, recorded).message).toBe('a.log:5:1: expected something, got else')
  })
})
