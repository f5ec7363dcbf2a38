/** Writes the native JSON Lines format. */

import type { History, HistoryEvent, Value } from '../../../kernel/base/index.js'
import { HistoryError } from '../error.js'
import type { Annotation } from '../recorded.js'
import { findInexactValue, RECEIPT_FIELD } from './fields.js'

/** Formats a history with one newline-terminated event per line. `readHistory` reads it back unchanged. */
export function writeJsonLines(history: History): string {
  return history.map(jsonLine).join('')
}

/**
 * Formats one event, including the newline. Only known fields are written, in a fixed order, so that equal histories
 * produce equal text.
 * @throws HistoryError for a number that JSON cannot represent exactly
 */
export function jsonLine(event: HistoryEvent & { readonly [RECEIPT_FIELD]?: boolean }): string {
  const { process, type, f, key, value, time, node, error, final, seekToBeginning } = event
  return `${JSON.stringify({
    process,
    type,
    f,
    ...(key === undefined ? {} : { key: expectWritable(key) }),
    ...(value === undefined ? {} : { value: expectWritable(value) }),
    ...(time === undefined ? {} : { time: expectWritable(time) }),
    ...(node === undefined ? {} : { node }),
    ...(error === undefined ? {} : { error }),
    ...(final ? { final } : {}),
    ...(seekToBeginning ? { seekToBeginning } : {}),
    ...(event[RECEIPT_FIELD] ? { [RECEIPT_FIELD]: true } : {}),
  })}\n`
}

/** Formats an annotation, including the newline. */
export function annotationLine({ type, f, value, time }: Annotation): string {
  const rest = {
    ...(value === undefined ? {} : { value: expectWritable(value) }),
    ...(time === undefined ? {} : { time }),
  }
  return `${JSON.stringify({ process: 'nemesis', type, f, ...rest })}\n`
}

/** Returns the value, or throws if it would not survive a round trip. */
export function expectWritable(value: Value): Value {
  expectFinite(value)
  const problem = findInexactValue(value)
  if (problem) throw new HistoryError({ ...problem, got: 'another' })
  return value
}

function expectFinite(value: Value): void {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    throw new HistoryError({ expected: 'a number that JSON can say', got: String(value) })
  }
  if (value !== null && typeof value === 'object') for (const item of Object.values(value)) expectFinite(item)
}
