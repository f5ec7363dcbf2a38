/** Finds the model that the author of a suite changed. */
import { runsRealCode } from '../../explore/verdicts/inherited/index.js'
import { type AnyProtocol, isShipped } from '../../kernel/index.js'
import { baseOf } from '../../kernel/internal.js'
import type { Suite } from '../../properties/kinds/index.js'
import { hasSameCode, originalOfCopy } from '../../properties/kinds/origin/index.js'

/** A variant of a variant is one change to the protocol below both. An untouched copy has no base. */
export function changedBaseOf(suite: Suite): AnyProtocol | undefined {
  const { protocol, copiedFrom } = suite
  if (runsRealCode(protocol) || (protocol.variant === null && isShipped(protocol))) return undefined
  if (copiedFrom !== undefined) return originalOfCopy(suite)?.protocol
  let base = baseOf(protocol)
  while (base !== undefined && base.variant !== null) base = baseOf(base)
  return base === undefined || hasSameCode(base, protocol) ? undefined : base
}

/**
 * Returns the model that this one was directly derived from. Compared with the root instead, a variant of a variant would be
 * credited with its parent's differences.
 */
export function previousModelOf(suite: Suite): AnyProtocol | undefined {
  const base = changedBaseOf(suite)
  return base !== undefined && suite.protocol.variant !== null ? (baseOf(suite.protocol) ?? base) : base
}
