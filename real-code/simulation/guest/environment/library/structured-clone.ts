/** `structuredClone`, backed by Node's own, which does not recognise the classes of the sandbox. */
import { running } from '../core.js'
import { callHost } from './bridge.js'
import { createDomException } from './dom-exception.js'
import { cloneable } from './variables.js'

const UNCLONEABLE =
  /^(Headers|Request|Response|URL(Pattern|SearchParams)?|WeakRef|(Readable|Transform|Writable)Stream)$/

function copyOfException(original: object, tag: string): object | undefined {
  if (tag === 'DOMException') return createDomException((original as Error).message, (original as Error).name)
  if (tag !== 'QuotaExceededError') return undefined
  const { message, quota, requested } = original as Error & Record<'quota' | 'requested', number | null>
  const { QuotaExceededError } = require('node:internal/per_context/domexception')
  return new QuotaExceededError(message, { ...(quota !== null && { quota }), ...(requested !== null && { requested }) })
}

/** Returns `copy`, with a proper copy in each place where `original` has an instance of such a class. */
function repair(original: unknown, copy: unknown, repaired: Map<unknown, unknown>): unknown {
  if (typeof original !== 'object' || original === null || ArrayBuffer.isView(original)) return copy
  if (repaired.has(original)) return repaired.get(original)
  const tag = String(Reflect.get(original, Symbol.toStringTag))
  if (UNCLONEABLE.test(tag)) throw createDomException('Cannot clone object of unsupported type.', 'DataCloneError')
  repaired.set(original, copyOfException(original, tag) ?? copy)
  if (original instanceof Map || original instanceof Set) {
    const collection = copy as typeof original
    const entries = repair([...original], [...collection], repaired) as [unknown, unknown][]
    collection.clear()
    for (const entry of entries) collection instanceof Map ? collection.set(...entry) : collection.add(entry)
  }
  for (const key of Object.getOwnPropertyNames(copy)) {
    const field: unknown = Object.getOwnPropertyDescriptor(original, key)?.value
    if (typeof field === 'object') Reflect.set(copy as object, key, repair(field, Object(copy)[key], repaired))
  }
  return repaired.get(original)
}

export function structuredClone(value: unknown, options?: unknown): unknown {
  const original = cloneable(value)
  const copy = callHost(() => running.host.structuredClone(original, options))
  return repair(original, copy, new Map())
}
