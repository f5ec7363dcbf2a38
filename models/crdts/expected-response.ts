/** The response that a replica owes a client, given only the value that it shows. */
import type { Json } from '../../kernel/index.js'
import type { LocalResponse } from '../shared/responses.js'
import type { Operation } from './requests.js'
import type { OperationBasedName, StateBasedName } from './types/index.js'

type TypeName = StateBasedName | OperationBasedName

/** An update needs the element or key that it refers to, and a grow-only counter a non-negative amount. */
function meetsPrecondition(type: TypeName, update: Operation, shown: Json): boolean {
  const has = (name: unknown) =>
    Array.isArray(shown) ? shown.includes(String(name)) : Object.hasOwn(shown as object, String(name))
  if (update.f === 'remove') return has(update.key ?? update.value)
  if (update.f === 'insert') return update.key === null || has(update.key)
  return type !== 'g-counter' || update.f !== 'add' || Number(update.value) >= 0
}

export function expectedCrdtResponse(type: TypeName, operation: Operation, shown: Json): LocalResponse {
  if (operation.f !== 'read')
    return meetsPrecondition(type, operation, shown) ? { type: 'ok', value: operation.value ?? null } : { type: 'fail' }
  if (operation.key === undefined) return { type: 'ok', value: shown }
  const entry = Object.entries(shown as { readonly [key: string]: Json }).find(([key]) => key === operation.key)
  return { type: 'ok', value: entry === undefined ? null : entry[1] }
}
