/** Ordinary files in which a counting checker could pass over data, or blame a correct system. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { verdictsOfFile } from '../../test/histories/one-verdict.js'
import type { HistoryFlags } from './flags.js'
import { judgeHistoryFile } from './judge.js'
import type { FileOutcome } from './outcome.js'
import { historySourceOf } from './sources.js'

/** Writes a CSV file of operations that run one after another. */
function tableOf(header: string, ...rows: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-history-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const timed = rows.map((row, i) => `${row};${2 * i + 1};${2 * i + 2}`)
  writeFileSync(join(folder, 'run.csv'), [`${header};start;end`, ...timed].join('\n'))
  return join(folder, 'run.csv')
}

async function judge(file: string, flags: Partial<HistoryFlags>): Promise<FileOutcome> {
  const task = { source: historySourceOf(file), flags: { workers: 1, ...flags }, shouldStop: () => false, onRead() {} }
  return (await judgeHistoryFile(task)).outcome
}

test.each<[string, string, string, string[], string]>([
  ['replicas without names', 'no-lost-updates', 'op;value', ['add;1', 'read;[]', 'read;[1]'], 'unknown'],
  ['nodes without clients', 'no-lost-updates', 'op;value;node', ['add;1;', 'read;[];a', 'read;[1];b'], 'invalid'],
  ['a counter without names', 'pn-counter', 'op;value', ['add;1', 'read;0', 'read;1'], 'unknown'],
  [
    'marked reads of a counter without names',
    'pn-counter',
    'op;value;final',
    ['add;1;', 'read;0;1', 'read;1;1'],
    'invalid',
  ],
  ['marked reads of a set without names', 'set', 'op;value;final', ['add;1;', 'read;[];t', 'read;[1];t'], 'unknown'],
  ['one marked read of a set without names', 'set', 'op;value;final', ['add;1;', 'read;[];', 'read;[1];t'], 'valid'],
  ['a node that stays behind', 'set', 'op;value;node', ['add;1;', 'read;[];a', 'read;[1];b'], 'unknown'],
  ['a node that stays behind', 'set-full', 'op;value;node', ['add;1;', 'read;[];a', 'read;[1];b'], 'unknown'],
  ['a node that catches up', 'set-full', 'op;value;node', ['add;1;', 'read;[];a', 'read;[1];a'], 'valid'],
  [
    'a client that saw a stale value during the run',
    'replicas-agree',
    'client;op;key;value',
    ['0;write;x;1', '1;read;x;', '0;write;y;2', '2;read;x;1', '3;read;x;1', '2;read;y;2', '3;read;y;2'],
    'valid',
  ],
  ['values in an unknown column', 'exactly-once', 'client;op;message', ['1;send;a', '2;receive;a'], 'unknown'],
  ['values in an unknown column', 'linearizable', 'client;op;data', ['1;write;a', '2;read;b'], 'unknown'],
  ['a lock, which needs no values', 'linearizable', 'client;op', ['1;acquire', '1;release', '2;acquire'], 'valid'],
])('%s: %s', async (_, check, header, rows, verdict) => {
  expect([...new Set(Object.values(await verdictsOfFile(tableOf(header, ...rows), { check })))]).toEqual([verdict])
})

test.each<[string, string, string[], string]>([
  ['without names', 'op;value', ['send;1', 'receive;1', 'receive;'], 'unknown'],
  ['that gets nothing', 'client;op;value', ['0;send;1', '1;receive;1', '2;receive;'], 'invalid'],
  ['that is always refused', 'client;op;value;status', ['0;send;1;ok', '1;receive;1;ok', '2;receive;;fail'], 'unknown'],
  ['that names no topic', 'client;op;key;value', ['0;send;t;1', '1;receive;t;1', '2;receive;;'], 'unknown'],
  ['of another topic', 'client;op;key;value', ['0;send;t;1', '1;receive;t;1', '2;receive;u;'], 'valid'],
  [
    'that continues as another process',
    'client;op;value;status',
    ['0;send;1;ok', '0;send;2;ok', '1;drain;[1,2];ok', '1;receive;;info', '6;receive;;ok'],
    'unknown',
  ],
])('a subscriber %s', async (_, header, rows, verdict) => {
  const { result } = await judge(tableOf(header, ...rows), { check: 'at-least-once', options: '{"receivers":"each"}' })
  expect(result.verdict).toBe(verdict)
})

