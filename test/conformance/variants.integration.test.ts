/**
 * Published optimisations and bugs of the seven families, as variants and as edited copies, each with its right answer.
 * @module-tag long
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, folder, LONG, quickly } from '../cli/run.js'
import { flowed } from '../traces/flowed.js'
import { data } from './data.js'
import { reportMissing } from './missing.js'

const CORPUS = join(data, 'variants')
const ANSWERS = join(CORPUS, 'ANSWERS.tsv')

/** These give up a lemma of their base. Every other correct design must pass at once. */
const WITH_WAIVER = ['raft-flexible-quorums.ts', 'saga-reserve-first.diff', 'commit-read-only.diff']

type Row = [file: string, family: string, answer: 'correct' | 'trade' | 'bug', config: string]

async function createProject([file, family]: Row) {
  const cwd = folder()
  const isCopy = file.endsWith('.diff')
  if (isCopy) {
    await quickly(`init . --from ${family}`, { cwd })
    execFileSync('git', ['apply', '-C1', join(CORPUS, file)], { cwd })
  } else writeFileSync(join(cwd, file), readFileSync(join(CORPUS, file)))
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(cwd, 'node_modules'))
  const suite = join(cwd, isCopy ? `${family}.check.ts` : file)
  return {
    async check(...flags: string[]) {
      const command = ['check', suite, '--expected', '--workers', '1', '--no-database', ...flags]
      const { code, stdout, stderr } = await faultline(command, { cwd, ...LONG })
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

async function expectPass(row: Row): Promise<void> {
  const project = await createProject(row)
  if (WITH_WAIVER.includes(row[0])) {
    const { code, report } = await project.check('--quick')
    expect(code, report).toBe(1)
    expect(flowed(report)).toMatch(/only lemmas are violated.* The contract passed/)
    project.addOption(/waived: \{[^}]*\},/.exec(report)![0])
  }
  const { code, report } = await project.check('--quick')
  expect(code, report).toBe(0)
}

/** Returns the conclusion of the report. */
async function expectCounterexample(row: Row, flag: string): Promise<string> {
  const [, , , config] = row
  const project = await createProject(row)
  const { code, report } = await project.check(flag, ...(config ? ['--config', config] : []))
  expect(code, report).toBe(1)
  expect(report).toContain('VIOLATED')
  return flowed(report.slice(report.lastIndexOf('✗ Failed')))
}

const CHECKS = {
  correct: expectPass,
  bug: (row: Row): Promise<string> => expectCounterexample(row, '--bail'),
  async trade(row: Row): Promise<void> {
    const conclusion = await expectCounterexample(row, '--quick')
    expect(conclusion).toMatch(/^✗ Failed: /)
    expect(conclusion).not.toContain('linearizable')
  },
}

if (existsSync(ANSWERS)) {
  const [, ...lines] = readFileSync(ANSWERS, 'utf8').trimEnd().split(/\r?\n/)
  for (const row of lines.map((line) => line.split('\t') as Row)) {
    const [file, , answer] = row
    test(`${file}: ${answer}`, () => CHECKS[answer](row), 2 * LONG.testMs)
  }
} else reportMissing('variants')
