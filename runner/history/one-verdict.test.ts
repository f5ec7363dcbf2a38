/** Whatever keeps the command from a verdict does the same to the library and the matchers. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { formatSettingsLine } from '../../checkers/history/formats/index.js'
import {
  type FormatDefaults,
  type HistoryEvent,
  readHistory,
  type Value,
  writeJsonLines,
} from '../../checkers/history/index.js'
import { kv, linearizable } from '../../checkers/index.js'
import { type GivenFlags, verdictsOfFile } from '../../test/histories/one-verdict.js'
import { judgeHistoryFile } from './judge.js'
import type { FileOutcome } from './outcome.js'
import { historySourceOf } from './sources.js'

function fileOf(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'run.jsonl'), text)
  return join(folder, 'run.jsonl')
}

const op = (f: string, input: Value, output?: Value, end: Partial<HistoryEvent> = {}): HistoryEvent[] => [
  { process: 0, type: 'invoke', f, value: input },
  { process: 0, type: 'ok', f, ...(output !== undefined && { value: output }), ...end },
]
const lines = (...operations: HistoryEvent[][]): string => writeJsonLines(operations.flat())
const declared = (defaults: FormatDefaults, text: string): string => formatSettingsLine(defaults) + text
const write = op('txn', [['w', 'x', 1]], [['w', 'x', 1]])
const append = op('txn', [['append', 'x', 1]], [['append', 'x', 1]])
const read = (value: Value, end = {}) => op('txn', [['r', 'x', null]], [['r', 'x', value]], end)
const register = lines(op('write', 1, 1), op('read', null, 1))
const recording = { system: 'store', workload: 'rw-register', seed: 1, clients: 1, notes: [] }

const FAILED_PUT = `{"client":0,"op":"put","key":"x","value":"a","start":1,"end":2,"ok":true}
{"client":0,"op":"put","key":"x","value":"b","start":3,"end":4,"ok":false}
{"client":1,"op":"get","key":"x","value":"b","start":5,"end":6,"ok":true}`

test.each<[string, string, GivenFlags, string]>([
  ['nothing in doubt', register, {}, 'valid'],
  ['a put that reported failure', FAILED_PUT, {}, 'unknown'],
  [
    'a field that contradicts its outcome',
    lines(write, read(1)).replace('"ok",', '"ok","aborted":true,'),
    { check: 'serializable' },
    'unknown',
  ],
  [
    'a result that says failure',
    lines(op('write', 1, false), op('read', null, null)),
    { check: 'sequential' },
    'unknown',
  ],
  ['a cas that changed no row', lines(op('cas', [1, 2], { rowCount: 0 }), op('read', null, null)), {}, 'unknown'],
  ['a transaction without results', lines(write, op('txn', [['r', 'x', null]])), { check: 'all' }, 'unknown'],
  ['a read of a set without a result', lines(op('add', 1, 1), op('read', null)), {}, 'unknown'],
  [
    'a last read of nil',
    lines(op('add', 1, 1), op('read', null, [1]), op('read', null, null)),
    { check: 'set' },
    'unknown',
  ],
  ['a dequeue without a result', lines(op('enqueue', 1, 1), op('dequeue', null)), { check: 'total-queue' }, 'unknown'],
  ['a final read that failed', register + lines(op('read', null, null, { type: 'fail', final: true })), {}, 'unknown'],
  ['split clients', declared({ splitClients: true }, register), { check: 'read-your-writes' }, 'unknown'],
  [
    'a recording that tested too little',
    declared({ recording }, lines(write, read(1))),
    { check: 'serializable' },
    'unknown',
  ],
  [
    'a recording that lost a write',
    declared({ recording }, lines(append, read([1]), read([], { final: true }))),
    { check: 'serializable' },
    'invalid',
  ],
  [
    'initial values in the file',
    declared({ initial: 0 }, lines(read(0), write, read(1))),
    { check: 'serializable' },
    'valid',
  ],
  ['reads that never saw a write', lines(write, read(null)), { check: 'serializable' }, 'unknown'],
])('%s', async (_, text, flags, verdict) => {
  const found = await verdictsOfFile(fileOf(text), flags)
  expect(found).toEqual(Object.fromEntries(Object.keys(found).map((way) => [way, verdict])))
})

test('a part of an undecided file does not pass', () => {
  expect(linearizable(kv()).check(readHistory(FAILED_PUT).history.slice(2)).verdict).toBe('unknown')
})

test.each<[string, string]>([
  ['linearizable', lines(op('write', 1, 1), op('read', null, null))],
  ['sequential', lines(op('write', 1, 1), op('read', null, null))],
  ['strict-serializable', lines(write, read(null))],
  ['all', lines(write, read(null))],
])('a violation of %s is reported before it is shrunk, so that a time limit cannot cost it', async (check, text) => {
  const reports: FileOutcome[] = []
  const task = {
    source: historySourceOf(fileOf(text)),
    flags: { workers: 1, check },
    shouldStop: () => false,
    onRead() {},
  }
  const { outcome } = await judgeHistoryFile({ ...task, onProgress: (partial) => reports.push(partial.outcome) })
  expect(reports[0]!.result).toEqual({ verdict: 'invalid', reason: expect.stringContaining('before it was explained') })
  expect(outcome.core ?? outcome.isolation!.parts[0]).toBeDefined()
})
