/**
 * The native format: one event per line, in time order.
 *
 *     {"process":0,"type":"invoke","f":"write","value":3}
 *
 * `type` and `f` are required, as is `process` unless there is only one client. `value`, `key`, `time`, `index`, `node`
 * and `error` are optional, and `null` means absent in all but `value`. Extra fields are allowed, but an apparent
 * misspelling of a missing field (`vaule`) is an error, because ignoring it would change the history. A field that
 * contradicts the type leaves the history undecided (`outcome-conflicts.ts`).
 *
 * Line order is authoritative: `index` must increase, and without an index `time` must not decrease. A line from the
 * process "faultline" holds the check settings (`settings-line.ts`).
 */
import type { HistoryFormat } from '../recorded.js'
import { readJson } from './json-reader.js'
import { jsonShapeOf } from './json-shape.js'

export const jsonLinesFormat: HistoryFormat = {
  name: 'jsonl',
  description: 'JSON Lines, one event a line: {"process":0,"type":"invoke","f":"write","value":3}',
  recognise: (head) => jsonShapeOf(head) === 'lines',
  read: (source, options) => readJson('jsonl', source, options),
}

/** The same events in the other JSON layouts that Jepsen, elle-cli and jq write. */
export const json: HistoryFormat = {
  name: 'json',
  description: 'the same events as one JSON array, one after the other over several lines, or inside an object',
  recognise: (head) => jsonShapeOf(head) !== undefined,
  read: (source, options) => readJson('json', source, options),
}
