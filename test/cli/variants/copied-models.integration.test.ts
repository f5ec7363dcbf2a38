/** `init --from`: the copy of a shipped model type-checks, behaves as the original, and is the code that gets checked. */
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { catalogue } from '../../../properties/index.js'
import { bugsCaughtAnyway } from '../../../properties/kinds/expectation.js'
import type { TargetOutput } from '../../../runner/check/result.js'
import { oneIn, splitCases } from '../../harness/long-cases.js'
import { flowed } from '../../traces/flowed.js'
import { REPOSITORY, tool, vitest } from '../docs-project.js'
import { expectRefused, folder, LONG, quickly } from '../run.js'

async function copyOf(name: string): Promise<string> {
  const cwd = folder()
  expect(await quickly(`init . --from ${name}`, { cwd })).toMatchObject({ code: 0, stderr: '' })
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(REPOSITORY, join(cwd, 'node_modules/faultline'))
  for (const each of ['immutable', 'vitest'])
    symlinkSync(join(REPOSITORY, 'node_modules', each), join(cwd, 'node_modules', each))
  return cwd
}

const NAMES = catalogue.map(({ protocol }) => protocol.name)
const FLAGSHIPS = NAMES.filter((name) =>
  /^(raft|quorum-store|multi-leader|crdt-.*|.*-saga|two-phase-commit|idempotent-sink)$/.test(name),
)
const isSmall = (name: string): boolean => name === 'two-phase-commit'
const BRIEFLY = '--runs 5 --states 0 --no-database --json'

test('no planted bug is caught without the bug too, for which a copy would be refused', () => {
  expect(catalogue.flatMap(bugsCaughtAnyway).map(({ problem }) => problem)).toEqual([])
})

splitCases(catalogue, oneIn(12), (cases) => {
  test.each(cases.map(({ protocol }) => [protocol.name, Object.keys(protocol.definition.configs)[0]]))(
    'the copy of %s has the runs and verdicts of the original',
    async (name, config) => {
      const cwd = await copyOf(name!)
      const resultOf = async (target: string) => {
        const { stdout, stderr } = await quickly(`check ${target} --config ${config} ${BRIEFLY}`, { cwd })
        expect(stderr).toBe('')
        const { steps, properties }: TargetOutput = JSON.parse(stdout).targets[0]
        return [steps, properties.map(({ name, verdict, expected }) => [name, verdict, expected])]
      }
      expect(await resultOf('.')).toEqual(await resultOf(name!))
    },
  )
})

test(
  'the copies of all models fit into one project, which type-checks',
  async () => {
    const cwd = await copyOf(NAMES[0]!)
    for (const name of NAMES.slice(1))
      expect(await quickly(`init --from ${name} .`, { cwd })).toMatchObject({ code: 0, stderr: '' })
    expect(await tool(cwd, 'typescript/bin/tsc', ['--checkers', '1'])).toMatchObject({ code: 0, stdout: '' })
  },
  LONG.testMs,
)

splitCases(FLAGSHIPS, isSmall, (cases) => {
  test.each(cases)('the copy of %s has the exhaustive verdicts and a planted bug of the original', async (name) => {
    const cwd = await copyOf(name)
    const resultOf = async (target: string) => {
      const { code, stdout, stderr } = await quickly(`exhaust ${target} --no-database --json`, { cwd })
      expect(stderr).toBe('')
      return [
        code,
        JSON.parse(stdout).properties.map(({ name, verdict }: { name: string; verdict: string }) => [name, verdict]),
      ]
    }
    const { variants } = catalogue[NAMES.indexOf(name)]!
    const bug = variants.find(({ exhaustive }) => exhaustive.length > 0)!.protocol.variant
    expect(await resultOf(`${name}.check.ts`)).toEqual(await resultOf(name))
    expect(await resultOf(`${name}.check.ts/${bug}`)).toEqual(await resultOf(`${name}/${bug}`))
  })
})

/** A copy moves to a smaller configuration only with a run that also fails in its own. Half of two servers needs no vote. */
const SHORTER_ONLY_IN_SMALLER_CLUSTER = ['raft/half-is-enough']

test.each(FLAGSHIPS)(
  'with equal budgets, the copy of %s has the same verdicts, and no longer counterexamples',
  { tags: ['long'], timeout: LONG.testMs },
  async (name) => {
    const cwd = await copyOf(name)
    const bugs = catalogue[NAMES.indexOf(name)]!.variants.map(({ protocol }) => `/${protocol.variant}`)
    for (const selection of [' --config general', ...bugs]) {
      const resultOf = async (target: string): Promise<TargetOutput['properties']> => {
        const { stdout } = await quickly(`check ${target}${selection} --runs 30 --states 500 --no-database --json`, {
          cwd,
        })
        return JSON.parse(stdout).targets[0].properties
      }
      const [copy, original] = [await resultOf(`${name}.check.ts`), await resultOf(name)]
      expect(copy).toMatchObject(original.map(({ name, verdict, expected }) => ({ name, verdict, expected })))
      if (SHORTER_ONLY_IN_SMALLER_CLUSTER.includes(name + selection)) continue
      for (const [i, { counterexample, name: property }] of original.entries())
        expect
          .soft(copy[i]!.counterexample?.length ?? 0, `${selection}: ${property}`)
          .toBeLessThanOrEqual(counterexample?.length ?? 0)
    }
  },
)

