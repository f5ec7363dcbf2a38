/** `check` with `--junit`, `--html`, `--bail` and `--seed random`, and the commands and annotations that it prints. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { SaxesParser } from 'saxes'
import { expect, test } from 'vitest'
import type { TargetOutput } from '../../../runner/check/result.js'
import { counter, FAILING, PASSING, projectWith } from '../check-projects.js'
import { expectRefused, faultline, model, quickly } from '../run.js'

/** Parses strictly, and returns each test case's name with the element of its problem. */
function casesIn(file: string): string[][] {
  const cases: string[][] = []
  const parser = new SaxesParser()
  parser.on('opentag', ({ name, attributes }) => {
    if (name === 'testcase') cases.push([String(attributes.name)])
    if (['failure', 'error', 'skipped'].includes(name)) cases.at(-1)!.push(name)
  })
  parser.write(readFileSync(file, 'utf8')).close()
  return cases
}

const UNDECIDED = counter({ more: "eventually('ends', () => true)" })

test.each([
  ['a pass', PASSING, '', 0, [['stays small']]],
  ['a violation', FAILING, '', 1, [['stays small', 'failure']]],
  ['unknown', UNDECIDED, '--states 0', 2, [['stays small'], ['ends', 'error']]],
  ['a broken file', 'export const = 1', '', 254, [['can be checked', 'error']]],
  ['a usage error', PASSING, '--config none', 254, [['can be checked', 'error']]],
])('JUnit and HTML report %s', async (_, source, flags, code, cases) => {
  const cwd = projectWith({ 'a.check.ts': source, 'earlier.ts': PASSING })
  const reports = '--runs 20 --junit out/r.xml --html r.html'
  await quickly(`check earlier.ts ${reports}`, { cwd })
  const ended = await quickly(`check . ${reports} ${flags}`, { cwd })
  expect([ended.code, casesIn(join(cwd, 'out/r.xml'))]).toEqual([code, cases])
  expect(readFileSync(join(cwd, 'r.html'), 'utf8').search(/Passed[^<]*<\/h1>/) >= 0).toBe(code === 0)
})

test('JUnit is well-formed for any name', async () => {
  const cwd = projectWith({ 'a&b.check.ts': counter({ limit: 1, property: '<a b="c"> & ]]> \u0007\ud800\uffff 😀' }) })
  await quickly('check . --runs 20 --junit r.xml', { cwd })
  expect(casesIn(join(cwd, 'r.xml'))).toEqual([[String.raw`<a b="c"> & ]]> \u0007\ud800\uffff 😀`, 'failure']])
})

test.each([
  'two-phase-commit/impatient-participant',
  'two-phase-commit/impatient-participant --expected',
  'two-phase-commit/impatient-participant --expected --path 0 --depth 1',
  model('ping.ts'),
  `${model('ping.ts')} --expected`,
])('JUnit fails if and only if the exit code does: %s', async (args) => {
  const cwd = projectWith({})
  const { code } = await quickly(`check ${args} --runs 100 --states 500 --junit r.xml`, { cwd })
  expect(code).toBeLessThan(3)
  expect(casesIn(join(cwd, 'r.xml')).some(([, problem = 'skipped']) => problem !== 'skipped')).toBe(code !== 0)
})

test('--bail stops at the first violation in the order of the files, for any number of workers', {
  tags: ['long'],
}, async () => {
  const more = "always('counts up', ({ nodes }) => nodes.counter[0].ticks >= 0), eventually('ends', () => true)"
  const cwd = projectWith({ 'a.check.ts': PASSING, 'b.check.ts': counter({ limit: 1, more }), 'c.check.ts': FAILING })
  const bail = async (args: string) => {
    const { code, stdout } = await quickly(`check ${args} --bail --no-database --json --junit r.xml`, { cwd })
    const verdicts = ({ properties }: TargetOutput) => properties.map(({ verdict, cause }) => cause ?? verdict)
    return [code, ...JSON.parse(stdout).targets.map((target: TargetOutput) => [target.runs, ...verdicts(target)])]
  }
  const stopped = [1, 'invalid', 'bail', 'bail']
  expect(await bail('b.check.ts --workers 2')).toEqual([1, stopped])
  for (const workers of [1, 3])
    expect(await bail(`. --runs 1500 --workers ${workers}`)).toEqual([1, [20, 'bail'], stopped, [0, 'bail']])
  expect(casesIn(join(cwd, 'r.xml')).map(([, problem]) => problem)).toEqual([
    'skipped',
    'failure',
    'skipped',
    'skipped',
    'skipped',
  ])
  expect((await quickly('check . --runs 20 --bail', { cwd })).stdout).toContain('1 configuration not checked (--bail)')
})

test('--seed random prints a seed that repeats the check', async () => {
  const cwd = projectWith({ 'a.check.ts': PASSING })
  const [first, second] = await Promise.all([1, 2].map(() => quickly('check . --runs 20 --seed random', { cwd })))
  const seed = /^seed (\d+) \(repeat with --seed \1\)\n$/.exec(first!.stderr)![1]
  expect(second!.stderr).not.toBe(first!.stderr)
  expect(first!.stdout).toContain(`(seed ${seed})`)
  expect((await quickly(`check . --runs 20 --seed ${seed}`, { cwd })).stdout).toBe(first!.stdout)
})

test.each([
  ['--seed random --shard 1/2', /same seed/],
  ['--bail --shard 1/2', /--shard or --bail/],
  ['--junit r.xml --shard 1/2', /give it to faultline merge/],
  ['--junit r.xml --vary', /--vary or --junit/],
  ['--html .', /got the folder/],
  ['--junit a.check.ts', /a\.check\.ts, which the command reads/],
])('check %s is refused', async (flags, message) => {
  await expectRefused(`check . ${flags}`, message, { cwd: projectWith({ 'a.check.ts': PASSING }) })
})

test.each([
  ['npm/10.8.2', 'npx'],
  ['pnpm/10.0.0', 'pnpm exec'],
])(
  'in a package of a repository, under %s, commands and annotations work from where they are read',
  { tags: ['long'] },
  async (agent, runner) => {
    const root = projectWith({
      'node_modules/.bin/faultline': '',
      'svc/a.check.ts': FAILING,
      'svc/b.check.ts': FAILING,
    })
    const env = { npm_config_user_agent: agent, GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: root }
    const { stdout } = await faultline(['check', '.', '--runs', '20', '--out', 'my traces', '--workers', '1'], {
      cwd: join(root, 'svc'),
      env,
    })
    expect(stdout).toContain(`again: ${runner} faultline replay 'my traces/ticks.default.stays-small.json'`)
    expect(stdout.match(/(?<=::error file=)[^,]+/g)).toEqual(['svc/a.check.ts', 'svc/b.check.ts'])
  },
)
