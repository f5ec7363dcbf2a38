/** Models, histories, configurations and services as users bring them. Each row of a `CASES.tsv` is one test. */
import { chmodSync, cpSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { faultline, folder, LONG, quickly } from '../cli/run.js'
import { type Case, findCases } from './cases.js'
import { data } from './data.js'
import { reportMissing } from './missing.js'

/** These hold histories of a few lines that guard the verdicts of the checkers. They need no process of their own. */
const FOLDERS_IN_EVERY_RUN = ['checkers/inputs', 'counting/inputs']

/** Variants that call their original handler, as most of a user's do, and a migration that must not reach the user's database. */
const CASES_IN_EVERY_RUN = [
  'abort-taken-back',
  'variant-calls-original',
  'variant-of-shipped-model',
  'migration-uses-app-connection',
]

const WITH_ONE_TIMEOUT = 'check text.check.ts --runs 20 --workers 1 --bounds {"timeout":1}'

/** The cases whose table has an answer that is no longer right, with the present one. */
const CHANGED_ANSWERS: Readonly<Record<string, Partial<Case>>> = {
  // The mistake that the warning names now makes the verdict unknown.
  'inputs-liveness/set-compared-by-operator': { exitCodes: [2], pattern: '[Ww]arning' },
  // Its nodes wait forever at their second step, which needs `mayWait` now.
  'inputs-processes/ring': { exitCodes: [1], pattern: 'no deadlock.*wait at Receive' },
  // The service listens, but its handler never waits, so no two requests can overlap and `behavesSerially` could not have failed.
  'inputs-platform/import-meta-main': {
    exitCodes: [2],
    pattern: 'no two operations overlapped.*no operation hangs +finally +proved',
  },
  // Its handler throws, which is a counterexample now.
  'inputs-leaps/error-after-a-leap': { exitCodes: [1] },
  // The only writer has committed, so the two lists refute read uncommitted too.
  'checkers/inputs/two-lists': { pattern: 'no level holds.*✗ read-committed' },
  // If nothing has passed, only a verbose report says what was checked.
  'inputs-effort/rounds-after-violation': { command: 'check model.ts --workers 1 --verbose' },
  // Their property holds only for one timeout, and a violation with raised bounds now counts. A bound that is given is not raised.
  'inputs-libraries/many-actions': { command: WITH_ONE_TIMEOUT },
  'inputs-libraries/recover-without-crashes': { command: WITH_ONE_TIMEOUT },
}

const at = (path: string): string => join(import.meta.dirname, path)
const pathOf = ({ inputs, name }: Case): string => `${inputs}/${name}`
const isInEveryRun = ({ inputs, name }: Case): boolean =>
  FOLDERS_IN_EVERY_RUN.includes(inputs) || CASES_IN_EVERY_RUN.includes(name)

function copyCase(source: string, parent: string): string {
  const cwd = join(parent, 'case')
  cpSync(source, cwd, { recursive: true })
  // The data may be read-only, and a copy keeps its modes.
  for (const name of ['', ...readdirSync(cwd, { recursive: true, encoding: 'utf8' })]) chmodSync(join(cwd, name), 0o755)
  symlinkSync(at('../../node_modules'), join(cwd, 'node_modules'))
  symlinkSync(at('../../real-code/test/libraries/packages/node_modules'), join(parent, 'node_modules'))
  return cwd
}

const cases = findCases(data)

const missing = FOLDERS_IN_EVERY_RUN.find((inputs) => !cases.some((each) => each.inputs === inputs))
if (missing !== undefined) reportMissing(missing)

for (const each of cases) {
  const { command, exitCodes, pattern } = { ...each, ...CHANGED_ANSWERS[pathOf(each)] }
  const options = { tags: isInEveryRun(each) ? [] : ['long'], timeout: LONG.testMs }
  test.concurrent(`${pathOf(each)}: ${command}`, options, async ({ expect, onTestFinished }) => {
    const cwd = copyCase(join(data, pathOf(each)), folder(onTestFinished))
    const line = /^(check|exhaust) /.test(command) ? `${command} --no-database` : command
    const run = FOLDERS_IN_EVERY_RUN.includes(each.inputs) ? quickly : faultline
    const { code, stdout, stderr } = await run(line, { cwd, ...LONG })
    expect(exitCodes, stdout + stderr).toContain(code)
    expect(stdout + stderr).toMatch(new RegExp(pattern, 's'))
  })
}