function edit(file: string, ...changes: readonly (readonly [string | RegExp, string])[]): void {
  for (const [from, to] of changes) {
    expect(readFileSync(file, 'utf8')).toMatch(from)
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  }
}

test('a violation that the suite of a copy does not declare fails', async () => {
  const cwd = await copyOf('order-saga')
  const listeners = "listeners: { ...repairedListeners, 'delivery.failed': ['inventory', 'payment'] },"
  edit(join(cwd, 'models/order-saga/configs.ts'), [/^const general: Config.*\n.*/m, `$& ${listeners}`])
  const { code, stdout } = await quickly('check . --config general --expected --runs 30 --states 0 --quiet', { cwd })
  expect(flowed(stdout)).toMatch(/only lemmas are violated.*: 'compensations run in reverse order'/)
  expect(code).toBe(1)
})

test('new fields and another layout are not the edit that a report names', { tags: ['long'] }, async () => {
  const cwd = await copyOf('two-phase-commit')
  const file = join(cwd, 'models/two-phase-commit/model.ts')
  edit(
    file,
    ["role: 'participant' as const,", '$&\n  asked: false,'],
    [
      "state.set('vote', vote), send(from, { type: 'vote', vote })",
      "state.merge({ vote, asked: true }), send(from, { type: 'vote', vote, at: 1 })",
    ],
    ['const yes = state.yes.add(from)', 'const yes = (state\n.yes.add(from));'],
    ['yes.size === nodes.participant.length', 'yes.size > 0'],
  )
  const line = readFileSync(file, 'utf8').split('yes.size > 0')[0]!.split('\n').length
  const { stdout } = await quickly('check . --config one-unwilling --bail', { cwd })
  expect(flowed(stdout)).toMatch(
    new RegExp(`[▸✗] 3 [^←]*coordinator ← [^←]*First difference: .* See \\S*model.ts:${line}\\.`),
  )
  const explained = await quickly(`explain ${/explain (\S+)/.exec(stdout)![1]} --json`, { cwd })
  expect(JSON.parse(explained.stdout).suspects[0]).toMatchObject({ line, step: 3, isEdit: true })
})

splitCases([...FLAGSHIPS, 'raft-combined'], isSmall, (cases) => {
  test.each(cases)(
    'the check script of an untouched copy of %s passes on one screen, without a warning',
    async (name) => {
      const cwd = await copyOf(name)
      const { check } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8')).scripts
      const { code, stdout, stderr } = await quickly(check.replace('tsc && faultline ', ''), { cwd })
      const lines = stdout.trimEnd().split('\n')
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
      expect(lines.filter((line) => /^(warning|note):/.test(line))).toEqual([])
      expect(lines.length).toBeLessThanOrEqual(60)
      expect(lines.filter((line) => line.replace(/ faultline .*/, '').length > 100)).toEqual([])
    },
    LONG.testMs,
  )
})

test(
  'the test of a copy passes',
  async () => {
    const cwd = await copyOf('two-phase-commit')
    edit(join(cwd, 'two-phase-commit.test.ts'), [/^testSuite\(\w+/m, '$&, { runs: 100 }'])
    // This configuration has passes and expected violations. The check script above covers the whole suite.
    const { code, stdout } = await vitest(cwd, '-t', 'coordinator-lost')
    expect(stdout).toMatch(/Tests .*[0-9]+ passed/)
    expect(code).toBe(0)
  },
  LONG.testMs,
)

test('a file of an existing project is never replaced', async () => {
  const cwd = await copyOf('two-phase-commit')
  const suite = join(cwd, 'two-phase-commit.check.ts')
  writeFileSync(suite, '// mine')
  rmSync(join(cwd, 'models'), { recursive: true })
  const { code, stderr } = await quickly('init . --from two-phase-commit', { cwd })
  expect([code, readFileSync(suite, 'utf8'), existsSync(join(cwd, 'models'))]).toEqual([254, '// mine', false])
  expect(stderr).toContain('two-phase-commit.check.ts exists and differs')
})

test('an edit of the copy is what gets checked', async () => {
  const cwd = await copyOf('two-phase-commit')
  const file = join(cwd, 'models/two-phase-commit/model.ts')
  writeFileSync(file, `${readFileSync(file, 'utf8')}\nthrow new Error('edited')\n`)
  expect(await quickly('check . --workers 1', { cwd })).toMatchObject({
    code: 254,
    stderr: expect.stringContaining('edited'),
  })
})

test('an unknown protocol is refused', () => expectRefused('init app --from rfat', /did you mean raft/))
