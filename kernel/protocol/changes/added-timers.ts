/**
 * The timers that a variant or an edited copy adds to its base. The base's bound on timeouts and the fairness of its properties
 * were written without them, so neither may keep them from firing.
 */
import type { Bounds, ErasedProtocol } from '../protocol.js'
import { handledBy, namesOnlyIn, renamedRoles, timersWithCodeOfMissing } from './renames.js'

/** An enumerable key, so that `{ ...definition }` keeps the base. */
const TIMER_BASE = Symbol.for('faultline.timerBase')

interface TimerBase extends Pick<ErasedProtocol, 'bounds' | 'roles'> {
  /** These are found once, because instrumenting a protocol hides the code of its handlers. */
  readonly renamed: readonly RoleTimer[]
  /** A copy has functions of its own, so its bound is recognised by its value. */
  readonly isCopy: boolean
}

const timerBaseOf = (definition: ErasedProtocol): TimerBase | undefined =>
  (definition as { [TIMER_BASE]?: TimerBase })[TIMER_BASE]

export const timerNamesOf = ({ roles }: Pick<ErasedProtocol, 'roles'>): string[] =>
  [...new Set(Object.values(roles).flatMap(({ definition }) => Object.keys(definition.timeout ?? {})))].sort()

/** Two roles may use one name for unrelated timers. */
export interface RoleTimer {
  readonly role: string
  readonly name: string
}

export const timersOf = ({ roles }: Pick<ErasedProtocol, 'roles'>): RoleTimer[] =>
  Object.keys(roles).flatMap((role) => handledBy(roles, role, 'timeout').map((name) => ({ role, name })))

export const hasTimer = (timers: readonly RoleTimer[], role: string, name: string): boolean =>
  timers.some((timer) => timer.role === role && timer.name === name)

export interface AddedTimer extends RoleTimer {
  /** Whether its role lacks a timer of the base, which this one may be under a new name. */
  readonly mayBeRenamed: boolean
}

/**
 * A role's new timers are taken for renamed ones if it lacks as many of the base's. If it has more, all that are not known to be
 * renamed count as added: a timer that fires too often can cause a false alarm, but one that never fires hides bugs.
 */
function timersAddedTo({ roles: base, renamed }: TimerBase, own: ErasedProtocol['roles']): AddedTimer[] {
  const formerRoles = renamedRoles(own, base)
  return Object.keys(own).flatMap((role) => {
    const [now, before] = [handledBy(own, role, 'timeout'), handledBy(base, formerRoles.get(role) ?? role, 'timeout')]
    const surplus = now.length - before.length
    const names = surplus > 0 ? namesOnlyIn(now, before).filter((name) => !hasTimer(renamed, role, name)) : []
    return names.map((name) => ({ role, name, mayBeRenamed: names.length > surplus }))
  })
}

/** Records the base of a changed definition, if that adds timers. A variant of such a definition keeps the first base. */
export function noteAddedTimers(changed: ErasedProtocol, base: ErasedProtocol, kind: 'variant' | 'copy'): void {
  const { roles, bounds } = base
  if (changed.runtime !== undefined || timerBaseOf(base) !== undefined) return
  const renamed = [...(timerBaseOf(changed)?.renamed ?? []), ...timersWithCodeOfMissing(changed.roles, roles)]
  const timerBase: TimerBase = { roles, renamed, isCopy: kind === 'copy', ...(bounds && { bounds }) }
  if (timersAddedTo(timerBase, changed.roles).length > 0) Object.assign(changed, { [TIMER_BASE]: timerBase })
}

export function addedRoleTimersOf(definition: ErasedProtocol): AddedTimer[] {
  const base = timerBaseOf(definition)
  return base === undefined ? [] : timersAddedTo(base, definition.roles)
}

/** Returns sorted names for some timers of a definition. One whose name a timer outside of them has too is written `role.name`. */
export function timerLabels(definition: ErasedProtocol, timers: readonly RoleTimer[]): string[] {
  const others = timersOf(definition).filter(({ role, name }) => !hasTimer(timers, role, name))
  const labels = timers.map(({ role, name }) =>
    others.some((other) => other.name === name) ? `${role}.${name}` : name,
  )
  return [...new Set(labels)].sort()
}

/** The labels of the timers that the base lacks. */
export const addedTimersOf = (definition: ErasedProtocol): string[] =>
  timerLabels(definition, addedRoleTimersOf(definition))

/** Whether a role adds a timer with a name that another role has in the base. */
export const reusesTimerName = (definition: ErasedProtocol): boolean =>
  addedRoleTimersOf(definition).some(({ name }) => timerNamesOf(timerBaseOf(definition)!).includes(name))

/** Whether the definition adds timers, and `limit` is the bound on timeouts that its base declares for other ones. */
export function inheritsTimeoutBound(definition: ErasedProtocol, config: object, limit: number): boolean {
  const base = timerBaseOf(definition)
  if (base === undefined) return false
  // If the base has no timer, its bound can only have been meant for the added ones.
  if (timerNamesOf(base).length === 0) return false
  if (!base.isCopy) return definition.bounds === base.bounds
  try {
    const bounds = typeof base.bounds === 'function' ? (base.bounds(config as never) as Bounds) : base.bounds
    return (bounds?.timeout ?? Infinity) === limit
  } catch {
    // The copy has replaced a field from which the original computes its bound.
    return false
  }
}

/** By a declaration of fairness: the definitions for which it was written, or into whose suites it was taken. */
const fairnessUsers = new WeakMap<object, Set<ErasedProtocol>>()

export function noteFairness(fairness: object, definition: ErasedProtocol): void {
  fairnessUsers.set(fairness, (fairnessUsers.get(fairness) ?? new Set<ErasedProtocol>()).add(definition))
}

/** Returns the added timers that a declaration of fairness could not name, because it also serves a protocol without them. */
export function timersUnknownTo(fairness: object, definition: ErasedProtocol): RoleTimer[] {
  const users = [...(fairnessUsers.get(fairness) ?? [])]
  return addedRoleTimersOf(definition).filter(({ role, name }) =>
    users.some((user) => !hasTimer(timersOf(user), role, name)),
  )
}
