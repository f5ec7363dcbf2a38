/**
 * Reads what distribution needs from one row of a history: its key and its time. Rows travel as JSON text and reach the
 * ordinary readers unchanged, so Spark never infers a type for a value.
 */

import {
  type Column,
  columnsNamed,
  isJsonObject,
  isTimedOperation,
  type JsonObject,
  parseExact,
  parseHistoryJson,
  WRITER,
} from '../../checkers/history/formats/index.js'
import { isLogStepList, isNemesis, isTransaction } from '../../checkers/history/internal.js'
import { type Value, valueKey } from '../../kernel/base/index.js'

/** One event per row, or one operation with its start and end. */
export type RowLayout = 'events' | 'operations'

export interface HistoryRow {
  /** `fault`: a row of the nemesis. `settings`: the line of the process "faultline". */
  readonly role: 'client' | 'fault' | 'settings'
  readonly layout: RowLayout
  /** The row as the readers expect it. */
  readonly text: string
  /** Canonical JSON, equal exactly for equal keys. */
  readonly key: string | undefined
  /** The time of an event or the start of an operation, with all its digits. */
  readonly time: string | undefined
  readonly index: number | undefined
  /** Equal for rows that suggest the same checker and specification. */
  readonly shape: string
}

interface Columns {
  readonly names: readonly string[]
  readonly layout: RowLayout
  /** The name that the rows use for each column. */
  readonly of: { readonly [column in Column]?: string }
  /** Whether the reader of events would miss a column because of its spelling. */
  readonly needsRenaming: boolean
  /** Finds every field with the name of the time column and a numeric value. */
  readonly timePattern: RegExp
}

/** Limit on cached column sets, for rows whose field names vary without bound. */
const COLUMN_SETS_MAX = 1_000
/** The fields of a Porcupine `Input` that name the operation. */
const OPERATION_NAME_FIELD = /^(op|operation|f|op_?type|type|kind|method)$/i

export class RowReader {
  /** Remarks on columns that were renamed or ignored. */
  readonly notes = new Set<string>()
  readonly #known = new Map<string, Columns>()
  #latest: Columns | undefined

  /** Returns undefined unless the text is an unambiguous JSON object. */
  read(text: string): HistoryRow | undefined {
    const row = parseRow(text)
    if (row === undefined) return undefined
    const columns = this.#columnsOf(row)
    const { layout, of } = columns
    // Renaming writes the row again, which would hide a repeated key from the reader.
    if (columns.needsRenaming && parseHistoryJson(text).ambiguous.length > 0) return undefined
    const process = row[of.process!]
    const role =
      process === WRITER ? 'settings' : typeof process === 'string' && isNemesis(process) ? 'fault' : 'client'
    let key = keyOf(row, columns)
    if (mayBeRounded(key)) key = keyOf(parseExact(text) as JsonObject, columns)
    const index = layout === 'events' ? row[of.index!] : undefined
    return {
      role,
      layout,
      text: columns.needsRenaming ? renamed(text, columns) : text,
      key: key === null ? undefined : valueKey(key),
      time: timeOf(text, row, columns),
      index: Number.isSafeInteger(index) ? (index as number) : undefined,
      shape: shapeOf(row, columns),
    }
  }

  #columnsOf(row: JsonObject): Columns {
    const names = Object.keys(row)
    const latest = this.#latest
    if (latest?.names.length === names.length && latest.names.every((name, i) => name === names[i])) return latest
    const id = names.join('\n')
    if (this.#known.size >= COLUMN_SETS_MAX) this.#known.clear()
    if (!this.#known.has(id)) this.#known.set(id, this.#describe(row, names))
    this.#latest = this.#known.get(id)!
    return this.#latest
  }

  #describe(row: JsonObject, names: readonly string[]): Columns {
    const layout = isTimedOperation(row) ? 'operations' : 'events'
    const columns = columnsNamed(names)
    const of: { [column in Column]?: string } = {}
    for (const [i, column] of columns.entries())
      if (column !== undefined && of[column] !== column) of[column] = names[i]!
    // Events are read by exact field names, so inputs and results matter only in the absence of a value.
    if (layout === 'events' && of.value !== undefined)
      for (const column of ['input', 'output'] as const) delete of[column]
    const misnamed = Object.entries(of).filter(([column, name]) => name !== column || /put$/.test(column))
    const needsRenaming = layout === 'events' && misnamed.length > 0
    if (layout === 'events' && this.notes.size < COLUMN_SETS_MAX) {
      for (const [column, name] of misnamed)
        this.notes.add(`the column ${JSON.stringify(name)} is read as "${/put$/.test(column) ? 'value' : column}"`)
      for (const name of names.filter((each) => !Object.values(of).includes(each)))
        this.notes.add(`the column ${JSON.stringify(name)} is ignored`)
    }
    const timeName = JSON.stringify((layout === 'events' ? of.time : of.start) ?? '').replace(/\W/g, '\\$&')
    return { names, layout, of, needsRenaming, timePattern: new RegExp(`${timeName}\\s*:\\s*(-?\\d[\\d.eE+-]*)`, 'g') }
  }
}

