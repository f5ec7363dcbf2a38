/** Columns and workloads that a history's verdict depends on are read, or named. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

async function judged(text: string, name: string) {
  const { stdout } = await quickly(['history', fileWith(text, name), '--json'])
  return JSON.parse(stdout).files[0]
}

/** The read is stale if, and only if, the second write was acknowledged. */
const rows = (column: string, usual: unknown, second: unknown) =>
  [
    { client: 0, op: 'put', key: 'k', value: 1, start: 1, end: 2 },
    { client: 1, op: 'put', key: 'k', value: 2, start: 3, end: 4 },
    { client: 2, op: 'get', key: 'k', value: 1, start: 5, end: 6 },
  ].map((row, i) => ({ ...row, [column]: i === 1 ? second : usual }))
const asCsv = (all: readonly object[]) =>
  [Object.keys(all[0]!), ...all.map(Object.values)].map((row) => row.join()).join('\n')

test.each([
  ['error', '', 'deadline exceeded', 'valid'],
  ['error', '', '', 'invalid'],
  ['Err', 'OK', 'reset', 'valid'],
  ['error_message', '', 'reset', 'valid'],
  ['timed_out', false, true, 'valid'],
  ['status', 'OK', 'Timeout', 'valid'],
  ['success', true, true, 'invalid'],
  ['success', true, false, 'unknown'],
  ['ok', 1, 0, 'unknown'],
  ['Succeeded', 't', 'f', 'unknown'],
  ['success', true, 'partly', 'unknown'],
  ['failed', false, true, 'unknown'],
  ['aborted', false, true, 'unknown'],
  ['committed', true, false, 'unknown'],
  ['success', true, null, 'unknown'],
  ['status', 'ok', '', 'unknown'],
  ['status', '', 'fail', 'valid'],
  ['status_code', 200, 504, 'unknown'],
  ['status_code', 200, 204, 'invalid'],
  ['errno', 0, 110, 'valid'],
  ['error', 'N/A', 'N/A', 'invalid'],
  ['error', 'None', 'None', 'invalid'],
  ['error', 'fine', 'fine', 'unknown'],
])('the column %s (%j, %j) gives the verdict %s in CSV and in JSON', async (column, usual, second, verdict) => {
  const all = rows(column, usual, second)
  expect((await judged(asCsv(all), 'run.csv')).verdict).toBe(verdict)
  expect((await judged(all.map((row) => JSON.stringify(row)).join('\n'), 'run.jsonl')).verdict).toBe(verdict)
})

test.each([
  [0, 'invalid'],
  ['no', 'invalid'],
  [1, 'valid'],
  ['OK', 'valid'],
  ['conflict', 'unknown'],
])('a cas with the result %j, whose value is read afterwards, is %s', async (result, verdict) => {
  const timed = `client,op,value,start,end,result\n0,write,5,1,2,\n0,cas,"[5,6]",3,4,${result}\n0,read,,5,6,6\n`
  const events = `process,type,f,value,result\n0,invoke,write,5,\n0,ok,write,5,\n0,invoke,cas,"[5,6]",\n0,ok,cas,"[5,6]",${result}\n0,invoke,read,5,\n0,ok,read,5,6\n`
  const json = [
    { op: 'write', value: 5 },
    { op: 'cas', value: [5, 6], result },
    { op: 'read', result: 6 },
  ]
    .map((row, i) => JSON.stringify({ ...row, start: 2 * i, end: 2 * i + 1 }))
    .join('\n')
  for (const [text, name] of [
    [timed, 'a.csv'],
    [events, 'b.csv'],
    [json, 'c.jsonl'],
  ] as const)
    expect((await judged(text, name)).verdict, name).toBe(verdict)
})

test.each([
  [
    'an empty result beside an expected value',
    'client,op,value,start,end,result\n0,write,1,1,2,\n0,read,1,3,4,1\n0,read,1,5,6,\n',
  ],
  ['a success without an end', 'client,op,value,start,end,status\n0,write,1,1,,ok\n1,read,,5,6,ok\n'],
])('%s is ambiguous', async (_, text) => expect((await judged(text, 'run.csv')).verdict).toBe('unknown'))

test('an empty error object is no error', async () => {
  const text = rows('error', {}, { code: 0, message: '' }).map((row) => JSON.stringify(row))
  expect((await judged(text.join('\n'), 'run.jsonl')).verdict).toBe('invalid')
})

test('ignored columns are named', async () => {
  const all = rows('attempts', 1, 3).map((row) => ({ ...row, region: 'eu' }))
  expect((await judged(asCsv(all), 'run.csv')).notes).toContain('the columns "attempts", "region" are ignored')
})

test('a flag contradicts the type of an event', async () => {
  const text =
    'process,type,f,value,success\n0,invoke,write,1,\n0,ok,write,1,false\n0,invoke,read,,\n0,ok,read,1,true\n'
  expect((await judged(text, 'run.csv')).verdict).toBe('unknown')
})

test.each(['None', 'NaN', '<nil>', '\\N'])('%s is nil in CSV, and is no error', async (nil) => {
  const text = `client,op,value,start,end,error\n0,read,${nil},1,2,${nil}\n0,write,1,3,4,${nil}\n0,read,${nil},5,6,${nil}\n`
  expect(await judged(text, 'run.csv')).toMatchObject({ verdict: 'invalid', notes: [`${nil} is read as nil`] })
  expect((await judged(text.replace(`${nil},5`, '1,5'), 'run.csv')).verdict).toBe('valid')
})

const edn = (f: string, ...values: string[][]) =>
  values
    .map(
      ([input, output]) =>
        `{:process 0 :type :invoke :f :${f} :value ${input}}\n{:process 0 :type :ok :f :${f} :value ${output}}\n`,
    )
    .join('')

test('unique ids are recognised', async () => {
  const outcome = await judged(edn('generate', ['nil', '7'], ['nil', '7']), 'run.edn')
  expect(outcome).toMatchObject({ checker: 'unique-ids', verdict: 'invalid' })
})

test.each(['', '--check serializable', '--model multi-register'])(
  'aggregates are refused by name: %s',
  async (flags) => {
    const file = fileWith(
      edn('txn', ['[[:w 1 2]]', '[[:w 1 2]]'], ['[[:count :true nil]]', '[[:count :true 1]]']),
      'run.edn',
    )
    const { code, stderr } = await quickly(`history ${file} ${flags}`)
    expect([code, stderr]).toEqual([254, expect.stringContaining(':3: aggregates are not supported')])
  },
)
