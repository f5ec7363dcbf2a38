/** `history` on predicate reads, inserts and deletes: formats, refusals, explanations, cores and pages. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect, test } from 'vitest'
import type { TransactionStep } from '../../../checkers/history/index.js'
import { faultline, fileWith, folder, quickly } from '../run.js'

const line = (process: number, type: string, value: readonly unknown[]) =>
  `${JSON.stringify({ process, type, f: 'txn', value })}\n`
const booking = (key: number, rows: [number, number][] | null): TransactionStep[] => [
  ['rp', ['keys', 1, 4], rows],
  ['insert', key, 10 * key],
]

const DOUBLE_BOOKING = [
  line(0, 'invoke', booking(1, null)),
  line(0, 'ok', booking(1, [])),
  line(0, 'invoke', booking(2, null)),
  line(1, 'invoke', booking(3, null)),
  line(0, 'ok', booking(2, [[1, 10]])),
  line(1, 'ok', booking(3, [[1, 10]])),
].join('')

test('a double booking is shrunk to two transactions, explained, drawn and saved', async () => {
  const cwd = folder()
  const file = fileWith(DOUBLE_BOOKING, 'h.jsonl')
  const { code, stdout } = await faultline(['history', file, '--html', 'h.html'], { cwd })
  expect(code).toBe(1)
  expect(stdout).toContain('strongest that holds: strong-snapshot-isolation, repeatable-read')
  expect(stdout).toMatch(/✗ serializable ─+┤\n[\s\S]*✓ repeatable-read +✓ read-atomic\n +└─+┤\n +✓ read-committed/)
  expect(stdout).toContain('Not serializable: 2 of its 3 transactions contradict each other (phantom-skew):')
  expect(stdout.replace(/\s+/g, ' ')).toContain(
    'T2 queried (keys 1 to 4) and did not find row 3, and so did not see that T3 inserted row 3 → 30.',
  )
  expect(readFileSync(join(cwd, 'h.html'), 'utf8')).toContain('predicate rw')
  const core = join(cwd, 'faultline-traces/h-core.jsonl')
  expect((await quickly(['history', core])).stdout).toContain('Its 2 transactions contradict each other (phantom-skew)')
  expect((await quickly(['history', core, '--check', 'repeatable-read'])).code).toBe(0)
})

test('a row that a map has twice is explained, and its saved core has both copies', async () => {
  const cwd = folder()
  const query = (type: string, rows: unknown) => line(0, type, [['rp', 'true', rows]])
  const file = fileWith(query('invoke', null) + query('ok', { 1: 10, x: 12 }).replace('"x"', '"1"'), 'h.jsonl')
  const { code, stdout } = await faultline(['history', file, '--initial', '{"1":10}'], { cwd })
  expect(code).toBe(1)
  expect(stdout).toContain('no level holds')
  expect(stdout).toContain('rp (all rows) → [1, 10] · rp (all rows) → [1, 12]')
  const core = join(cwd, 'faultline-traces/h-core.jsonl')
  expect((await quickly(['history', core])).stdout).toContain('(duplicate-rows)')
  expect(await quickly(['history', file, '--initial', '{"1":10,"1":12}'])).toMatchObject({
    code: 254,
    stderr: expect.stringContaining('the field "1" only once for --initial'),
  })
})

test("Elle's EDN keeps its verdict when it is converted to JSON Lines and back", async () => {
  const edn = `{:process 0, :type :invoke, :f :init, :value {1 3, 2 4}}
{:process 0, :type :ok, :f :init, :value {1 3, 2 4}}
{:process 0, :type :invoke, :f :txn, :value [[:rp :true nil] [:rp [:mod 2 1] nil]]}
{:process 1, :type :invoke, :f :txn, :value [[:delete 1] [:insert 5 6]]}
{:process 0, :type :ok, :f :txn, :value [[:rp :true {1 3, 2 4}] [:rp [:mod 2 1] {}]]}
{:process 1, :type :ok, :f :txn, :value [[:delete 1] [:insert 5 6]]}
`
  const [original, json, back] = [fileWith(edn, 'h.edn'), join(folder(), 'h.jsonl'), join(folder(), 'back.edn')]
  await quickly(['history', 'convert', original, '--to', 'jsonl', '--out', json])
  await quickly(['history', 'convert', json, '--to', 'edn', '--out', back])
  expect(readFileSync(back, 'utf8')).toMatch(
    /\[:rp :true nil\] \[:rp \[:mod 2 1\] nil\][\s\S]*\[:delete 1\] \[:insert 5 6\]/,
  )
  for (const file of [original, json, back])
    expect((await quickly(['history', file])).stdout).toContain('strongest that holds: read-committed')
})

test.each([
  [['rp', 'true', 2], '', 'aggregates are not supported'],
  [['rp', ['join', 'a', 'b'], []], '', 'joins are not supported'],
  [['rp', 'true', [], { limit: 1 }], '', 'limits are not supported'],
  [['rp', 'true', []], '--check monotonic-reads', 'got a predicate read (rp)'],
])('%j is refused by name %s', async (step, flags, message) => {
  const file = fileWith(line(0, 'invoke', [step]) + line(0, 'ok', [step]), 'h.jsonl')
  const { code, stderr } = await quickly(`history ${file} ${flags}`)
  expect([code, stderr]).toEqual([254, expect.stringContaining(message)])
})

test('the report says why an indeterminate query leaves levels undecided', async () => {
  const history = [
    line(0, 'invoke', [['rp', 'true', null]]),
    line(1, 'invoke', [['r', 1, null]]),
    line(1, 'ok', [['r', 1, 7]]),
  ]
  const { code, stdout } = await quickly(['history', fileWith(history.join(''), 'h.jsonl')])
  expect([code, stdout]).toEqual([2, expect.stringContaining('T1 (line 1) is indeterminate and may have made writes')])
})

test('the schema describes the steps', () => {
  const schema = readFileSync(new URL('../../../checkers/history/history.schema.json', import.meta.url), 'utf8')
  const validate = new Ajv2020({ strict: false }).compile(JSON.parse(schema) as object)
  const isValid = (...steps: unknown[]) => validate(JSON.parse(line(0, 'ok', steps)))
  expect(isValid(...booking(1, [[2, 20]]), ['delete', 2], ['rp', ['and', 'true', ['=', 1]], {}])).toBe(true)
  expect([isValid(['rp', ['<', 1], []]), isValid(['rp', 'true', [1]])]).toEqual([false, false])
})
