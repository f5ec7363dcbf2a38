/** What the passing of time does to the keyspace: keys expire, and the pending entries of streams become idle. */
import type { ServerAction } from '../driver.js'
import { type DeadlineOrder, type Expiry, expiryId } from './deadline-order.js'
import type { KeyEntry } from './keyspace.js'
import { describeKey, describeWord } from './text.js'

/** Longer than any idle time that a program asks for. */
const LONG_IDLE_MS = 10 * 365 * 24 * 3_600_000

/** Without a clock, the pending entries of one consumer may become idle at any step. */
export type Idling = { readonly id: string; readonly label: string; readonly commands: readonly (readonly string[])[] }

export type Aging = {
  readonly expiries: readonly Expiry[]
  readonly idlings: readonly Idling[]
  /** The known order of the deadlines. Empty with a clock, which orders them by time. */
  readonly order: DeadlineOrder
  /** With a clock, the time to which an expiry or a delayed request has moved the server within its tick, or else 0. */
  readonly reachedMs: number
}

function idlingsOf({ database, key, value, pending }: KeyEntry): Idling[] {
  if (pending.length === 0) return []
  // A claim would drop an entry that is deleted from the stream.
  const present = new Set(value.items!.map(({ items }) => items![0]!.text))
  const recent = pending.filter(({ entry, idleMs }) => idleMs < LONG_IDLE_MS && present.has(entry))
  const owners = new Map(recent.map((each) => [JSON.stringify([database, key, each.group, each.consumer]), each]))
  return [...owners].map(([id, { group, consumer }]) => {
    const entries = recent.flatMap((each) => (each.group === group && each.consumer === consumer ? each.entry : []))
    const [consumerName, groupName] = [consumer, group].map((word) => describeWord(word, Infinity))
    return {
      id: `idle ${id}`,
      label: `the pending entries of ${consumerName} in the group ${groupName} of ${describeKey(database, key)} become idle`,
      commands: [
        ['SELECT', database],
        // JUSTID keeps the count of deliveries.
        ['XCLAIM', key, group, consumer, '0', ...entries, 'IDLE', String(LONG_IDLE_MS), 'JUSTID'],
      ],
    }
  })
}

export function agingOf(entries: readonly KeyEntry[]): Pick<Aging, 'expiries' | 'idlings'> {
  const expiries = entries.flatMap(({ database, key, expiresAtMs: atMs }) =>
    atMs === undefined ? [] : { id: expiryId(database, key), database, key, atMs },
  )
  return { expiries: expiries.sort((a, b) => a.atMs - b.atMs), idlings: entries.flatMap(idlingsOf) }
}

/** @param isNotified whether subscribers may be told of an expiry */
export function agingActions(
  { expiries, idlings }: Aging,
  isNotified: boolean,
  isWatched: (expiry: Expiry) => boolean,
): ServerAction[] {
  return [
    ...expiries.map((expiry) => ({
      id: expiry.id,
      label: `the key ${describeKey(expiry.database, expiry.key)} expires`,
      dueMs: expiry.atMs,
      isImplied: !isNotified,
      movesClock: true,
      changesData: isWatched(expiry),
    })),
    // With a clock, the server measures idle times itself.
    ...idlings.map(({ id, label }) => ({ id, label, dueMs: LONG_IDLE_MS, isImplied: true })),
  ]
}