function parseRow(text: string): JsonObject | undefined {
  try {
    const value = JSON.parse(text) as Value
    return isJsonObject(value) ? value : undefined
  } catch {
    return undefined
  }
}

const mayBeRounded = (value: Value): boolean =>
  typeof value === 'number' ? !Number.isSafeInteger(value) : typeof value === 'object' && value !== null

/** Whether the row names its operation inside its input, as Porcupine does. */
const isNested = (row: JsonObject, { layout, of }: Columns): boolean =>
  layout === 'operations' && of.f === undefined && isJsonObject(row[of.input!])

/** Follows `OperationDecoder`: a key inside the input takes precedence. */
function keyOf(row: JsonObject, columns: Columns): Value {
  const { of } = columns
  const fields = isNested(row, columns) ? Object.entries(row[of.input!] as JsonObject) : []
  const inner = fields.findLast(([name]) => name.toLowerCase().replaceAll('_', '') === 'key')?.[1]
  return inner ?? (of.key === undefined ? null : (row[of.key] ?? null))
}

function timeOf(text: string, row: JsonObject, { layout, of, timePattern }: Columns): string | undefined {
  const name = layout === 'events' ? of.time : of.start
  const time = name === undefined ? undefined : row[name]
  if (typeof time === 'string') return time.replace(/\s/g, ' ')
  if (typeof time !== 'number') return undefined
  if (Number.isSafeInteger(time)) return String(time)
  // A double has lost digits. Take them from the text, unless a nested field of the same name makes that ambiguous.
  timePattern.lastIndex = 0
  const spelled = timePattern.exec(text)?.[1]
  if (spelled !== undefined && timePattern.exec(text) === null && Number(spelled) === time) return spelled
  return String((parseExact(text) as JsonObject)[name!])
}

/** Gives the columns of an event the names that the reader of JSON Lines expects. */
function renamed(text: string, { of }: Columns): string {
  const row = parseExact(text) as JsonObject
  const { input, output, ...fields } = of
  const event: Record<string, Value> = { ...row }
  for (const name of Object.values(of)) delete event[name]
  for (const [column, name] of Object.entries(fields)) event[column] = row[name]!
  const source = /invoke/i.test(String(event.type)) ? input : output
  if (source !== undefined) event.value = row[source]!
  return JSON.stringify(event)
}

function shapeOf(row: JsonObject, columns: Columns): string {
  const { layout, of } = columns
  const [input, output] = [row[of.input!], row[of.output!]]
  const common = `${layout} ${row[of.f!]} ${row[of.type!]} ${kindOf(row[of.value!])} ${row[of.final!] === true}`
  const anonymous = (row[of.process!] ?? null) === null ? ' anonymous' : ''
  if (input === undefined && output === undefined) return common + anonymous
  const inside = isNested(row, columns) ? structureOf : kindOf
  return `${common}${anonymous} ${inside(input)} ${inside(output)}`
}

/** Keeps the distinctions that choose a checker, a specification or an initial value. */
function kindOf(value: Value = null): string {
  if (!value || value === true) return String(value)
  if (!Array.isArray(value)) return typeof value
  return value.length === 0 ? 'empty' : isTransaction(value) ? 'steps' : isLogStepList(value) ? 'log' : 'list'
}

function structureOf(value: Value | undefined): string {
  if (!isJsonObject(value)) return kindOf(value)
  const fields = Object.entries(value).map(
    ([name, field]) => `${name}:${OPERATION_NAME_FIELD.test(name) ? field : kindOf(field)}`,
  )
  return fields.join()
}
