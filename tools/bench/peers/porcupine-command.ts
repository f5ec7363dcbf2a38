/** Compares `faultline history` with a Porcupine program as whole processes, each of which writes its report. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { EXIT } from '../../../runner/platform/index.js'
import { benchCommand, type PublicHistory } from '../histories.js'
import { withTemporaryFolder } from '../paths.js'
import { markdown, writeSection } from '../results.js'
import { formatSignificant, SPREAD_HEADER, spreadCells } from '../spread.js'
import { table } from '../text.js'
import { preparePorcupine } from './porcupine-setup.js'

/** For its page, Porcupine checks every key even after a violation, which can exhaust the memory. */
const LIMIT_SECONDS = 10
const MEASURES = ['Porcupine, s CPU', 'Faultline, s CPU', 'ratio']
const METHOD =
  "One process for each of Porcupine's test logs, which starts, reads the log, checks it and writes an HTML page: " +
  '`faultline history --html`, and a compiled Go program that calls `CheckEventsVerbose` and `VisualizePath`. ' +
  'The two alternate, with one run for each log. The command prints every log.'

export async function comparePorcupineCommand(): Promise<void> {
  const setup = preparePorcupine()
  if (setup === undefined) return
  // The command line always partitions a store by key.
  const logs = setup.logs.filter(({ model }) => model !== 'kv-whole')
  // The first run after a build fills the bytecode cache.
  withTemporaryFolder((folder) => measureLog(setup.binary, logs[0]!, folder))
  const measured: { name: string; figures: number[] }[] = []
  const remarks: string[] = []
  for (const log of logs) {
    const { theirs, ours } = withTemporaryFolder((folder) => measureLog(setup.binary, log, folder))
    if (theirs !== undefined) measured.push({ name: log.name, figures: [theirs, ours, ours / theirs] })
    else
      remarks.push(
        `${log.name} is left out: Porcupine reaches its limit of ${LIMIT_SECONDS} s, and Faultline takes ${formatSignificant(ours)} s of CPU time.`,
      )
  }
  table(
    METHOD,
    ['log', ...MEASURES],
    measured.map(({ name, figures }) => [name, ...figures.map(formatSignificant)]),
  )
  const header = ['per log', ...SPREAD_HEADER]
  const rows = MEASURES.map((name, i) => [name, ...spreadCells(measured.map(({ figures }) => figures[i]!))])
  table(['Summary.', ...remarks].join(' '), header, rows)
  writeSection({
    name: 'porcupine-command',
    title: 'The whole command compared with Porcupine',
    command: 'npm run bench -- peers porcupine-command',
    versions: setup.versions,
    body: [METHOD, markdown(header, rows), ...remarks].join('\n\n'),
  })
}

/** Returns CPU seconds. Porcupine's are absent if it reached its time limit. */
function measureLog(binary: string, { model, file }: PublicHistory, folder: string): { theirs?: number; ours: number } {
  const output = execFileSync(binary, [model, file, join(folder, 'porcupine.html'), `${LIMIT_SECONDS}s`], {
    encoding: 'utf8',
  })
  const theirs = JSON.parse(output) as { verdict: 'valid' | 'invalid'; cpu: number; wall: number }
  const ours = benchCommand([file], undefined, ['--html', join(folder, 'faultline.html')])
  if (theirs.wall >= LIMIT_SECONDS) return { ours: ours.cpu }
  if (ours.status !== EXIT[theirs.verdict])
    throw new Error(`${file}: Porcupine says ${theirs.verdict}, and Faultline exits with ${ours.status}`)
  return { theirs: theirs.cpu, ours: ours.cpu }
}
