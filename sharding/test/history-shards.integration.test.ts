/** The merge of the shards of `history` equals the unsharded run. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { ShardOutput } from '../../api/index.js'
import { type Ended, expectRefused, folder } from '../../test/cli/run.js'
import { observe, runShards } from '../../test/cli/sharded.js'

const lines = (events: readonly object[]): string => events.map((event) => `${JSON.stringify(event)}\n`).join('')
const call = (process: number, f: string, value: number | null): object[] => [
  { process, type: 'invoke', f, ...(f === 'write' && { value }) },
  { process, type: 'ok', f, value },
]

const HISTORIES = {
  'good.jsonl': lines([...call(0, 'write', 3), ...call(1, 'read', 3)]),
  'stale.jsonl': lines([...call(0, 'write', 3), ...call(1, 'read', null)]),
  'skew.txt': 'r(1,0,0,1)\nw(2,5,0,1)\nr(2,0,1,2)\nw(1,6,1,2)\n',
  'broken.jsonl': '{"process":0,"type":"ok"\n',
}

function folderWith(files: Readonly<Record<string, string>>): string {
  const cwd = folder()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  return cwd
}

test.each([
  ['good.jsonl stale.jsonl skew.txt', 2],
  ['stale.jsonl broken.jsonl missing.jsonl good.jsonl --check sequential', 5],
  ['skew.txt --check serializable', 2],
])('the merge equals history %s', async (files, count) => {
  const [cwd, elsewhere] = [folderWith(HISTORIES), folderWith(HISTORIES)]
  const { results, shards } = await runShards(`history ${files}`, count, elsewhere)
  const checked = shards.flatMap(({ stdout }) => (JSON.parse(stdout) as ShardOutput).work.map(({ name }) => name))
  expect(checked.sort()).toEqual(files.split(' --')[0]!.split(' ').sort())
  for (const output of ['--json', '--html page.html --out cores']) {
    const [whole, merged] = [
      await observe(`history ${files} ${output}`, cwd),
      await observe(`merge ${results} ${output}`, cwd),
    ]
    expect(merged.report).toEqual(whole.report)
  }
})

/** Six registers, each with concurrent writes of repeated values, which only a search can order. */
function keyed(staleKey: number | undefined): string {
  const eventsOf = (key: number): object[] => {
    const writers = Array.from({ length: 5 + key }, (_, process) => ({ process, f: 'write', value: process % 3 }))
    const reads = [1, 2, 0, 1].flatMap((value) => call(99, 'read', value))
    return [
      ...writers.map((writer) => ({ ...writer, type: 'invoke' })),
      ...reads,
      ...writers.map((writer) => ({ ...writer, type: 'ok' })),
      ...call(99, 'read', 1),
      ...call(99, 'read', key === staleKey ? 2 : 1),
    ].map((event) => ({ ...event, key }))
  }
  return lines([0, 1, 2, 3, 4, 5].flatMap(eventsOf))
}

const workOf = ({ stdout }: Ended): string[] => (JSON.parse(stdout) as ShardOutput).work.map(({ part }) => part)

test.each([
  [undefined, [0, 0, 0, 0]],
  [5, [0, 1, 0, 0]],
])('one history is divided by key for linearizability (stale key: %s)', async (staleKey, codes) => {
  const files = { 'keys.jsonl': keyed(staleKey) }
  const cwd = folderWith(files)
  const { results, shards } = await runShards('history keys.jsonl', 4, folderWith(files))
  expect(shards.flatMap(workOf)).toEqual(['2 of 6 keys', '2 of 6 keys', '1 of 6 keys', '1 of 6 keys'])
  expect(shards.map(({ code }) => code)).toEqual(codes)
  for (const output of ['--json', '--html page.html']) {
    const whole = await observe(`history keys.jsonl ${output}`, cwd)
    expect((await observe(`merge ${results} ${output}`, cwd)).report).toEqual(whole.report)
  }
  await expectRefused(`merge ${results}`, /needs the history .* there is no keys.jsonl here/)
  await expectRefused(`merge ${results}`, /keys.jsonl has other content/, {
    cwd: folderWith({ 'keys.jsonl': keyed(0) }),
  })
})

test.each(['keys.jsonl --check sequential', 'skew.txt', 'stale.jsonl'])(
  'the first shard checks all of %s, and the merge needs no file',
  async (command) => {
    const twoKeys = [0, 1].flatMap((key) => call(key, 'write', 1).map((event) => ({ ...event, key })))
    const cwd = folderWith({ ...HISTORIES, 'keys.jsonl': lines(twoKeys) })
    const { results, shards } = await runShards(`history ${command}`, 2, cwd)
    expect(shards.map(workOf)).toEqual([['the whole history'], []])
    const whole = await observe(`history ${command} --json`, cwd)
    expect((await observe(`merge ${results} --json`, folder())).report.stdout).toBe(whole.report.stdout)
  },
)

test('shards that read different content are refused', async () => {
  const command = 'history good.jsonl stale.jsonl'
  const one = await runShards(command, 2, folderWith(HISTORIES))
  const other = await runShards(command, 2, folderWith({ ...HISTORIES, 'stale.jsonl': HISTORIES['good.jsonl'] }))
  await expectRefused(`merge ${one.results}/1.json ${other.results}/2.json`, /read different content for stale.jsonl/)
})
