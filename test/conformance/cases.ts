/** Declares a test for each row of the `CASES.tsv` of a folder of inputs: a command line, its right exit codes, and a pattern for its output. */
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, folder, LONG } from '../cli/run.js'
import { data } from './data.js'
import { reportMissing } from './missing.js'

/** Variants that call their original handler, as most of a user's do, and a migration that must not reach the user's database. */
const IN_EVERY_RUN = [
  'abort-taken-back',
  'variant-calls-original',
  'variant-of-shipped-model',
  'migration-uses-app-connection',
]

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

function copyCase(source: string): string {
  const parent = folder()
  const cwd = join(parent, 'case')
  cpSync(source, cwd, { recursive: true })
  // The data may be read-only, and a copy keeps its modes.
  for (const name of ['', ...readdirSync(cwd, { recursive: true, encoding: 'utf8' })]) chmodSync(join(cwd, name), 0o755)
  symlinkSync(at('../../node_modules'), join(cwd, 'node_modules'))
  symlinkSync(at('../libraries/packages/node_modules'), join(parent, 'node_modules'))
  return cwd
}

interface CaseOptions {
  /** Whether every run has all cases of the folder. By default, it has only those in `IN_EVERY_RUN`. */
  readonly isInEveryRun?: boolean
  /** Cases that ask for something which the manual states as a limit. */
  readonly except?: readonly string[]
}

export function testCases(inputs: string, { isInEveryRun = false, except = [] }: CaseOptions = {}): void {
  const table = join(data, inputs, 'CASES.tsv')
  if (!existsSync(table)) {
    reportMissing(inputs)
    return
  }
  const [, ...lines] = readFileSync(table, 'utf8').trimEnd().split(/\r?\n/)
  const rows = lines.map((line) => line.split('\t') as [name: string, command: string, codes: string, pattern?: string])
  for (const [name, command, codes, pattern = ''] of rows.filter(([name]) => !except.includes(name)))
    test(`${inputs}/${name}: ${command}`, {
      tags: isInEveryRun || IN_EVERY_RUN.includes(name) ? [] : ['long'],
      timeout: LONG.testMs,
    }, async () => {
      const line = /^(check|exhaust) /.test(command) ? `${command} --no-database` : command
      const { code, stdout, stderr } = await faultline(line, { cwd: copyCase(join(data, inputs, name)), ...LONG })
      expect(codes.split('|'), stdout + stderr).toContain(String(code))
      expect(stdout + stderr).toMatch(new RegExp(pattern, 's'))
    })
}
