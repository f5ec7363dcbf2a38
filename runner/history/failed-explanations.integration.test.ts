/** A violation that is certain is reported even if its evidence cannot be built. */
import { expect, test } from 'vitest'
import { fileWith } from '../../test/cli/run.js'
import { takeExplanationFailures } from '../../test/harness/explanation-failures.js'
import { historyJson } from './json.js'
import { judgeHistoryFile } from './judge.js'
import { pageFileOf } from './page/history-file.js'
import { historySourceOf } from './sources.js'

const op = (process: number, f: string, input: unknown, output = input): string =>
  `${JSON.stringify({ process, type: 'invoke', f, value: input })}\n${JSON.stringify({ process, type: 'ok', f, value: output })}\n`

const STALE_READ = op(0, 'write', 1) + op(0, 'write', 2) + op(0, 'read', null, 2) + op(0, 'read', null, 1)
const READ_AGAIN = STALE_READ + op(0, 'write', 1)
const FRACTURED_READ =
  op(0, 'txn', JSON.parse('[["append","x",1],["append","y",1]]')) +
  op(1, 'txn', JSON.parse('[["r","x",null],["r","y",null]]'), JSON.parse('[["r","x",[1]],["r","y",[]]]'))

/** Shrinking and the search for cycles poll the time limit, so a clock that throws breaks exactly the work after the verdict. */
async function judgeWithBrokenEvidence(text: string, check: string) {
  let isViolated = false
  const shouldStop = (): boolean => {
    if (isViolated) throw new TypeError('planted')
    return false
  }
  const onProgress = (): void => {
    isViolated = true
  }
  const source = historySourceOf(fileWith(text, 'history.jsonl'))
  return judgeHistoryFile({ source, flags: { workers: 1, check }, shouldStop, onRead() {}, onProgress })
}

test.each([
  ['linearizable', 'distinct values', STALE_READ],
  ['linearizable', 'repeated values', READ_AGAIN],
  ['sequential', 'a register', STALE_READ],
  ['read-atomic', 'lists', FRACTURED_READ],
  ['all', 'lists', FRACTURED_READ],
])('--check %s on %s keeps its verdict, and warns', async (check, _, text) => {
  const judged = await judgeWithBrokenEvidence(text, check)
  expect(takeExplanationFailures()).toContainEqual(new TypeError('planted'))
  const { verdict, reason, notes = [] } = historyJson(judged.outcome, undefined)
  expect(verdict).toBe('invalid')
  expect([reason, ...notes].join()).toMatch(/Warning: could not produce .* the verdict stands.*planted/)
  if (check === 'all') expect(judged.outcome.isolation!.lattice!.strongest).toEqual(['read-committed'])
  expect(pageFileOf({ ...judged, files: 1 }).drawn).toBeDefined()
  takeExplanationFailures()
})
