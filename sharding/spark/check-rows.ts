/** The third step of `spark history`: orders and checks the records of one key, or of the whole history. */
import { formatSettingsLine, type JsonObject, parseExact } from '../../checkers/history/formats/index.js'
import { HistoryError, pairOperations } from '../../checkers/history/index.js'
import { isNumberingNote, Times } from '../../checkers/history/internal.js'
import type { Verdict } from '../../checkers/index.js'
import { REAL_TIME_CHECKS } from '../../checkers/internal.js'
import { sameValue, showValue } from '../../kernel/base/index.js'
import type { FileOutcome, HistoryFlags, JudgedFile } from '../../runner/history/index.js'
import { withoutWitnessOrders } from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { judgeContent } from '../batch/inline-history.js'
import { type OrderedRows, orderRecords, rowOfRecord, timedLines } from './order.js'
import type { RowPlan } from './plan.js'
import { abridgedRow } from './split.js'

export interface CheckRowsRequest {
  /** Canonical JSON; empty for the whole history. */
  readonly key: string
  readonly plan: Pick<RowPlan, 'layout' | 'isOrdered' | 'defaults' | 'used'>
  /** Requests the explanation, for a page with this many histories and these nemesis records. */
  readonly explain?: { readonly files: number; readonly faults: readonly string[] }
}

export interface RowsResult {
  readonly verdict: Verdict
  readonly checker: string
  readonly model: string
  readonly operations: number
  readonly reason?: string
  readonly vacuous?: string
  readonly hasTies?: true
  readonly notes?: readonly string[]
  /** With `explain`. */
  readonly outcome?: FileOutcome
  /** With `explain`, the ordered history of a key. Line numbers in the outcome refer to it. */
  readonly text?: string
}

/** Throws `UsageError` or `HistoryError` for a malformed history. */
export async function checkRows(
  records: readonly string[],
  { key, plan, explain }: CheckRowsRequest,
  given: HistoryFlags,
): Promise<RowsResult> {
  const { layout, defaults } = plan
  const isKey = key !== ''
  const all = isKey && explain !== undefined ? withFaults(records, explain.faults, plan) : records
  const ordered: OrderedRows = plan.isOrdered
    ? { lines: all.map(rowOfRecord), hasTies: false, hasSplitClients: false }
    : orderRecords(all, layout, given.ties)
  // With a settings line, the reader also refuses a key that has only completions, as it would in the whole history.
  const header = layout === 'events' && defaults !== undefined ? formatSettingsLine(defaults) : ''
  const flags = isKey ? keyFlags(given, plan) : given
  const judged = await judgeContent(isKey ? `key ${key}` : 'history', contentOf(header, ordered.lines), flags).catch(
    (error: unknown) => {
      // The user has no file with these line numbers, so quote the row.
      const row = error instanceof HistoryError ? ordered.lines[(error.line ?? 0) - (header === '' ? 1 : 2)] : undefined
      throw row === undefined ? error : new UsageError(`${(error as Error).message}, in the row ${abridgedRow(row)}`)
    },
  )
  if (isKey && flags.model !== undefined && isModelFile(flags.model)) expectPartitionByKey(judged, plan.used)
  const outcome = limitToRowCoverage(judged, ordered, isKey ? defaults : undefined, flags)
  const { result, checker, model, operations, vacuous } = outcome
  const notes = (outcome.notes ?? []).filter((note) => !isNumberingNote(note))
  const summary: RowsResult = {
    // As in a whole history, an untested key matters only if no key was tested, which `keyTableOf` decides.
    ...(isKey && vacuous !== undefined
      ? { verdict: 'valid' }
      : { verdict: result.verdict, ...('reason' in result ? { reason: result.reason } : {}) }),
    ...{ checker, model, operations },
    ...(vacuous === undefined ? {} : { vacuous }),
    ...(ordered.hasTies ? { hasTies: true } : {}),
    ...(notes.length === 0 ? {} : { notes }),
  }
  if (explain === undefined) return summary
  const { pageFileOf } = await import('../../runner/history/page/index.js')
  const page = pageFileOf({ ...judged, outcome, files: explain.files })
  const text = isKey ? { text: `${header}${ordered.lines.join('\n')}\n` } : {}
  return { ...summary, outcome: { ...withoutWitnessOrders(outcome), page }, ...text }
}

