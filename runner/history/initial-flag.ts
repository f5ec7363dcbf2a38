/** Reads the value of `--initial`. */
import { duplicateKeyProblem, findDuplicateKeys } from '../../checkers/history/formats/index.js'
import type { Value } from '../../checkers/history/index.js'
import { parseJsonOrText } from '../options/option-types.js'
import { UsageError } from '../platform/errors.js'

/** @throws UsageError if it has a key twice */
export function parseInitial(text: string): Value {
  const value = parseJsonOrText(text)
  const duplicate = findDuplicateKeys(text, value)?.ambiguous[0]
  if (duplicate === undefined) return value
  throw new UsageError(`expected ${duplicateKeyProblem(duplicate).expected} for --initial, got ${text}`)
}
