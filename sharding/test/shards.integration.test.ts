/** The merge of shards equals the unsharded run: its text, JSON, exit code, traces, saved failures and pages. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { CheckOutput, ShardOutput } from '../../api/index.js'
import { filesIn, folder, LONG, quickly, run } from '../../test/cli/run.js'
import { observe, projectWith, runShards } from '../../test/cli/sharded.js'
import { oneIn, splitCases } from '../../test/harness/long-cases.js'

const MODELS = ['coins.ts', 'counters.ts', 'ping.ts', 'beacon.ts', 'basket.ts', 'late-errors.ts', 'lock.ts']

/** The shards run in another folder than the merge, as they do on other machines. */
async function expectEqualMerge(command: string, counts: readonly number[], outputs: readonly string[], cwd: string) {
  const elsewhere = projectWith()
  cpSync(cwd, elsewhere, { recursive: true })
  const wanted = []
  for (const output of outputs) wanted.push((await observe(`${command} ${output}`, cwd)).report)
  for (const count of counts) {
    const { results, shards } = await runShards(command, count, elsewhere)
    expect(filesIn(elsewhere), 'a shard writes no files').toEqual(filesIn(cwd))
    for (const [i, output] of outputs.entries())
      expect((await observe(`merge ${results} ${output}`, cwd)).report, `${count} shards, ${output}`).toEqual(wanted[i])
    if (shards.some(({ code }) => code === 1)) expect(wanted[0]!.code, 'a shard fails only if the whole does').toBe(1)
  }
  return wanted
}

const CHECKS: [string, string, number[], string[]][] = [
  ['a file with a planted bug', 'coins.ts/passing --runs 2100', [1, 3], ['--json', '--verbose']],
  ['violations in late runs', 'coins.ts/failing --config long --runs 3000 --seed 2', [2, 7], ['--json', '']],
  [
    'another seed, and pages',
    'coins.ts/failing --config long --runs 1200 --seed 5 --states 500',
    [3],
    ['--report pages --out t'],
  ],
  ['expected violations', 'counters.ts --runs 1100 --expected', [2], ['--json', '']],
  ['--model-file', 'countingSuite --model-file counters.ts --runs 600 --faults {"duplication":null}', [2], ['--json']],
  ['liveness', 'beacon.ts/beacon --runs 600', [3], ['--json', '']],
  ['a machine', 'basket.ts --runs 600 --states 2000', [2], ['--json']],
  ['a violation and then an error', 'late-errors.ts/safety --config rarely --runs 2000', [3], ['--json', '']],
  ['only an error', 'late-errors.ts/safety --config rarely --property bounded --runs 1000', [2], ['']],
  ['a finding of guided search', 'lock.ts --runs 1000 --states 500 --guided 20000', [2], ['--json']],
  ['several shipped targets', 'idempotent-sink two-phase-commit/impatient-participant --runs 1000', [3], ['--json']],
  ['generated scenarios', 'counters.ts coins.ts/failing --vary --scenarios 7 --runs 100', [3, 9], ['--json', '']],
]

splitCases(CHECKS, oneIn(2), (cases) => {
  test.each(cases)(
    'the merge equals the unsharded check: %s',
    async (_, command, counts, outputs) => {
      await expectEqualMerge(`check ${command}`, counts, outputs, projectWith(...MODELS))
    },
    LONG.testMs,
  )
})

test('the merge replays and updates saved failures as the unsharded check does', async () => {
  const cwd = projectWith('coins.ts')
  const command = 'check coins.ts/failing --config long --runs 1500'
  await quickly([...command.split(' '), '--property', 'no rare sequence'], { cwd })
  const [json] = await expectEqualMerge(command, [3], ['--json'], cwd)
  expect((JSON.parse(json!.stdout) as CheckOutput).targets[0]!.saved).toMatchObject([{ status: 'fails' }])
})

test('the shards do all the work, each a part of the runs, and none fails for a `sometimes` that it did not reach', async () => {
  const command = 'check coins.ts/passing --config long --seed 3 --runs 4000 --guided 0 --states 0'
  const { results, shards } = await runShards(command, 8, projectWith('coins.ts'))
  const outputs = shards.map(({ stdout }) => JSON.parse(stdout) as ShardOutput)
  expect(shards.map(({ code }) => code)).toEqual(Array(8).fill(0))
  expect(outputs.map(({ verdict }) => verdict)).toEqual(Array(8).fill('unknown'))
  expect(outputs.map(({ work }) => work[0]!.part.replace(', and the searches', ''))).toEqual(
    Array.from({ length: 8 }, (_, i) => `runs ${500 * i} to ${500 * i + 499}`),
  )
  expect(shards[2]!.stderr).toContain('Shard 3/8 is done. This result is partial.')
  const merged = await quickly(`merge ${results} --json --verbose`, { cwd: projectWith('coins.ts') })
  expect(merged.code).toBe(0)
  expect((JSON.parse(merged.stdout) as CheckOutput).targets[0]!.properties[1]!.run).toBeGreaterThan(500)
  expect(merged.stderr).not.toContain('merge executes')
})

