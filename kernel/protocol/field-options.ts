/** Validates the declarations of configuration fields. An option that has no effect would leave the author believing that it has one. */
import { describeValue } from '../base/describe.js'
import { ModelError } from '../base/errors.js'
import { locationSuffix } from '../user-code/location.js'
import type { Declaration } from '../user-code/source/declaration.js'
import { type AnyField, samplesOf } from '../vocabulary/fields.js'
import type { ErasedProtocol } from './protocol.js'

const COMMON_OPTIONS = ['about', 'setting', 'flaw']
/** The first option of each of these kinds marks a field as one of that kind. */
const MARKED_KINDS = [['values'], ['least', 'tried', 'most'], ['budgets']]
const JSON_OPTIONS = ['tried', 'whole']
const ALL_OPTIONS = [...new Set([COMMON_OPTIONS, ...MARKED_KINDS, JSON_OPTIONS].flat())]

/** Throws `ModelError` for an unknown option, and for one that belongs to another kind of field. */
export function checkFieldOptions({ name, fields, configs }: ErasedProtocol, declaration: Declaration): void {
  for (const [fieldName, field] of Object.entries(fields ?? {})) {
    if (!field) continue
    const location = `${name}: field ${fieldName}`
    declaration.checkOptions(location, field, ALL_OPTIONS)
    if (typeof field.setting === 'object')
      declaration.checkOptions(`${location}: setting`, field.setting, ['name', 'means'])
    const problem = misplacedOptionOf(field) ?? misuseOfWhole(field, samplesOf(configs, fieldName))
    if (problem !== undefined) throw new ModelError(location, problem + locationSuffix(declaration.location))
  }
}

function misplacedOptionOf(field: AnyField): string | undefined {
  const given = Object.entries(field).flatMap(([option, value]) => (value === undefined ? [] : option))
  const kind = MARKED_KINDS.find(([mark]) => given.includes(mark!))
  const allowed = [...COMMON_OPTIONS, ...(kind ?? JSON_OPTIONS)]
  const misplaced = given.find((option) => !allowed.includes(option))
  if (kind !== undefined)
    return misplaced && `the option '${misplaced}' has no effect beside '${kind[0]}'; delete one of them`
  const isRange = misplaced !== undefined || ('tried' in field && typeof field.tried === 'number')
  return isRange ? `expected the option 'least' beside '${misplaced ?? 'tried'}', for a range of numbers` : undefined
}

function misuseOfWhole(field: AnyField, samples: readonly unknown[]): string | undefined {
  if (!('whole' in field) || field.whole === undefined) return undefined
  if (typeof field.whole !== 'boolean') return `expected whole to be true or false, got ${describeValue(field.whole)}`
  const isList = (items: unknown): boolean => Array.isArray(items) && items.every((item) => typeof item === 'object')
  return samples.every((lists) => Array.isArray(lists) && lists.every(isList))
    ? undefined
    : "the option 'whole' has no effect, since the field does not hold one list of operations per client; delete it"
}
