/** `merge` refuses shards that are missing, damaged or from another run, and accepts the forms in which they arrive. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import type { ShardOutput } from '../../api/index.js'
import { expectRefused, faultline, filesIn, folder, quickly } from '../../test/cli/run.js'
import { projectWith } from '../../test/cli/sharded.js'
import { compressJson, decompressJson } from '../shards/codec.js'
import { jsonDigest } from '../shards/envelope.js'

const CHECK = 'check idempotent-sink --runs 20 --states 0'
const shard = async (name: string, command = CHECK, cwd = folder()): Promise<string> =>
  (await quickly(`${command} --shard ${name} --json`, { cwd })).stdout

let first = ''
let second = ''
beforeEach(async () => {
  first ||= await shard('1/2')
  second ||= await shard('2/2')
})

function folderWith(files: Readonly<Record<string, string | Buffer>>, cwd = folder()): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), content)
  }
  return cwd
}

const refuses = (other: string, message: RegExp, own = first) =>
  expectRefused('merge .', message, { cwd: folderWith({ 'a.json': own, 'b.json': other }) })

/** Changes a shard and corrects its checksum. */
function forged(text: string, change: (output: ShardOutput) => Partial<ShardOutput>): string {
  const output = JSON.parse(text) as ShardOutput
  const { checksum: _, ...content } = { ...output, ...change(output) }
  return JSON.stringify({ ...content, checksum: jsonDigest(content) })
}

test('subfolders, retries, UTF-16, a BOM and unrelated files do not change the result', async () => {
  const plain = await quickly('merge . --quiet', { cwd: folderWith({ '1.json': first, '2.json': second }) })
  const cwd = folderWith({
    'shard-1/result.json': Buffer.from(`\ufeff${first.replaceAll('\n', '\r\n')}`, 'utf16le'),
    'shard-1-retry/result.json': await shard('1/2'),
    'shard-2/deep/result.JSON': `\ufeff${second}`,
    'shard-2/log.txt': 'a log',
    'package.json': '{}',
  })
  const merged = await quickly('merge . --quiet', { cwd })
  expect(merged).toMatchObject({ code: plain.code, stdout: plain.stdout })
  expect(merged.stdout).toContain('idempotent-sink')
  expect(merged.stderr).toBe('warning: skipped package.json: it is not the output of --shard with --json\n')
})

test('a missing shard is named', async () => {
  await refuses(first, /expected 2 finished shards, got 1, so there is no verdict\n {2}missing: 2\/2/)
  await expectRefused('merge .', /expected \.json files .* got none/)
  await expectRefused('merge nowhere', /nowhere: there is no such file/)
})

test('a damaged file is named, with the cause', async () => {
  await refuses('', /b\.json: the file is empty/)
  for (const length of [5, 200, second.length - 3])
    await refuses(second.slice(0, length), /b\.json: the file is truncated/)
  await refuses(`\n> app@1.0.0 check\n\n${second}`, /b\.json: there is other text besides the JSON/)
  await refuses(`${second}Shard 2/2 had no work.\n`, /b\.json: there is other text besides the JSON/)
  await refuses(
    (await quickly(`${CHECK} --shard 2/2`)).stdout,
    /b\.json: it is not JSON \(did the shard have --json\?\)/,
  )
  await refuses(first.replace('"1/2"', '"2/2"'), /b\.json: its checksum does not match/)
  const undecodable = forged(second, () => ({ data: 'AAAA' }))
  await refuses(undecodable, /b\.json: its data cannot be decompressed/)
  const cwd = folderWith({ 'whole.json': (await quickly(`${CHECK} --json`)).stdout })
  await expectRefused('merge whole.json', /whole\.json: it is the report of a run without --shard/, { cwd })
})

test('a shard of another run is refused, with the difference', async () => {
  await refuses(await shard('2/2', `${CHECK} --seed 7`), /option seed \(1 and 7\): give every shard the same --seed/)
  await refuses(await shard('2/2', `${CHECK} --depth 9`), /option depth \(not given and 9\)/)
  await refuses(await shard('2/3'), /divide it differently, as 1\/2 and 2\/3/)
  await refuses(
    await shard('2/2', CHECK.replace('idempotent-sink', 'raft')),
    /different targets, idempotent-sink and raft/,
  )
  for (const change of [{ version: '0.0.1' }, { build: 'abc' }]) {
    const other = forged(second, ({ campaign }) => ({ campaign: { ...campaign, ...change } }))
    await refuses(other, /expected a shard of Faultline .* got b\.json from .*: install the same package/)
  }
  const conflicting = forged(first, () => ({ fingerprint: 'other' }))
  await refuses(conflicting, /expected equal results for shard 1\/2, but a\.json and b\.json differ/)
})

