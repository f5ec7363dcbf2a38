/** What was declared and never happened appears in every form of report. The rule itself is tested beside its source. */
import { describe, expect, test } from 'vitest'
import { model, quickly } from '../run.js'
import { observe, projectWith, runShards } from '../sharded.js'

const run = (command: string, name: string) =>
  quickly([...command.split(' '), name, '--model-file', model('unexercised.ts'), '--workers', '1', '--no-database'])

const COMMANDS = ['check --runs 100', 'exhaust', 'exhaust --search depth-first', 'exhaust --search symbolic']

describe.each(COMMANDS)('%s', (command) => {
  const jsonOf = async (name: string) => {
    const output = JSON.parse((await run(`${command} --json`, name)).stdout)
    return output.targets?.[0] ?? output
  }

  test('a disk fault without a crash makes the pass unknown', async () => {
    const { code, stdout } = await run(`${command} --quiet`, 'crashless')
    expect(code).toBe(2)
    expect(stdout).toContain('unknown: vacuous: faults restart and unsynced cannot occur: a crash must come first')
    expect(stdout).toMatch(/^Scope .*; no faults$/m)
    expect(await jsonOf('crashless')).toMatchObject({
      verdict: 'unknown',
      asExpected: null,
      properties: [{ verdict: 'unknown' }],
      unexercised: [{ kind: 'fault', names: ['restart', 'unsynced'], status: 'impossible', severity: 'vacuous' }],
    })
  })

  test('the suggested budget reveals the bug', async () => {
    expect((await run(command, 'crashless')).stdout).toContain('add crash: 1')
    expect((await run(`${command} --faults {"crash":1}`, 'crashless')).code).toBe(1)
  })

  test('a fault with nothing to act on is a warning, and is not among the printed bounds', async () => {
    const { code, stdout } = await run(`${command} --quiet`, 'offline')
    expect(code).toBe(0)
    expect(stdout).toContain('warning: offline (one): faults loss and duplication cannot occur: no message is sent')
    expect(stdout).toMatch(/^Scope .*; at most 1 crash and 1 restart($|, and any)/m)
    const { bounds, unexercised } = await jsonOf('offline')
    expect(bounds).toMatchObject({ crash: 1, restart: 1, loss: 1 })
    expect(unexercised).toMatchObject([{ kind: 'fault', names: ['loss', 'duplication'], status: 'impossible' }])
  })

  test('an inherited property that does not apply is named', async () => {
    const { code, stdout } = await run(`${command} --quiet`, 'wide')
    expect(code).toBe(0)
    expect(stdout).toContain("warning: wide (three): property 'an unwilling participant never votes yes'")
    expect((await jsonOf('wide')).unexercised).toMatchObject([{ kind: 'property', severity: 'warning' }])
  })
})

test('a fault that the runs missed is not called impossible', async () => {
  const { code, stdout } = await run('check --runs 100 --states 0 --guided 0', 'offline')
  expect(code).toBe(0)
  expect(stdout).toContain('faults loss and duplication did not occur in any run')
})

test('a crash budget of 0 produces no warning, and a note only with --verbose', async () => {
  const command = 'check two-phase-commit --runs 300 --faults {"crash":0} --workers 1 --property'.split(' ')
  const check = (...flags: string[]) => quickly([...command, 'no participant commits while another aborts', ...flags])
  const { code, stdout } = await check()
  expect(code).toBe(0)
  expect(stdout).not.toMatch(/1 restart|cannot occur|warning/)
  expect((await check('--verbose')).stdout).toContain('note: two-phase-commit (willing): fault restart cannot occur')
})

test('generated scenarios do not pass either', async () => {
  const { code, stdout } = await run('check --vary --scenarios 30 --runs 20', 'crashless')
  expect(code).toBe(2)
  expect(stdout).toContain('unsynced cannot occur')
})

test('merged shards report the same', async () => {
  const cwd = projectWith('unexercised.ts')
  const command = 'check unexercised.ts --runs 200 --workers 1 --no-database'
  const { results } = await runShards(command, 2, cwd)
  const { report } = await observe(`merge ${results}`, cwd)
  expect(report).toEqual((await observe(command, cwd)).report)
  expect(report.code).toBe(2)
  expect(report.stdout.match(/^warning: /gm)).toHaveLength(3)
})

test.each(['check --runs 200 --states 0', 'exhaust --faults {"loss":0,"duplication":0}'])(
  'without its liveness property, two-phase commit still catches a coordinator that never resolves: %s',
  async (command) => {
    const flags = '--config three-willing --workers 1 --no-database --quiet'.split(' ')
    const { code, stdout } = await quickly([...command.split(' '), model('unresolved.ts'), ...flags])
    expect(code).toBe(1)
    expect(stdout).toMatch(/every participant that voted yes learns the decision +finally\s+violated/)
  },
)
