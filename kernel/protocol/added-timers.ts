/**
 * The timers that a variant or an edited copy adds to its base. The base's bound on timeouts and the fairness of its properties
 * were written without them, so neither may keep them from firing.
 */
import type { Bounds, ErasedProtocol } from './protocol.js'

/** An enumerable key, so that `{ ...definition }` keeps the base. */
const TIMER_BASE = Symbol.for('faultline.timerBase')

interface TimerBase extends Pick<ErasedProtocol, 'bounds'> {
  readonly timers: readonly string[]
  /** A copy has functions of its own, so its bound is recognised by its value. */
  readonly isCopy: boolean
}

const timerBaseOf = (definition: ErasedProtocol): TimerBase | undefined =>
  (definition as { [TIMER_BASE]?: TimerBase })[TIMER_BASE]

export const timerNamesOf = ({ roles }: ErasedProtocol): string[] =>
  [...new Set(Object.values(roles).flatMap(({ definition }) => Object.keys(definition.timeout ?? {})))].sort()

/** Records the base of a changed definition, if that adds timers. A variant of such a definition keeps the first base. */
export function noteAddedTimers(changed: ErasedProtocol, base: ErasedProtocol, kind: 'variant' | 'copy'): void {
  const [own, timers] = [timerNamesOf(changed), timerNamesOf(base)]
  // If a timer of the base is missing, a new name may be that timer.
  const isExtension = own.length > timers.length && timers.every((name) => own.includes(name))
  if (!isExtension || changed.runtime !== undefined || timerBaseOf(base) !== undefined) return
  const timerBase: TimerBase = { timers, isCopy: kind === 'copy', ...(base.bounds && { bounds: base.bounds }) }
  Object.assign(changed, { [TIMER_BASE]: timerBase })
}

/** Returns the sorted names of the timers that the base lacks. */
export function addedTimersOf(definition: ErasedProtocol): string[] {
  const base = timerBaseOf(definition)
  return base === undefined ? [] : timerNamesOf(definition).filter((name) => !base.timers.includes(name))
}

/** Whether the definition adds timers, and `limit` is the bound on timeouts that its base declares for other ones. */
export function inheritsTimeoutBound(definition: ErasedProtocol, config: object, limit: number): boolean {
  const base = timerBaseOf(definition)
  if (base === undefined) return false
  // If the base has no timer, its bound can only have been meant for the added ones.
  if (base.timers.length === 0) return false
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
export function timersUnknownTo(fairness: object, definition: ErasedProtocol): string[] {
  const users = [...(fairnessUsers.get(fairness) ?? [])]
  return addedTimersOf(definition).filter((name) => users.some((user) => !timerNamesOf(user).includes(name)))
}
