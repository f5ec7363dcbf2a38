/**
 * Finds mapped values that the model spells differently. No property would recognise `LEADER` or `2` as `leader`, so all that
 * constrain leaders would hold.
 */
import { isList, isMap, isRecord, isSet } from 'immutable'
import { toJson } from '../../../kernel/index.js'
import { describeValue } from '../../../kernel/value/index.js'

/** Shorter strings often differ only in case by design. */
const WORD_LITERAL = /(['"`])([a-z][\w-]{2,})\1/gi

export class ModelWords {
  private readonly spellings = new Map<string, Set<string>>()

  /** Collects the string literals of the functions in `definitions`. Those of helper functions are out of reach. */
  constructor(definitions: object) {
    const visited = new Set<unknown>()
    const visit = (part: unknown): void => {
      if (visited.size === visited.add(part).size) return
      if (typeof part === 'function') for (const [, , word] of String(part).matchAll(WORD_LITERAL)) this.add(word!)
      else if (typeof part === 'object' && part !== null) for (const each of Object.values(part)) visit(each)
    }
    visit(definitions)
  }

  /** Describes the first field that differs from a word of the model only in case, and is not data of the configuration. */
  misspeltField(fields: object, config: object): string | undefined {
    for (const [field, value] of Object.entries(fields)) {
      const known = typeof value === 'string' ? this.spellings.get(value.toLowerCase()) : undefined
      if (known !== undefined && !known.has(value) && !JSON.stringify(toJson(config)).includes(`"${value}"`))
        return `'${value}' as ${field}, but the model writes '${[...known][0]}'`
    }
    return undefined
  }

  private add(word: string): void {
    const key = word.toLowerCase()
    this.spellings.set(key, (this.spellings.get(key) ?? new Set<string>()).add(word))
  }
}

function kindOf(value: unknown): string {
  if (isList(value)) return 'List'
  if (isMap(value)) return 'Map'
  if (isSet(value)) return 'Set'
  return isRecord(value) ? 'Record' : typeof value
}

/** Describes a first mapped value that has another type than the model's initial one, or is a variant of its spelling. */
export function initialMismatch(field: string, mapped: unknown, model: unknown): string | undefined {
  if (mapped === null || mapped === undefined || model === null || mapped === model) return undefined
  const isVariant =
    typeof mapped === 'string' &&
    typeof model === 'string' &&
    model.length > 2 &&
    mapped.toLowerCase().endsWith(model.toLowerCase())
  const isComparable = kindOf(model) !== 'object' && kindOf(model) !== 'Record'
  if (!isVariant && (!isComparable || kindOf(mapped) === kindOf(model))) return undefined
  return `${describeValue(mapped)} as ${field}, but the model starts with ${describeValue(model)}`
}
