/** The exit codes of `check`, on which scripts depend. */
import { expect, test } from 'vitest'
import { type CheckOutput, targetOf } from '../contract.js'
import { faultline, filesIn, folder, LONG, model, quickly } from '../run.js'

const VERDICTS = model('verdicts.ts')
const few = ['--runs', '200', '--workers', '1']
const named = (...targets: string[]) => quickly(['check', ...targets, '--model-file', VERDICTS, ...few])

test('a protocol whose properties all hold exits with 0, and reports the number of runs', async () => {
  const { code, stdout, stderr } = await faultline(['check', model('ping.ts'), '--config', 'three', ...few])
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  expect(stdout).toContain('Checked      200 runs')
  expect(stdout).toContain('sometimes  reached\n')
})

test('a violation gives 1, a `sometimes` that was never reached 2; a property that throws counts as violated', async () => {
  const [violated, unreached, throwing] = await Promise.all([
    named('violated'),
    named('unreached'),
    named('unreached', 'throws'),
  ])
  expect(violated.code).toBe(1)
  expect(violated.stdout).toContain('2 pings arrived → that is 1 too many')
  expect(unreached.code).toBe(2)
  expect(unreached.stdout).toContain('unknown: not reached in 200 runs')
  // Among several targets, invalid outranks unknown regardless of order.
  expect(throwing.code).toBe(1)
  expect(throwing.stdout).toContain('the property threw: expected a node of the cluster, got c')
})

test('unknown outranks valid, and targets are reported in argument order', async () => {
  const both = await quickly(['check', 'two-phase-commit', model('ping.ts'), '--runs', '3', '--workers', '1'])
  // Three runs do not reach every `sometimes` of two-phase commit.
  expect(both.code).toBe(2)
  expect(both.stdout.indexOf('two-phase-commit')).toBeLessThan(both.stdout.indexOf('ping'))
})

test('--property checks only that property, which alone determines the verdict', async () => {
  const property = 'fewer than nine pings arrive'
  const one = await quickly(['check', 'violated', '--model-file', VERDICTS, '--property', property, ...few, '--json'])
  expect(one.code).toBe(0)
  expect(targetOf(one).properties).toEqual([{ name: property, kind: 'always', expected: 'holds', verdict: 'valid' }])
})

test('a named variant is invalid, as expected', async () => {
  const bug = await quickly('check two-phase-commit/silence-is-consent --runs 500 --workers 1 --json')
  expect(bug.code).toBe(1)
  const target = targetOf(bug)
  expect(target).toMatchObject({ verdict: 'invalid', asExpected: true, config: 'one-unwilling' })
  expect(target.counterexample?.property).toBe('a commit needs the yes of every participant')
  // Only the property that must catch it has an expectation.
  const expected = target.properties.map((property) => property.expected).filter((wanted) => wanted !== null)
  expect(expected).toEqual(['refuted'])
})

test('an expected violation is invalid, and as expected', async () => {
  const lost = await quickly('check two-phase-commit --config coordinator-lost --runs 500 --workers 1 --json')
  expect(lost.code).toBe(1)
  expect(targetOf(lost)).toMatchObject({ verdict: 'invalid', asExpected: true })
})

test('--config takes a JSON object whose fields replace those of the first configuration', async () => {
  const four = await quickly(['check', 'two-phase-commit', '--config', '{"participants":1}', '--runs', '200', '--json'])
  expect(targetOf(four).config).toBe('{"participants":1}')
  expect(four.code).toBe(0)
})

test('--faults replaces budgets one by one, and the bounds say what was allowed', async () => {
  const budgets = '{"crash":0,"loss":null,"duplication":2}'
  const given = await quickly(['check', 'two-phase-commit', '--faults', budgets, ...few, '--json'])
  expect(targetOf(given).bounds).toEqual({ runs: 200, depth: 200, restart: 1, loss: null, duplication: 2, timeout: 2 })
})

test('without a target, every configuration and planted bug is checked, and the exit code reflects expectations', {
  tags: ['long'],
  timeout: LONG.testMs,
}, async () => {
  const cwd = folder()
  const [all, list] = await Promise.all([
    quickly('check --runs 1 --depth 20 --states 0 --json', { cwd }),
    quickly('list --json'),
  ])
  const output = JSON.parse(all.stdout) as CheckOutput
  const { protocols } = JSON.parse(list.stdout) as {
    protocols: { name: string; configs: { name: string }[]; variants: { name: string }[] }[]
  }
  const wanted = protocols.flatMap(({ name, configs, variants }) => [
    ...configs.map((config) => `${name} ${config.name}`),
    ...variants.map((variant) => `${name}/${variant.name}`),
  ])
  const got = output.targets.map(({ target, config }) => (target.includes('/') ? target : `${target} ${config}`))
  expect(got).toEqual(wanted)
  // One run leaves some planted bugs uncaught, but must find no unexpected violation in a correct protocol. The tests
  // of the suites use more runs.
  const surprises = output.targets.filter(({ asExpected }) => asExpected === false)
  const isPlanted = ({ target }: { readonly target: string }) => target.includes('/')
  const isBroken = ({ properties }: (typeof surprises)[number]) =>
    properties.some(({ expected, verdict }) => expected === 'holds' && verdict === 'invalid')
  expect(surprises.filter((one) => isBroken(one) && !isPlanted(one))).toEqual([])
  expect(output.targets.filter(({ asExpected }) => asExpected === true).length).toBeGreaterThan(10)
  expect(all.code).toBe(1)
  // Expected violations still make the verdict invalid.
  expect(output).toMatchObject({ verdict: 'invalid', asExpected: false })
  // No trace is written, because no violation was unexpected or requested.
  expect(filesIn(cwd)).toEqual({})
})

test('without a target, an undecided result exits with 2', async () => {
  const short = await faultline('check --time-limit 1ms --json')
  expect(short.code).toBe(2)
  expect(JSON.parse(short.stdout)).toMatchObject({ asExpected: null })
})
