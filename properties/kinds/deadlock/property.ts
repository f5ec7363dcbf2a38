/** The invariant that every machine with processes has, whether or not its suite lists it. */
import { listText } from '../../../kernel/base/index.js'
import { ModelError, markShipped } from '../../../kernel/index.js'
import { deadlockFinderOf, type WaitingProcess } from '../../../kernel/machine/internal.js'
import { conditionsOf } from '../conditions.js'
import { declareBuiltInProperty } from '../options.js'
import type { Property, PropertyOptions, StateProperty } from '../property-types.js'

const NAME = 'no deadlock'

/** Lists the unfinished processes if the state is a deadlock, and otherwise none. */
export function waitingIn(variables: object): WaitingProcess[] {
  const finder = deadlockFinderOf(variables)
  if (finder === undefined) throw new ModelError(`property '${NAME}'`, 'expected a machine with processes')
  return finder.waitingIn(variables)
}

const holds = (variables: object): boolean => waitingIn(variables).length === 0

function describeWaiting(waiting: readonly WaitingProcess[]): string {
  const groups = [...Map.groupBy(waiting, ({ step }) => step)].map(
    ([step, group]) => `${listText(group.map(({ name }) => name))} ${group.length === 1 ? 'waits' : 'wait'} at ${step}`,
  )
  return groups.join('; ')
}

function explain(variables: object): string[] {
  const { stuck = [], allowed } = Object.groupBy(waitingIn(variables), ({ isAllowed }) =>
    isAllowed ? 'allowed' : 'stuck',
  )
  return [
    `No step can change the state, and ${describeWaiting(stuck)}, which mayWait does not allow.`,
    ...(allowed === undefined ? [] : [`As allowed, ${describeWaiting(allowed)}.`]),
  ]
}

markShipped(holds, explain)

/** The mark `deadlock` survives the adaptation of a property to a protocol, which replaces its predicate. */
interface DeadlockProperty<View> extends StateProperty<View> {
  readonly kind: 'always'
  /** Whether the suite lists it, lists only other properties, or lists none. */
  readonly deadlock: 'listed' | 'added' | 'alone'
}

/**
 * The invariant `no deadlock` of a machine with processes. A state violates it if nothing but a fault can change that state, and some
 * process is neither done nor at a step where it may wait (see `mayWait` of `sequence`). `machineSuite` adds it by itself, so list it
 * only to give it options, or to check nothing else.
 *
 *     noDeadlock({ refuted: { unordered: 'the transfers lock in opposite orders' } })
 */
export function noDeadlock<View extends { readonly at: unknown }>(options: PropertyOptions<View> = {}): Property<View> {
  const property: DeadlockProperty<View> = {
    kind: 'always',
    name: NAME,
    holds,
    explain,
    deadlock: 'listed',
    ...conditionsOf(options),
  }
  return declareBuiltInProperty(noDeadlock, options, property)
}

const originOf = (property: object) => (property as Partial<DeadlockProperty<never>>).deadlock

export const isDeadlockProperty = (property: object): boolean => originOf(property) !== undefined

/** Whether `machineSuite` has added the property, so that it says nothing of what the author wanted to check. */
export const isImplicitProperty = (property: object): boolean =>
  isDeadlockProperty(property) && originOf(property) !== 'listed'

/** Whether it was added to a suite that lists no property. */
export const standsInForProperties = (property: object): boolean => originOf(property) === 'alone'

/** Returns the property to add to `listed`, unless they have it. A property that merely has its name does not replace it. */
export function missingDeadlockProperty(listed: readonly { readonly name: string }[]): DeadlockProperty<never>[] {
  if (listed.some(isDeadlockProperty)) return []
  const name = listed.some((each) => each.name === NAME) ? `${NAME} of the processes` : NAME
  return [{ kind: 'always', name, holds, explain, deadlock: listed.length === 0 ? 'alone' : 'added' }]
}