test.each([
  'coins.ts/passing --config short --runs 2000 --states 10',
  'coins.ts/failing --config long --runs 3000 --guided 0 --states 0 --no-database',
  'beacon.ts/beacon --runs 600',
])('the merge takes searches and traces from the shards: %s', async (command) => {
  const { results } = await runShards(`check ${command}`, 3, projectWith(...MODELS))
  const cwd = projectWith(...MODELS)
  const { stderr } = await quickly(`merge ${results} --json --verbose`, { cwd })
  expect(stderr).toContain(`loaded ${join(cwd, command.split('/')[0]!)}`)
  expect(stderr).not.toMatch(/merge executes a job of type (?!advice|blame)/)
})

test('a violation that only a shard found is reported, although the unsharded check misses it', async () => {
  const elsewhere = projectWith('coins.ts')
  await quickly('check coins.ts/failing --config long --runs 500 --states 0', { cwd: elsewhere })
  const command = 'check coins.ts/failing --config long --runs 5 --states 0'
  const { results } = await runShards(command, 2, elsewhere)
  const cwd = projectWith('coins.ts')
  expect((await quickly(command, { cwd })).code).toBe(0)
  const merged = await quickly(`merge ${results}`, { cwd })
  expect(merged.code).toBe(1)
  expect(merged.stderr).toContain("only a shard found that coins long violates 'no rare sequence'")
  const [trace] = Object.keys(filesIn(cwd)).filter((file) => file.startsWith('.faultline'))
  expect((await quickly(['replay', trace!], { cwd })).code).toBe(1)
})

test('a violation that one shard alone found is reported, whichever shard that is', async () => {
  const withSavedFailure = projectWith('coins.ts')
  await quickly('check coins.ts/failing --config long --runs 500 --states 0', { cwd: withSavedFailure })
  // Every shard gets some of these runs, and they are too short to violate a property.
  const command = 'check coins.ts/failing --config long --runs 1500 --depth 3 --states 0 --guided 0'
  const failing = await runShards(command, 3, withSavedFailure)
  const passing = await runShards(command, 3, projectWith('coins.ts'))
  expect([failing, passing].map(({ shards }) => shards.map(({ code }) => code))).toEqual([
    [1, 1, 1],
    [0, 0, 0],
  ])
  const verdictOf = async (results: string) =>
    (JSON.parse((await quickly(`merge ${results} --json`, { cwd: projectWith('coins.ts') })).stdout) as CheckOutput)
      .verdict
  expect(await verdictOf(passing.results)).toBe('valid')
  for (const file of ['1.json', '2.json', '3.json']) {
    const results = folder()
    cpSync(passing.results, results, { recursive: true })
    cpSync(join(failing.results, file), join(results, file))
    expect(await verdictOf(results), file).toBe('invalid')
  }
})

test('the library gives the unsharded result from shards in any order, on worker threads', {
  tags: ['long'],
}, async () => {
  const api = new URL('../../dist/api/index.js', import.meta.url).href
  const script = `
    import { check, merge } from '${api}'
    const options = { config: 'long', runs: 2500, seed: 2, states: 100, guided: 0 }
    const shard = (shard, workers) => check('coins.ts/failing', { ...options, shard, workers })
    const results = JSON.parse(JSON.stringify([await shard('2/2', 2), await shard('1/2', 1), await shard('2/2', 1)]))
    const both = [await merge(results), await check('coins.ts/failing', { ...options, workers: 1 })]
    const drop = (key, value) => (/^(seconds|memoHitRate)$/.test(key) ? undefined : value)
    console.log(JSON.stringify(both.map((result) => ({ ...result, traces: result.traces })), drop))`
  const { stdout, stderr } = await run(process.execPath, ['--input-type=module', '-e', script], {
    cwd: projectWith('coins.ts'),
    ...LONG,
  })
  expect(stderr).toBe('')
  const [merged, whole] = JSON.parse(stdout) as (CheckOutput & { traces: unknown[] })[]
  expect(merged).toEqual(whole)
  expect(merged!.traces).toHaveLength(2)
})
