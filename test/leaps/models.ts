/** A lease server, properties that read the time, and one run in two forms: with a leap, and with the same ticks one by one. */
import { Record } from 'immutable'
import { type Run, replayExactly, type ScheduledEvent, System, type ViewOf, vocabulary } from '../../kernel/index.js'
import { anyValue, variables } from '../../kernel/machine/index.js'
import { type AnyProperty, always, everyStep, refines, sometimes } from '../../properties/kinds/index.js'

export const TTL = 20
/** The tick in the middle of the first lease. */
export const HALF_TIME = TTL / 2

interface LeaseOptions {
  readonly ttl?: number
  /** The ticks by which a lease is granted again too early. */
  readonly earlyBy?: number
  /** Makes the handler throw instead of granting a second lease. */
  readonly throws?: boolean
}

const Server = Record({ until: 0 })

/** Two clients each ask once for the lease. */
export function leaseServer({ ttl = TTL, earlyBy = 0, throws = false }: LeaseOptions = {}) {
  const { role, next, complete, fail, protocol } = vocabulary<{ role: 'server'; operation: { f: 'acquire' } }>()
  const server = role({
    init: () => Server(),
    invoke: {
      acquire(state, { id }, { now }) {
        if (now < state.until - earlyBy) return next(state, fail(id))
        if (throws && state.until > 0) throw new Error('no second lease')
        return next(state.set('until', now + ttl), complete(id))
      },
    },
  })
  return protocol({
    name: 'lease',
    roles: { server },
    cluster: () => ({ server: 1 }),
    configs: { only: {} },
    workload: () => [[{ f: 'acquire' }], [{ f: 'acquire' }]],
    clock: { horizon: 2 },
    observers: { steps: { init: () => 0, observe: (steps) => steps + 1 } },
  })
}
export type LeaseView = ViewOf<ReturnType<typeof leaseServer>>

const untilOf = ({ nodes }: LeaseView): number => nodes.server[0]!.until

/** The specification has the usual action `Tick`. `stallsBefore` disables it that many ticks before a lease ends. */
export function refinesTickingLease(ttl = TTL, stallsBefore = Number.NaN) {
  const { machine } = variables(() => ({ now: anyValue<number>(), until: anyValue<number>() }))
  const specification = machine({
    name: 'ticking-lease',
    configs: { only: {} },
    init: () => ({ now: 0, until: 0 }),
    actions: () => ({
      Tick: ({ now, until }) => now + 1 !== until - stallsBefore && { now: now + 1 },
      Grant: ({ now, until }) => now >= until && { until: now + ttl },
    }),
  })
  return refines(specification, (view: LeaseView) => ({ now: view.time, until: untilOf(view) }))
}

const isHalfTime = (view: LeaseView): boolean => view.time === untilOf(view) - HALF_TIME

export interface TimedProperty {
  readonly title: string
  readonly property: AnyProperty
  /** The time at which the run below violates the property, or reaches it. Absent if it does not. */
  readonly decidedAt?: number
}

export const TIMED_PROPERTIES = [
  {
    title: 'a step rule that allows only single ticks',
    property: everyStep<LeaseView>('single ticks', (before, after) => after.time - before.time <= 1),
  },
  {
    title: 'a step rule that forbids the tick in the middle',
    property: everyStep<LeaseView>('skips half time', (before, after) => isHalfTime(before) || !isHalfTime(after)),
    decidedAt: HALF_TIME,
  },
  { title: 'a refinement that ticks', property: refinesTickingLease() },
  {
    title: 'a refinement that stalls in the middle',
    property: refinesTickingLease(TTL, HALF_TIME),
    decidedAt: HALF_TIME,
  },
  {
    title: 'an invariant that is false only in the middle',
    property: always<LeaseView>('never half time', (view) => !isHalfTime(view)),
    decidedAt: HALF_TIME,
  },
  {
    title: 'an invariant that is false after the leap',
    property: always<LeaseView>('one lease', (view) => untilOf(view) < 2 * TTL),
    decidedAt: TTL,
  },
  {
    title: 'a sometimes that is true only in the middle',
    property: sometimes<LeaseView>('half time', isHalfTime),
    decidedAt: HALF_TIME,
  },
] as unknown as readonly TimedProperty[]

export const acquire = (client: number): ScheduledEvent => ({
  type: 'invoke',
  client: `client${client}`,
  node: 'server',
  operation: { f: 'acquire' },
})

/** The first client gets the lease, it runs out, and the second client gets it. */
export const LEAPING: readonly ScheduledEvent[] = [acquire(1), { type: 'tick', by: TTL }, acquire(2)]
export const TICKING: readonly ScheduledEvent[] = [acquire(1), ...Array(TTL).fill({ type: 'tick' }), acquire(2)]

/** Throws unless every step can be taken. The clock goes as far as the run needs. */
export function runOf(schedule: readonly ScheduledEvent[], model = leaseServer(), lastTick = TTL): Run {
  const { run, stuckAt } = replayExactly(new System(model as never, { lastTick }), schedule)
  if (stuckAt !== undefined) throw new Error(`step ${stuckAt + 1} is not enabled`)
  return run
}
