/** Reads JSON objects that each hold one operation with its call and return times. The formats interpret the rest. */

import { isList, showValue, textOrJson, type Value } from '../../../kernel/base/index.js'
import { previewText } from '../bytes/encoding.js'
import { eachForm, formOf } from '../bytes/forms.js'
import { eachLine } from '../bytes/lines.js'
import type { HistoryError } from '../error.js'
import { malformedError, peek, type Source, type SourceLine } from '../source.js'
import { TIME_EXPECTED, type Times } from '../time.js'
import { type Column, columnsNamed, EVENT_COLUMNS } from './csv-columns.js'
import { findInexactValue } from './fields.js'
import { type JsonObject, parseObject } from './json-object.js'
import { jsonShapeOf, withoutCommentLines, withoutWrapping } from './json-shape.js'
import { isZeroValue } from './outcome-conflicts.js'
import { isOpenEnd } from './timed.js'

export interface TimedRow {
  readonly cells: { readonly [column in Column]?: Value }
  /** The fields that are no known column. */
  readonly rest: JsonObject
  /** The names of the fields that only events use, such as `time`. */
  readonly unused: readonly string[]
  readonly start: number
  /** Infinity if the operation never returned. */
  readonly end: number
  readonly line: number
  error(expected: string, got: Value | undefined, hint?: string): HistoryError
}

export const isJsonObject = (value: Value | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !isList(value)

/** @throws HistoryError also for a truncated file: operations come in any order, so the lost ones may matter anywhere */
export function eachTimedRow(given: Source, times: Times, visit: (row: TimedRow) => void): void {
  const { head, source } = peek(given)
  const shape = jsonShapeOf(withoutCommentLines(previewText(head)))
  const layouts = new Map<string, readonly (Column | undefined)[]>()
  const take = (bytes: Uint8Array, from: number, to: number, number: number, indent = 0) => {
    const form = formOf(source, bytes, from, to, number, indent)
    if (shape === 'lines' && withoutCommentLines(form.text) === '') return
    const line = { ...form, text: form.text.trimEnd().replace(/,$/, '') }
    // Any field may be an argument or a result of the operation.
    const object = parseObject(source, line, () => true)
    const names = Object.keys(object)
    const layout = JSON.stringify(names)
    if (!layouts.has(layout)) layouts.set(layout, columnsNamed(names))
    visit(rowOf(source, line, object, layouts.get(layout)!, times))
  }
  if (shape === 'lines') eachLine(source, take)
  else eachForm(shape === 'wrapped' ? withoutWrapping(source) : source, 'json', take)
}

function rowOf(
  source: Source,
  line: SourceLine,
  object: JsonObject,
  columns: readonly (Column | undefined)[],
  times: Times,
): TimedRow {
  const error: TimedRow['error'] = (expected, got, hint) =>
    malformedError(source, line, 0, {
      expected,
      got: got === undefined ? 'none' : showValue(got),
      ...(hint === undefined ? {} : { hint }),
    })
  const cells: { [column in Column]?: Value } = {}
  const rest: [string, Value][] = []
  const unused: string[] = []
  for (const [i, [name, value]] of Object.entries(object).entries()) {
    const column = columns[i]
    if (column === undefined) rest.push([name, value])
    else if (EVENT_COLUMNS.includes(column)) unused.push(name)
    else if (column in cells) throw error(`only one field for ${column}`, name)
    else cells[column] = value
    const problem = column === undefined || column === 'start' || column === 'end' ? undefined : findInexactValue(value)
    if (problem) throw error(problem.expected, value, problem.hint)
  }
  const spell = (value: Value = null) => textOrJson(value)
  const timeOf = (column: 'start' | 'end') => {
    const time = times.of(spell(cells[column]))
    if (time === undefined) throw error(`${TIME_EXPECTED} as the ${column} of the operation`, cells[column])
    return time
  }
  const start = timeOf('start')
  const end = isOpenEnd(spell(cells.end), spell(cells.start)) ? Number.POSITIVE_INFINITY : timeOf('end')
  if (end < start)
    throw error(
      `an end that is not before the start, ${spell(cells.start)}`,
      cells.end,
      'write null if it never returned',
    )
  // A misspelt end field must not silently turn a result into an unfinished operation.
  if (cells.end === undefined && (rest.length > 0 || !isZeroValue(cells.output)))
    throw error('the field "end" or "return"', undefined, 'write null if the operation never returned')
  return { cells, rest: Object.fromEntries(rest), unused, start, end, line: line.number, error }
}
