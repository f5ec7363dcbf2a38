/** Hooks into Immutable, which silently ignores unknown Record fields. They rely on its `RecordInternals`, which are tested first. */
import { type Collection, is, isImmutable, isKeyed, isRecord, isSet, type RecordOf } from 'immutable'
import { ModelError } from '../base/errors.js'
import { makeWarning } from '../user-code/diagnostics.js'
import { type Callee, captureStack, findUserCaller } from '../user-code/location.js'
import { guardState, inspectUnguarded } from '../user-code/scope.js'
import { defineInspection } from './inspection.js'
import { FieldTable, FLAT_FIELDS_MAX, hasFlatValues, type RecordValues } from './record-fields.js'
import { createTrapPrototype, reportCollectionMisuse, reportUnknownRead, reportUnknownWrite } from './unknown-fields.js'

interface RecordInternals extends RecordValues {
  /** Absent for a class that was first used before the hooks were installed. A symbol would be slower to look up. */
  readonly __faultlineFields?: FieldTable
  readonly _defaultValues: Readonly<Record<string, unknown>>
  readonly _keys: readonly string[]
  /** Set while the Record is mutable, as inside `merge`. */
  readonly __ownerID: unknown
  has(field: string): boolean
  get(field: string, fallback?: unknown): unknown
  set(field: string, value: unknown): RecordInternals
  equals(other: unknown): boolean
}

const MARKERS = ['ITERABLE', 'KEYED', 'INDEXED', 'ORDERED', 'SEQ', 'LIST', 'MAP', 'SET', 'STACK']
const INTERNALS = ['size', '_values', '__ownerID', '__hash', ...MARKERS.map((name) => `@@__IMMUTABLE_${name}__@@`)]

export function findOwner(value: object, name: string): object {
  if (!(name in value)) throw unsupportedImmutable(`it has no ${name}`)
  return Object.hasOwn(value, name) ? value : findOwner(Object.getPrototypeOf(value), name)
}

export const unsupportedImmutable = (reason: string): ModelError =>
  new ModelError(
    'immutable',
    `Faultline cannot guard the installed version against mistakes: ${reason}. Run: npm install --save-exact immutable@5.2.1`,
  )

/** One Record of each copy of Immutable that Faultline or a state uses. */
const copies = new Map<object, object>()

/** Returns a Record of each copy of Immutable that is loaded. A copy that only a property uses appears in no state. */
export function findImmutableCopies(): object[] {
  const modules = globalThis.process?.getBuiltinModule?.('node:module').createRequire(process.execPath).cache ?? {}
  const records = [...copies.values()]
  for (const file in modules) {
    if (!/[\\/]immutable(\.min)?\.c?js$/.test(file)) continue
    const { Record, isRecord } = modules[file]?.exports ?? {}
    // Version 3 has no `isRecord`. Its values are refused in states.
    if (typeof isRecord === 'function') records.push(Record({})())
  }
  for (const record of records) hookRecords(record)
  return records
}

/** Throws `ModelError` if a guard would have no effect. Returns whether a `FieldTable` can read the fields. */
function checkInternals(prototype: object): boolean {
  const createClass = prototype.constructor as (defaults: object) => () => RecordInternals & RecordOf<{ probe: number }>
  // In version 6, this is a class that only Immutable itself can use.
  if (!('getDescriptiveName' in createClass)) throw unsupportedImmutable('the constructor of its Records is not Record')
  const probe = createClass({ probe: 1 })()
  const classPrototype: object = Object.getPrototypeOf(probe)
  const missing = ['_keys', '_indices'].find((name) => !Object.hasOwn(classPrototype, name))
  if (missing !== undefined) throw unsupportedImmutable(`its Records have no ${missing}`)
  if (probe.asMutable().__ownerID === undefined) throw unsupportedImmutable('its Records have no __ownerID')
  if (Object.create(probe, { get: { value: () => 2 } }).probe !== 2)
    throw unsupportedImmutable('the fields of its Records are not read through get()')
  return hasFlatValues(createClass)
}

