/**
 * The first step of `spark history`: groups a batch of rows by key, and takes a census of it.
 *
 * A record is a row behind its time and a tab, so that a key's rows can be sorted without parsing them again.
 */
import { Times } from '../../checkers/history/internal.js'
import { type HistoryRow, type RowLayout, RowReader } from './rows.js'

export type RowProblem = 'malformed' | 'encoding' | 'time' | 'key'

/** The position of a row in the order that `faultline history` requires of a file. */
export type RowPosition = Pick<HistoryRow, 'time' | 'index'>

export interface RowStatistics {
  /** Rows that are not blank. */
  rows: number
  /** Rows of clients that can be checked. */
  clientRows: number
  faultRows: number
  /** Rows of the nemesis that have a time. The others are left out. */
  timedFaultRows: number
  bytes: number
  readonly problems: { [problem in RowProblem]?: { count: number; readonly example: string } }
  readonly layouts: { [layout in RowLayout]?: string }
  /** The first client row of each shape. */
  readonly samples: Record<string, string>
  /** Whether there were too many shapes to sample them all. */
  isVaried: boolean
  /** The first records of the nemesis. */
  readonly faults: string[]
  readonly settings: string[]
  notes: readonly string[]
  /** Whether the rows are in order from `first` to `last`. */
  isOrdered: boolean
  first?: RowPosition
  last?: RowPosition
}

export interface SplitBatch {
  readonly census: RowStatistics
  /** Records by key, each ending in a newline. Without `byKey`, all records are in input order under the key "". */
  readonly groups: ReadonlyMap<string, string>
}

export const SAMPLES_MAX = 1_000
const FAULTS_PER_BATCH_MAX = 100
const EXAMPLE_LENGTH_MAX = 160

/** Tests whether consecutive rows are in order: by index if they have one, else by time. */
export class OrderTracker {
  readonly #times = new Times()
  #time = -Infinity
  #index = -1
  isOrdered = true

  /** Returns false if the time is missing, invalid, or of another kind than the earlier ones. */
  add({ time: spelled, index }: RowPosition): boolean {
    const time = spelled === undefined ? undefined : this.#times.of(spelled)
    if (time === undefined) return false
    if (index === undefined ? time < this.#time : index <= this.#index) this.isOrdered = false
    this.#time = time
    this.#index = index ?? this.#index
    return true
  }
}

export function splitRows(batch: string, byKey: boolean): SplitBatch {
  const census: RowStatistics = {
    ...{ rows: 0, clientRows: 0, faultRows: 0, timedFaultRows: 0, bytes: batch.length, problems: {}, layouts: {} },
    ...{ samples: {}, isVaried: false, faults: [], settings: [], notes: [], isOrdered: true },
  }
  const [reader, order, groups, shapes] = [new RowReader(), new OrderTracker(), new Map<string, string[]>(), new Set()]
  const keep = (key: string, record: string): void => void (groups.get(key)?.push(record) ?? groups.set(key, [record]))
  const report = (problem: RowProblem, line: string): void => {
    census.problems[problem] ??= { count: 0, example: abridgedRow(line) }
    census.problems[problem].count += 1
  }
  for (const padded of batch.split('\n')) {
    // Also removes a carriage return and a byte order mark.
    const line = padded.trim()
    if (line === '') continue
    census.rows += 1
    // Decoding replaces invalid bytes, which could make different values equal.
    const isDamaged = line.includes('\uFFFD')
    const row = isDamaged ? undefined : reader.read(line)
    if (row === undefined) {
      report(isDamaged ? 'encoding' : 'malformed', line)
      continue
    }
    if (row.role === 'settings') {
      if (census.settings.length < 2 && !census.settings.includes(row.text)) census.settings.push(row.text)
      continue
    }
    const isTimed = order.add(row)
    const record = `${row.time}\t${row.text}\n`
    if (isTimed) {
      census.first ??= { time: row.time, index: row.index }
      census.last = { time: row.time, index: row.index }
      if (!byKey) keep('', record)
    }
    if (row.role === 'fault') {
      census.faultRows += 1
      if (isTimed) census.timedFaultRows += 1
      if (isTimed && census.faults.length < FAULTS_PER_BATCH_MAX) census.faults.push(record)
      continue
    }
    if (!isTimed) report('time', line)
    else census.clientRows += 1
    if (row.key === undefined) report('key', line)
    else if (byKey && isTimed) keep(row.key, record)
    if (shapes.has(row.shape)) continue
    census.layouts[row.layout] ??= abridgedRow(line)
    if (shapes.size === SAMPLES_MAX) census.isVaried = true
    else if (shapes.add(row.shape)) census.samples[row.shape] = row.text
  }
  const joined = new Map(Array.from(groups, ([key, records]) => [key, records.join('')]))
  return { census: { ...census, notes: [...reader.notes], isOrdered: order.isOrdered }, groups: joined }
}

export const abridgedRow = (line: string): string =>
  line.length > EXAMPLE_LENGTH_MAX ? `${line.slice(0, EXAMPLE_LENGTH_MAX)}…` : line
