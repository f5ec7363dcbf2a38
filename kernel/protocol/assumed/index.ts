/** Derives a protocol that states one more assumption, so that a check can try a piece of advice before it gives it. */
import type { AnyProtocol, Clock, ErasedProtocol } from '../protocol.js'
import { baseOf, markExtended, registerVariant } from '../provenance.js'

/** The result has the name of `protocol`, and is a variant of the same base. */
export function withOptions(protocol: AnyProtocol, options: Partial<ErasedProtocol>): AnyProtocol {
  const derived = { ...protocol, definition: { ...protocol.definition, ...options } }
  const base = baseOf(protocol)
  if (base !== undefined) registerVariant(derived, base)
  return derived
}

/** Returns the protocol with `durableSends: true` on one of its roles. */
export function withDurableSends(protocol: AnyProtocol, name: string): AnyProtocol {
  const { roles } = protocol.definition
  const role = roles[name]!
  const durable = markExtended({ ...role, definition: { ...role.definition, durableSends: true } }, role)
  return withOptions(protocol, { roles: { ...roles, [name]: durable } })
}

/** A message that stays in flight after its delivery, or until it has an effect, has no delay that time could wait for. */
export const allowsMaxDelay = ({ definition: { clock, network } }: AnyProtocol): boolean =>
  clock !== undefined && network?.delivery !== 'repeated' && network?.ignored !== 'kept'

/** Returns the protocol with this `maxDelay` in every configuration. It must pass `allowsMaxDelay`. */
export function withMaxDelay(protocol: AnyProtocol, maxDelay: number): AnyProtocol {
  const { clock } = protocol.definition
  const declared = (config: never) => (typeof clock === 'function' ? clock(config) : clock) as Clock
  return withOptions(protocol, { clock: (config: never) => ({ ...declared(config), maxDelay }) })
}
