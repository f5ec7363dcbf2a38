/** The kinds of assumption that a result can have. */

/** Something that a verdict rests on. A real system that lacks it may violate a property that passed. */
export interface Assumption {
  /**
   * - `weak-fairness`, `strong-fairness`: these kinds of step, or these actions of a machine, cannot be postponed forever.
   * - `forced-outcome`: these fair steps may change nothing, but do not have that outcome forever.
   * - `redelivery`: with this `delivery`, a message stays in flight, so fairness delivers it again whenever that has an effect.
   * - `view`: states that are equal under this abstraction have the same future.
   * - `horizon`: time ends at this tick.
   * - `raised-horizon`: all the same, later times were searched in part, up to this tick.
   * - `clock`: further limits on time.
   * - `max-delay`: no message takes more than this many ticks.
   * - `expiry`: a run need not finish once a crash or a partition has held a message up for more than that many ticks.
   * - `no-timeouts`: these timers never fire.
   * - `free-timers`: these added timers do not count against the base's bound on timeouts, unless they only retry.
   * - `counted-timers`: these added timers count against the bound on timeouts, like those of the base.
   * - `probe-timeouts`: all the same, these timers may fire to bring a waiting run to its goal.
   * - `reliable-roles`: the nodes of these roles never fail.
   * - `service`: the built-in service of `role` gives these guarantees, for the methods that were called.
   * - `calls-survive`: a call that a program has made reaches its service, even if this fault then strikes the caller.
   * - `durable-sends`: this fault has no budget, so a message that a handler has sent survives the crash of its node.
   * - `durable-senders`: the same holds for the nodes of these roles, which declare `durableSends`.
   * - `network`: messages are never `lost`, `duplicated` or `reordered`, as listed. If a crash may lose the messages of its
   *   node, they are only never `lost in transit`.
   * - `late-duplicates`: all the same, on links with this `order` a duplicate may arrive after later messages.
   * - `recovery`: `finally` waits for the events of these budgets, such as `restart`, and does not judge a run that still needs one.
   * - `whole-lists`: clients keep the order of the lists in these fields, and reuse no key or id.
   * - `waiting`, `conditional-waiting`: a process that waits forever at one of these steps is no deadlock, always or in the states that
   *   its `mayWait` accepts.
   * - `constraint`: no state lies outside the machine's constraint.
   * - `normal-form`: these functions have other results when they are called directly, and that affects no property.
   * - `world-limits`: the real system stays within these limits, so no generated world or raised bound exceeds them.
   * - `no-worlds`: it has only the named configurations, and their bounds.
   * - `conflict`: it has no configuration that the protocol's `conflict` rejects.
   * - `accepted`: the properties with these titles may be violated.
   * - `waived`: the lemmas with these titles are not checked.
   * - `expected-failures`: these operations and routes of real code need never succeed.
   * - `disabled-checks`: these built-in checks of a simulation are turned off.
   */
  readonly kind:
    | 'weak-fairness'
    | 'strong-fairness'
    | 'forced-outcome'
    | 'redelivery'
    | 'view'
    | 'horizon'
    | 'raised-horizon'
    | 'clock'
    | 'max-delay'
    | 'expiry'
    | 'no-timeouts'
    | 'free-timers'
    | 'counted-timers'
    | 'probe-timeouts'
    | 'reliable-roles'
    | 'service'
    | 'calls-survive'
    | 'durable-sends'
    | 'durable-senders'
    | 'network'
    | 'late-duplicates'
    | 'recovery'
    | 'whole-lists'
    | 'waiting'
    | 'conditional-waiting'
    | 'constraint'
    | 'normal-form'
    | 'world-limits'
    | 'no-worlds'
    | 'conflict'
    | 'accepted'
    | 'waived'
    | 'expected-failures'
    | 'disabled-checks'
  readonly of: readonly string[]
  /** The name of the property, if it concerns only one. */
  readonly property?: string
  /** Present if the kind is `service`. */
  readonly role?: string
}

/** The kinds that come from an option with which an author can silence a violation. A waiver has a skipped test of its own. */
const NARROWING_KINDS: readonly Assumption['kind'][] = [
  'world-limits',
  'no-worlds',
  'whole-lists',
  'max-delay',
  'durable-senders',
  'waiting',
  'conditional-waiting',
  'accepted',
  'expected-failures',
  'disabled-checks',
]

/** Whether even a report without a full list of assumptions must name this one. */
export const narrowsCheck = ({ kind }: Assumption): boolean => NARROWING_KINDS.includes(kind)

/** Returns one assumption about the items that are not `false`, or none if there is no such item. */
export const assume = (kind: Assumption['kind'], ...of: readonly (string | false)[]): Assumption[] =>
  of.some((each) => each !== false) ? [{ kind, of: [...new Set(of.filter((each) => each !== false))] }] : []
