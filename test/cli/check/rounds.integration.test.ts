/** `check` works in rounds: where the effort goes, and what is kept when it stops early. */
import { expect, test } from 'vitest'
import { wordsOf } from '../../../real-systems/test/cli/printed-command.js'
import type { TargetOutput } from '../../../runner/check/result.js'
import { splitCases } from '../../harness/long-cases.js'
import { faultline, LONG, model, quickly } from '../run.js'
import { observe, projectWith, runShards } from '../sharded.js'

const FILE = model('rounds.ts')
/** Small enough to be quick, and large enough for two rounds of search. */
const SMALL = '--states 5000 --guided 1000 --depth 8 --no-database'

async function targetsOf(flags: string): Promise<Record<string, TargetOutput>> {
  const { stdout, stderr } = await quickly(`check ${FILE} ${flags} --json`)
  expect(stderr).toBe('')
  const targets: TargetOutput[] = JSON.parse(stdout).targets
  return Object.fromEntries(targets.map((each) => [each.target.includes('/') ? 'planted' : each.config, each]))
}

test('the open configurations share the default runs, and a proved one or a caught bug gets only the first', {
  tags: ['long'],
}, async () => {
  const { large, larger, small, planted } = await targetsOf(`${SMALL} --faults {"duplication":0}`)
  expect([large, larger]).toMatchObject([
    { runs: 10_000, proved: false },
    { runs: 10_000, proved: false },
  ])
  expect(small).toMatchObject({ runs: 100, proved: true })
  expect(planted).toMatchObject({ runs: 20, verdict: 'invalid' })
})

test('once a model has failed, its other configurations get only what a flag asks for, and say so', async () => {
  const [flags, runs] = ['--depth 8 --no-database --runs 1000', 1_000]
  const { large, small, duplicating } = await targetsOf(flags)
  expect(duplicating).toMatchObject({ verdict: 'invalid' })
  expect(large).toMatchObject({ runs, verdict: 'valid', proved: false, endedByViolation: true })
  expect(small).toMatchObject({ proved: true })
  expect(small).not.toHaveProperty('endedByViolation')
  const { stdout } = await quickly(`check ${FILE} ${flags} --verbose`)
  expect(stdout.replace(/\s+/g, ' ')).toContain('A violation ended the search of the other configurations')
})

const MANY = model('many-configurations.ts')

test('proved configurations leave their share to the open one', { tags: ['long'] }, async () => {
  const { code, stdout } = await quickly(`check ${MANY}/oneOpen --guided 0 --no-database --verbose`)
  expect(Number(/violated: 'no rare hash' \(30 steps, run (\d+)\)/.exec(stdout)![1])).toBeGreaterThan(20_000 / 8)
  expect(code).toBe(1)
})

test('configurations that have used their searches leave no share', { tags: ['long'] }, async () => {
  const { stdout } = await quickly(`check ${MANY}/provedLate --guided 0 --no-database --json`)
  const targets: TargetOutput[] = JSON.parse(stdout).targets
  expect(targets.map(({ proved }) => proved)).toEqual([true, true, true, false])
  expect(targets.at(-1)!.runs).toBe(20_000 / 4)
})

test('a report says when the runs were shared, with the command that gives all of them to one configuration', {
  tags: ['long'],
}, async () => {
  const flags = ['--states', '0', '--guided', '0', '--depth', '3', '--no-database']
  const { stdout } = await quickly(['check', `${MANY}/allOpen`, ...flags])
  expect(stdout.match(/passed \(5,000 runs\)/g)).toHaveLength(4)
  expect(stdout).toContain('Not checked  all states of 4 configurations; the ends of 20,000 runs that reached the')
  const command = wordsOf(/10,000 runs for one: faultline (.*)/.exec(stdout)![1]!)
  expect((await quickly([...command, ...flags])).stdout).toContain('Checked      10,000 runs')
})

test('an early error does not hide the violation of a configuration before it', async () => {
  const { code, stdout, stderr } = await faultline(`check ${MANY}/laterError --no-database`)
  expect([code, stdout, stderr]).toEqual([
    1,
    expect.stringContaining("violated: 'no rare hash'"),
    expect.stringContaining('negative steps'),
  ])
})

test('a stop during the searches is stated in JSON', async () => {
  const flags =
    '--runs 1 --states 0 --guided 1000000000 --time-limit 4s --workers 1 --json --no-database --config large0'
  const { stdout } = await faultline(`check ${MANY}/allOpen ${flags}`)
  expect(JSON.parse(stdout).targets).toMatchObject([{ stoppedEarly: true }])
})

splitCases(
  ['', '--config large0'],
  (config) => config !== '',
  (cases) => {
    test.each(cases)('a stop during the searches is reported, also with --quiet: %s', async (config) => {
      const flags = `--runs 1 --states 0 --guided 1000000000 --time-limit 4s --workers 1 --quiet --no-database ${config}`
      const { stdout } = await faultline(`check ${MANY}/allOpen ${flags}`.trim())
      expect(stdout).toContain(' The check was stopped early.')
    })
  },
)

