/** Measures `faultline conform` on long logs of a model whose states do not grow. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { measureProcess } from './measure.js'
import { COMMAND, fromRoot } from './paths.js'
import { reportTable } from './results.js'
import { formatCount } from './text.js'

export const LOGS_USAGE = 'logs [conform] [lines]'

const MAPPING = fromRoot('real-code/test/logs/bench-mapping.ts')
const LINES_RECORDED = 100_000
const BACKUPS = ['backup1', 'backup2', 'backup3', 'backup4']

interface LogRecord {
  readonly host: string
  readonly event: string
  readonly version: number
  readonly peer?: string
}

function recordsOf(lines: number): LogRecord[] {
  const ofWrite = (version: number): LogRecord[] => [
    { host: 'primary', event: 'write', version },
    ...BACKUPS.map((host) => ({ host, event: 'copy', version })),
    ...BACKUPS.map((peer) => ({ host: 'primary', event: 'stored', version, peer })),
  ]
  return Array.from({ length: Math.ceil(lines / 9) }, (_, i) => ofWrite(i + 1)).flat()
}

/** Each has its title, the format that the mapping exports, whether each node has a file, and whether a late line is wrong. */
const SUBJECTS = [
  ['one file', 'plain', false, false],
  ['a file for each node', 'plain', true, false],
  ['one file, refused near its end', 'plain', false, true],
  ['a file for each node, refused near its end', 'plain', true, true],
  ['one file, with loss and duplication', 'faulty', false, false],
  ['one file, on ordered links', 'ordered', false, false],
] as const

export function benchLogs(words: readonly string[]): void {
  const lines = Number(words.find((word) => word !== 'conform') ?? LINES_RECORDED)
  const folder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    const rows = SUBJECTS.map(([title, format, isByNode, isWrong]) => {
      const records = recordsOf(lines).slice(0, lines)
      const wrong = records.findLastIndex(({ event }, i) => event === 'copy' && i < lines - 50)
      if (isWrong) records[wrong] = { ...records[wrong]!, version: 0 }
      const files = [...Map.groupBy(records, ({ host }) => (isByNode ? host : 'all'))].map(([name, own]) => {
        writeFileSync(join(folder, `${name}.jsonl`), own.map((record) => `${JSON.stringify(record)}\n`).join(''))
        return join(folder, `${name}.jsonl`)
      })
      const { status, stdout, cpu, peak } = measureProcess(COMMAND, ['conform', `${MAPPING}/${format}`, ...files])
      if (status !== Number(isWrong)) throw new Error(`${title} ended with exit code ${status}: ${stdout}`)
      return [title, cpu.toFixed(1), formatCount(peak)]
    })
    const about = `The whole command on ${formatCount(lines)} lines of five nodes, with safety judged, or the refusal drawn.`
    const table = { name: 'conform', title: 'Logs', about, header: ['log', 'CPU seconds', 'peak MiB'], rows }
    reportTable('logs', table, lines === LINES_RECORDED)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
