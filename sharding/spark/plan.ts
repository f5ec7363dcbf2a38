/**
 * The second step of `spark history`: decides from the census whether the history can be split by key, and fixes the
 * settings that `faultline history` infers from a whole file, so that every key is checked by the same specification.
 */

import { JsonEvents, operationNames, suggestedModel } from '../../checkers/history/formats/index.js'
import { type FormatDefaults, type RecordedHistory, readHistory } from '../../checkers/history/index.js'
import { Collector, defaultCheckFor } from '../../checkers/history/internal.js'
import type { SequentialSpecification } from '../../checkers/index.js'
import {
  checkNamed,
  type HistoryFlags,
  missingModelError,
  ownSpecificationOf,
  specificationOf,
} from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'
import type { RowLayout } from './rows.js'
import { OrderTracker, type RowProblem, type RowStatistics, SAMPLES_MAX } from './split.js'

export interface PlanRequest {
  /** In the order of the input. */
  readonly batches: readonly RowStatistics[]
  /** Whether the input is one file of JSON Lines, whose line order may be meaningful. */
  readonly isOneFile: boolean
  /** False for `--no-split`. */
  readonly maySplit: boolean
  /** The non-empty files under the given paths that Spark did not read. */
  readonly unread: readonly string[]
}

export interface RowPlan {
  readonly layout: RowLayout
  /** Why the history is checked as a whole. Absent if it is split by key. */
  readonly unsplit?: string
  /** Whether the input order is the order of the events, as in a file for `faultline history`. */
  readonly isOrdered: boolean
  /** If the history is split, these include what was inferred. */
  readonly defaults?: FormatDefaults
  readonly used: readonly string[]
  readonly rows: number
  readonly clientRows: number
  readonly faultRows: number
  readonly timedFaultRows: number
  readonly bytes: number
  readonly faults: readonly string[]
  readonly notes: readonly string[]
}

const FAULTS_MAX = 10_000
const SAMPLE_NAME = 'a sample of the rows'

/** Throws `UsageError` if a row cannot be used: checking the others could both hide and invent a violation. */
export async function planRows(request: PlanRequest, flags: HistoryFlags): Promise<RowPlan> {
  const { batches, isOneFile, maySplit } = request
  const unreadNotes = checkUnreadFiles(request.unread)
  const sum = (field: 'rows' | 'clientRows' | 'faultRows' | 'timedFaultRows' | 'bytes'): number =>
    batches.reduce((total, batch) => total + batch[field], 0)
  const counts = { rows: sum('rows'), clientRows: sum('clientRows'), faultRows: sum('faultRows'), bytes: sum('bytes') }
  const unusable = (['malformed', 'encoding', 'time'] as const).some((problem) => countOf(batches, problem) > 0)
  if (unusable) throw unusableRows(batches, counts.rows)
  if (counts.clientRows === 0) throw new UsageError(`expected operations of clients, got none in ${counts.rows} rows`)
  const layout = layoutOf(batches)
  const isOrdered = isInOrder(batches) && isOneFile
  const shapes = new Map(batches.flatMap(({ samples }) => Object.entries(samples)))
  const isVaried = shapes.size > SAMPLES_MAX || batches.some((batch) => batch.isVaried)
  const own = await ownSpecificationOf(flags.model)
  const { sample, settings } = readSample([...shapes.values()].slice(0, SAMPLES_MAX), settingsOf(batches), layout, own)
  const used = [...operationNames(sample.table)].sort()
  const unsplit = !maySplit
    ? '--no-split was given'
    : isVaried
      ? 'the rows have too many different operations and shapes'
      : await obstacleToSplitting(sample, [...shapes.keys()], used, flags)
  if (unsplit === undefined && countOf(batches, 'key') > 0) throw unusableRows(batches, counts.rows)
  const defaults = unsplit === undefined ? { ...sample.defaults, check: 'linearizable' } : settings
  return {
    layout,
    isOrdered,
    used,
    ...counts,
    timedFaultRows: sum('timedFaultRows'),
    ...(unsplit === undefined ? {} : { unsplit }),
    ...(defaults === undefined ? {} : { defaults }),
    faults: batches.flatMap(({ faults }) => faults).slice(0, FAULTS_MAX),
    notes: [...unreadNotes, ...[...new Set(batches.flatMap(({ notes }) => notes))].sort()],
  }
}

