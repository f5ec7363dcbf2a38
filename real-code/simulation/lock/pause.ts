/**
 * Judges what follows if the only process stalls in a state, with its requests in flight, until its lease has ended and
 * successors hold the lock. Random runs seldom stall a process between just the right two commands, so every state is tried.
 * A tick is half a lease, and the process resumes one tick after the successors, which is within their lease.
 */
import type { AnyView } from '../../../kernel/index.js'
import type { CrashNotice } from '../servers/server-transition.js'
import type { Facts } from './facts.js'
import { type LockProbe, lookPastMessages, showOf } from './look-ahead.js'
import { type LockSettings, ticksPastLease } from './types.js'

const PAUSED = 'app'
/** Within the first lease. A tick later that has ended, and the leases that begin here have not. */
const LATER_HOLDERS_TICK = 1.5
/** Servers see only the start of a tick, so a whole further tick could end a lease that was renewed in time. */
const TICKS_JUST_PAST_LEASE = 2.25
const COMMANDS_MAX = 4

/** The trace ends where the look-ahead begins, so only this sentence shows what the late process does. */
function withCommands(text: string, probe: LockProbe): string {
  const all = probe.commandsOf(PAUSED).map(({ text, outcome }) => (outcome ? `${text} → ${outcome}` : text))
  const distinct = [...new Set(all)]
  if (distinct.length === 0) return text
  const shown = distinct.length > COMMANDS_MAX ? ['…', ...distinct.slice(-COMMANDS_MAX)] : distinct
  return `${text} The late ${distinct.length === 1 ? 'command' : 'commands'} of ${PAUSED}: ${shown.join('; ')}.`
}

export class PauseRules {
  constructor(private readonly settings: LockSettings) {}

  /** Whether a holder can be succeeded. If none can, the other rules have judged nothing. */
  isOutlived(view: AnyView): boolean {
    return this.holds(view) && this.afterPause(view, () => true) === true
  }

  /**
   * A process that stalls may keep others out with an open transaction, but one that crashes may not. Another tries to acquire
   * the lock in each tick meanwhile, which must not keep the lease alive.
   */
  leak(view: AnyView): string | undefined {
    const message: CrashNotice = { type: 'disconnect', $life: 0 }
    const notices = view.ids.server!.map((to) => ({ from: PAUSED, to, message }))
    const isFreed = (isPolled: boolean) =>
      this.afterLease(view, (probe) => {
        const end = probe.advance
        probe.advance = 0
        probe.deliverAll(notices)
        const poller = probe.startNewcomer()
        for (probe.advance = isPolled ? 1 : end; probe.advance < end; probe.advance++)
          if (probe.admitsNewcomer(poller)) probe.release(poller)
        // An attempt that began before the lease ended may give up just then.
        if (probe.showOf(poller).status === 'acquiring' && probe.acquire(poller).status === 'holds')
          probe.release(poller)
        return this.admitSuccessors(probe, poller) !== undefined
      })
    if (isFreed(true) !== false) return undefined
    const cause = isFreed(false) ? ': each attempt of theirs prolongs it' : ''
    return `If ${PAUSED} crashes here, and any requests in flight are lost, others cannot acquire the lock, even after the lease${cause}.`
  }

  excess(view: AnyView): string | undefined {
    if (!this.holds(view)) return undefined
    return this.staggeredExcess(view) ?? this.reacquisition(view) ?? this.lapseAfterLoss(view)
  }

  /** A client that remembers its holding must not answer a later `acquire` from that memory. */
  private reacquisition(view: AnyView): string | undefined {
    const { inFlight } = view
    for (const releases of [true, false]) {
      const admits = (id?: string) =>
        this.afterPause(view, (probe) => {
          this.resume(probe, inFlight)
          if (releases) probe.release(PAUSED)
          return !['holds', 'releasing'].includes(probe.showOf(PAUSED).status!) && probe.admitsNewcomer(id)
        })
      // If anyone is admitted, the process has freed its successor's lock, which another property reports.
      if (admits(PAUSED) && !admits())
        return this.story(`It resumes, ${releases ? 'releases' : 'calls lost'}, and acquires the lock again at once.`)
    }
    return undefined
  }

