/** The kernel state of a node that runs an implementation: fields of the model, and hidden ones. */
import { is, Record, type RecordOf } from 'immutable'
import { IS_SAME_IN_MODEL, isObserverRunning, refuseUnmapped } from './unmapped.js'

const HIDDEN = {
  /** The key of the node's history or fingerprint. While the node is down, it leads to the disk. */
  $memory: '',
  /** The exception that stopped the node. */
  $exception: '',
  /** The way in which the node departed from the model, which also stops it. */
  $mismatch: '',
  /** Whether the node has done anything that a property could see. */
  $hasActed: false,
}

export const BOOKKEEPING_FIELDS = Object.keys(HIDDEN)
export const DURABLE_BOOKKEEPING_FIELDS = ['$memory', '$hasActed']

export type HostedState = RecordOf<typeof HIDDEN>
export type ModelFields = { readonly [field: string]: unknown }
export type HostedStateClass = (values: ModelFields) => HostedState

export const isStopped = (state: HostedState): boolean => state.$exception !== '' || state.$mismatch !== ''

/**
 * Creates the class of a role's states. Reading one of the model's `unmapped` fields is an error. `variable` lists those
 * of them that may change.
 */
export function hostedStateClass(
  role: string,
  fields: readonly string[],
  unmapped: readonly string[],
  variable: readonly string[] = unmapped,
): HostedStateClass {
  const State = Record({ ...Object.fromEntries(fields.map((field) => [field, null])), ...HIDDEN })
  const prototype = State.prototype as { [method: string | symbol]: (...args: unknown[]) => unknown }
  const refuse = (field: string): never =>
    refuseUnmapped(
      `${role}.${field}`,
      `reads ${role}.${field}, which the mapping does not fill; return it from ${role}.state`,
    )
  const traps = Object.fromEntries(unmapped.map((field) => [field, { get: () => refuse(field) }]))
  const missing = new Set<unknown>(unmapped)
  const { get, has, equals } = prototype
  Object.defineProperties(prototype, traps)
  prototype.get = function (field, fallback) {
    return missing.has(field) ? refuse(field as string) : get!.call(this, field, fallback)
  }
  prototype.has = function (field) {
    return missing.has(field) ? refuse(field as string) : has!.call(this, field)
  }
  const hasSameFields = (state: unknown, other: unknown): boolean =>
    other instanceof State && fields.every((field) => is(get!.call(state, field), get!.call(other, field)))
  prototype[IS_SAME_IN_MODEL] = function (other) {
    return variable.length === 0 && hasSameFields(this, other)
  }
  // An observer compares the model's fields. The kernel also compares the hidden ones, which tell histories apart.
  prototype.equals = function (other) {
    const isIdentical = equals!.call(this, other)
    if (isIdentical || !isObserverRunning()) return isIdentical
    return hasSameFields(this, other) && (variable.length === 0 || refuse(variable[0]!))
  }
  for (const method of ['toObject', 'toJS', 'toJSON']) {
    const convert = prototype[method]!
    prototype[method] = function () {
      return Object.defineProperties(convert.call(this), traps)
    }
  }
  return State as unknown as HostedStateClass
}
