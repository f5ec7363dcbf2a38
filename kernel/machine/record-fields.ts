/** Guards the plain objects of declared domains, such as messages, against reads of fields that none of them has. */
import { PLAIN_PROTOTYPE } from '../base/value.js'
import { guardState } from '../guards/scope.js'
import { reportUnknownRead } from '../guards/unknown-fields.js'
import type { Domain } from './domains.js'

/** The fields of all records in the same domain. A record may lack those of another kind of record. */
const knownFields = new WeakMap<object, Set<string>>()

function get(_: object, name: string | symbol, record: object): unknown {
  if (name === PLAIN_PROTOTYPE) return true
  if (name in Object.prototype) return Reflect.get(Object.prototype, name, record)
  if (guardState.scope === undefined || typeof name !== 'string' || name.startsWith('@@')) return undefined
  const known = knownFields.get(record)
  if (known !== undefined && !known.has(name)) reportUnknownRead(name, [...known], get, 1)
  return undefined
}

/** It ends the prototype chain, as `Object.prototype` does, which is how libraries recognise a plain object. */
const GUARDED_PROTOTYPE: object = new Proxy(Object.create(null), { get })

/** Changes the records in place, because actions may compare them by identity. Frozen ones stay unguarded. */
export function guardRecordFields(domain: Domain | undefined): void {
  if (domain?.kind === 'one-of') guardAll(domain.values)
  if (domain?.kind === 'subset-of') guardAll(domain.universe)
  if (domain?.kind !== 'each') return
  guardAll(domain.keys)
  guardRecordFields(domain.of)
}

function guardAll(values: unknown): void {
  const fields = new Set<string>()
  const parts = new Set([values])
  for (const part of parts) {
    if (typeof part !== 'object' || part === null) continue
    const isRecord = Object.getPrototypeOf(part) === Object.prototype || knownFields.has(part)
    if (isRecord || Array.isArray(part)) for (const inner of Object.values(part)) parts.add(inner)
    if (!isRecord) continue
    for (const field of Object.keys(part)) fields.add(field)
    if (!Reflect.setPrototypeOf(part, GUARDED_PROTOTYPE)) continue
    // A record may belong to several domains.
    const earlier = knownFields.get(part)
    if (earlier !== fields) for (const field of earlier ?? []) fields.add(field)
    knownFields.set(part, fields)
  }
}
