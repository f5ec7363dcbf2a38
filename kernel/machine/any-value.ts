/** Explains why a variable without a domain cannot hold a value. */
import { isCollection, isKeyed, isRecord, type RecordOf } from 'immutable'
import { hasPlainPrototype } from '../base/value.js'
import { findFlaw, type IsKnown } from '../value/flaw.js'
import { pendingValueOf } from './assignments.js'

/** Returns the problem with its fix, if the value or one of its parts does not compare by content. */
export function describeAnyValueFlaw(variable: string, value: unknown, isKnown: IsKnown): string | undefined {
  const flaw = findFlaw(value, variable, false, isKnown)
  if (flaw === undefined) return undefined
  const part = findRefusedPart(value, 0)
  const pending = pendingValueOf(part)?.variable
  if (pending?.kind === 'subset-of')
    return `variable ${flaw.path}: expected an Immutable value, got the variable ${pending.name}; copy it with Set(${pending.name}) from 'immutable'`
  if (pending !== undefined)
    return `variable ${flaw.path}: expected an Immutable value, got the variable ${pending.name}; copy it with Map(${pending.name}.keys.map((key) => [key, ${pending.name}.get(key)])) from 'immutable'`
  const fix = fixFor(part)
  return `variable ${flaw.path}: ${flaw.problem}${fix === undefined ? '' : `; ${fix}`}`
}

/** An Immutable collection can contain itself only through a mutable copy, but the search must still end. */
const DEPTH_MAX = 100

/** Returns the innermost part that has a flaw. */
function findRefusedPart(value: unknown, depth: number): unknown {
  const hasFlaw = (part: unknown): boolean => findFlaw(part, '', false) !== undefined
  if (depth > DEPTH_MAX || !(isRecord(value) || isCollection(value))) return value
  const parts = [...(value as RecordOf<object>).toSeq().entries()].flat()
  const index = parts.findIndex(hasFlaw)
  return index < 0 ? value : findRefusedPart(parts[index], depth + 1)
}

function fixFor(part: unknown): string | undefined {
  if (typeof part === 'number') return 'use null for a missing number'
  if (typeof part === 'bigint') return 'convert it with Number(…)'
  if (typeof part === 'function' || typeof part === 'symbol') return 'store a string that names it'
  if (typeof part !== 'object' || part === null || isRecord(part)) return undefined
  if (isCollection(part)) return `convert it with ${isKeyed(part) ? 'Map(…)' : 'List(…) or Set(…)'}`
  if (Array.isArray(part)) return "use List([…]) from 'immutable'"
  if (hasPlainPrototype(part)) return "use Map({ … }) or a Record from 'immutable'"
  return part instanceof Set || part instanceof Map ? undefined : 'store its data as numbers, strings or a Record'
}
