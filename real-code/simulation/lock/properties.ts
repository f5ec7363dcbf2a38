/** The properties of a lock. They read only what its processes are told, so they fit any way of storing it. */
import { guardState, makeWarning } from '../../../kernel/guards/index.js'
import type { AnyView, NodeId } from '../../../kernel/index.js'
import { always, type Property, sometimes } from '../../../properties/kinds/index.js'
import { Facts, observeLock } from './facts.js'
import { type LockProbe, lookAhead, showOf } from './look-ahead.js'
import { PauseRules } from './pause.js'
import { type LockConfig, type LockSettings, type LockShow, ticksPastLease } from './types.js'

const note = (message: string): void =>
  guardState.scope?.diagnostics.warn(makeWarning('real-server', message, { file: '', line: 0, column: 0 }))

function noteGaps({ limit, leaseMs, renews, hasToken }: LockSettings): void {
  const gaps = [
    ...(hasToken ? [] : ['fencing tokens (needs token)']),
    ...(leaseMs === undefined ? ['expiry (needs leaseMs)'] : []),
    ...(renews ? [] : ['renewal (needs renews)']),
    'extending the lease by a call of your own, such as extend',
    `more than ${limit + (leaseMs === undefined ? 1 : 2)} processes, or concurrent calls in one`,
    ...(leaseMs === undefined ? [] : ['most runs that take more than two leases']),
    'servers that fail',
    'clocks that drift',
  ]
  note(`not checked: ${gaps.join('; ')}`)
}

export const lockObserverOf = (settings: LockSettings) => ({
  init(): Facts {
    noteGaps(settings)
    return Facts()
  },
  observe: observeLock,
})

type Process = LockShow & { readonly id: NodeId }

const processesOf = (view: AnyView): Process[] => view.ids.app!.map((id) => ({ id, ...showOf(view.stateOf(id)) }))
const holds = ({ status }: LockShow): boolean => status === 'holds'
const isWaiting = ({ status }: LockShow): boolean => status === 'acquiring' || status === 'releasing'
const namesOf = (processes: readonly Process[]): string => processes.map(({ id }) => id).join(' and ')

/** An invariant that `findFlaw` finds nothing. The flaw is also the explanation. */
const never = (name: string, findFlaw: (view: AnyView) => string | undefined, options = {}): Property<AnyView> =>
  always<AnyView>(name, (view) => findFlaw(view) === undefined, { ...options, explain: (view) => findFlaw(view)! })

class LockRules {
  constructor(private readonly settings: LockSettings) {}

  /** The holders that may rely on the lock: all, unless they can be late, and then those whose first lease cannot have ended. */
  entitled(view: AnyView): Process[] {
    const { time, tickMs } = view.config as LockConfig
    const isInLease = ({ askedAtMs }: LockShow) =>
      (view.time + 1 - Math.floor(askedAtMs! / tickMs)) * tickMs <= this.settings.leaseMs!
    return processesOf(view).filter((each) => holds(each) && (time !== 'late' || isInLease(each)))
  }

  excess(view: AnyView): string | undefined {
    const { limit } = this.settings
    const holders = this.entitled(view)
    if (holders.length > limit) return `${namesOf(holders)} hold the lock at once.`
    const { renewalTicks } = view.config as LockConfig
    if (renewalTicks !== undefined)
      return holders.length === 0 ? undefined : this.lapse(view, holders[0]!.id, renewalTicks)
    // A release or a late request can free the lock after all have contended. Without releases, a contender is still to come.
    if (holders.length < limit || (view.config as LockConfig).releases === 0) return undefined
    const isShared = (probe: LockProbe) => probe.admitsNewcomer() && holders.every(({ id }) => holds(probe.showOf(id)))
    if (!lookAhead(view, isShared)) return undefined
    return `${namesOf(holders)} ${limit === 1 ? 'holds' : 'hold'} the lock, but a new process acquires it too${view.time > 0 ? '. Either a late request has freed the lock, or leaseMs is longer than the real lease.' : '.'}`
  }

  private lapse(view: AnyView, holder: string, ticks: number): string | undefined {
    const isExceeded = lookAhead(view, (probe) => {
      probe.pass(ticks)
      const newcomers = Array.from({ length: this.settings.limit })
      return newcomers.every(() => probe.admitsNewcomer()) && holds(probe.showOf(holder))
    })
    if (!isExceeded) return undefined
    return `If ${holder} keeps the lock from here, without any fault, its lease runs out unnoticed and others take its place.`
  }

  misorderedToken(view: AnyView): string | undefined {
    const { floors } = view.observers.lock as Facts
    const owners = processesOf(view).filter(({ token }) => token !== undefined)
    for (const second of owners) {
      for (const first of owners) {
        if (first === second || BigInt(first.token!) < BigInt(second.token!)) continue
        const tokens = `${first.id} has the token ${first.token}, and ${second.id} has ${second.token}`
        if (first.token === second.token) return `${tokens} too.`
        if (this.settings.limit === 1 && this.entitled(view).some(({ id }) => id === second.id))
          return `${tokens}, although ${second.id} holds the lock within its lease.`
      }
      const floor = floors.get(second.id)
      if (floor !== undefined && BigInt(second.token!) <= BigInt(floor))
        return `${second.id} has the token ${second.token}, although ${floor} was given out before it began to acquire.`
    }
    return undefined
  }

