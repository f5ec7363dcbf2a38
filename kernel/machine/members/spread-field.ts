/** The field of a variable whose values are spread. It holds `SPREAD`, or else the code of a value that is stored whole. */
import { callUnguarded } from '../../user-code/scope.js'
import type { Parts } from '../../value/parts.js'
import { packedField } from '../fields.js'
import { type FieldSpread, type PackedField, SPREAD } from '../packed-field.js'

/** `whole` interns the values that are stored whole, and `parts` holds the members of the others. */
export function spreadFieldOf(whole: PackedField, spread: FieldSpread, parts: Parts): PackedField {
  const wholeValues = new Map<number, unknown>()
  // Equal parts of the field's values are identical, however each value is stored.
  const share = (code: number): unknown => callUnguarded(() => parts.keep(whole.valueOf(code - 1)))
  return packedField({
    ...whole,
    codeOf: (value, location) => whole.codeOf(value, location) + 1,
    valueOf: (code) => (code === SPREAD ? null : wholeValues.getOrInsertComputed(code, share)),
    known: () => whole.known() + 1,
    spread,
  })
}