/** Timed operations have no settings line, so the inferred settings become flags. */
function keyFlags(flags: HistoryFlags, { layout, defaults = {} }: CheckRowsRequest['plan']): HistoryFlags {
  if (layout === 'events') return flags
  const { model, initial = null } = defaults
  // Also nil, because one key's reads could otherwise suggest another initial value.
  return {
    ...(model === undefined ? {} : { model }),
    initial: JSON.stringify(initial),
    check: 'linearizable',
    ...flags,
  }
}

/** Lines per piece. A whole history may exceed the maximum length of a string. */
const LINES_PER_CHUNK = 10_000

function contentOf(header: string, lines: readonly string[]): Uint8Array {
  const pieces = [Buffer.from(header)]
  for (let at = 0; at < lines.length; at += LINES_PER_CHUNK)
    pieces.push(Buffer.from(`${lines.slice(at, at + LINES_PER_CHUNK).join('\n')}\n`))
  return Buffer.concat(pieces)
}

/** Inserts the nemesis records that fall strictly between two of the key's records, so that they change no order. */
function withFaults(
  records: readonly string[],
  faults: readonly string[],
  { isOrdered, layout }: CheckRowsRequest['plan'],
): readonly string[] {
  if (layout !== 'events' || faults.length === 0) return records
  const times = new Times()
  const own = timedLines(records, times).map(({ time }) => time)
  const taken = new Set(own)
  const [first, last] = [own.reduce((a, b) => Math.min(a, b)), own.reduce((a, b) => Math.max(a, b))]
  const inside = timedLines(faults, times)
    .map(({ time, text }, i) => {
      const { index: _, ...event } = parseExact(text) as JsonObject
      return { time, record: `${faults[i]!.split('\t', 1)[0]}\t${JSON.stringify(event)}` }
    })
    .filter(({ time }) => time > first && time < last && taken.size < taken.add(time).size)
    .sort((a, b) => b.time - a.time)
  if (!isOrdered) return [...records, ...inside.map(({ record }) => record)]
  return records.flatMap((record, i) => {
    const before: string[] = []
    while (inside.length > 0 && inside.at(-1)!.time < own[i]!) before.push(inside.pop()!.record)
    return [...before, record]
  })
}

/** A user's `partition` may join several keys into one object, and checking them apart would be unsound. */
function expectPartitionByKey({ recorded, judge }: JudgedFile, names: readonly string[]): void {
  if (recorded.kind !== 'events' || judge === undefined) return
  const used = new Set(names)
  for (const operation of pairOperations(recorded.history)) {
    const part = judge.specification.partition?.(operation, used) ?? null
    if (sameValue(part, operation.key ?? null)) continue
    const got = `${showValue(part)} for the key ${showValue(operation.key ?? null)}`
    throw new UsageError(`expected the specification's partition to return the key, got ${got}: use --no-split`)
  }
}

/** Makes the verdict `unknown` if it rests on something that ordering or splitting lost. */
function limitToRowCoverage(
  { outcome, judge }: JudgedFile,
  { hasSplitClients }: OrderedRows,
  { ambiguousOutcome, unmodelled }: RowPlan['defaults'] = {},
  flags: HistoryFlags,
): FileOutcome {
  const { file, format, checker, model, operations, seconds, result } = outcome
  const unknown = (reason: string): FileOutcome => ({
    ...{ file, format, checker, model, operations, seconds },
    result: { verdict: 'unknown', reason },
  })
  if (ambiguousOutcome !== undefined) return unknown(ambiguousOutcome)
  if (unmodelled !== undefined && !isModelFile(flags.model ?? '')) return unknown(unmodelled)
  const needsClients =
    judge?.specification.usesProcess || (result.verdict === 'valid' && !REAL_TIME_CHECKS.includes(checker))
  if (!hasSplitClients || !needsClients) return outcome
  return unknown(
    `the check needs each client's order, which equal times leave open: add an "index" column, or use --ties sequential`,
  )
}