/**
 * Hooks the copy of Immutable that made `record`; a model may bring its own. Idempotent. Throws `ModelError` for a version
 * that cannot be hooked.
 */
export function hookImmutable(record: object): void {
  copies.set(hookRecords(record), record)
}

/** Returns the prototype of all Records of that copy. */
function hookRecords(record: object): object {
  const prototype = findOwner(record, '@@__IMMUTABLE_RECORD__@@') as RecordInternals
  if (guardState.hooked.has(prototype)) return prototype
  const allowsTables = checkInternals(prototype)
  guardState.hooked.add(prototype)
  hookMethods(prototype)
  Object.defineProperty(prototype, '__faultlineFields', { value: undefined })
  if (allowsTables) watchAssignment(prototype, '_defaultValues', addFieldTable)
  const report = ({ _keys }: RecordInternals, name: string, hook: Callee): void =>
    reportUnknownRead(name, _keys ?? [], hook, 1)
  Object.setPrototypeOf(prototype, createTrapPrototype(report, INTERNALS))
  const indexTrap = createTrapPrototype((indices: object, name, hook) =>
    reportUnknownWrite(name, Object.getOwnPropertyNames(indices), hook, true),
  )
  // A constructor looks up each given key in the index table of its class.
  watchAssignment(prototype, '_indices', (_, indices) => Object.setPrototypeOf(indices, indexTrap))
  watchAssignment(prototype, 'constructor', (classPrototype) => {
    if (guardState.scope !== undefined) guardState.localClasses.add(classPrototype)
  })
  const list = (record as RecordOf<object>).toSeq().toList()
  const collections = findOwner(list, '@@__IMMUTABLE_ITERABLE__@@')
  defineInspection(prototype, (each: RecordOf<object>) => ['Record', each.toObject()])
  defineInspection(collections, contentsOfCollection)
  forbidProperty(collections, 'length', 'it reads .length of an Immutable collection, which is undefined; use .size')
  forbidProperty(Object.getPrototypeOf(list), '0', 'it reads [0] of a List, which is undefined; use .get(0)')
  return prototype
}

/** A Seq may be endless. */
const INSPECTED_MAX = 1_000

function contentsOfCollection(collection: Collection<unknown, unknown>): readonly [string, unknown] {
  const first = collection.toSeq().take(INSPECTED_MAX)
  if (isKeyed(collection)) return ['', new Map(first.entries())]
  return isSet(collection) ? ['', new Set(first.values())] : ['List', [...first.values()]]
}

function addFieldTable(classPrototype: object): void {
  const { _keys, _defaultValues } = classPrototype as Partial<RecordInternals>
  if (_keys === undefined || _keys.length > FLAT_FIELDS_MAX) return
  Object.defineProperty(classPrototype, '__faultlineFields', { value: new FieldTable(_keys, _defaultValues!) })
}

function hookMethods(prototype: RecordInternals): void {
  const { get, set, equals } = prototype
  prototype.get = function guardedGet(field, fallback) {
    const { scope } = guardState
    const table = this.__faultlineFields
    const index = table?.indexOf(field)
    if (index !== undefined) return table!.read(this, index, scope)
    const value = get.call(this, field, fallback)
    if (scope === undefined) return value
    if (!this.has(field)) reportUnknownRead(String(field), this._keys, guardedGet)
    else if (scope.reads !== undefined) scope.noteRead(this._keys, field)
    return value
  }
  prototype.set = function guardedSet(field, value) {
    const result = set.call(this, field, value)
    const { scope } = guardState
    if (scope === undefined) return result
    if (result === this && !this.has(field))
      reportUnknownWrite(String(field), this._keys, guardedSet, this.__ownerID !== undefined)
    // `delete` sets undefined, which restores the default.
    else scope.listener?.onUpdate(this, field, value === undefined ? this._defaultValues[field] : value, guardedSet)
    return result
  }
  prototype.equals = function guardedEquals(other) {
    if (this === other) return true
    const table = this.__faultlineFields
    const hasSameTable =
      table !== undefined && isRecord(other) && (other as never as RecordInternals).__faultlineFields === table
    const isEqual = hasSameTable ? haveEqualFields(this, other as never, table.names) : equals.call(this, other)
    if (isEqual && guardState.scope !== undefined && !isSameClass(this, other as object))
      reportEqualClasses(this, other as object, guardedEquals)
    return isEqual
  }
}