test('a model is identified by the content of its sources, wherever it is', async () => {
  const command = 'check verdicts.ts/violated --runs 20 --states 0'
  const project = () => projectWith('verdicts.ts', 'ping.ts')
  const [edited, windows] = [project(), project()]
  appendFileSync(join(edited, 'ping.ts'), '// edited\n')
  writeFileSync(join(windows, 'ping.ts'), readFileSync(join(windows, 'ping.ts'), 'utf8').replaceAll('\n', '\r\n'))
  const one = await shard('1/2', command, project())
  await refuses(
    await shard('2/2', command, edited),
    /different versions of verdicts\.ts or of a file that it imports/,
    one,
  )
  const results = folderWith({ '1.json': one, '2.json': await shard('2/2', command, windows) })
  await expectRefused(`merge ${results}`, /there is no verdicts\.ts here: .* --model-file/)
  await expectRefused(`merge ${results}`, /verdicts\.ts or a file that it imports differs/, { cwd: edited })
  await expectRefused(`merge ${results}/1.json`, /a violation was already found: see .*1\.json/)
  expect((await quickly(`merge ${results} --model-file ${join(project(), 'verdicts.ts')}`)).code).toBe(1)
})

test('a simulated program is part of the model, even if its path is computed', async () => {
  const project = (step: number) =>
    folderWith(
      {
        'program.ts': `export const node = () => { let n = 0; return { async add() { return (n += ${step}) } } }`,
        'model.ts': `
          import { suite } from 'faultline'
          import { simulation } from 'faultline/simulation'
          const file = new URL(['program', 'ts'].join('.'), import.meta.url)
          export const adds = suite(simulation({ name: 'adds', file, cluster: { node: 1 }, workload: [[{ f: 'add' }]] }), [])`,
      },
      projectWith(),
    )
  const command = 'check model.ts --runs 5 --states 0'
  const [cwd, changed] = [project(1), project(2)]
  const one = await shard('1/2', command, project(1))
  await refuses(await shard('2/2', command, changed), /different configurations, properties or simulated programs/, one)
  const results = folderWith({ '1.json': one, '2.json': await shard('2/2', command, cwd) })
  await expectRefused(`merge ${results}`, /the model file gives others here/, { cwd: changed })
  expect(await quickly(`merge ${results}`, { cwd })).toEqual({
    ...(await quickly(command, { cwd })),
    seconds: expect.any(Number),
  })
})

test('a shard that stopped early exits with 2, and only a finished retry replaces it', async () => {
  const stopped = await faultline(`${CHECK} --shard 1/2 --json --time-limit 0s --workers 1`)
  expect(stopped.code).toBe(2)
  expect(stopped.stderr).toContain('Shard 1/2 stopped early (time limit of 0 s reached)')
  await refuses(stopped.stdout, /stopped early: 1\/2 in b\.json \(time limit of 0 s reached\)/, second)
  const cwd = folderWith({ 'a.json': stopped.stdout, 'b.json': second, 'c.json': first })
  expect(JSON.parse((await quickly('merge . --json', { cwd })).stdout).targets[0].runs).toBe(20)
})

test('a shard cannot choose where the merge writes, or make it load an unverified file', async () => {
  const both = (change: object): [string, string] =>
    [first, second].map((text) => forged(text, ({ campaign }) => ({ campaign: { ...campaign, ...change } }))) as never
  const [a, b] = both({ options: { seed: 1, out: '../elsewhere' } })
  await refuses(b, /no option 'out'/, a)
  const [c, d] = both({ targets: [{ name: 'other.ts' }] })
  await refuses(d, /its target other\.ts is not among its models/, c)

  const events = [
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', value: 7 },
  ]
  const source = folderWith({ 'stale.jsonl': events.map((event) => JSON.stringify(event)).join('\n') })
  const renamed = forged(await shard('1/1', 'history stale.jsonl', source), ({ data }) => ({
    data: compressJson(
      JSON.parse(JSON.stringify(decompressJson(data)).replaceAll('stale.jsonl', '../../escape.jsonl')),
    ),
  }))
  const top = folderWith({ 'a/b/1.json': renamed })
  expect((await quickly('merge 1.json --out cores', { cwd: join(top, 'a/b') })).code).toBe(1)
  expect(Object.keys(filesIn(top))).toEqual(['a/b/1.json', 'a/b/cores/escape-core.jsonl'])
})

test.each([
  ['--shard 0/2', /index from 1 to the count/],
  ['--shard 3/2', /index from 1 to the count/],
  ['--shard 2', /such as 3\/8/],
  ['--shard 1/2 --fuzz 1s', /--shard or --fuzz, got both: .* --guided <steps>/],
  ['--shard 1/2 --report pages', /give it to faultline merge/],
  ['--shard 1/2 --path 3', /a single run/],
  ['--shard 1/2 --watch', /a shard runs once/],
])('check %s is refused', async (flags, message) => {
  await expectRefused(`${CHECK} ${flags}`, message)
})