const countOf = (batches: readonly RowStatistics[], problem: RowProblem): number =>
  batches.reduce((total, { problems }) => total + (problems[problem]?.count ?? 0), 0)

const PROBLEMS: Readonly<Record<RowProblem, readonly [what: string, fix: string]>> = {
  malformed: ['not one JSON object', 'write one object per line in UTF-8, or name Parquet with --format parquet'],
  encoding: ['with invalid UTF-8 or U+FFFD', 'write UTF-8; in JSON Lines, spell U+FFFD as \\ufffd'],
  time: ['without a time', 'give each a "time", or a "start" and an "end": all numbers or all dates'],
  key: ['without a key', 'give each a "key", completions too, or check the history as a whole with --no-split'],
}

function unusableRows(batches: readonly RowStatistics[], rows: number): UsageError {
  const lines = Object.entries(PROBLEMS).flatMap(([name, [what, fix]]) => {
    const problem = name as RowProblem
    const example = batches.find(({ problems }) => problem in problems)?.problems[problem]?.example
    return example === undefined ? [] : [`  ${countOf(batches, problem)} ${what} (${fix}), such as: ${example}`]
  })
  return new UsageError([`nothing was checked, because some of the ${rows} rows cannot be used:`, ...lines].join('\n'))
}

function layoutOf(batches: readonly RowStatistics[]): RowLayout {
  const { events, operations } = Object.assign({}, ...batches.map(({ layouts }) => layouts)) as RowStatistics['layouts']
  if (events !== undefined && operations !== undefined)
    throw new UsageError(`expected one event or one operation in every row, got both:\n  ${events}\n  ${operations}`)
  return events === undefined ? 'operations' : 'events'
}

/** Throws `UsageError` if the batches use different kinds of times. */
function isInOrder(batches: readonly RowStatistics[]): boolean {
  const timed = batches.filter(({ first }) => first !== undefined)
  const kinds = new OrderTracker()
  const unusual = timed.find(({ first }) => !kinds.add(first!))
  if (unusual !== undefined)
    throw new UsageError(`expected times of one kind, got ${timed[0]!.first!.time} and ${unusual.first!.time}`)
  return timed.every(({ isOrdered, first }, i) => {
    const boundaryOrder = new OrderTracker()
    if (i > 0) for (const position of [timed[i - 1]!.last!, first!]) boundaryOrder.add(position)
    return isOrdered && boundaryOrder.isOrdered
  })
}

function settingsOf(batches: readonly RowStatistics[]): readonly string[] {
  const lines = [...new Set(batches.flatMap(({ settings }) => settings))]
  if (lines.length > 1)
    throw new UsageError(`expected one row of the process "faultline", got several:\n  ${lines[0]}\n  ${lines[1]}`)
  return lines
}

