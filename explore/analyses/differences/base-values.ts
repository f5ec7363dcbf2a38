/**
 * Relates the states and messages of a changed model to those of its base. A copy has Record classes of its own, whose fields,
 * defaults and methods may have been edited, so the base must get instances of its own classes.
 */
import { type Collection, is, isImmutable, isKeyed, isList, isRecord, isSet, type RecordOf } from 'immutable'
import { fieldsOf } from '../../../kernel/value/index.js'

type Fields = { readonly [field: string]: unknown }
type AnyRecord = RecordOf<Fields>
type AnyCollection = Collection<unknown, unknown>

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

export class BaseValues {
  /** By the prototype of a Record of the changed model: an empty Record of the class that the base has in its place. */
  readonly #classes = new WeakMap<object, AnyRecord>()
  readonly #converted = new WeakMap<object, unknown>()
  readonly #matched = new WeakMap<object, unknown>()
  /** The number of classes that `matches` has paired. */
  knownClasses = 0
  /** Counts the Records that `convert` has left in their class, because it knew no other. */
  unconverted = 0

  /**
   * Whether two values are equal apart from the fields that the base's lacks. For plain objects, it adds the paths of those
   * fields to `added`.
   */
  matches(own: unknown, base: unknown, path = '', added?: string[]): boolean {
    if (!isObject(own) || !isObject(base)) return own === base
    if (isImmutable(own) || isImmutable(base)) {
      if (this.#matched.get(own) !== base && !this.#matchesImmutable(own, base)) return false
      this.#matched.set(own, base)
      return true
    }
    if (Array.isArray(own) || Array.isArray(base))
      return (
        Array.isArray(own) &&
        Array.isArray(base) &&
        own.length === base.length &&
        base.every((part, i) => this.matches(own[i], part, path, added))
      )
    return Object.keys({ ...own, ...base }).every((field) => {
      const [ownPart, basePart] = [(own as Fields)[field], (base as Fields)[field]]
      if (basePart !== undefined) return this.matches(ownPart, basePart, `${path}.${field}`, added)
      if (ownPart !== undefined) added?.push(`${path}.${field}`)
      return true
    })
  }

  #matchesImmutable(own: object, base: object): boolean {
    if (isRecord(own) && isRecord(base)) return this.#matchesRecord(own as AnyRecord, base as AnyRecord)
    if (![isList, isSet, isKeyed].some((isKind) => isKind(own) && isKind(base))) return false
    const [left, right] = [own as AnyCollection, base as AnyCollection]
    return left.count() === right.count() && right.every((part, key) => this.#hasEntry(left, key, part))
  }

  #matchesRecord(own: AnyRecord, base: AnyRecord): boolean {
    if (!fieldsOf(base).every((field) => own.has(field) && this.matches(own.get(field), base.get(field)))) return false
    const prototype: object = Object.getPrototypeOf(own)
    if (!this.#classes.has(prototype)) {
      this.#classes.set(prototype, base.clear())
      this.knownClasses++
    }
    return true
  }

  #hasEntry(own: AnyCollection, key: unknown, part: unknown): boolean {
    if (!isObject(key)) return own.has(key) && this.matches(own.get(key), part)
    // An equal key rules out the others, which could match by having more fields.
    const isCandidate = own.has(key) ? (other: unknown) => is(other, key) : () => true
    return own.some((value, other) => isCandidate(other) && this.matches(other, key) && this.matches(value, part))
  }

  /** Returns the value in the classes of the base, and without the fields of plain objects whose paths are in `omitted`. */
  convert(value: unknown, path = '', omitted?: ReadonlySet<string>): unknown {
    if (!isObject(value)) return value
    if (Array.isArray(value)) return value.map((part) => this.convert(part, path, omitted))
    if (!isImmutable(value))
      return Object.fromEntries(
        Object.entries(value)
          .filter(([field]) => !omitted?.has(`${path}.${field}`))
          .map(([field, part]) => [field, this.convert(part, `${path}.${field}`, omitted)]),
      )
    if (this.#converted.has(value)) return this.#converted.get(value)
    const before = this.unconverted
    const converted = isRecord(value) ? this.#convertRecord(value as AnyRecord) : this.#convertCollection(value)
    if (this.unconverted === before) this.#converted.set(value, converted)
    return converted
  }

  #convertRecord(record: AnyRecord): unknown {
    const empty = this.#classes.get(Object.getPrototypeOf(record))
    if (empty !== undefined)
      return fieldsOf(empty).reduce((made, field) => made.set(field, this.convert(record.get(field))), empty)
    this.unconverted++
    return record
  }

  #convertCollection(collection: AnyCollection): unknown {
    const converted = collection.map((part) => this.convert(part))
    return isKeyed(converted) ? converted.mapKeys((key) => this.convert(key)) : converted
  }
}
