/** `history` on tables: initial rows are never guessed, and a saved core keeps its verdict. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, quickly } from '../run.js'

const operation = (f: string, value: unknown, result = value) => [
  { process: 0, type: 'invoke', f, value },
  { process: 0, type: 'ok', f, value: result },
]
const txn = (...steps: unknown[]) => operation('txn', steps)
const FINDS_ONLY_ITS_INSERT = [...txn(['insert', 2, 20]), ...txn(['rp', ['keys', 1, 4], [[2, 20]]])]

async function judge(events: object[], ...flags: string[]) {
  const cwd = folder()
  writeFileSync(join(cwd, 'h.jsonl'), events.map((event) => `${JSON.stringify(event)}\n`).join(''))
  return { cwd, ...(await quickly(['history', 'h.jsonl', '--check', 'read-committed', ...flags], { cwd })) }
}

test.each(['{"1":10}', '[[1,10]]'])('reads the initial rows %s', async (rows) => {
  expect((await judge(FINDS_ONLY_ITS_INSERT, '--initial', rows)).stdout).toContain('predicate-read-miss')
})

test.each<[string, object[], string[]]>([
  ['with double quotes around each key', FINDS_ONLY_ITS_INSERT, ['--initial', '{1:10}']],
  ['the initial rows of a table', FINDS_ONLY_ITS_INSERT, ['--initial', '0']],
  ['declare them only once', [...operation('init', { 3: 5 }), ...FINDS_ONLY_ITS_INSERT], ['--initial', '{"1":10}']],
  ['the rows that init was invoked with', [...operation('init', { 1: 10 }, {}), ...FINDS_ONLY_ITS_INSERT], []],
  ['as an rp with the old rows', [...txn(['delete', ['keys', 1, 4]]), ...FINDS_ONLY_ITS_INSERT], []],
  ['record a generated key', [...txn(['insert', null, 10]), ...FINDS_ONLY_ITS_INSERT], []],
])('refuses a history, saying "%s"', async (message, events, flags) => {
  const { code, stderr } = await judge(events, ...flags)
  expect([code, stderr]).toEqual([254, expect.stringContaining(message)])
})

test.each([
  ['a query', [...txn(['delete', 1], ['insert', 1, 11]), ...txn(['rp', ['keys', 1, 4], []])]],
  ['a read', [...txn(['w', 1, 11], ['w', 1, 12]), ...txn(['r', 1, 11])]],
])('the core of %s of an intermediate write fails again', async (_, events) => {
  const { cwd, stdout } = await judge(events, '--initial', '{"1":10}')
  expect(stdout).toContain('G1b')
  expect((await quickly('history faultline-traces/h-core.jsonl', { cwd })).stdout).toContain('G1b')
})
