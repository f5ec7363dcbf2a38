/** Correct changes of the main families pass, and buggy ones fail with a counterexample. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, type TestContext, test } from 'vitest'
import { faultline, folder, LONG, quickly } from '../cli/run.js'
import { splitCases } from '../harness/long-cases.js'
import { flowed } from '../traces/flowed.js'
import { DESIGNS, type Design } from './corpus.js'

const CORPUS = import.meta.dirname
const TIMEOUT = { timeout: 2 * LONG.testMs }

async function createProject({ file, family }: Design, context: TestContext) {
  const cwd = folder(context.onTestFinished)
  const isCopy = file.endsWith('.diff')
  if (isCopy) {
    await quickly(`init . --from ${family}`, { cwd })
    execFileSync('git', ['apply', '-C1', join(CORPUS, file)], { cwd })
  } else writeFileSync(join(cwd, file), readFileSync(join(CORPUS, file)))
  symlinkSync(join(import.meta.dirname, '../../node_modules'), join(cwd, 'node_modules'))
  const suite = join(cwd, isCopy ? `${family}.check.ts` : file)
  return {
    async check(...flags: string[]) {
      const command = ['check', suite, '--expected', '--workers', '1', '--no-database', ...flags]
      // The long tests need processes, to use several cores and to reload a suite that they have edited.
      const run = context.task.tags?.includes('long') ? faultline : quickly
      const { code, stdout, stderr } = await run(command, { cwd, ...LONG })
      return { code, report: stdout + stderr }
    },
    addOption(option: string) {
      const source = readFileSync(suite, 'utf8')
      const edited = isCopy
        ? source.replace('copiedFrom:', `${option} $&`)
        : source.replace(/propertiesOf\(\w+\)/, `$&, { ${option} }`)
      writeFileSync(suite, edited)
    },
  }
}

const configFlags = ({ config }: Design): string[] => (config === undefined ? [] : ['--config', config])

async function expectPass(design: Design, flags: readonly string[], context: TestContext): Promise<void> {
  const project = await createProject(design, context)
  if (design.needsWaiver) {
    const { code, report } = await project.check('--quick', ...flags)
    expect(code, report).toBe(1)
    expect(flowed(report)).toMatch(/only lemmas are violated.* The contract passed/)
    project.addOption(/waived: \{[^}]*\},/.exec(report)![0])
  }
  const { code, report } = await project.check('--quick', ...flags)
  expect(code, report).toBe(0)
}

/** Returns the conclusion of the report. */
async function expectCounterexample(design: Design, flag: string, context: TestContext): Promise<string> {
  const project = await createProject(design, context)
  const { code, report } = await project.check(flag, ...configFlags(design))
  expect(code, report).toBe(1)
  expect(report).toContain('VIOLATED')
  return flowed(report.slice(report.lastIndexOf('✗ Failed')))
}

const withAnswer = (answer: Design['answer']): Design[] => DESIGNS.filter((design) => design.answer === answer)
const [correct, bugs] = [withAnswer('correct'), withAnswer('bug')]
const familiesOf = (designs: readonly Design[]): string[] => [...new Set(designs.map(({ family }) => family))]
const firstOfEachFamily = (designs: readonly Design[]): Design[] =>
  familiesOf(designs).map((family) => designs.find((design) => design.family === family)!)

test('every file has an answer, and every family with a bug has a correct design', () => {
  const files = readdirSync(CORPUS).filter((name) => !name.startsWith('corpus.'))
  expect(DESIGNS.map(({ file }) => file).sort()).toEqual(files.sort())
  expect(familiesOf(bugs)).toHaveLength(13)
  expect(familiesOf(correct.filter(({ needsWaiver }) => !needsWaiver))).toEqual(
    expect.arrayContaining(familiesOf(bugs)),
  )
})

describe('a correct design', TIMEOUT, () => {
  test.concurrent.for(firstOfEachFamily(correct.filter(({ needsWaiver }) => !needsWaiver)))(
    '$file passes in $config',
    (design, context) => expectPass(design, configFlags(design), context),
  )

  test.concurrent.for(correct)('$file passes its whole suite', { tags: ['long'] }, (design, context) =>
    expectPass(design, [], context),
  )
})

describe('a bug', TIMEOUT, () => {
  splitCases(
    bugs,
    (design) => firstOfEachFamily(bugs).includes(design),
    (cases) =>
      test.concurrent.for(cases)(
        '$file gets a counterexample',
        async (design, context) => void (await expectCounterexample(design, '--bail', context)),
      ),
  )
})

test.concurrent.for(withAnswer('trade'))(
  '$file fails, but not for a guarantee that its base lacks',
  { ...TIMEOUT, tags: ['long'] },
  async (design, context) => {
    const conclusion = await expectCounterexample(design, '--quick', context)
    expect(conclusion).toMatch(/^✗ Failed: /)
    expect(conclusion).not.toContain('linearizable')
  },
)
