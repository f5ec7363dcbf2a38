/**
 * Converts EDN to history values.
 *
 * Vectors and lists become arrays, sets become canonically sorted arrays, and maps become objects. Keywords, symbols,
 * characters and numbers without an exact double become strings (`EdnNames`). Tags are dropped. Equality matches EDN's,
 * except that 1.0 equals 1 and a set equals the vector of its elements.
 */

import { isList, type Value, valueKey } from '../../../kernel/base/index.js'
import { type Edn, type EdnAt, EdnError } from '../edn.js'
import { isPredicate, type RowPredicate } from '../predicates.js'
import { hasRepeatedKey, type KeyedRow } from '../row-steps.js'
import { EdnNames } from './edn-names.js'

/** Keywords of transaction steps. These are never renamed. */
const STEPS: ReadonlySet<string> = new Set([
  'r',
  'read',
  'w',
  'write',
  'append',
  'insert',
  'delete',
  'rp',
  'send',
  'poll',
])

export class EdnValues {
  readonly texts = new EdnNames()
  readonly keys = new EdnNames()
  readonly #steps = new Set<string>()
  readonly sets = new WeakSet<readonly Value[]>()
  /** The keys of each map of rows, by field name. */
  readonly #rowKeys = new WeakMap<object, ReadonlyMap<string, Value>>()
  hasSets = false
  /** Whether key-value pairs are explicitly tagged, as in `jepsen.independent`. */
  hasTuples = false
  readonly #tags = new Set<string>()

  /** @throws EdnError for a value that cannot be compared, such as an object printed with its address */
  of({ value, offset }: EdnAt): Value {
    if (value === null || typeof value === 'boolean' || typeof value === 'number') return value
    if (typeof value === 'string') return this.texts.ofText(value)
    switch (value.type) {
      case 'vector':
      case 'list':
        return this.#list(value.items)
      case 'set':
        return this.#set(value.items)
      case 'map':
        return this.#object(value.entries, (key) => this.#key(key))
      case 'tagged':
        return this.#tagged(value.tag, value.value, offset)
      case 'unreadable':
        throw uncomparableError(offset)
      default:
        return this.texts.of(nameOf(value), tokenOf(value))
    }
  }

