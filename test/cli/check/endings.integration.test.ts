/** Which work a violation ends, and which violation the report then leads with. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { TargetOutput } from '../../../runner/check/result.js'
import { faultline, filesIn, fileWith, model, quickly, reloading } from '../run.js'
import { observe, projectWith, runShards } from '../sharded.js'

const ROUNDS = model('rounds.ts')
const LEMMA = model('lemma-first.ts')

async function targetsOf(command: string): Promise<TargetOutput[]> {
  return JSON.parse((await quickly(`check ${command} --no-database --json`)).stdout).targets
}

const flat = (text: string): string => text.replace(/\s+/g, ' ')

describe('a broken contract', () => {
  test('ends its suite, whose other targets are unknown, and are named once', async () => {
    const targets = await targetsOf(ROUNDS)
    const skipped = { runs: 0, verdict: 'unknown', properties: [{ verdict: 'unknown', cause: 'skipped' }] }
    expect(targets).toMatchObject([skipped, skipped, skipped, { config: 'duplicating', verdict: 'invalid' }, skipped])
    const { code, stdout } = await quickly(`check ${ROUNDS} --no-database --verbose`)
    expect(code).toBe(1)
    expect(flat(stdout)).toContain(
      'the contract is violated, so 1 planted bug and 3 configurations were not checked: large, small, larger',
    )
  })

  test('ends no other suite, and a violated lemma ends none', async () => {
    const targets = await targetsOf(LEMMA)
    const contracts = targets.map(({ target, config, properties }) => [target, config, properties[1]!.verdict])
    expect(contracts).toEqual([
      ['broken', 'slow', 'unknown'],
      ['broken', 'fast', 'invalid'],
      ['sound', 'slow', 'valid'],
      ['sound', 'fast', 'valid'],
    ])
  })

  // Without a first search, later targets are already running when the violation is found.
  test.each([`${LEMMA} --guided 0`, `${ROUNDS} --guided 0 --depth 8 --quiet`])(
    'gives the same report on any number of workers: %s',
    async (command) => {
      const one = await quickly(`check ${command} --no-database --workers 1`)
      expect(one.stdout).toContain('the contract is violated, so')
      expect((await faultline(`check ${command} --no-database --workers 3`)).stdout).toBe(one.stdout)
    },
  )

  test('leaves the work that a flag asks for, and the report does not repeat the violation', async () => {
    const targets = await targetsOf(`${LEMMA}/broken --runs 50`)
    expect(targets.map(({ properties }) => properties[1]!.verdict)).toEqual(['invalid', 'invalid'])
    const { stdout } = await quickly(`check ${LEMMA}/broken --runs 50 --no-database --quiet`)
    expect(stdout.match(/violated: 'keeps its limit'/g)).toHaveLength(1)
    expect(stdout).toContain('✗ also violated in fast\n')
  })

  test('keeps the saved failures of the configurations that were not checked', async () => {
    const cwd = projectWith('lemma-first.ts')
    const failures = () => Object.keys(filesIn(cwd)).filter((name) => name.includes('keeps-its-limit'))
    for (const config of ['slow', 'fast']) await quickly(`check lemma-first.ts/broken --config ${config}`, { cwd })
    const saved = failures()
    expect(saved).toHaveLength(2)
    // The failure of `slow` is now fixed, but only a check of that configuration may conclude that.
    const file = join(cwd, 'lemma-first.ts')
    writeFileSync(file, readFileSync(file, 'utf8').replace('< 2,', '< 9,').replace('limit: 4', 'limit: 6'))
    const { stdout } = await reloading('check lemma-first.ts/broken --verbose', { cwd })
    expect(flat(stdout)).toContain('the contract is violated, so 1 configuration was not checked: slow')
    expect(failures()).toEqual(saved)
  })

  test('ends a merge where it ends a single check', async () => {
    const [cwd, command] = [projectWith('lemma-first.ts'), 'check lemma-first.ts --guided 0 --no-database']
    const { results } = await runShards(command, 2, cwd)
    const whole = await observe(`${command} --json`, cwd)
    expect(whole.report.stdout).toMatch(/"cause": "skipped"|"endedByViolation": true/)
    expect((await observe(`merge ${results} --no-database --json`, cwd)).report).toEqual(whole.report)
  })
})

describe.each([
  ['a first search', ''],
  ['one configuration', '--config slow'],
  ['no guided search', '--guided 0'],
])('--bail with %s', (_, flags) => {
  const bail = (name: string) => quickly(`check ${LEMMA}/${name} --bail --no-database ${flags}`.trim())

  test('looks past a lemma, and leads with the contract', async () => {
    expect((await bail('broken')).stdout).toMatch(/^✗ VIOLATED: keeps its limit/)
  })

  test('still reports a lemma if that is all, and then passes nothing', async () => {
    const { code, stdout } = await bail('sound')
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^✗ VIOLATED[^\n]*stays below two/)])
    expect(stdout).not.toContain('only lemmas')
  })
})

test('a file that wraps a shipped planted bug gets a first search', async () => {
  const source = `import { suite } from 'faultline'
    import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
    import { catalogue, propertiesOf } from 'faultline/properties'
    const { variants } = catalogue.find(({ protocol }) => protocol.name === 'two-phase-commit')
    const bug = variants.find(({ protocol }) => protocol.variant === 'impatient-participant')
    export const checks = suite(bug.protocol, propertiesOf(twoPhaseCommit))`
  const { code, stderr } = await quickly(['check', fileWith(source, 'bug.ts'), '--bail', '--verbose'])
  expect([code, stderr]).toEqual([1, expect.stringMatching(/the first search of .* ended as found/)])
})

test('exhaust compares what a script finds with the base, and so does not blame a variant that changes nothing', async () => {
  const { stdout } = await quickly(`exhaust ${model('scripted-variant.ts')} --config majority --states 2000 --json`)
  const { properties, asExpected } = JSON.parse(stdout)
  const fromScript = properties.filter((each: { fromScript?: string }) => each.fromScript !== undefined)
  expect(fromScript).not.toEqual([])
  for (const each of fromScript) expect(each).toMatchObject({ expected: 'refuted', inherited: { status: 'applies' } })
  expect(asExpected).not.toBe(false)
})