test('the error of an early search does not hide a violation that later runs find', async () => {
  const check = (flags: string) => quickly(`check ${model('stale-declaration.ts')} ${flags}`)
  const [few, whole] = [await check('--runs 100 --no-database'), await check('--no-database')]
  expect([few.code, whole.code]).toEqual([254, 1])
  expect(whole.stdout).toContain('VIOLATED: no rare order')
  expect(whole.stderr).toContain('declared obsolete')
})

test.each(['', '--runs 5000'])(
  'runs continue after the last property is decided, and find an error: %s',
  async (flags) => {
    const check = (more: string) => quickly(`check ${MANY}/decidedAtOnce --no-database ${more}`.trim())
    expect((await check('--runs 20 --states 0')).code).toBe(0)
    expect(await check(`--states 0 ${flags}`)).toMatchObject({
      code: 254,
      stderr: expect.stringContaining('rare hash'),
    })
  },
)

test('a configuration without properties is named', async () => {
  const { stdout } = await quickly(`check ${MANY}/partlyCovered --no-database`)
  expect(stdout).toContain('Not checked  1 configuration to which no property applies (tiny1); progress')
})

test('a symbolic proof does not cover a property that it cannot judge', async () => {
  // It has too many states for the breadth-first search that would otherwise complete the proof.
  const { stdout } = await quickly(
    'check two-phase-commit --config three-willing --runs 3000 --states 60000 --guided 0 --verbose',
  )
  expect(stdout).toMatch(/refines .* passed 3,000 runs/)
  expect(stdout.replace(/\s+/g, ' ')).toContain('reachable states (except for 1 property)')
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/Not checked .*all states for 1 property.* all states: faultline exhaust/)
})

test('a named configuration gets the whole budget, and --runs is taken as it is', async () => {
  expect((await targetsOf(`${SMALL} --config large`)).large!.runs).toBe(10_000)
  expect(await targetsOf(`${SMALL} --runs 1500`)).toMatchObject({ large: { runs: 1_500 }, small: { runs: 1_500 } })
})

test.each([
  ['the first search', '', 0],
  ['a few runs of the others', '--guided 0', 20],
])('--bail reaches a bug in the last configuration after %s, which gives no pass', async (_, flag, runs) => {
  const { large, small, duplicating } = await targetsOf(`--bail --no-database ${flag}`.trim())
  expect(duplicating).toMatchObject({ verdict: 'invalid' })
  expect(duplicating!.runs).toBeLessThanOrEqual(20)
  for (const cut of [large, small])
    expect(cut).toMatchObject({ runs, verdict: 'unknown', properties: [{ verdict: 'unknown', cause: 'bail' }] })
})

test.each([SMALL, '--bail --no-database'])(
  'the report of check %s is the same on any number of workers',
  async (flags) => {
    const { stdout } = await quickly(`check ${FILE} ${flags} --workers 1`)
    expect(stdout).toContain('✗ Failed')
    expect((await faultline(`check ${FILE} ${flags} --workers 3`)).stdout).toBe(stdout)
  },
  LONG.testMs,
)

test('merged shards give the report of one check', async () => {
  const [cwd, command] = [projectWith('rounds.ts'), `check rounds.ts ${SMALL}`]
  const { results } = await runShards(command, 3, cwd)
  const [whole, merged] = [
    await observe(`${command} --json`, cwd),
    await observe(`merge ${results} --no-database --json`, cwd),
  ]
  expect(merged.report.stdout).toBe(whole.report.stdout)
})

test('after Ctrl-C, the runs of every configuration count, and the violation of the last one is reported', async () => {
  let output = ''
  const { code, stdout } = await faultline(`check ${FILE} --runs 100000000 --guided 0 --workers 1 --no-database`, {
    meanwhile: (child) =>
      child.stdout!.on('data', (text: string) => {
        if (!output.includes('\n  Found:') && (output + text).includes('\n  Found:')) child.kill('SIGINT')
        output += text
      }),
  })
  expect(stdout).toMatch(/\? large +unknown: 'bounded': interrupted, after [1-9][\d,]+ runs/)
  expect(stdout).toMatch(/\nNot checked +The check was stopped early\./)
  expect(stdout).toContain("✗ Failed: counters (duplicating) violates 'bounded'.")
  expect(code).toBe(1)
})

test.each(['check', 'exhaust'])('the commands that %s suggests run, and add what was not checked', async (verb) => {
  const { stdout } = await quickly(`${verb} ${FILE} --config small --no-database`)
  const [faults, others] = [...stdout.matchAll(/^(?:Next)? +[a-z ]+: faultline (.*)$/gm)].map((match) =>
    wordsOf(match[1]!),
  )
  expect(stdout).toContain('Not checked  crashes, lost messages, duplicated messages and partitions;')
  const withFaults = await quickly([...faults!, '--runs', '100', '--states', '0', '--no-database', '--verbose'])
  expect(withFaults.stdout.replace(/\s+/g, ' ')).toMatch(
    /at most 1 crash, .*1 lost message, 1 duplicated message.*1 partition/,
  )
  expect((await quickly([...others!, '--states', '100', '--depth', '8', '--no-database', '--verbose'])).stdout).toMatch(
    /\blarger\b/,
  )
})

test('exhaust does not suggest a flag of check', async () => {
  const { stdout } = await quickly(`exhaust ${FILE}/counts-double --no-database`)
  expect(stdout).toContain('✗ Failed')
  expect(stdout).not.toContain('--expected')
})
