/** Derives the table of figures in README.md from RESULTS.md. */
import { spreadCells } from './spread.js'

const HEAD = '| work | peer | range | median |\n|---|---|---|---|\n'

type SectionText = (name: string) => string
/** Returns the number of cases, the minimum, the median and the maximum; undefined if nothing is recorded. */
type Spread = (sectionText: SectionText) => readonly string[] | undefined

const summaryRow =
  (section: string, row: string): Spread =>
  (sectionText) =>
    new RegExp(`^\\| ${row} \\| (.*) \\|$`, 'm').exec(sectionText(section))?.[1]?.split(' | ')

/** Pools the ratios of CPU time of the single searches in several sections. */
const pooledCpuRatios =
  (...sections: string[]): Spread =>
  (sectionText) => {
    const ratios = sections.flatMap((section) => {
      const table = /^\| search .*\n(\|.*\n)*/m.exec(sectionText(section))?.[0] ?? ''
      const [header = [], , ...rows] = table
        .trim()
        .split('\n')
        .map((line) => line.split(' | '))
      return rows.map((cells) => Number(cells[header.indexOf('Faultline, s CPU') + 1]))
    })
    return ratios.length === 0 ? undefined : spreadCells(ratios)
  }

/** `#` stands for the number of cases. */
const FIGURES: readonly (readonly [spread: Spread, work: string, peer: string])[] = [
  [pooledCpuRatios('stateright-full', 'stateright-long'), '# large searches', 'Stateright'],
  [
    summaryRow('spin-full', 'CPU time'),
    'two-phase commit on one thread, where SPIN needs less CPU than Stateright',
    'SPIN',
  ],
  [summaryRow('stateright-small', 'CPU time'), '# small searches, where start-up dominates', 'Stateright'],
  [summaryRow('random-runs', 'fast-check'), 'a step of random runs, in # models', 'plain fast-check'],
  [summaryRow('random-runs', 'Stateright'), 'the same', 'Stateright'],
  [summaryRow('porcupine', 'verdict only'), 'linearizability of # public logs, warm, verdict only', 'Porcupine'],
  [
    summaryRow('porcupine-command', 'ratio'),
    'a whole command with an HTML report for each of # logs, where start-up dominates',
    'Porcupine',
  ],
]

/** Replaces the rows of the table. A figure that is not recorded has no row. */
export function withFigures(readme: string, sectionText: SectionText): string {
  const rows = FIGURES.flatMap(([spread, work, peer]) => {
    const [cases, minimum, median, maximum] = spread(sectionText) ?? []
    if (cases === undefined) return []
    return `| ${work.replace('#', cases)} | ${peer} | ${cases === '1' ? '' : `${minimum} to ${maximum}`} | ${median} |\n`
  })
  const [before, after] = readme.split(HEAD)
  if (after === undefined) throw new Error(`expected a table in README.md that starts with\n${HEAD}`)
  return before + HEAD + rows.join('') + after.replace(/^(\|.*\n)*/, '')
}