test('the order of each sender needs clients', async () => {
  const file = tableOf('op;value', 'send;1', 'send;2', 'drain;[2,1]')
  expect((await judge(file, { check: 'ordered-delivery' })).result.verdict).toBe('invalid')
  expect((await judge(file, { check: 'ordered-delivery', options: '{"senders":"each"}' })).result.verdict).toBe(
    'unknown',
  )
})

test('--nil wildcard leaves out a read of nil', async () => {
  const file = tableOf('client;op;value', '0;add;1', '1;read;', '1;read;1')
  expect((await judge(file, { check: 'counter' })).result.verdict).toBe('invalid')
  expect((await judge(file, { check: 'counter', nil: 'wildcard' })).result.verdict).toBe('valid')
})

test('the specification of a counter refuses amounts whose sums are rounded', async () => {
  await expect(judge(tableOf('op;value', 'add;0.1', 'add;0.2', 'read;0.3'), {})).rejects.toThrow('a whole number')
  expect((await judge(tableOf('op;value', 'add;0.5', 'read;0.5'), {})).result.verdict).toBe('valid')
})

test('a dequeue that failed on an empty queue gets a note', async () => {
  const file = tableOf('op;value;status;error', 'enqueue;1;ok;', 'dequeue;;fail;empty', 'dequeue;1;ok;')
  expect((await judge(file, {})).notes).toContainEqual(expect.stringContaining('because nothing was there'))
})

test.each(['set', 'set-full'])('%s counts duplicated elements, and says that Jepsen passes them', async (check) => {
  const { result, notes } = await judge(tableOf('op;value', 'add;7', 'read;[7,7,7]', 'read;[7,7]'), { check })
  expect(result).toMatchObject({ reason: '1 element was found twice by one read: 7' })
  expect(notes).toContainEqual(expect.stringContaining("Jepsen's"))
})

const REPLICAS = 'client;op;value;node;status;final'

test.each<[string, string[], string]>([
  ['a node that does not answer', ['1;read;R;a;ok;t', '2;read;;b;info;t'], 'unknown'],
  ['a node that answers the second time', ['2;read;;b;info;t', '1;read;R;b;ok;t', '3;read;R;a;ok;t'], 'valid'],
  ['a client that gets no answer', ['1;read;R;;ok;t', '2;read;;;info;t'], 'unknown'],
  ['a client that is refused', ['2;read;;;fail;t', '1;read;R;;ok;t'], 'unknown'],
  ['a client that asks again as another process', ['1;read;R;;ok;t', '2;read;;;info;t', '7;read;R;;ok;t'], 'valid'],
  [
    'a new process that may continue another client',
    ['1;read;;;info;', '2;read;;;info;t', '6;read;R;;ok;t'],
    'unknown',
  ],
])('the final read of %s', async (_, rows, verdict) => {
  const results = { set: '[1]', 'set-full': '[1]', 'no-lost-updates': '[1]', 'pn-counter': '1' }
  for (const [check, result] of Object.entries(results)) {
    const file = tableOf(REPLICAS, '0;add;1;;ok;', ...rows.map((row) => row.replace('R', result)))
    expect((await judge(file, { check })).result.verdict, check).toBe(verdict)
  }
})