  private lapseAfterLoss(view: AnyView): string | undefined {
    if (!this.settings.renews) return undefined
    const { inFlight } = view
    const isShared = this.afterPause(view, (probe, successors) => {
      this.resume(probe, inFlight)
      for (const id of [PAUSED, ...successors]) probe.release(id)
      if (probe.acquire(PAUSED).status !== 'holds') return false
      probe.pass(probe.advance + TICKS_JUST_PAST_LEASE)
      return successors.every(() => probe.admitsNewcomer()) && probe.showOf(PAUSED).status === 'holds'
    })
    if (!isShared) return undefined
    return this.story('All release, and it acquires the lock again, but that lease runs out unnoticed.')
  }

  /** The holders of a semaphore need not begin together, so the end of one lease must free only one slot. */
  private staggeredExcess(view: AnyView): string | undefined {
    const { limit } = this.settings
    if (limit === 1) return undefined
    const isExceeded = this.afterLease(view, (probe) => {
      probe.advance = LATER_HOLDERS_TICK
      const later = Array.from({ length: limit - 1 }, () => probe.startNewcomer())
      if (!later.every((id) => probe.admitsNewcomer(id))) return false
      probe.advance++
      return probe.admitsNewcomer() && probe.admitsNewcomer()
    })
    if (!isExceeded) return undefined
    return `${PAUSED} stalls here, and others take the remaining slots late in its lease. Once that ends, two more acquire the lock, so ${limit + 1} hold it within their leases.`
  }

  disturbance(view: AnyView): string | undefined {
    const { inFlight } = view
    const freed = this.afterPause(view, (probe) => {
      this.resume(probe, inFlight)
      const { status } = probe.showOf(PAUSED)
      const releases = status === 'holds' || status === 'lost'
      if (releases) probe.release(PAUSED)
      const ending = `Once it resumes${releases ? ' and releases' : ''}, a further process acquires the lock too.`
      return probe.admitsNewcomer() && withCommands(this.story(ending), probe)
    })
    if (freed) return freed
    // The comparison keeps a lease that is a little longer than `leaseMs` from counting as extended.
    const endsOnTime = (resumes: boolean) =>
      this.afterPause(view, (probe) => {
        if (resumes) this.resume(probe, inFlight)
        probe.advance++
        return probe.admitsNewcomer()
      })
    if (!this.holds(view) || endsOnTime(true) !== false || !endsOnTime(false)) return undefined
    return this.afterPause(view, (probe) => {
      this.resume(probe, inFlight)
      return withCommands(
        this.story('Once it resumes, it extends or retakes the lock, which then outlasts the new lease.'),
        probe,
      )
    })
  }

  /** After a broken connection, a release can run twice. Successors need no expiry to get the lock in between. */
  resentRelease(view: AnyView): string | undefined {
    const { inFlight } = view
    const { status } = showOf(view.stateOf(PAUSED))
    const mayRunAgain = status === 'releasing' || (status === 'released' && inFlight.length > 0)
    if (!mayRunAgain || !(view.observers.lock as Facts).disconnected.has(PAUSED)) return undefined
    return lookPastMessages(view, (probe) => {
      const successors = Array.from({ length: this.settings.limit }, () => probe.startNewcomer())
      if (!successors.every((id) => probe.admitsNewcomer(id))) return undefined
      this.resume(probe, inFlight)
      if (!probe.admitsNewcomer() || successors.some((id) => probe.showOf(id).status !== 'holds')) return undefined
      const story = `The release of ${PAUSED} has run, and ${this.succession()}. Because a connection broke, it runs again, and a further process acquires the lock too.`
      return withCommands(story, probe)
    })
  }