  /** A crash or a broken connection may leave open what the server has done, and then a lease may have to run out. */
  leak(view: AnyView): string | undefined {
    const { limit, leaseMs } = this.settings
    const { disconnected, failed, crashed, hasStrayRequest } = view.observers.lock as Facts
    const present = processesOf(view)
    const [{ id, status }] = present as [Process]
    // Releasing ahead finds the harm of a lost reply several steps sooner, which brings it within a default search.
    const releases = present.length === 1 && status === 'holds' && disconnected.has(id)
    const processes: Process[] = releases ? [{ id, status: 'released' }] : present
    if (processes.some((each) => holds(each) || isWaiting(each))) return undefined
    // A later release of the only slot shows that the failed call has not kept it.
    const isInDoubt =
      hasStrayRequest ||
      processes.some(({ id, status }) => crashed.has(id) || (failed.has(id) && (limit > 1 || status !== 'released')))
    const ticks = isInDoubt && leaseMs !== undefined ? ticksPastLease(this.settings, view) : 0
    const describe = (who: string, { status, error }: LockShow): string | undefined => {
      if (status === 'holds') return undefined
      const past = processes.flatMap((each) =>
        !crashed.has(each.id) ? (each.status ? `${each.id}: ${each.status}` : []) : `${each.id}: crashed`,
      )
      const when = ticks > 0 ? ', even after the lease' : isInDoubt ? '. If the lock expires, set leaseMs' : ''
      return `${releases ? `If ${id} releases here, nobody` : 'Nobody'} holds the lock${past.length > 0 ? ` (${past.join(', ')})` : ''}, but ${who} ${status === 'refused' ? 'is refused' : 'waits in vain'}${error ? ` (${error})` : ''}${when}.`
    }
    const ofNewcomers = lookAhead(view, (probe) => {
      if (releases && probe.release(id).status !== 'released') return undefined
      probe.pass(ticks)
      let flaw: string | undefined
      for (let count = 1; count <= limit; count++)
        flaw ??= describe(limit === 1 ? 'a new process' : `new process number ${count} of ${limit}`, probe.acquire())
      return flaw
    })
    // A client need not survive a fault, and the processes are alike.
    if (ofNewcomers !== undefined || status === undefined || disconnected.size + crashed.size > 0) return ofNewcomers
    return lookAhead(view, (probe) => {
      probe.pass(0)
      return describe(`another attempt of ${id}`, probe.acquire(id))
    })
  }

  /** A process may wait for as long as another holds the lock. */
  hang(view: AnyView): string | undefined {
    const waiting = processesOf(view).filter(isWaiting)
    const isDone = (shows: readonly LockShow[]) =>
      !shows.some(({ status }) => status === 'releasing') && (shows.some(holds) || !shows.some(isWaiting))
    if (isDone(processesOf(view)) || lookAhead(view, (probe) => probe.waitFor(isDone)) !== false) return undefined
    const calls = waiting.map(({ id, status }) => `${status === 'acquiring' ? 'acquire' : 'release'} at ${id}`)
    return `No reply is due, but ${calls.join(' and ')} ${calls.length > 1 ? 'stay' : 'stays'} pending, however many timers fire.`
  }
}

const OUTLIVED =
  'known limit: a holder that is paused, or whose reply is late, outlives its lease, and another process then holds the lock too. ' +
  'No lease prevents that, so let the resource check a fencing token'

export function lockProperties(settings: LockSettings): Property<AnyView>[] {
  const { limit, leaseMs, renews, hasToken } = settings
  const rules = new LockRules(settings)
  const pauses = new PauseRules(settings)
  const where = (matches: (config: LockConfig) => boolean) => ({
    only: (config: unknown): boolean => matches(config as LockConfig),
  })
  const when = (time: LockConfig['time']) => where((config) => config.time === time)
  const orAfterPause = (rule: 'excess' | 'misorderedToken' | 'leak') => (view: AnyView) =>
    rules[rule](view) ?? ((view.config as LockConfig).time === 'paused' ? pauses[rule](view) : undefined)
  const isRenewed = (view: AnyView): boolean =>
    processesOf(view).some(
      (each) => holds(each) && view.time * (view.config as LockConfig).tickMs > each.askedAtMs! + leaseMs!,
    )
  // Reaching it also shows that leases do end, and that the other properties were tested across an expiry.
  const isOutlived = (view: AnyView): boolean => {
    if (!pauses.isOutlived(view)) return false
    note(OUTLIVED)
    return true
  }
  const holders = limit === 1 ? 'one process holds' : `${limit} processes hold`
  const properties: (Property<AnyView> | false)[] = [
    never(`at most ${holders} the lock`, orAfterPause('excess')),
    hasToken && never('tokens follow the order of acquisition', orAfterPause('misorderedToken')),
    never(
      'a lock that nobody holds is free',
      orAfterPause('leak'),
      where(({ releases, time, renewalTicks }) => releases > 0 && time !== 'late' && renewalTicks === undefined),
    ),
    never(
      "a late process leaves its successor's lock alone",
      (view) => ((view.config as LockConfig).time === 'paused' ? pauses.disturbance(view) : pauses.resentRelease(view)),
      where(({ time, isAlone = false, brokenConnections }) => time === 'paused' || (isAlone && brokenConnections > 0)),
    ),
    renews && never('a late holder learns that the lock is lost', (view) => pauses.unnoticedLoss(view), when('paused')),
    never('acquire and release end', (view) => rules.hang(view), when('still')),
    sometimes<AnyView>('the lock is acquired', (view) => processesOf(view).some(holds)),
    sometimes<AnyView>(
      'the lock is released',
      (view) => processesOf(view).some(({ status }) => status === 'released'),
      where(({ releases, isAlone = false }) => releases > 1 && !isAlone),
    ),
    leaseMs !== undefined &&
      sometimes<AnyView>('known limit: a late holder outlives its lease', isOutlived, when('paused')),
    renews && sometimes<AnyView>('a holder renews its lease', isRenewed, when('punctual')),
  ]
  return properties.filter((property) => property !== false)
}
