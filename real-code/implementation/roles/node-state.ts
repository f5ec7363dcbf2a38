/**
 * The Record that the kernel stores for a node whose role is played by real code. It has the fields of the model that the user's
 * mapping supplies, which properties read, and hidden fields for Faultline's own bookkeeping.
 */
import { is, Record, type RecordOf } from 'immutable'
import { IS_SAME_IN_MODEL, isObserverRunning, refuseUnmapped } from './unmapped.js'

const INITIAL_BOOKKEEPING = {
  /**
   * Identifies the memory of the real code, by the node's events so far or by its fingerprint. While the node is down, it identifies
   * the durable state.
   */
  $memory: '',
  /** The message of the exception that stopped the node, or empty if there was none. */
  $exception: '',
  /** With `compared`, a description of how the code disagreed with the model, or empty. A disagreement stops the node too. */
  $mismatch: '',
  /** Whether the node has done anything that a property could see. */
  $hasActed: false,
}

export const BOOKKEEPING_FIELDS = Object.keys(INITIAL_BOOKKEEPING)
export const DURABLE_BOOKKEEPING_FIELDS = ['$memory', '$hasActed']

export type HostedState = RecordOf<typeof INITIAL_BOOKKEEPING>
export type ModelFields = { readonly [field: string]: unknown }
export type HostedStateClass = (values: ModelFields) => HostedState

export const isStopped = (state: HostedState): boolean => state.$exception !== '' || state.$mismatch !== ''

/**
 * Creates the Record class for the states of a role. `mappedFields` are the fields of the model that the mapping supplies. Any way of
 * reading one of the `unmappedFields` is an error, because a property could pass on a default value.
 *
 * `changingUnmappedFields` are the unmapped fields that are not constant in the model. If there is one, nobody can tell whether two
 * states with equal mapped fields are equal in the model.
 */
export function hostedStateClass(
  role: string,
  mappedFields: readonly string[],
  unmappedFields: readonly string[],
  changingUnmappedFields: readonly string[] = unmappedFields,
): HostedStateClass {
  const State = Record({ ...Object.fromEntries(mappedFields.map((field) => [field, null])), ...INITIAL_BOOKKEEPING })
  const prototype = State.prototype as { [method: string | symbol]: (...args: unknown[]) => unknown }
  const refuseRead = (field: string): never =>
    refuseUnmapped(
      `${role}.${field}`,
      `reads ${role}.${field}, which the mapping does not fill; return it from ${role}.state`,
    )
  const refusingGetters = Object.fromEntries(unmappedFields.map((field) => [field, { get: () => refuseRead(field) }]))
  const unmapped = new Set<unknown>(unmappedFields)
  const { get, has, equals } = prototype
  Object.defineProperties(prototype, refusingGetters)
  prototype.get = function (field, fallback) {
    return unmapped.has(field) ? refuseRead(field as string) : get!.call(this, field, fallback)
  }
  prototype.has = function (field) {
    return unmapped.has(field) ? refuseRead(field as string) : has!.call(this, field)
  }
  const hasSameMappedFields = (state: unknown, other: unknown): boolean =>
    other instanceof State && mappedFields.every((field) => is(get!.call(state, field), get!.call(other, field)))
  prototype[IS_SAME_IN_MODEL] = function (other) {
    return changingUnmappedFields.length === 0 && hasSameMappedFields(this, other)
  }
  // For the kernel, states with different hidden fields differ, since the real code may behave differently in them. An observer
  // was written for the model, so for it only the model's fields count.
  prototype.equals = function (other) {
    const isIdentical = equals!.call(this, other)
    if (isIdentical || !isObserverRunning()) return isIdentical
    return (
      hasSameMappedFields(this, other) &&
      (changingUnmappedFields.length === 0 || refuseRead(changingUnmappedFields[0]!))
    )
  }
  // A plain copy of the state must refuse the same reads.
  for (const method of ['toObject', 'toJS', 'toJSON']) {
    const convert = prototype[method]!
    prototype[method] = function () {
      return Object.defineProperties(convert.call(this), refusingGetters)
    }
  }
  return State as unknown as HostedStateClass
}
