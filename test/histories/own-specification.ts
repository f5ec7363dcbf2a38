/** Checks a text against a specification that a test defines, by the same path as `--model <file>`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { Value } from '../../checkers/history/index.js'
import type { HistoryFlags } from '../../runner/history/flags.js'
import { judgeHistoryFile } from '../../runner/history/judge.js'
import type { FileOutcome } from '../../runner/history/outcome.js'

/** The files that export the specifications take them from here. */
const exported: object[] = []
const files = new Map<object, string>()

function fileOf(specification: object): string {
  const known = files.get(specification)
  if (known !== undefined) return known
  const folder = mkdtempSync(join(tmpdir(), 'faultline-specification-'))
  const file = join(folder, 'specification.mjs')
  Object.assign(globalThis, { specificationsOfTests: exported })
  writeFileSync(file, `export const specification = specificationsOfTests[${exported.push(specification) - 1}]`)
  files.set(specification, file)
  onTestFinished(() => {
    files.delete(specification)
    rmSync(folder, { recursive: true })
  })
  return file
}

export async function judgeText(text: string, flags: Partial<HistoryFlags> = {}): Promise<FileOutcome> {
  const source = { name: 'run', file: 'run', content: new TextEncoder().encode(text), notes: [] }
  const task = { source, flags: { workers: 1, ...flags }, shouldStop: () => false, onRead: () => {} }
  return (await judgeHistoryFile(task)).outcome
}

export const judgeAgainst = (specification: object, text: string): Promise<FileOutcome> =>
  judgeText(text, { model: fileOf(specification) })

export const verdictAgainst = async (specification: object, text: string): Promise<string> =>
  (await judgeAgainst(specification, text)).result.verdict

/** Timed operations that run one after another. */
export const timedLog = (...rows: readonly object[]): string =>
  rows.map((row, i) => `${JSON.stringify({ client: i, ...row, start: 2 * i, end: 2 * i + 1 })}\n`).join('')

/** The same in Porcupine's layout. */
export const porcupineLog = (...calls: readonly (readonly [input: Value, output: Value])[]): string =>
  timedLog(...calls.map(([Input, Output]) => ({ Input, Output })))