  unnoticedLoss(view: AnyView): string | undefined {
    const { inFlight } = view
    const leaseTicks = ticksPastLease(this.settings, view)
    const isUnaware = (probe: LockProbe): boolean => {
      const holds = () => probe.showOf(PAUSED).status === 'holds'
      this.resume(probe, inFlight)
      probe.runTimers(PAUSED, probe.advance + leaseTicks, holds)
      return holds()
    }
    if (!this.holds(view)) return undefined
    const ending = 'resumes, but a whole lease later it has still not called lost.'
    if (this.afterPause(view, isUnaware)) return this.story(`It ${ending}`)
    const isUnawareOfFreeLock = this.afterPause(view, (probe, successors) => {
      for (const id of successors) probe.release(id)
      return isUnaware(probe)
    })
    return isUnawareOfFreeLock ? this.story(`The lock is released again. Then ${PAUSED} ${ending}`) : undefined
  }

  /** With several holders, a late one may rightly draw its token after another's. */
  misorderedToken(view: AnyView): string | undefined {
    if (this.settings.limit > 1) return undefined
    return this.lateToken(view) ?? this.tokenAfterPartialRelease(view)
  }

  /** With several servers, two holders may get their tokens from different majorities. */
  private tokenAfterPartialRelease(view: AnyView): string | undefined {
    const servers = view.ids.server!
    for (const server of servers.length > 1 ? servers : []) {
      const flaw = this.afterLease(view, (probe) => {
        const [first, second] = [probe.startNewcomer(), probe.startNewcomer()]
        const { token } = probe.acquire(first)
        probe.delayMessages(first, server)
        probe.release(first)
        const next = probe.admitsNewcomer(second) ? probe.showOf(second).token : undefined
        if (token === undefined || next === undefined || BigInt(next) > BigInt(token)) return undefined
        return `That one has the token ${token}, and its release is slow to reach ${server}. The next holder gets ${next}.`
      })
      if (flaw !== undefined) return this.story(flaw)
    }
    return undefined
  }

  private lateToken(view: AnyView): string | undefined {
    const { inFlight } = view
    return this.afterPause(view, (probe, [successor]) => {
      this.resume(probe, inFlight)
      const [late, present] = [probe.showOf(PAUSED).token, probe.showOf(successor!).token!]
      if (late === undefined || BigInt(late) < BigInt(present)) return undefined
      return withCommands(
        this.story(`Once it resumes, it has the token ${late}, and the new holder has ${present}.`),
        probe,
      )
    })
  }

  private holds(view: AnyView): boolean {
    return showOf(view.stateOf(PAUSED)).status === 'holds'
  }

  private succession(): string {
    const { limit } = this.settings
    return `${limit === 1 ? 'another process acquires' : `${limit} other processes acquire`} the lock`
  }

  private story(ending: string): string {
    return `${PAUSED} stalls here, with any requests in flight, until its lease ends and ${this.succession()}. ${ending}`
  }

  private resume(probe: LockProbe, requests: AnyView['inFlight']): void {
    probe.deliverAll(requests)
    probe.runTimers(PAUSED)
  }

  private admitSuccessors(probe: LockProbe, first = probe.startNewcomer()): string[] | undefined {
    const successors = [first, ...Array.from({ length: this.settings.limit - 1 }, () => probe.startNewcomer())]
    return successors.every((id) => probe.acquire(id).status === 'holds') ? successors : undefined
  }

  /** `undefined` if the successors are kept out. */
  private afterPause<T>(view: AnyView, use: (probe: LockProbe, successors: string[]) => T): T | undefined {
    return this.afterLease(view, (probe) => {
      const successors = this.admitSuccessors(probe)
      probe.advance++
      return successors && use(probe, successors)
    })
  }

  /** A state with a reply in flight is left to the next one. */
  private afterLease<T>(view: AnyView, use: (probe: LockProbe) => T): T | undefined {
    if (showOf(view.stateOf(PAUSED)).status === undefined || view.inFlight.some(({ to }) => to === PAUSED))
      return undefined
    const ticks = ticksPastLease(this.settings, view)
    return lookPastMessages(view, (probe) => {
      probe.advance = ticks
      return use(probe)
    })
  }
}
