/** Declares a test for each row of the `CASES.tsv` of a folder of inputs: a command line, and its right exit codes. */
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { faultline, folder, LONG } from '../cli/run.js'
import { data } from './data.js'
import { reportMissing } from './missing.js'

interface CaseOptions {
  /** The cases to run, in a folder whose other cases do not pass yet. */
  readonly only?: readonly string[]
  /** Default: by the cost of each case. */
  readonly tags?: string[]
}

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

/** The table's patterns for the output are not compared, because the wording of reports may change. */
export function testCases(inputs: string, { only, tags = [] }: CaseOptions = {}): void {
  const table = join(data, inputs, 'CASES.tsv')
  if (!existsSync(table)) {
    reportMissing(inputs)
    return
  }
  const [, ...lines] = readFileSync(table, 'utf8').trimEnd().split(/\r?\n/)
  const rows = lines.map((line) => line.split('\t') as [name: string, command: string, codes: string])
  const absent = only?.find((name) => !rows.some((row) => row[0] === name))
  if (absent !== undefined) throw new Error(`expected the case ${absent} in ${table}`)
  for (const [name, command, codes] of rows.filter(([each]) => only?.includes(each) ?? true))
    test(`${inputs}/${name}: ${command}`, {
      tags: IN_EVERY_RUN.includes(name) ? ['commit'] : tags,
      timeout: LONG.testMs,
    }, async () => {
      const line = /^(check|exhaust) /.test(command) ? `${command} --no-database` : command
      const { code, stdout, stderr } = await faultline(line, { cwd: copyCase(join(data, inputs, name)), ...LONG })
      expect(codes.split('|'), stdout + stderr).toContain(String(code))
    })
}
