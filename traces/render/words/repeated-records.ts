/** Shortens a record that was already shown to the leading fields that identify it in the trace: `{value 6, …}`. */
import type { Json } from '../../../kernel/index.js'
import type { Trace } from '../../trace.js'
import { isComposite, shapeOf } from './shape.js'
import { valueWords } from './value.js'

/** If fewer columns are saved, the record is easier to read again than to look up. */
const SAVING_MIN = 20
/** Each phrase is searched for each record. With more records than this, a reader could not look one up either. */
const RECORDS_MAX = 200

export class RepeatedRecords {
  /** The longest first, so that a record is replaced before those inside it. */
  private readonly abbreviations: readonly (readonly [full: string, short: string])[]
  private readonly shown = new Set<string>()

  constructor({ steps }: Trace) {
    const records = new Map<string, Fields>()
    for (const { event, sent, changes } of steps) {
      if ('message' in event) collectRecords(event.message, records)
      for (const { body } of sent) collectRecords(body, records)
      for (const { before = null, after = null } of changes) collectRecords([before, after], records)
    }
    const texts = records.size > RECORDS_MAX ? [] : [...records.keys()].sort((a, b) => b.length - a.length)
    this.abbreviations = texts.flatMap((full) => {
      const fields = records.get(full)!
      const prefix = fields
        .map((_, i) => `${valueWords(Object.fromEntries(fields.slice(0, i + 1))).slice(0, -1)}, `)
        // Explanations name a record by its value.
        .slice(
          Math.max(
            0,
            fields.findIndex(([name]) => name === 'value'),
          ),
        )
        .find((start) => texts.every((other) => other.startsWith(start) === (other === full)))
      return prefix !== undefined && full.length - prefix.length >= SAVING_MIN ? [[full, `${prefix}…}`] as const] : []
    })
  }

  /** Texts must be passed in reading order. */
  shorten(text: string): string {
    return this.abbreviations.reduce(
      (shortened, [full, short]) =>
        shortened.replaceAll(full, () => {
          const isRepeated = this.shown.has(full)
          this.shown.add(full)
          return isRepeated ? short : full
        }),
      text,
    )
  }

  /** Shows each record in full once more. */
  forget(): void {
    this.shown.clear()
  }
}

type Fields = readonly (readonly [string, Json])[]

function collectRecords(value: Json, records: Map<string, Fields>): void {
  if (!isComposite(value) || records.size > RECORDS_MAX) return
  const shape = shapeOf(value)
  if (shape.kind === 'record') records.set(valueWords(value), shape.fields)
  for (const inner of Object.values(value as object)) collectRecords(inner, records)
}
