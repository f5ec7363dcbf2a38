/** Finds the shipped model that could have a suite's failure too. Such a failure is not the user's, and so does not count. */
import { hasOwnCode } from '../../../explore/direct/index.js'
import { type AnyProtocol, isShipped } from '../../../kernel/index.js'
import type { AnyProperty, Suite } from '../../../properties/kinds/index.js'
import { baseOfProperty, isRepaired } from '../../../properties/kinds/origin/index.js'
import { changedBaseOf } from '../../loading/changed-base.js'

export interface ShippedBase {
  readonly protocol: AnyProtocol
  /** The base's version of the violated property. Absent if the model threw. */
  readonly property: AnyProperty | undefined
}

/** `violated` is absent if the model threw. A promise that only the user's suite makes, as with `repaired`, has no base. */
export function shippedBaseOf(suite: Suite, violated: string | undefined): ShippedBase | undefined {
  const property = suite.properties.find(({ name }) => name === violated)
  if (property !== undefined && isRepaired(suite, property.name)) return undefined
  const inherited = property && baseOfProperty(suite, property)
  if (inherited !== undefined) return isShipped(inherited.protocol) ? inherited : undefined
  const protocol = changedBaseOf(suite) ?? suite.protocol
  // The user's own properties are the only code that can throw in a shipped protocol.
  const isOwn = property === undefined ? protocol === suite.protocol : hasOwnCode(protocol, [property])
  return isShipped(protocol) && !isOwn ? { protocol, property } : undefined
}
