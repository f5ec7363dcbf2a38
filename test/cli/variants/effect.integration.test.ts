/** Reports say whether the change of a variant or an edited copy took effect, and a variant inherits its base's scopes. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { flowed } from '../../traces/flowed.js'
import { createProject, vitest } from '../docs-project.js'
import { faultline, folder, model, quickly } from '../run.js'

const IDLE = `${model('idle-changes.ts')}/idle`
const AFTER_CRASHES = `${model('idle-changes.ts')}/afterCrashes`

async function resultOf(args: readonly string[], cwd = folder()) {
  const result = JSON.parse((await quickly([...args, '--json'], { cwd })).stdout)
  return result.targets?.[0] ?? result
}

test('a pass without a difference says so last, after the code of the variant that never ran', async () => {
  const { stdout, code } = await quickly(['check', IDLE, '--config', 'general', '--quick'])
  expect(flowed(stdout).trimEnd()).toMatch(
    /No step differed from the base, two-phase-commit, so only the base's behaviour was tested\. .* without --quick, then --vary, .*\.$/,
  )
  expect(code).toBe(0)
  const proof = await quickly(['exhaust', IDLE, '--config', 'coordinator-lost'])
  expect(flowed(proof.stdout)).toMatch(
    /Never ran: participant\.receive\.reminder, .*idle-changes\.ts:\d+, coordinator\.recover/,
  )
  expect(flowed(proof.stdout)).toContain('No step differs from the base, two-phase-commit, in any state')
})

test('generated scenarios say so too', async () => {
  const { stdout } = await quickly(['check', IDLE, '--vary', '--scenarios', '3', '--runs', '10'])
  expect(flowed(stdout)).toMatch(/No step differed from the base.* try a configuration that reaches the change\./)
})

test.each([
  ['a variant of a variant', 'layered', { base: 'two-phase-commit/remembers-votes', difference: 'none' }],
  ['a role that never acts', 'unaudited', { base: 'two-phase-commit', difference: 'settings' }],
])('an idle change does not hide behind %s', async (_, name, effect) => {
  const { changeEffect } = await resultOf([
    'check',
    `${model('idle-changes.ts')}/${name}`,
    '--config',
    'willing',
    '--quick',
  ])
  expect(changeEffect).toMatchObject(effect)
})

test.each([
  ['lww', 'none'],
  ['abd-crash', 'steps'],
])('in %s, the JSON has the difference %s', async (config, difference) => {
  const flags = ['--config', config, '--quick', '--property', 'a version names one value']
  const { changeEffect } = await resultOf(['check', AFTER_CRASHES, ...flags])
  expect(changeEffect).toMatchObject({ base: 'quorum-store', difference })
})

test('a difference in the run of a script counts', async () => {
  const flags = ['--config', 'abd-crash', '--runs', '1', '--states', '49', '--guided', '0', '--quick']
  const effectIn = async (target: string) => (await resultOf(['check', target, ...flags])).changeEffect.difference
  expect([await effectIn(AFTER_CRASHES), await effectIn(`${model('idle-changes.ts')}/scripted`)]).toEqual([
    'none',
    'steps',
  ])
})

test('exhaust of a scope that the change does not affect names one that it does', async () => {
  const { stdout, code } = await quickly(['exhaust', AFTER_CRASHES, '--config', 'write-and-read'])
  expect(flowed(stdout)).toMatch(/Proved for this scope.* The change takes effect with --config write-and-read-crash\./)
  expect(code).toBe(0)
})

test('without a configuration, exhaust goes on from the first scope of the base to that one', async () => {
  const next = await resultOf(['exhaust', AFTER_CRASHES])
  expect(next).toMatchObject({ verdict: 'valid', complete: true, changeEffect: { difference: 'steps' } })
  expect([next.firstSearch.config, next.config]).toEqual(['write-and-read', 'write-and-read-crash'])
  expect(next.onRecord).toBeUndefined()
})

test('exhaust is unknown if the change takes effect only in a generated world, and its advice finds the bug', async () => {
  const cwd = folder()
  const { code, stdout } = await quickly(['exhaust', `${model('worlds.ts')}/bug`], { cwd })
  expect([code, flowed(stdout)]).toEqual([2, expect.stringContaining('The change takes effect in a generated world')])
  const advice = /test the change: (?:npx )?faultline (.*)/.exec(stdout)![1]!
  expect((await quickly(`${advice} --quick --bail`, { cwd })).code).toBe(1)
})

test.each([
  ['throwing', 'unknown'],
  ['limited', 'valid'],
])('in exhaust, the suite %s with a change for many participants is %s', async (name, verdict) => {
  expect((await resultOf(['exhaust', `${model('worlds.ts')}/${name}`])).verdict).toBe(verdict)
})

test('a property that no scope of the base can check selects a configuration', async () => {
  const { config, verdict } = await resultOf([
    'exhaust',
    AFTER_CRASHES,
    '--property',
    'a client begins a third operation',
  ])
  expect([config, verdict]).toEqual([expect.not.stringContaining('write-and-read'), 'valid'])
})

test.each([
  ['nothing', '...prepares,', '...prepares,', undefined],
  ['the form of its code', '...prepares,', '...prepares.slice(),', 'none'],
  ['a handler', '...prepares,', '...prepares, ...prepares,', 'steps'],
  ['a configuration', 'willing: { participants: 2', 'willing: { participants: 1', 'settings'],
])('a copy with an edit of %s', async (_, from, to, difference) => {
  const cwd = folder()
  await quickly('init . --from two-phase-commit', { cwd })
  const file = join(cwd, 'models/two-phase-commit/model.ts')
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  const flags = ['--config', 'willing', '--property', 'no participant commits while another aborts', '--quick']
  const { verdict, changeEffect } = await resultOf(['check', 'two-phase-commit.check.ts', ...flags], cwd)
  expect([verdict, changeEffect?.difference]).toEqual(['valid', difference])
})

test('the edited lines of a copy come first among those that never ran', async () => {
  const cwd = folder()
  await quickly('init . --from two-phase-commit', { cwd })
  const file = join(cwd, 'models/two-phase-commit/model.ts')
  const text = readFileSync(file, 'utf8').replace('...prepares,', '...(prepares.length > 7 ? [] : prepares),')
  writeFileSync(file, text)
  const line = text.split('\n').findIndex((each) => each.includes('> 7')) + 1
  const flags = ['--config', 'coordinator-lost', '--property', 'no participant commits while another aborts']
  const { stdout } = await quickly(['exhaust', 'two-phase-commit.check.ts', ...flags], { cwd })
  expect(flowed(stdout)).toContain(`Never ran: part of models/two-phase-commit/model.ts:${line}, coordinator.recover`)
})

test.for([
  ['abd', 'none'],
  ['abd-crash', 'steps'],
] as const)(
  'in %s, other workers and shards find the same effect',
  { tags: ['long'] },
  async ([config, difference]) => {
    const cwd = folder()
    const budgets = ['--runs', '600', '--states', '0', '--guided', '0']
    const args = ['check', AFTER_CRASHES, '--config', config, '--property', 'a version names one value', ...budgets]
    const { changeEffect } = await resultOf(args, cwd)
    expect(changeEffect).toEqual({ base: 'quorum-store', difference, complete: false })
    const { stdout } = await faultline([...args, '--json', '--workers', '2'], { cwd })
    expect(JSON.parse(stdout).targets[0].changeEffect).toEqual(changeEffect)
    for (const shard of [1, 2])
      writeFileSync(
        join(cwd, `${shard}.json`),
        (await quickly([...args, '--json', '--shard', `${shard}/2`], { cwd })).stdout,
      )
    expect((await resultOf(['merge', '1.json', '2.json'], cwd)).changeEffect).toEqual(changeEffect)
  },
)

test('Vitest warns after tests that have tested only the base', { tags: ['long'] }, async () => {
  const cwd = createProject('docs/guide/contracts.md')
  writeFileSync(join(cwd, 'idle.ts'), readFileSync(model('idle-changes.ts')))
  writeFileSync(
    join(cwd, 'idle.test.ts'),
    `import { testSuite } from 'faultline/vitest'
    import { afterCrashes, idle } from './idle.js'
    for (const suite of [idle, afterCrashes]) testSuite(suite, { runs: 20, states: 0, guided: 0 })`,
  )
  const { code, stdout, stderr } = await vitest(cwd, './idle', '-t', 'no participant commits|a version names')
  expect(`${stdout}${stderr}`.match(/warning: No step differed from the base, [\w-]+/g)).toEqual([
    'warning: No step differed from the base, two-phase-commit',
  ])
  expect(code).toBe(0)
})
