/** Reads the state-only traces of other tools: ITF (Apalache, Quint) and TLC's text and JSON output. */
import { recogniseFormat } from '../../checkers/history/index.js'
import { type ItfTrace, isItfTrace, parseItfTrace } from '../../traces/itf/index.js'
import { isTlcTrace, parseTlcTrace } from '../../traces/tlc/index.js'
import { UsageError } from '../platform/errors.js'

const SNIFF_LENGTH = 65_536

/**
 * Format detection accepts almost any JSON as a history, so also require a field that is common in histories and absent
 * from the start of traces.
 */
const HISTORY_FIELD = /"(process|client|f|op|operation|events|committed)"\s*:/

/**
 * Returns `undefined` for any other format. Throws `TraceFileError` for a malformed trace, and `UsageError` for a
 * history.
 */
export function parseForeignTrace(text: string, file: string): ItfTrace | undefined {
  if (isItfTrace(text)) return parseItfTrace(text, file)
  if (isTlcTrace(text)) return parseTlcTrace(text, file)
  if (/^\s*\{\s*"format"/.test(text)) return undefined
  const head = text.slice(0, SNIFF_LENGTH)
  const format = recogniseFormat(head)
  if (format === undefined || (format.startsWith('json') && !HISTORY_FIELD.test(head))) return undefined
  throw new UsageError(
    `expected a trace, got ${file}, which is a history (${format}): \`faultline history ${file}\` judges it`,
  )
}
