/** The same seed gives byte-identical results for any number of workers. */
import { expect, test } from 'vitest'
import { isThorough, tries } from '../../harness/thorough.js'
import { type CheckOutput, targetOf } from '../contract.js'
import { type Ended, faultline, filesIn, folder, LONG, quickly } from '../run.js'

/** Masks timings and rates. */
function unmeasured({ stdout }: Ended): string {
  return stdout
    .replaceAll(/("(?:seconds|memoHitRate)": )[\d.e-]+/g, '$1measured')
    .replaceAll(/steps in [\d.]+ s/g, 'steps in measured')
}

/** Runs a command and returns its exit code, output and files. */
async function resultOf(args: string, runner: typeof faultline) {
  const cwd = folder()
  const ended = await runner(args, { cwd, hangMs: LONG.hangMs })
  expect(ended.stderr).toBe('')
  return { code: ended.code, output: unmeasured(ended), files: filesIn(cwd) }
}

test('a named target: traces and output are the same twice, and with one, two or three workers', async () => {
  // Four batches, so that workers can finish out of order.
  const args = 'check idempotent-sink/guarded-by-run-id --runs 1700 --json'
  const [first, ...others] = await Promise.all(
    [faultline, quickly, faultline, faultline].map((runner, i) =>
      resultOf(`${args} --workers ${Math.max(1, i)}`, runner),
    ),
  )
  expect(Object.keys(first!.files).length).toBeGreaterThan(1)
  for (const other of others) expect(other).toEqual(first)
})

test(
  'many targets: traces and output are the same with one worker and with three',
  async () => {
    // A thorough run checks the whole catalogue.
    const targets = isThorough
      ? ''
      : 'quorum-store snapshot-isolation crdt-state/shared-name two-phase-commit/silence-is-consent idempotent-sink/guarded-by-run-id --states 0 --expected'
    const all = await Promise.all(
      [quickly, faultline].map((runner, i) =>
        resultOf(
          `check ${targets} --runs ${tries(30, 1)} --depth ${tries(40, 20)} --out found --ascii --workers ${1 + 2 * i}`,
          runner,
        ),
      ),
    )
    expect(Object.keys(all[0]!.files).length).toBeGreaterThan(3)
    expect(all[1]).toEqual(all[0])
    // Also check that `--ascii` output is 7-bit for all these protocol and property names.
    expect(all[0]!.output).toMatch(/^[\n -~]*$/)
  },
  LONG.testMs,
)

test('a different seed gives different runs, and JSON and a verbose report name the seed', async () => {
  const args = 'check two-phase-commit/impatient-participant --runs 300 --workers 1'
  const [one, two, text] = await Promise.all([
    quickly(`${args} --json`),
    quickly(`${args} --json --seed 2`),
    quickly(`${args} --verbose`),
  ])
  expect([targetOf(one), targetOf(two)]).toMatchObject([{ seed: 1 }, { seed: 2 }])
  expect(targetOf(one).steps).not.toBe(targetOf(two).steps)
  expect(text.stdout).toContain('seed 1')
})

test('--seed and --path repeat the reported run and find the same counterexample', async () => {
  const cwd = folder()
  const args = 'check two-phase-commit/impatient-participant --json --workers 1'
  const property = ['--property', 'no participant commits while another aborts', '--seed', '-7']
  const whole = targetOf(await quickly([...args.split(' '), ...property, '--runs', '500'], { cwd }))
  const before = filesIn(cwd)
  const { run, trace } = whole.counterexample!
  expect(run).toBeGreaterThan(0)
  const again = await quickly([...args.split(' '), ...property, '--path', String(run)], { cwd })
  expect(targetOf(again)).toMatchObject({ verdict: 'invalid', runs: 1, counterexample: { run, trace } })
  expect(filesIn(cwd)).toEqual(before)
  // Earlier runs pass, so the lowest failing run was reported. The search after them would find the bug.
  const earlier = await quickly([...args.split(' '), ...property, '--runs', String(run), '--states', '0'], { cwd })
  expect((JSON.parse(earlier.stdout) as CheckOutput).verdict).toBe('valid')
})
