/** Opens history sources as input for the format readers. */

import { HistoryError, type RecordedHistory, readHistory, recogniseFormat } from '../../checkers/history/index.js'
import {
  copyResults,
  findMissingResults,
  isSameRun,
  peek,
  type Recorded,
  readRecorded,
} from '../../checkers/history/internal.js'
import type { SequentialSpecification } from '../../checkers/index.js'
import { plural } from '../../checkers/tally/index.js'
import { UsageError } from '../platform/errors.js'
import { chunksOf, expectReadable, readFileHead } from './bytes.js'
import type { HistoryFlags } from './flags.js'
import type { HistorySource } from './source.js'
import { historySourceOf } from './sources.js'

type HistoryInput = Parameters<typeof readRecorded>[0]

/** Opens a file, or a folder that contains a history. Throws `UsageError` if it is missing or unreadable. */
export const historyInput = (path: string): HistoryInput => inputOf(historySourceOf(path))

/** Throws `UsageError` for a file that cannot be read. */
export function inputOf({ file, logs, content }: HistorySource): HistoryInput {
  if (content !== undefined) return content
  for (const path of logs ?? [file]) expectReadable(path)
  return logs === undefined ? chunksOf(file) : { folder: logs.map((log) => ({ file: log, chunks: chunksOf(log) })) }
}

export function formatOfSource({ file, logs, content }: HistorySource): string | undefined {
  if (content !== undefined) return recogniseFormat(peek({ chunks: [content] }).head)
  return logs?.[0]?.endsWith('.log') ? 'cobra' : recogniseFormat(readFileHead(logs?.[0] ?? file))
}

type ReadingFlags = Pick<HistoryFlags, 'format' | 'ties'>

/**
 * Throws `HistoryError` for a malformed history, and `UsageError` if it appears to be in a format other than
 * `--format`.
 */
export function readSource(
  source: HistorySource,
  { format, ties }: ReadingFlags,
  specification?: SequentialSpecification,
): Recorded {
  const named = {
    ...(format === undefined ? {} : { format }),
    ...(ties === undefined ? {} : { ties: ties as 'concurrent' | 'sequential' }),
  }
  try {
    const recorded = readRecorded(inputOf(source), { file: source.file, specification, ...named })
    if (recorded.kind !== 'events' || source.resultsFile === undefined) return recorded
    // A copy would evaluate `history`, which is built only on demand.
    return Object.assign(recorded, { notes: [...recorded.notes, ...completeResults(recorded, source.resultsFile)] })
  } catch (error) {
    const likely = format === undefined || !(error instanceof HistoryError) ? format : formatOfSource(source)
    if (likely === format || likely === undefined) throw error
    throw new UsageError(`${(error as Error).message} (it looks like ${likely}: leave out --format)`)
  }
}

/** Fills in the results that a history lacks from `file`. Returns the notes for the report. */
function completeResults({ table }: RecordedHistory, file: string): string[] {
  const missing = findMissingResults(table)
  if (missing.length === 0) return []
  try {
    const other = readHistory(chunksOf(file), { file }).table
    if (!isSameRun(table, other)) return [`no missing result was taken from ${file}, because it has other operations`]
    const count = copyResults(table, other, missing)
    return count === 0 ? [] : [`${plural(count, 'missing result', 'was')} taken from ${file}`]
  } catch (error) {
    if (!(error instanceof HistoryError || error instanceof UsageError)) throw error
    return [`no missing result was taken from ${file}: ${error.message}`]
  }
}
