/** The properties of a lock. They read only what its processes are told, so they fit any way of storing it. */
import { Set as ImmutableSet, is, Record } from 'immutable'
import { guardState, makeWarning } from '../../../kernel/guards/index.js'
import type { AnyView, NodeId } from '../../../kernel/index.js'
import { always, type Property, sometimes } from '../../../properties/index.js'
import { lookAhead, showOf } from './look-ahead.js'
import type { LockConfig, LockShow } from './types.js'

export interface LockSettings {
  readonly limit: number
  readonly leaseMs: number | undefined
  readonly renews: boolean
  readonly hasToken: boolean
}

const Facts = Record({
  /** The processes that have had a broken connection. */
  disconnected: ImmutableSet<string>(),
  crashed: ImmutableSet<string>(),
  /** Pairs `a b`, where `a` had its token before `b` began to acquire. */
  precedes: ImmutableSet<string>(),
  withToken: ImmutableSet<string>(),
})
type Facts = ReturnType<typeof Facts>

interface Observation {
  readonly node: string
  readonly role: string
  readonly event: { readonly type: string; readonly timer?: unknown }
  readonly before: unknown
  readonly after: unknown
}

const note = (message: string): void =>
  guardState.scope?.diagnostics.warn(makeWarning('real-server', message, { file: '', line: 0, column: 0 }))

function noteGaps({ limit, leaseMs, renews, hasToken }: LockSettings): void {
  const gaps = [
    ...(hasToken ? [] : ['fencing tokens (needs token)']),
    ...(leaseMs === undefined ? ['expiry (needs leaseMs)'] : []),
    ...(renews ? [] : ['renewal (needs renews)']),
    `more than ${limit + 1} processes, or a second acquisition by one`,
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
  observe(facts: Facts, { node, role, event, before, after }: Observation): Facts {
    if (role !== 'app') return facts
    const { disconnected, crashed, precedes, withToken } = facts
    const later = facts.merge({
      disconnected: event.timer === 'callFailure' ? disconnected.add(node) : disconnected,
      crashed: event.type === 'crash' ? crashed.add(node) : crashed,
      precedes:
        showOf(after).status === 'acquiring' && showOf(before).status !== 'acquiring'
          ? precedes.union(withToken.map((first) => `${first} ${node}`))
          : precedes,
      withToken: showOf(after).token === undefined ? withToken : withToken.add(node),
    })
    return is(later, facts) ? facts : later
  },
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

  excess(holders: readonly Process[]): string | undefined {
    return holders.length > this.settings.limit ? `${namesOf(holders)} hold the lock at once.` : undefined
  }

  misorderedToken(view: AnyView): string | undefined {
    const { precedes } = view.observers.lock as Facts
    const owners = processesOf(view).filter(({ token }) => token !== undefined)
    for (const first of owners)
      for (const second of owners) {
        if (first === second || BigInt(first.token!) < BigInt(second.token!)) continue
        const tokens = `${first.id} has the token ${first.token}, and ${second.id} has ${second.token}`
        if (precedes.has(`${first.id} ${second.id}`)) return `${tokens}, although it acquired the lock later.`
        if (first.token === second.token) return `${tokens} too.`
        if (this.settings.limit === 1 && this.entitled(view).some(({ id }) => id === second.id))
          return `${tokens}, although ${second.id} holds the lock within its lease.`
      }
    return undefined
  }

  /** A crash, or a failure after a broken connection, leaves open what the server has done, so a lease may have to run out. */
  leak(view: AnyView): string | undefined {
    const { limit, leaseMs } = this.settings
    const processes = processesOf(view)
    if (processes.some((each) => holds(each) || isWaiting(each))) return undefined
    const { disconnected, crashed } = view.observers.lock as Facts
    const isInDoubt = processes.some(
      ({ id, status }) => crashed.has(id) || (disconnected.has(id) && status !== 'released' && status !== undefined),
    )
    const ticks = isInDoubt && leaseMs !== undefined ? Math.ceil(leaseMs / (view.config as LockConfig).tickMs) + 1 : 0
    return lookAhead(view, (probe) => {
      probe.pass(ticks)
      for (let count = 0; count < limit; count++) {
        const { status, error } = probe.admit(`newcomer${count + 1}`)
        if (status === 'holds') continue
        const past = processes.flatMap((each) =>
          !crashed.has(each.id) ? (each.status ? `${each.id}: ${each.status}` : []) : `${each.id}: crashed`,
        )
        const when = ticks > 0 ? ', even after the lease' : isInDoubt ? '. If the lock expires, set leaseMs' : ''
        const who = limit === 1 ? 'a new process' : `new process number ${count + 1} of ${limit}`
        return `Nobody holds the lock${past.length > 0 ? ` (${past.join(', ')})` : ''}, but ${who} ${status === 'refused' ? 'is refused' : 'waits in vain'}${error ? ` (${error})` : ''}${when}.`
      }
      return undefined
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

export function lockProperties(
  settings: LockSettings,
  configs: { readonly [name: string]: LockConfig },
): Property<AnyView>[] {
  const { limit, leaseMs, renews, hasToken } = settings
  const rules = new LockRules(settings)
  const when = (time: LockConfig['time']) => ({
    only: Object.keys(configs).filter((name) => configs[name]!.time === time),
  })
  const isRenewed = (view: AnyView): boolean =>
    processesOf(view).some(
      (each) => holds(each) && view.time * (view.config as LockConfig).tickMs > each.askedAtMs! + leaseMs!,
    )
  // Reaching it also shows that leases do end, and that the other properties were tested across an expiry.
  const isOutlived = (view: AnyView): boolean => {
    if (rules.excess(processesOf(view).filter(holds)) === undefined || rules.excess(rules.entitled(view))) return false
    note(OUTLIVED)
    return true
  }
  const holders = limit === 1 ? 'one process holds' : `${limit} processes hold`
  const properties: (Property<AnyView> | false)[] = [
    never(`at most ${holders} the lock`, (view) => rules.excess(rules.entitled(view))),
    hasToken && never('tokens follow the order of acquisition', (view) => rules.misorderedToken(view)),
    never('a lock that nobody holds is free', (view) => rules.leak(view), {
      only: Object.keys(configs).filter((name) => configs[name]!.releases),
    }),
    never('acquire and release end', (view) => rules.hang(view), when('still')),
    sometimes<AnyView>('the lock is acquired', (view) => processesOf(view).some(holds)),
    sometimes<AnyView>(
      'the lock is released',
      (view) => processesOf(view).some(({ status }) => status === 'released'),
      { only: ['releasing'] },
    ),
    leaseMs !== undefined &&
      sometimes<AnyView>('known limit: a late holder outlives its lease', isOutlived, when('late')),
    renews && sometimes<AnyView>('a holder renews its lease', isRenewed, when('punctual')),
  ]
  return properties.filter((property) => property !== false)
}
