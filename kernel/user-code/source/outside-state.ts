/** Finds a property that reads what the model has written outside its state, where a search neither stores nor restores it. */
import type { SourceLocation } from '../../base/errors.js'
import { CallChain, type CallSite } from './call-chain.js'
import { findOuterAccesses, type OuterAccess, overlaps } from './outer-accesses.js'
import { predicatesOf } from './property-lint.js'

export interface OutsideWrite {
  /** The code that changes the value, such as `this.rows.push`. */
  readonly code: string
  readonly location: SourceLocation
}

const accesses = new WeakMap<CallSite, Map<string, readonly OuterAccess[]>>()
const writes = new WeakMap<CallSite, readonly (OuterAccess & OutsideWrite)[]>()

/** `site` declares the property, and `model` the protocol or machine and its roles. */
export function findOutsideWrite(name: string, site: CallSite, model: readonly CallSite[]): OutsideWrite | undefined {
  const written = model.flatMap((part) =>
    writes.getOrInsertComputed(part, () => writesOf(new CallChain(part, '', true))),
  )
  // Most models write nothing, which saves reading their properties.
  if (written.length === 0) return undefined
  const byName = accesses.getOrInsertComputed(site, () => new Map<string, readonly OuterAccess[]>())
  const own = byName.getOrInsertComputed(name, () => accessesOf(new CallChain(site, name, true)))
  const isRead = (write: OuterAccess): boolean => own.some((each) => !each.isWrite && overlaps(each, write))
  // What the property writes too is a counter or a cache, or else a mistake that direct runs find. Creating a table fills none.
  const isShared = (write: OuterAccess): boolean =>
    own.some((each) => each.isWrite && overlaps(each, write) && each.path.length >= write.path.length)
  return written.find((write) => isRead(write) && !isShared(write))
}

const accessesOf = (chain: CallChain): OuterAccess[] => findOuterAccesses(chain, predicatesOf(chain))

function writesOf(chain: CallChain): (OuterAccess & OutsideWrite)[] {
  return findOuterAccesses(chain, chain.call?.arguments ?? [])
    .filter(({ isWrite }) => isWrite)
    .map((write) => ({ ...write, code: chain.textOf(write.node), location: chain.locate(write.node) }))
}