test.each<[string, string[], string[]]>([
  ['two subscribers of a broker', ['1;receive;1;a;ok', '2;receive;1;a;ok'], ['unknown', 'invalid', 'valid']],
  ['a starved subscriber of a broker', ['1;receive;1;a;ok', '2;receive;;a;ok'], ['unknown', 'valid', 'invalid']],
  ['a client of two nodes', ['1;receive;1;a;ok', '1;receive;;b;ok'], ['unknown', 'invalid', 'valid']],
  ['one client for each node', ['1;receive;1;a;ok', '2;receive;1;b;ok'], ['valid', 'valid', 'valid']],
  ['a renumbered client', ['1;receive;1;a;ok', '1;receive;;a;info', '6;receive;;a;ok'], ['valid', 'valid', 'unknown']],
  [
    'a duplicate for a renumbered client',
    ['1;receive;1;a;ok', '1;receive;;a;info', '6;receive;1;a;ok'],
    ['invalid', 'invalid', 'valid'],
  ],
])('the receivers of %s', async (_, rows, expected) => {
  const file = tableOf('client;op;value;node;status', '0;send;1;;ok', ...rows)
  const verdicts: string[] = []
  for (const receivers of ['each', 'each-node', 'each-client'])
    verdicts.push((await judge(file, { check: 'exactly-once', options: JSON.stringify({ receivers }) })).result.verdict)
  expect(verdicts).toEqual(expected)
})

test('the nodes are the receivers in a file without clients', async () => {
  const file = tableOf('op;value;node', 'send;1;', 'receive;1;a', 'receive;1;b')
  const verdictOf = async (receivers: string) =>
    (await judge(file, { check: 'exactly-once', options: JSON.stringify({ receivers }) })).result.verdict
  expect([await verdictOf('each'), await verdictOf('each-client')]).toEqual(['valid', 'unknown'])
})

test('a note names the option for subscribers only if several got one message', async () => {
  const notesOf = async (second: string, flags = {}) => {
    const file = tableOf('client;op;value', '0;send;1', '0;send;2', '1;drain;[1,2]', second)
    return (await judge(file, { check: 'ordered-delivery', ...flags })).notes?.join() ?? ''
  }
  expect(await notesOf('2;drain;[2,1]')).toContain('"receivers"')
  expect(await notesOf('1;drain;[2,1]')).not.toContain('"receivers"')
  expect(await notesOf('2;drain;[2,1]', { options: '{"receivers":"together"}' })).not.toContain('"receivers"')
})

test.each(['exactly-once', 'ordered-delivery', 'queue', 'total-queue'])(
  '%s tells batches from lists',
  async (check) => {
    const verdictOf = async (...rows: string[]) => {
      const file = tableOf('op;value', ...rows.map((row) => row.replace('+', 'enqueue;').replace('-', 'dequeue;')))
      return (await judge(file, { check })).result.verdict
    }
    await expect(verdictOf('+1', '+2', '-[1,2]')).rejects.toThrow('"drain"')
    await expect(verdictOf('+[1]', '+[2]', '-[[1],[2]]')).rejects.toThrow('"drain"')
    await expect(verdictOf('+[1,2]', '-1', '-2')).rejects.toThrow('one enqueue for each message')
    await expect(verdictOf('+[1,2]', '+[3]', '-[1,2,3]')).rejects.toThrow('one enqueue for each message')
    expect(await verdictOf('+[1,2]', '+[3,4]', '-[1,2]', '-[3,4]')).toBe('valid')
    expect(await verdictOf('+[1,2]', '+[3,4]', '-[1,4]')).toBe('invalid')
  },
)

test('bank suggests a total only if the first read may be the wrong one', async () => {
  const notesOf = async (...totals: number[]) => {
    const file = tableOf('op;value', ...totals.map((total) => `read;"{""a"":${total}}"`))
    return (await judge(file, { check: 'bank' })).notes?.join() ?? ''
  }
  expect(await notesOf(9, 10, 10)).toContain('if the total is 10, set the option "total"')
  expect(await notesOf(10, 9, 10)).not.toContain('"total"')
})
