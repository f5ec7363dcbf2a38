/** Writes histories for Jepsen's tools, with one operation map per line. */

import { checkOptionNames, type History, type HistoryEvent, type Value } from '../../../kernel/base/index.js'
import { HistoryError } from '../error.js'
import type { Annotation } from '../recorded.js'
import { EdnValues } from './edn-value.js'
import { KEYS_MARK } from './jepsen.js'
import { expectWritable } from './write-json-lines.js'

export const KEYS_LINE = `${KEYS_MARK}\n`

/**
 * Formats a history as EDN that `readHistory` reads back unchanged. Strings stay strings, and operation names become
 * keywords. A key is written as `:key`, or with `pairs` as the first element of the value, as in `jepsen.independent`.
 * Jepsen understands only the latter, which requires a key in every event.
 * @throws HistoryError for a number that does not survive a round trip
 */
export function writeEdn(history: History, options: { readonly pairs?: boolean } = {}): string {
  checkOptionNames('writeEdn', options, { pairs: 0 })
  return (
    (options.pairs ? '' : KEYS_LINE) +
    history.map((event, position) => ednLine(event, position, options.pairs === true)).join('')
  )
}

/** For values that were not read from EDN: strings are written as strings. */
const plain = new EdnValues()

/** Formats one event, including the newline. `values` holds the spellings from the source EDN. */
export function ednLine(event: HistoryEvent, index: number, pairs: boolean, values = plain): string {
  const edn = (value: Value) => values.written(expectWritable(value))
  const { process, type, f, key, value, time, node, error } = event
  if (pairs && key === undefined) {
    throw new HistoryError({ position: index, expected: 'a key in every event', got: `${type} ${f} without one` })
  }
  const stored = pairs ? [key!, value ?? null] : value
  const fields = [
    `:index ${index}`,
    `:process ${process}`,
    `:type :${type}`,
    `:f ${nameOf(f)}`,
    ...(pairs || key === undefined ? [] : [`:key ${edn(key)}`]),
    ...(stored === undefined ? [] : [`:value ${edn(stored)}`]),
    ...(time === undefined ? [] : [`:time ${edn(time)}`]),
    ...(node === undefined ? [] : [`:node ${edn(node)}`]),
    ...(error === undefined ? [] : [`:error ${edn(error)}`]),
    ...(event.final ? [':final? true'] : []),
    ...(event.seekToBeginning ? [':seek-to-beginning? true'] : []),
  ]
  return `{${fields.join(', ')}}\n`
}

/** Formats an annotation, including the newline. */
export function ednAnnotation({ process, type, f, value, spelled, time }: Annotation, index: number): string {
  const edn = (value: Value) => plain.written(expectWritable(value))
  const fields = [
    `:index ${index}`,
    `:process ${nameOf(process)}`,
    `:type :${type}`,
    `:f ${nameOf(f)}`,
    ...(value === undefined ? [] : [`:value ${spelled ?? edn(value)}`]),
    ...(time === undefined ? [] : [`:time ${edn(time)}`]),
  ]
  return `{${fields.join(', ')}}\n`
}

const nameOf = (name: string) => (/^[a-zA-Z][\w-]*$/.test(name) ? `:${name}` : JSON.stringify(name))
