/** A report on transactions says where they are in the file, says each thing once, and counts in English. */
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const SETTINGS = '{"process":"faultline","type":"info","f":"judge","value":{"initial":{"1":10}}}\n'
const event = (process: number, type: string, steps: string): string =>
  `{"process":${process},"type":"${type}","f":"txn","value":[${steps}]}\n`
const txn = (process: number, steps: string, type = 'ok'): string =>
  event(process, 'invoke', steps) + event(process, type, steps)

async function reportOf(lines: readonly string[], ...flags: string[]): Promise<string> {
  const { stdout } = await quickly(['history', fileWith(SETTINGS + lines.join(''), 'h.jsonl'), ...flags])
  return stdout.replace(/\s+/g, ' ')
}

test('the end of a transaction is cited by its line', async () => {
  const lines = [txn(0, '["delete",1]'), '\n', txn(1, '["rp","true",[[1,10]]]')]
  expect(await reportOf(lines, '--check', 'strict-serializable')).toContain(
    'T1 had ended (line 3) before T2 began (line 5)',
  )
})

test('a reason that all levels share is given once, with the line of its transaction', async () => {
  const lines = [txn(0, '["rp",["keys",1,1],null]', 'info'), txn(1, '["r",1,11]')]
  for (const report of [await reportOf(lines), JSON.parse(await reportOf(lines, '--json')).files[0].reason])
    expect(report.match(/T1.*? is indeterminate/g)).toEqual(['T1 (line 2) is indeterminate'])
})

test('an anomaly without a table of its transactions gives their lines', async () => {
  const lines = [txn(0, '["r",1,7]'), txn(1, '["w",2,5]', 'fail'), txn(2, '["r",2,5]')]
  expect(await reportOf(lines)).toContain('T2 wrote 5 to 2 and aborted. In the file: T2 at line 4, T3 at line 6.')
})

test.each([
  [
    '["insert",2,20],["delete",2]',
    '["r",2,20]',
    'insert 2 20 · delete 2',
    'inserted row 2 → 20 and then deleted row 2',
  ],
  [
    '["delete",1],["insert",1,11]',
    '["rp","true",[]]',
    'delete 1 · insert 1 11',
    'deleted row 1 and then inserted row 1 → 11',
  ],
  ['["w",1,11],["w",1,12]', '["r",1,11]', 'w 1 11 · w 1 12', 'wrote 11 to 1 and overwrote the key'],
])('an intermediate read of %s shows both writes', async (writes, read, row, words) => {
  const report = await reportOf([txn(0, writes), txn(1, read)], '--check', 'read-committed')
  expect(report).toContain(`line 2 ${row} T2`)
  expect(report).toContain(`but T1 ${words} before it committed.`)
})

test('one transaction is singular', async () => {
  const report = await reportOf([txn(0, '["r",1,7]')])
  expect(report).toContain(' 1 transaction, ')
  expect(report).toContain('its only transaction is impossible')
})
