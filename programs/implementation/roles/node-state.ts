/** The kernel state of a node that runs an implementation: fields of the model, and hidden ones. */
import { Record, type RecordOf } from 'immutable'
import { refuseUnmapped } from './unmapped.js'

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

/** Creates the class of a role's states. Reading one of the model's `unmapped` fields is an error. */
export function hostedStateClass(
  role: string,
  fields: readonly string[],
  unmapped: readonly string[],
): HostedStateClass {
  const State = Record({ ...Object.fromEntries(fields.map((field) => [field, null])), ...HIDDEN })
  const prototype = State.prototype as { [method: string]: (...args: unknown[]) => unknown }
  const refuse = (field: string): never =>
    refuseUnmapped(`reads ${role}.${field}, which the mapping does not fill; return it from ${role}.state`)
  const traps = Object.fromEntries(unmapped.map((field) => [field, { get: () => refuse(field) }]))
  const missing = new Set<unknown>(unmapped)
  const { get, has } = prototype
  Object.defineProperties(prototype, traps)
  prototype.get = function (field, fallback) {
    return missing.has(field) ? refuse(field as string) : get!.call(this, field, fallback)
  }
  prototype.has = function (field) {
    return missing.has(field) ? refuse(field as string) : has!.call(this, field)
  }
  for (const method of ['toObject', 'toJS', 'toJSON']) {
    const convert = prototype[method]!
    prototype[method] = function () {
      return Object.defineProperties(convert.call(this), traps)
    }
  }
  return State as unknown as HostedStateClass
}
