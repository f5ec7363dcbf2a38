/** Formats a value in an explanation, so that shortening does not make it look like another one. */
import { WHOLE_VALUE_WIDTH_MAX } from '../../../kernel/base/index.js'
import { compareJson, type Json } from '../../../kernel/index.js'
import { changesBetween } from '../../changes.js'
import type { StateChange } from '../../trace.js'
import { isMember, pathWords } from './change.js'
import { isComposite } from './shape.js'
import { contrastedValueWords, shortValueWords } from './value.js'
import { WidthLimit } from './width-limit.js'

/** Bounds the work, which is quadratic. An explanation shows no more values than this. */
const COMPARED_MAX = 8

/**
 * Fits `width` unless the text would be that of a different value in `others`. Then a string is shown whole, and a composite value
 * is followed by the entries that tell it apart: `[0, 1, …] with [200] = 7`.
 */
export function comparedValueWords(
  value: Json,
  others: readonly Json[],
  width: number,
  readFields?: ReadonlySet<string>,
): string {
  const shorten = (each: Json): string =>
    contrastedValueWords(each, [value, ...others], new WidthLimit(width), readFields)
  const text = shorten(value)
  if (!text.includes('…')) return text
  const alike = others
    .filter((other) => compareJson(value, other) !== 0)
    .slice(0, COMPARED_MAX)
    .filter((other) => shorten(other) === text)
  if (alike.length === 0) return text
  if (!isComposite(value)) return shortValueWords(value, WHOLE_VALUE_WIDTH_MAX)
  const differences = alike.flatMap((other) => changesBetween(other, value, ['value']).slice(0, 1))
  return `${text} ${[...new Set(differences.map(entryWords))].join(', ')}`.trimEnd()
}

function entryWords(change: Omit<StateChange, 'node'>): string {
  const path = pathWords(change.path, 1)
  if (change.after === undefined) return `without ${path}`
  if (isMember(change, false)) return `with ${path}`
  return `with ${path} = ${shortValueWords(change.after, WHOLE_VALUE_WIDTH_MAX)}`
}
