/** Text about the system matrix that the terminal report, the Markdown and the page share. */

import { count } from '../../../traces/render/index.js'
import type {
  CellOutput,
  LatencyOutput,
  SystemOutput,
  SystemRowOutput,
  SystemsOutput,
} from '../../claims/command/matrix/index.js'
import { COLUMN_FAULTS, QUESTIONS } from '../../claims/statements/matrix/index.js'

export const MATRIX_TITLE = 'Consistency, availability, durability and latency'

export const MATRIX_CELLS = [...QUESTIONS, 'latency'] as const
export type MatrixCell = (typeof MATRIX_CELLS)[number]

export const CELL_TITLES: Readonly<Record<MatrixCell, string>> = {
  consistent: 'consistent',
  available: 'available',
  durable: 'durable: crash',
  powerFailure: 'durable: power',
  latency: 'latency',
}

export const MATRIX_COLUMNS = ['system and setting', ...Object.values(CELL_TITLES), 'usual label']

const CRASH_FAULTS_TEXT = 'one partition, and one node that crashes and restarts with its disk'

export const MATRIX_LEGEND: readonly (readonly [term: string, meaning: string])[] = [
  [
    CELL_TITLES.consistent,
    `linearizable, or strictly serializable for transactions, unless a note says otherwise. Faults: ${CRASH_FAULTS_TEXT}`,
  ],
  [CELL_TITLES.available, 'every operation at a live node succeeds. Faults: one partition that never heals'],
  [CELL_TITLES.durable, `no acknowledged write is lost. Faults: ${CRASH_FAULTS_TEXT}`],
  [
    CELL_TITLES.powerFailure,
    `no acknowledged write is lost. Faults: one partition, and ${COLUMN_FAULTS.powerFailure.crash} power failures, enough for every node, that lose what was not synced to disk`,
  ],
  [
    CELL_TITLES.latency,
    'message delays between nodes, for a client at the leader if there is one. No faults. A figure with * is not comparable with the others, for the stated reason',
  ],
  [
    'faults',
    'are the same in every row. Messages and timers can always be late. A clock is wrong only if the setting or a note says so. No column covers a node or a disk that never returns',
  ],
  ['yes (proved)', 'no violation in any state of the small workloads that the cell names'],
  ['yes (sampled)', 'no violation in random runs, which can miss one'],
  ['yes (assumed)', 'no violation, but the model takes for granted what the answer rests on'],
  ['n/c', 'not computed, for the stated reason'],
  ['usual label', 'the CAP label, only at the setting that it usually describes'],
]

export const MATRIX_CAVEAT = 'The results are about models. No real cluster was tested.'

export function cellLabel(cell: CellOutput | LatencyOutput): string {
  if (cell.answer === 'not computed') return 'n/c'
  if (cell.answer === 'yes') return `yes (${cell.evidence})`
  if (cell.answer !== 'measured') return cell.answer
  return delaysText(cell) + latencyMark(cell)
}

type MeasuredLatency = Extract<LatencyOutput, { answer: 'measured' }>

const delaysText = ({ delays }: MeasuredLatency): string =>
  Object.entries(delays)
    .map(([operation, length]) => `${operation} ${length}`)
    .join(', ')

const latencyMark = ({ incomparable }: MeasuredLatency): string => (incomparable === undefined ? '' : '*')

/** The entry of a cell in the terminal's table, which has to fit 100 columns. */
export function shortCellLabel(cell: CellOutput | LatencyOutput): string {
  if (cell.answer === 'yes') return cell.evidence
  if (cell.answer !== 'measured') return cellLabel(cell)
  const { read, ...updates } = cell.delays
  return [...Object.values(updates), ...(read === undefined ? [] : [read])].join(' / ') + latencyMark(cell)
}

/** Why latencies of a system are marked, for a report that leaves out the sentences of the cells. */
export function latencyNotes({ rows }: SystemOutput): string[] {
  const reasons = rows.flatMap(({ latency }) => (latency.answer === 'measured' && latency.incomparable) || [])
  return [...new Set(reasons)].map((reason) => `A latency with * is not comparable, because ${reason}.`)
}

function passSentence(cell: Extract<CellOutput, { answer: 'yes' }>): string {
  const { evidence, property, title = property, model, bounds, assumes } = cell
  return [
    `Yes, ${evidence}: "${title}" holds in ${model} (${bounds}).`,
    ...(assumes === undefined ? [] : [`The model assumes that ${assumes}.`]),
  ].join(' ')
}

export const cellCommands = (cell: CellOutput | LatencyOutput): readonly string[] =>
  cell.answer === 'yes' ? cell.commands : cell.answer === 'no' && cell.command !== undefined ? [cell.command] : []

export function cellSentence(cell: CellOutput | LatencyOutput): string {
  if ('reason' in cell) return cell.answer === 'unknown' ? `Unknown: ${cell.reason}.` : `Not computed. ${cell.reason}`
  if (cell.answer === 'measured') {
    const caveat = cell.incomparable === undefined ? '' : ` Not comparable, because ${cell.incomparable}.`
    return `Message delays in ${cell.model}: ${delaysText(cell)}.${caveat}`
  }
  const finding =
    cell.answer === 'yes'
      ? passSentence(cell)
      : `No: "${cell.title ?? cell.property}" is violated in ${cell.model} (${count(cell.trace.steps.length, 'step')}).`
  return cell.asExpected ? finding : `${finding} NOT AS EXPECTED.`
}

/** Whether the trace of a cell need not be drawn, because the crash column has the same one. */
export const repeatsCrashTrace = ({ durable, powerFailure }: SystemRowOutput, question: MatrixCell): boolean =>
  question === 'powerFailure' &&
  durable.answer === 'no' &&
  powerFailure.answer === 'no' &&
  durable.trace.fingerprint === powerFailure.trace.fingerprint

export const isMislabelled = ({ label }: SystemRowOutput): boolean => (label?.contradictedBy.length ?? 0) > 0

export const labelWord = (row: SystemRowOutput): string =>
  `${row.label?.usual ?? ''}${isMislabelled(row) ? ' is wrong' : row.label?.scope === undefined ? '' : ` (${row.label.scope})`}`

/** Empty unless the usual label is wrong. */
export function labelSentences(row: SystemRowOutput): string[] {
  if (!isMislabelled(row)) return []
  const { usual, contradictedBy } = row.label!
  return [`The usual label ${usual} is wrong with this setting: it is not ${contradictedBy.join(' and not ')}.`]
}

export const systemTitle = ({ title, contract }: SystemOutput): string =>
  contract ? `${title} (documented contract)` : title

export const systemNotes = ({ contract, note }: SystemOutput): string[] => [
  ...(contract
    ? ['The model restates the documentation, so the answers come from there and do not test the product.']
    : []),
  ...(note === undefined ? [] : [note]),
]

export const cellAnchor = ({ name }: SystemOutput, row: number, question: MatrixCell): string =>
  `${name}-${row + 1}-${question}`

export function matrixSummary({ systems, seed, asExpected }: SystemsOutput): string {
  const rows = systems.flatMap((system) => system.rows)
  const labelled = count(rows.filter(({ label }) => label !== undefined).length, 'labelled setting')
  const wrong = `${rows.filter(isMislabelled).length} of ${labelled}`
  const ending =
    asExpected === null
      ? 'Some checks did not finish.'
      : asExpected
        ? 'Every check ended as expected.'
        : 'Some checks ended NOT AS EXPECTED.'
  return `${count(systems.length, 'system')}, ${count(rows.length, 'setting')}, seed ${seed}. The usual label is wrong for ${wrong}. ${ending}`
}
