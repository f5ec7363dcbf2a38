/** Derives the table of figures in README.md from RESULTS.md. */
import { spreadCells } from './spread.js'

const HEAD = '| work | peer | range | median |\n|---|---|---|---|\n'

/** The version that the README names above the table. A row from another says so. */
const USUAL_NODE = '26'

type SectionText = (name: string) => string
/** Returns the number of cases, the minimum, the median and the maximum; undefined if nothing is recorded. */
type Spread = (sectionText: SectionText) => readonly string[] | undefined

const summaryRow =
  (section: string, row: string): Spread =>
  (sectionText) =>
    new RegExp(`^\\| ${row} \\| (.*) \\|$`, 'm').exec(sectionText(section))?.[1]?.split(' | ')

/** Returns a column of a section's table of single searches. `offset` counts columns from the named one. */
function searchColumn(text: string, column: string, offset = 0): number[] {
  const table = /^\| search .*\n(\|.*\n)*/m.exec(text)?.[0] ?? ''
  const [header = [], , ...rows] = table
    .trim()
    .split('\n')
    .map((line) => line.split(' | '))
  return rows.map((cells) => Number(cells[header.indexOf(column) + offset]))
}

const cpuRatiosIn = (text: string): number[] => searchColumn(text, 'Faultline, s CPU', 1)

/** Pools the ratios of CPU time of the single searches in several sections. */
const pooledCpuRatios =
  (...sections: string[]): Spread =>
  (sectionText) => {
    const ratios = sections.flatMap((section) => cpuRatiosIn(sectionText(section)))
    return ratios.length === 0 ? undefined : spreadCells(ratios)
  }

/** The CPU seconds of Faultline in the searches that have a ratio. */
const searchSeconds =
  (section: string): Spread =>
  (sectionText) => {
    const ratios = cpuRatiosIn(sectionText(section))
    const seconds = searchColumn(sectionText(section), 'Faultline, s CPU')
    return spreadCells(seconds.filter((_, row) => !Number.isNaN(ratios[row])))
  }

/** `#` stands for the number of cases. Where start-up dominates, a ratio alone misleads, so the row has seconds too. */
const FIGURES: readonly (readonly [ratios: Spread, work: string, peer: string, seconds?: Spread])[] = [
  [summaryRow('tlc-full', 'CPU time'), '# large searches of Sets and Maps, on one thread', 'TLC'],
  [summaryRow('tlc-small', 'CPU time'), 'the same # at small sizes', 'TLC', searchSeconds('tlc-small')],
  [summaryRow('peers-runs', 'fixed cost, to TLC'), 'random runs of the same #: the fixed cost', 'TLC'],
  [summaryRow('peers-runs', 'marginal cost, to TLC'), 'each further run', 'TLC'],
  [summaryRow('peers-bugs', 'until printed, to TLC'), 'the time until a bug is printed, for # bugs', 'TLC'],
  [pooledCpuRatios('stateright-full', 'stateright-long'), '# large searches', 'Stateright'],
  [summaryRow('spin-full', 'CPU time'), 'two-phase commit on one thread', 'SPIN'],
  [
    summaryRow('stateright-small', 'CPU time'),
    '# small searches, where start-up dominates',
    'Stateright',
    searchSeconds('stateright-small'),
  ],
  [summaryRow('random-runs', 'fast-check'), 'a step of random runs, in # models', 'plain fast-check'],
  [summaryRow('random-runs', 'Stateright'), 'the same', 'Stateright'],
  [summaryRow('porcupine', 'verdict only'), 'linearizability of # public logs, warm, verdict only', 'Porcupine'],
  [
    summaryRow('porcupine-command', 'ratio'),
    'a whole command with an HTML report for each of # logs, where start-up dominates',
    'Porcupine',
    summaryRow('porcupine-command', 'Faultline, s CPU'),
  ],
]

/** Replaces the rows of the table. A figure that is not recorded has no row. */
export function withFigures(readme: string, sectionText: SectionText): string {
  const rows = FIGURES.flatMap(([ratios, work, peer, seconds]) => {
    const sources: string[] = []
    const readSource: SectionText = (name) => {
      sources.push(name)
      return sectionText(name)
    }
    const [cases, minimum, median, maximum] = ratios(readSource) ?? []
    if (cases === undefined) return []
    const [, least, , most] = seconds?.(sectionText) ?? []
    const time = least === undefined ? '' : ` (Faultline takes ${least} to ${most} s)`
    const versions = sources.map((name) => / · Node v(\d+)/.exec(sectionText(name))?.[1] ?? USUAL_NODE)
    const other = versions.find((version) => version !== USUAL_NODE)
    const node = other === undefined ? '' : `, on Node ${other}`
    return `| ${work.replace('#', cases)}${node}${time} | ${peer} | ${cases === '1' ? '' : `${minimum} to ${maximum}`} | ${median} |\n`
  })
  const [before, after] = readme.split(HEAD)
  if (after === undefined) throw new Error(`expected a table in README.md that starts with\n${HEAD}`)
  return before + HEAD + rows.join('') + after.replace(/^(\|.*\n)*/, '')
}