/** Sampled events do not pair up, so they bypass the reader's validation. Inference needs no pairs. */
function readSample(
  rows: readonly string[],
  settingsRows: readonly string[],
  layout: RowLayout,
  specification: SequentialSpecification | undefined,
): { readonly sample: RecordedHistory; readonly settings: FormatDefaults | undefined } {
  if (layout === 'operations') {
    if (settingsRows.length > 0)
      throw new UsageError('expected the row of the process "faultline" only among events; use options instead')
    return { sample: readHistory(rows.join('\n'), { file: SAMPLE_NAME, specification }), settings: undefined }
  }
  const collector = new Collector('jsonl', { chunks: [], file: SAMPLE_NAME })
  const events = new JsonEvents(collector, false)
  for (const [i, text] of [...settingsRows, ...rows].entries()) {
    const { index: _, ...event } = JSON.parse(text) as Record<string, unknown>
    // Large numbers are rounded here, and only their type matters.
    const plain = JSON.stringify(event, (_, value) => (typeof value === 'number' ? value % 2 ** 31 : value))
    try {
      events.read({ text: plain, number: i + 1 })
    } catch (error) {
      const { expected, got } = error as { expected?: string; got?: string }
      throw expected === undefined ? error : new UsageError(`expected ${expected}, got ${got}, in the row ${text}`)
    }
  }
  const { table } = collector
  const model = events.declaredDefaults?.model ?? suggestedModel(table)
  const settings = events.declaredDefaults && (JSON.parse(settingsRows[0]!) as { value: FormatDefaults }).value
  const defaults = { ...settings, ...(model === undefined ? {} : { model }) }
  const sample = { kind: 'events', format: 'jsonl', file: SAMPLE_NAME, table, lines: table.lines, defaults } as const
  return { sample: { ...sample, history: [], operations: 0, annotations: [], notes: [] }, settings }
}

/**
 * Linearizability is local (Herlihy & Wing 1990, theorem 1): a history has it if and only if each object's part has it.
 * Keys are objects only if the specification says so. No other checker is known to be local.
 */
async function obstacleToSplitting(
  sample: RecordedHistory,
  shapes: readonly string[],
  used: readonly string[],
  flags: HistoryFlags,
): Promise<string | undefined> {
  const check = flags.check ?? checkNamed(defaultCheckFor(sample, flags.model !== undefined), 'in the rows')
  if (check !== 'linearizable') return `${check === 'all' ? 'isolation' : check} cannot be checked key by key`
  if (sample.format === 'jsonl') {
    if (shapes.some((shape) => shape.includes(' anonymous'))) return 'events name no process'
    const { table } = sample
    if (!table.types.subarray(0, table.length).includes(0)) return 'the history has no invocations'
  }
  const model = flags.model ?? sample.defaults.model
  if (model === undefined) throw missingModelError(new Set(used), 'the history')
  if (model === 'multi-register' && used.includes('txn')) return 'transactions span keys'
  const isOwn = flags.model !== undefined && isModelFile(flags.model)
  const specification = await specificationOf(isOwn ? { file: model } : { name: model, options: {} })
  return specification?.partition === undefined ? `the specification ${model} has no partition by key` : undefined
}

/** Checksums, commit markers and summaries that Hadoop, Spark and macOS write next to data. They hold no rows. */
const METADATA_FILE =
  /\.crc$|\/_spark_metadata\/|\/(_SUCCESS|_(common_)?metadata|_(started|committed)_[^/]*|\.DS_Store|\._[^/]*)$/
/** Data files, including those of a write that has not finished. */
const DATA_FILE = /\.(parquet|parq|pq|jsonl|ndjson|inprogress|_COPYING_)(\.[^/]*)?$|\/_temporary\//i

/** Returns notes. Throws `UsageError` if a file seems to hold rows, because a missing row can hide or invent a violation. */
function checkUnreadFiles(unread: readonly string[]): string[] {
  const others = unread.filter((file) => !METADATA_FILE.test(file)).sort()
  const data = others.filter((file) => DATA_FILE.test(file))
  if (data.length > 0)
    throw new UsageError(
      `nothing was checked, because Spark skips ${describe(data)}\n` +
        '  It does not read unfinished writes, or names that start with _ or a dot. ' +
        'Finish the write, rename the files, or select the others with a glob.',
    )
  return others.length === 0 ? [] : [`not read: Spark skips ${describe(others)}`]
}

const describe = (files: readonly string[]): string =>
  files.length === 1 ? files[0]! : `${files.length} files, such as ${files[0]}`
