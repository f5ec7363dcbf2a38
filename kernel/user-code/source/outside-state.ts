/** Finds a property that reads what the model has written outside its state, where a search neither stores nor restores it. */
import type { SourceLocation } from '../../base/errors.js'
import { getOrInsert } from '../../base/lookup.js'
import { CallChain, type CallSite } from './call-chain.js'
import { findOuterAccesses, type OuterAccess, overlaps } from './outer-accesses.js'
import { predicatesOf } from './property-lint.js'

export interface OutsideWrite {
  /** The code that changes the value, such as `this.rows.push`. */
  readonly code: string
  readonly location: SourceLocation
}

const reads = new WeakMap<CallSite, Map<string, readonly OuterAccess[]>>()
const writes = new WeakMap<CallSite, readonly (OuterAccess & OutsideWrite)[]>()

/** `site` declares the property, and `model` the protocol or machine and its roles. */
export function findOutsideWrite(name: string, site: CallSite, model: readonly CallSite[]): OutsideWrite | undefined {
  const byName = getOrInsert(reads, site, () => new Map<string, readonly OuterAccess[]>())
  const read = getOrInsert(byName, name, () => readsOf(new CallChain(site, name, true)))
  if (read.length === 0) return undefined
  return model
    .flatMap((part) => getOrInsert(writes, part, () => writesOf(new CallChain(part, '', true))))
    .find((write) => read.some((each) => overlaps(each, write)))
}

/** What the property writes too is a counter or a cache, or else a mistake that direct runs find. */
function readsOf(chain: CallChain): OuterAccess[] {
  const all = findOuterAccesses(chain, predicatesOf(chain))
  const isOwn = (read: OuterAccess): boolean => all.some((each) => each.isWrite && overlaps(each, read))
  return all.filter((each) => !each.isWrite && !isOwn(each))
}

function writesOf(chain: CallChain): (OuterAccess & OutsideWrite)[] {
  return findOuterAccesses(chain, chain.call?.arguments ?? [])
    .filter(({ isWrite }) => isWrite)
    .map((write) => ({ ...write, code: chain.textOf(write.node), location: chain.locate(write.node) }))
}