/** Like Immutable's comparison, this reads every field of both Records, but it does not list them first. */
function haveEqualFields(a: RecordInternals, b: RecordInternals, fields: readonly string[]): boolean {
  let isEqual = true
  for (const field of fields) {
    const own = a.get(field)
    const other = b.get(field)
    isEqual &&= is(own, other)
  }
  return isEqual
}

function reportEqualClasses(a: object, b: object, hook: Callee): void {
  inspectUnguarded(({ diagnostics, place }) => {
    const message = `${place}: Immutable treats ${describeClasses(a, b)} as equal, also in Sets and as Map keys; add a field such as \`kind\``
    const caller = diagnostics.shouldInspect(message) && findUserCaller(captureStack(hook))
    if (caller) diagnostics.warn(makeWarning('merged-values', message, caller))
  })
}

/** Compares the classes of two Records. A class defined inside a handler has no lasting identity, and matches any other. */
export function isSameClass(a: object, b: object): boolean {
  const isLocal = (record: object): boolean => guardState.localClasses.has(findOwner(record, '_keys'))
  return Object.getPrototypeOf(a) === Object.getPrototypeOf(b) || isLocal(a) || isLocal(b)
}

export function describeClasses(...records: readonly object[]): string {
  const names = records.map(
    ({ constructor: type }) => (type.name === 'Record' && Reflect.get(type, 'displayName')) || type.name,
  )
  return `Records of two classes${names[0] === names[1] ? '' : ` (${names.sort().join(', ')})`} with equal fields`
}

/** Returns the identity of a Record's class as `FieldReads` uses it. */
export const recordKeys = (record: object): readonly string[] => (record as RecordInternals)._keys

/** Adds an accessor to a prototype. Assigning to it gives the object an ordinary property, as if it were not there. */
export function intercept(prototype: object, name: string, get: () => unknown, onAssign?: AssignmentListener): void {
  Object.defineProperty(prototype, name, {
    configurable: true,
    get,
    set(this: object, value: object) {
      Object.defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true })
      onAssign?.(this, value)
    },
  })
}

type AssignmentListener = (owner: object, value: object) => void

function watchAssignment(prototype: object, name: string, onAssign: AssignmentListener): void {
  const inherited: unknown = Object.getOwnPropertyDescriptor(prototype, name)?.value
  intercept(prototype, name, () => inherited, onAssign)
}

/** Adds a property that stays undefined, and that user code may not read. */
export function forbidProperty(prototype: object, name: string, problem: string): void {
  const get = (): undefined => void reportCollectionMisuse(problem, get)
  intercept(prototype, name, get)
}

/** Marks other collections whose own properties are internals. */
export const OPAQUE_COLLECTION = Symbol.for('faultline.collection')

/** Returns a stand-in for `Object.keys`, `values` or `entries`, which would list the internals of a collection. */
export function guardEnumeration<Name extends 'keys' | 'values' | 'entries'>(name: Name): ObjectConstructor[Name] {
  const original: (value: object) => unknown[] = Object[name]
  const enumerate = (value: { [OPAQUE_COLLECTION]?: true }): unknown[] => {
    if (isImmutable(value) || value?.[OPAQUE_COLLECTION])
      reportCollectionMisuse(
        `it calls Object.${name} on a Record or collection, which lists its internals; use its own methods`,
        enumerate,
      )
    return original(value)
  }
  return enumerate as ObjectConstructor[Name]
}
