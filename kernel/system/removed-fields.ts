/**
 * Finds the state fields that a changed design has removed from its base. The catalogue's observers and properties are not
 * watched for slips. Without this, one that reads such a field would get `undefined`, and could pass whatever happens.
 */
import { isRecord } from 'immutable'
import { recordKeys } from '../guards/immutable-hooks.js'
import type { AnyProtocol } from '../protocol/protocol.js'
import { baseOf } from '../protocol/provenance.js'
import type { RemovedFields } from '../user-code/scope.js'
import { type ErasedRole, Transition } from '../vocabulary/vocabulary.js'

interface RoleInstance {
  readonly role: string
  readonly definition: ErasedRole
  readonly context: object
}

/** Compares each initial state with that of the same role in every ancestor. Real code is mapped to a state by other rules. */
export function findRemovedFields(protocol: AnyProtocol, nodes: readonly RoleInstance[]): RemovedFields {
  const removed = new Map<string, string[]>()
  if (protocol.definition.runtime !== undefined) return removed
  const ancestors = new Set([protocol.definition])
  // The loop also visits the ancestors that it adds.
  for (const definition of ancestors) ancestors.add(baseOf({ ...protocol, definition })?.definition ?? definition)
  for (const { roles } of ancestors)
    for (const { role, definition, context } of nodes) {
      const original = roles[role]?.definition
      if (original === undefined || original.init === definition.init) continue
      const own = initialFields(definition, context)
      const missing = initialFields(original, context).filter((field) => !own.includes(field))
      removed.getOrInsert(own.join(), []).push(...missing)
    }
  return removed
}

function initialFields({ init, addFields }: ErasedRole, context: object): readonly string[] {
  try {
    const written: unknown = init(context as never)
    const result = addFields?.(written) ?? written
    const state = result instanceof Transition ? result.state : result
    return isRecord(state) ? recordKeys(state) : []
  } catch {
    // The base may not accept the configuration of the changed design.
    return []
  }
}
