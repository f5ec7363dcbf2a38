/**
 * Compares exhaustive searches with those of another checker: runs both, verifies the counts, and formats the table.
 */
import { watchLoad } from '../load.js'
import { median } from '../measure.js'
import { machine, markdown, sectionText, writeSection } from '../results.js'
import { formatSignificant, SPREAD_HEADER, spreadCells } from '../spread.js'
import { formatCount, table } from '../text.js'
import { type Cost, hasGnuTime } from '../timed.js'
import { type Counts, countsOfFaultline, type FaultlineSearch, runFaultline } from './ours.js'

export const SIZES = { small: 'Small', full: 'Large', long: 'The largest' } as const
export type Size = keyof typeof SIZES

export interface Search {
  readonly name: string
  /** The peer's arguments. */
  readonly theirs: readonly string[]
  readonly ours: FaultlineSearch
  readonly rounds: number
  /**
   * The expected number of distinct states, if the peer uses a different reduction and its counts are not comparable.
   */
  readonly ourDistinct?: number
}

/** Returns a search's command-line name: `2pc 10, symmetry` becomes `2pc-10-symmetry`. */
export const commandLineNameOf = ({ name }: Pick<Search, 'name'>): string => name.replace(/[^\w]+/g, '-')

export interface SearchMeasurement extends Cost {
  readonly counts: Counts | string
}

export interface Compared {
  readonly search: Search
  /** The counts of the last round. */
  readonly counts: { readonly theirs: Counts | string; readonly ours: Counts | string }
  readonly theirs: Cost
  readonly ours: Cost
  /** Describes a mismatch of the counts, which means that one tool is wrong. */
  readonly difference: string | undefined
  /** The reason why the counts could not be compared. */
  readonly missing: string | undefined
}

interface Round {
  readonly theirs: SearchMeasurement
  readonly ours: SearchMeasurement
}

export function differenceOf({ ourDistinct }: Search, theirs: Counts, ours: Counts): string | undefined {
  const format = ({ distinct, generated }: Counts) => `${formatCount(distinct)} of ${formatCount(generated)}`
  if (ourDistinct !== undefined)
    return ours.distinct === ourDistinct
      ? undefined
      : `expected ${formatCount(ourDistinct)} states, got ${formatCount(ours.distinct)}`
  return theirs.distinct === ours.distinct && theirs.generated === ours.generated
    ? undefined
    : `theirs found ${format(theirs)} states generated, ours ${format(ours)}`
}

/** Alternates both tools, so that they see the same load. Stops at the first problem. */
export function compare(
  search: Search,
  runTheirs: (args: readonly string[]) => SearchMeasurement,
  runOurs: (ours: FaultlineSearch) => SearchMeasurement,
): Compared {
  const rounds: Round[] = []
  while (rounds.length < search.rounds) {
    const round = { theirs: runTheirs(search.theirs), ours: runOurs(search.ours) }
    rounds.push(round)
    const { difference, missing } = problemOf(search, round)
    if (difference !== undefined || missing !== undefined) break
  }
  const last = rounds.at(-1)!
  return {
    search,
    counts: { theirs: last.theirs.counts, ours: last.ours.counts },
    theirs: medianCost(rounds.map(({ theirs }) => theirs)),
    ours: medianCost(rounds.map(({ ours }) => ours)),
    ...problemOf(search, last),
  }
}

function problemOf(search: Search, { theirs, ours }: Round): Pick<Compared, 'difference' | 'missing'> {
  const reasons = [
    typeof theirs.counts === 'string' ? `theirs: ${theirs.counts}` : [],
    typeof ours.counts === 'string' ? `ours: ${ours.counts}` : [],
  ].flat()
  return {
    missing: reasons.length > 0 ? reasons.join('; ') : undefined,
    difference:
      typeof theirs.counts === 'string' || typeof ours.counts === 'string'
        ? undefined
        : differenceOf(search, theirs.counts, ours.counts),
  }
}

function medianCost(costs: readonly Cost[]): Cost {
  const of = (part: (cost: Cost) => number | undefined) => {
    const known = costs.map(part).filter((each) => each !== undefined)
    return known.length > 0 ? median(known) : undefined
  }
  return { wall: of(({ wall }) => wall)!, cpu: of(({ cpu }) => cpu), peak: of(({ peak }) => peak) }
}

/** The measures that are compared. Each has a column for the peer, for Faultline and for their ratio. */
const MEASURES = [
  { name: 'wall time', unit: 's', of: ({ wall }: Cost) => wall },
  { name: 'CPU time', unit: 's CPU', of: ({ cpu }: Cost) => cpu },
  { name: 'peak memory', unit: 'MiB', of: ({ peak }: Cost) => peak },
] as const
const FIRST_MEASURE_COLUMN = 3

export const header = (peer: string): string[] => [
  'search',
  'distinct',
  'generated',
  ...MEASURES.flatMap(({ unit }) => [`${peer}, ${unit}`, `Faultline, ${unit}`, 'ratio']),
]

export function cells({ search, counts, theirs, ours, missing }: Compared): string[] {
  const found = (of: (counts: Counts) => number) => {
    const each = [counts.theirs, counts.ours].map((each) => (typeof each === 'string' ? '?' : formatCount(of(each))))
    return each[0] === each[1] ? each[0]! : each.join(' / ')
  }
  const measures = MEASURES.flatMap(({ unit, of }) => {
    const [a, b] = [of(theirs), of(ours)]
    const shown = (n: number | undefined) => (n === undefined ? '?' : unit === 'MiB' ? formatCount(n) : n.toFixed(2))
    return [shown(a), shown(b), missing !== undefined || !a || b === undefined ? '?' : formatSignificant(b / a)]
  })
  return [search.name, found(({ distinct }) => distinct), found(({ generated }) => generated), ...measures]
}

