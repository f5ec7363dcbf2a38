/** Tells reports which roles of a simulation are services, and what the built-in ones guarantee. */
import type { ErasedRole, ProtocolRuntime } from '../../../kernel/index.js'
import { serviceGuarantees } from './service.js'

/** HTTP requests, and the answers that a program receives, are not made with `call`. */
const OTHER_MESSAGES = ['fetch', 'reply', 'response']

/** `given` is the option `roles`, and `declared` the option `services`. */
export function describeServices(
  definitions: ReadonlyMap<string, ErasedRole>,
  given: Readonly<Record<string, { readonly definition: ErasedRole }>>,
  declared: readonly string[],
): NonNullable<ProtocolRuntime['services']> {
  return new Map(
    [...definitions].flatMap(([role, { receive = {}, runtime }]) => {
      const guarantees = given[role] && serviceGuarantees.get(given[role].definition)
      if (runtime?.isServer || (guarantees === undefined && !declared.includes(role))) return []
      const methods = Object.keys(receive).filter((name) => !OTHER_MESSAGES.includes(name))
      return [[role, { methods, guarantees: guarantees ?? [] }] as const]
    }),
  )
}
