/** An option that a mode does not honour is named, on the command line and in the library. */
import { expect, test } from 'vitest'
import { check, exhaust } from '../../../api/index.js'
import { catalogue } from '../../../properties/index.js'
import { CHECK_MODES } from '../../../runner/check/index.js'
import { ALL_MODES, defineModes, enforceModes, PARALLEL_OPTIONS } from '../../../runner/options/index.js'
import { withEnvironment } from '../../../runner/platform/index.js'
import { expectRefused, quickly } from '../run.js'

function warningsFor(flags: object): string[] {
  const warnings: string[] = []
  withEnvironment({ onWarning: (message) => warnings.push(message) }, () => enforceModes(CHECK_MODES, flags))
  return warnings
}

test.each([
  [{ against: 'b', expected: true }, ['--expected has no effect with --against']],
  [{ show: 'p', seed: 2, runs: 5 }, ['--seed has no effect with --show', '--runs has no effect with --show']],
  [{ against: 'b', path: 0, runs: 5 }, ['--runs has no effect with --path']],
  // A mode that is itself ignored neither ignores nor refuses anything.
  [{ against: 'b', show: 'p', runs: 5 }, ['--show has no effect with --against']],
  [{ show: 'p', path: 0, fuzz: 1 }, ['--path has no effect with --show', '--fuzz has no effect with --show']],
  // Defaults, and options that switch something off, ask for nothing.
  [{ show: 'p', seed: 1, bail: false, database: false }, []],
  [{ against: 'b', states: 0, guided: 0 }, []],
  [{ shard: { index: 1, count: 2 }, vary: true, scenarios: 5 }, []],
])('check with %j warns %j', (flags, warnings) => {
  expect(warningsFor(flags)).toEqual(warnings)
})

test.each([
  ['check wallet --against b --states 5 --junit a.xml', /expected --against or --junit, got both/],
  ['check wallet --shard 1/2 --vary --guided 5', /expected --vary or --guided, got both/],
  ['check wallet --shard 1/2 --scenarios 5', /expected --vary with --scenarios, got none/],
  ['spark check wallet --vary --html a.html', /expected --vary or --html, got both/],
  ['exhaust wallet --search symbolic --reductions all', /but not `symmetry`/],
  ['exhaust wallet --disk states --states 5', /expected --disk or --states, got both: use --depth/],
  ['history a.jsonl --shard 1/2 --out cores', /give it to faultline merge/],
  ['record adapter.mjs --nodes 2', /expected an adapter or --nodes, got both/],
])('%s is refused', async (command, message) => {
  await expectRefused(command, message)
})

test('the command line warns on standard error, and gives the result of the mode', async () => {
  const command = 'check two-phase-commit --against impatient-participant --runs 20 --quiet'
  const { code, stdout } = await quickly(command)
  const stderr = 'warning: --show has no effect with --against\n'
  expect(await quickly(`${command} --show nine`)).toMatchObject({ code, stdout, stderr })
})

test('the library warns and refuses like the command line', async () => {
  const suite = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')!
  const warnings: string[] = []
  await check(suite, { config: 'willing', path: 0, runs: 5, onWarning: (message) => warnings.push(message) })
  expect(warnings).toEqual(['--runs has no effect with --path'])
  await expect(check(suite, { vary: true, bail: true })).rejects.toThrow('expected --vary or --bail')
  await expect(check(suite, { quick: true, thorough: true })).rejects.toThrow('expected --quick or --thorough')
  await expect(exhaust(suite, { search: 'symbolic', depth: 0 })).rejects.toThrow('symbolic or --depth')
})

// The compiler checks these.
const withoutScopes = { options: PARALLEL_OPTIONS, labels: { default: null }, select: () => [] }
defineModes({ ...withoutScopes, scopes: { timeLimit: ALL_MODES, workers: { in: ['default'] } } })
// @ts-expect-error: every option needs a scope
defineModes({ ...withoutScopes, scopes: { timeLimit: ALL_MODES } })
// @ts-expect-error: a scope names only modes of its command
defineModes({ ...withoutScopes, scopes: { timeLimit: ALL_MODES, workers: { in: ['other'] } } })

test.each([
  ['--config a --config b', ['--config']],
  ['--faults {"crash":1} --faults {"loss":1}', ['--faults']],
  ['--config a --config a --property p --property q --runs 1 --runs 2', []],
])('%s warns that a value of %j is replaced', async (flags, replaced) => {
  const { stderr } = await quickly(`check missing.ts ${flags}`)
  expect(stderr.match(/--\w+(?= is given more than once)/g) ?? []).toEqual(replaced)
})