  /** Like `of`, for a map of rows. Its keys get the names that they have in steps, which may differ from field names. */
  ofRows(at: EdnAt): Value {
    const { value } = at
    if (value === null || typeof value !== 'object' || value.type !== 'map') return this.of(at)
    const keys = new Map<string, Value>()
    const rows = this.#object(value.entries, (field) => {
      // Registers the spelling, for `losses` and for copies of the map.
      this.#key(field)
      const key = this.of(field)
      const name = typeof key === 'string' ? key : valueKey(key)
      keys.set(name, key)
      return name
    })
    this.#rowKeys.set(rows, keys)
    return rows
  }

  /**
   * Formats a value as EDN, in its original spelling. JSON escapes are valid EDN, except for lone surrogates, which
   * UTF-8 cannot encode.
   */
  written(value: Value): string {
    if (value === null) return 'nil'
    if (typeof value === 'string') return this.texts.spelling(value)
    if (typeof value !== 'object') return String(Object.is(value, -0) ? 0 : value)
    if (isList(value)) {
      const [head, predicate = null, rows = null] = value
      if (head === 'rp' && value.length === 3 && isPredicate(predicate))
        return `[:rp ${this.#writtenPredicate(predicate)} ${this.written(rows)}]`
      const items = value.map((item, i) => (i === 0 && this.#isStep(value) ? `:${item}` : this.written(item))).join(' ')
      return this.sets.has(value) ? `#{${items}}` : `[${items}]`
    }
    const rowKeys = this.#rowKeys.get(value)
    const spell = (name: string) => (rowKeys ? this.written(rowKeys.get(name)!) : this.keys.spelling(name))
    const fields = Object.entries(value).map(([name, item]) => `${spell(name)} ${this.written(item)}`)
    return `{${fields.join(', ')}}`
  }

  #writtenPredicate(predicate: RowPredicate): string {
    if (predicate === 'true') return ':true'
    const [name, ...operands] = predicate
    const texts = operands.map((each) =>
      name === 'and' ? this.#writtenPredicate(each as RowPredicate) : this.written(each),
    )
    return `[:${name} ${texts.join(' ')}]`
  }

  losses(asEdn: boolean): readonly string[] {
    const lost = [...this.#tags].map((tag) => `the tag #${tag}`)
    if (asEdn) return lost
    const [text, key] = [this.texts.example, this.keys.example]
    if (text !== undefined) lost.push(`kinds of values: ${text} and its like become texts`)
    if (key !== undefined) lost.push(`kinds of keys: ${key} and its like become texts`)
    if (this.hasSets) lost.push('which lists are sets')
    return lost
  }

  #list(items: readonly EdnAt[]): Value {
    const first = items[0]?.value ?? null
    const isStep = first !== null && typeof first === 'object' && first.type === 'keyword' && STEPS.has(first.name)
    if (!isStep) return items.map((item) => this.of(item))
    this.#steps.add(first.name)
    if (first.name === 'rp' && items.length === 3) return ['rp', this.#predicate(items[1]!), this.#result(items[2]!)]
    return items.map((item, i) => (i === 0 ? first.name : this.of(item)))
  }

  /** The rows of a query. A map that repeats a key becomes pairs, so that the checker sees each copy. */
  #result(at: EdnAt): Value {
    const { value } = at
    if (value === null || typeof value !== 'object' || value.type !== 'map') return this.of(at)
    try {
      return this.ofRows(at)
    } catch (error) {
      const pairs = value.entries.map(([key, item]): KeyedRow => [this.of(key), this.of(item)])
      if (hasRepeatedKey(pairs)) return pairs
      throw error
    }
  }

  /** The keywords of a predicate are never renamed, even if the history also has the string "true". */
  #predicate(at: EdnAt): Value {
    const { value } = at
    if (value === null || typeof value !== 'object') return this.of(at)
    if (value.type === 'keyword') return value.name
    if (value.type !== 'vector' && value.type !== 'list') return this.of(at)
    const name = value.items[0] && this.#predicate(value.items[0])
    return value.items.map((item, i) => (i === 0 || name === 'and' ? this.#predicate(item) : this.of(item)))
  }

  /** Elle requires the type of a step to be a keyword. */
  #isStep(value: readonly Value[]): boolean {
    const [head] = value
    if (typeof head !== 'string') return false
    if (head === 'delete' && value.length === 2) return true
    return this.#steps.has(head) || (value.length === 3 && ['r', 'w', 'append', 'insert'].includes(head))
  }

  #set(items: readonly EdnAt[]): Value {
    const list = sortValues(items.map((item) => this.of(item)))
    this.sets.add(list)
    this.hasSets = true
    return list
  }

  #object(entries: readonly (readonly [EdnAt, EdnAt])[], fieldName: (key: EdnAt) => string): Record<string, Value> {
    const fields = new Map<string, Value>()
    for (const [key, item] of entries) {
      const name = fieldName(key)
      if (fields.has(name)) throw new EdnError(`the key ${name} only once`, key.offset)
      fields.set(name, this.of(item))
    }
    return Object.fromEntries(fields)
  }

  #key(at: EdnAt): string {
    const { value } = at
    if (typeof value === 'string') return this.keys.ofText(value)
    if (value === null || typeof value !== 'object')
      return this.keys.of(String(value), value === null ? 'nil' : String(value))
    if ('name' in value || value.type === 'number') return this.keys.of(nameOf(value), tokenOf(value))
    const key = this.of(at)
    return this.keys.of(valueKey(key), this.written(key))
  }

  #tagged(tag: string, tagged: EdnAt, offset: number): Value {
    if (tag === 'object') throw uncomparableError(offset)
    if (/(^|\.)(Tuple|MapEntry)$/.test(tag)) this.hasTuples = true
    else if (typeof tagged.value === 'string')
      return this.texts.of(tagged.value, `#${tag} ${JSON.stringify(tagged.value)}`)
    else this.#tags.add(tag)
    return this.of(tagged)
  }
}

function uncomparableError(offset: number): EdnError {
  return new EdnError('a value that can be compared', offset, 'let the client write down what it holds, as a text')
}

type NamedEdn = Extract<Edn, { readonly name: string } | { readonly text: string }>
const nameOf = (value: NamedEdn) => ('name' in value ? value.name : value.text)

function tokenOf(value: NamedEdn): string {
  if (value.type === 'keyword') return `:${value.name}`
  if (value.type !== 'character') return nameOf(value)
  return value.name > ' ' && value.name <= '~' ? `\\${value.name}` : `\\u${hex(value.name.charCodeAt(0))}`
}

const hex = (code: number) => code.toString(16).padStart(4, '0')

/** Sorts numbers numerically, then other values by content. */
function sortValues(values: readonly Value[]): readonly Value[] {
  const numbers = values.filter((value) => typeof value === 'number')
  const sorted: Value[] = Array.from(Float64Array.from(numbers).sort())
  if (numbers.length === values.length) return sorted
  const others = values.filter((value) => typeof value !== 'number').map((value) => [valueKey(value), value] as const)
  others.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
  return [...sorted, ...others.map(([, value]) => value)]
}

/** Converts any EDN value for display: names lose their colons, and objects keep their printed form. */
export function toDisplayValue({ value }: EdnAt): Value {
  if (value === null || typeof value !== 'object') return value
  switch (value.type) {
    case 'vector':
    case 'list':
    case 'set':
      return value.items.map(toDisplayValue)
    case 'map':
      return Object.fromEntries(
        value.entries.map(([key, item]) => [keyText(toDisplayValue(key)), toDisplayValue(item)]),
      )
    case 'tagged':
      return toDisplayValue(value.value)
    default:
      return nameOf(value)
  }
}

const keyText = (key: Value) => (typeof key === 'string' ? key : valueKey(key))
