/** A log that etcd's raft wrote is a run of a variant of `raft`, and no longer once a line is altered. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { raft } from '../../../models/raft/index.js'
import { REPOSITORY, read } from '../../../test/cli/docs-project.js'
import { folder, LONG } from '../../../test/cli/run.js'
import { format, formatOn } from './etcd/mapping.js'
import { recordEtcd } from './etcd/record.js'
import { checkRecords } from './generate.js'

const recorded = read('real-code/test/logs/etcd/recorded.jsonl')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line))

test('the variant accepts the recorded log, which the shipped model refuses', async () => {
  expect((await checkRecords(format, { recorded })).output).toMatchObject({ verdict: 'valid', matched: 206 })
  expect((await checkRecords(formatOn(raft), { recorded })).output.verdict).toBe('invalid')
})

test('a leader that commits one entry more is refused at that line', async () => {
  const at = recorded.findLastIndex(({ role, commit, terms }) => role === 'leader' && commit < terms.length)
  const { output } = await checkRecords(format, {
    altered: recorded.with(at, { ...recorded[at], commit: recorded[at].commit + 1 }),
  })
  expect(output).toMatchObject({
    verdict: 'invalid',
    stuck: { line: at + 1, differences: [{ field: 'state.commitIndex' }] },
  })
})

test('etcd still writes that log, and its other logs are accepted too', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const adapter = join(folder(), 'adapter')
  execFileSync('go', ['build', '-buildvcs=false', '-o', adapter], {
    cwd: join(REPOSITORY, 'examples/implementation/etcd'),
  })
  expect(await recordEtcd(adapter, '1', 160)).toEqual(recorded)
  for (const seed of ['2', '3', '4'])
    expect((await checkRecords(format, { log: await recordEtcd(adapter, seed, 400) })).output, seed).toMatchObject({
      verdict: 'valid',
    })
})
