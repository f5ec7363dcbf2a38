/** How wide a pass is: general configurations, late messages, raised bounds, and the lines that state all this. */
import { describe, expect, test } from 'vitest'
import { folder, model, quickly } from '../run.js'

const RETRY_WINDOW = model('retry-window.ts')
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ')
const check = (file: string, flags = '', cwd = folder()) =>
  quickly(['check', file, '--workers', '1', ...flags.split(' ').filter(Boolean)], { cwd })

describe('beyond the declared bounds', () => {
  test('a violation with one more timeout fails the check', async () => {
    const { code, stdout } = await check(`${RETRY_WINDOW}/oneRetry`, '--verbose')
    expect(code).toBe(1)
    expect(stdout).toContain('VIOLATED: charged at most once')
    expect(oneLine(stdout)).toContain('Scope 1 shop, 1 bank; no faults, at most 1 timeout ')
    expect(oneLine(stdout)).toContain('It was found with 2 timeouts.')
  })

  test('a handler that throws there fails', async () => {
    const { code, stdout, stderr } = await check(`${RETRY_WINDOW}/throwing`)
    expect(code).toBe(1)
    expect(stdout + stderr).toContain('too many copies')
    expect(oneLine(stdout)).toContain('when the bounds of default are raised. It was found with 2 timeouts.')
  })

  test.each(['noRetry', 'oneCopy'])('%s: a bound of zero and a fault budget stay as they are', async (name) => {
    const { code, stdout } = await check(`${RETRY_WINDOW}/${name}`)
    expect(code).toBe(0)
    expect(stdout).not.toMatch(/raised/)
  })
})

test.each(['--reductions all', '--search symbolic'])(
  'exhaust %s names the progress that it leaves to check, and proves the rest',
  async (flags) => {
    const config = '{"first":null,"clients":[],"timeouts":1,"faults":{}}'
    const { code, stdout } = await quickly(`exhaust raft --config ${config} --workers 1 ${flags}`)
    expect(code).toBe(0)
    expect(oneLine(stdout)).toMatch(
      /'a cluster without a leader elects one'[^:]* not checked: left out of this search by default/,
    )
  },
)

test('runs with late messages find a write-back that is too short, and --path repeats the run', async () => {
  const file = model('late-repair.ts')
  const [found] = JSON.parse((await check(file, '--bail --states 0 --guided 0 --json')).stdout).targets
  const { run, length } = found.counterexample
  expect(run).toBeGreaterThanOrEqual(1_000_000_000)
  expect(found.lateRuns).toBeGreaterThan(0)
  const [again] = JSON.parse((await check(file, `--path ${run} --states 0 --json`)).stdout).targets
  expect(again.counterexample).toMatchObject({ run, length })
  const { stdout } = await check(file, `--path ${run} --states 0 --verbose`)
  expect(oneLine(stdout)).toContain(`a run with long delays, --path ${run}`)
})

describe('a suite that lists its expected violations by name', () => {
  const file = model('listed-by-name.ts')

  test('expects the property to hold in a configuration that the list leaves out', async () => {
    const { code, stdout } = await check(`${file}/incomplete`, '--expected --runs 100 --states 0')
    expect(code).toBe(1)
    expect(oneLine(stdout)).toMatch(/Failed: two-phase-commit \([\w-]+\).* 'never aborts'/)
  })

  test('expects the property to hold in its own configuration of that name', async () => {
    const { code, stdout } = await check(`${file}/own`, '--expected --runs 100 --states 0')
    expect(code).toBe(1)
    expect(stdout).toContain("Failed: own (general) violates 'never aborts'.")
  })

  test('gets its known violations and its new ones in separate sentences, the general one first', async () => {
    const { stdout } = await check(`${file}/own`, '--runs 100 --states 0')
    expect(oneLine(stdout)).toContain(
      "Failed: own (general) violates 'never aborts'. Expected: own (willing) violates 'never aborts'.",
    )
    const bailed = await check(`${file}/unaware`, '--bail --guided 0')
    expect(bailed.stdout).toContain("Failed: two-phase-commit (general) violates 'never aborts'.")
  })
})