const SUMMARY_HEADER = ['ratio per search', ...SPREAD_HEADER]

/** Returns the range and median of each ratio column. It reads the cells, because rows may be from earlier runs. */
export function summaryRows(rows: readonly (readonly string[])[]): string[][] {
  return MEASURES.map(({ name }, i) => {
    const ratios = rows.map((row) => Number(row[FIRST_MEASURE_COLUMN + 3 * i + 2]!.replaceAll(',', '')))
    return [name, ...spreadCells(ratios.filter(Number.isFinite))]
  })
}

interface Report {
  readonly peer: string
  readonly size: Size
  readonly versions: readonly string[]
  /** All searches of the section, in table order. */
  readonly searches: readonly Search[]
  /** Command-line names of the searches to run; all if empty. */
  readonly names: readonly string[]
  readonly runTheirs: (args: readonly string[]) => SearchMeasurement
  /** The paragraph above the table. */
  readonly method: () => string
}

/**
 * Runs the selected searches in order and sets the exit code. Each row is saved as soon as it is done, so an
 * interrupted run can be continued; other rows are kept if they are from the same machine and versions, since the section
 * names only one of each. A row that was measured under load is only printed.
 */
export function report({ peer, size, versions, searches, names, runTheirs, method }: Report): void {
  const section = {
    name: `${peer.toLowerCase()}-${size}`,
    title: `${SIZES[size]} searches compared with ${peer}`,
    command: `npm run bench -- peers ${peer.toLowerCase()} ${size}`,
    versions,
  }
  if (!hasGnuTime()) process.stdout.write('No GNU time on this machine: memory and CPU time are unknown.\n')
  const measured: string[][] = []
  for (const search of searches.filter((each) => names.length === 0 || names.includes(commandLineNameOf(each)))) {
    watchLoad()
    process.stderr.write(`${search.name}: ${search.rounds} × both …\n`)
    const compared = compare(search, runTheirs, runOurs)
    const { difference, missing } = compared
    const row = cells(compared)
    measured.push(row)
    const remark = difference !== undefined ? `DIFFERENT: ${difference}` : missing && `not compared: ${missing}`
    if (remark) process.stdout.write(`${search.name}: ${remark}.\n`)
    const recorded = sectionText(section.name)
    const isSameSetup = recorded.includes(`${[machine(), ...versions].join(' · ')}\n`)
    const known = knownRows(isSameSetup ? recorded : '', header(peer))
    known.set(search.name, { row, ...(remark ? { remark: `${search.name}: ${redactPaths(remark)}.` } : {}) })
    const entries = searches.flatMap(({ name }) => known.get(name) ?? [])
    const rows = entries.map((entry) => entry.row)
    const remarks = entries.flatMap((entry) => entry.remark ?? [])
    const body = [method(), markdown(header(peer), rows), ...remarks, markdown(SUMMARY_HEADER, summaryRows(rows))]
    writeSection({ ...section, body: body.join('\n\n') })
    endWith(difference !== undefined ? 'different' : missing !== undefined ? 'absent' : 'compared')
  }
  table(`${section.title}. ${method()}`, header(peer), measured)
  table('Summary', SUMMARY_HEADER, summaryRows(measured))
}

interface Known {
  readonly row: readonly string[]
  readonly remark?: string
}

/** Parses the existing rows of a section by search name. Returns none if the columns have changed. */
export function knownRows(text: string, columns: readonly string[]): Map<string, Known> {
  const lines = text.split('\n')
  const rows = lines.filter((line) => line.startsWith('| ')).map((line) => line.slice(2, -2).split(' | '))
  if (rows[0]?.join() !== columns.join()) return new Map()
  return new Map(
    rows
      .slice(2)
      .filter((row) => row.length === columns.length)
      .map((row) => {
        const remark = lines.find((line) => line.startsWith(`${row[0]}: `))
        return [row[0]!, { row, ...(remark === undefined ? {} : { remark }) }]
      }),
  )
}

/** Reports that a peer is unavailable. Its recorded results stay. */
export function reportAbsent(peer: string, reason: string): void {
  process.stdout.write(`\n${peer}: absent (${reason})\n`)
  endWith('absent')
}

/** Removes paths and URLs from another program's output, because the results file is published. */
export const redactPaths = (text: string): string =>
  text.replace(/\b\w+:\/\/[^\s`"'),;]+|(?<![\w…])\/[^\s`"'),;]+/g, '…')

function runOurs(ours: FaultlineSearch): SearchMeasurement {
  const run = runFaultline(ours)
  return { ...run, counts: countsOfFaultline(run) }
}

type Outcome = 'compared' | 'absent' | 'different'

/** Returns 1 if any count differed, else 2 if anything was absent, else 0. */
export function exitCodeAfter(before: number, outcome: Outcome): number {
  const code = { compared: 0, absent: 2, different: 1 }[outcome]
  return before === 0 || code === 1 ? code : before
}

export function endWith(outcome: Outcome): void {
  process.exitCode = exitCodeAfter(Number(process.exitCode ?? 0), outcome)
}
