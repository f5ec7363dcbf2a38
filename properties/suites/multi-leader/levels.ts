/**
 * Expected consistency levels of multi-leader replication with last-write-wins. They depend on whether clients stay
 * with one leader, clocks go backwards, and changes overtake their dependencies. Source: Kleppmann, "Designing
 * Data-Intensive Applications" (2017), chapter 5, "Multi-Leader Replication".
 */
import type { ViewOf } from '../../../kernel/index.js'
import { permanentCrashes } from '../../../models/index.js'
import type { multiLeader } from '../../../models/multi-leader/index.js'
import { consistencyLattice } from '../../oracles/lattices/index.js'
import { canReadWritten, onSomeKey, untestedBy } from '../../oracles/workload.js'

type View = ViewOf<typeof multiLeader>
export type MultiLeaderConfig = View['config']
type Request = MultiLeaderConfig['clients'][number][number]

export const isWrite = ({ f }: Request): boolean => f !== 'read'
const keyOf = ({ f, ...request }: Request): string =>
  f === 'add' ? 'cart' : ((request as { key?: string }).key ?? 'cart')
/** The writes of each client, grouped by key. */
export const clientWritesByKey = ({ clients }: MultiLeaderConfig): Request[][][] =>
  [...new Set(clients.flat().map(keyOf))].map((key) =>
    clients
      .map((requests) => requests.filter((request) => isWrite(request) && keyOf(request) === key))
      .filter((requests) => requests.length > 0),
  )
/** Whether these writes go to more than one leader. */
export const spansLeaders = (writers: readonly (readonly { readonly at: string }[])[]): boolean =>
  new Set(writers.flat().map(({ at }) => at)).size > 1

export const clockGoesBack = ({ clock, faults }: MultiLeaderConfig): boolean =>
  (faults.clock ?? 0) > 0 && clock.jumps.some((jump) => jump < 0)

const leadersOf = (requests: readonly Request[]): Set<string> => new Set(requests.map(({ at }) => at))
export const isSticky = ({ clients }: MultiLeaderConfig): boolean =>
  clients.every((requests) => leadersOf(requests).size < 2)
export const usesOneLeader = ({ clients }: MultiLeaderConfig): boolean => leadersOf(clients.flat()).size === 1
/** Ties are broken by comparing names as text, so `leader9` wins against `leader10`. */
const tieWinner = ({ leaders }: MultiLeaderConfig): string =>
  Array.from({ length: leaders }, (_, i) => `leader${i + 1}`).reduce((a, b) => (a > b ? a : b))
/** The writes that may tie with a value of another leader which their client has read. */
const writesAfterReads = ({ clients }: MultiLeaderConfig): Request[] =>
  leadersOf(clients.flat().filter(isWrite)).size < 2
    ? []
    : clients.flatMap((requests) => requests.filter((each, i) => isWrite(each) && !requests.slice(0, i).every(isWrite)))
/** Whether all of them go to the leader that wins ties between equal clocks. */
export const winsTies = (config: MultiLeaderConfig): boolean =>
  writesAfterReads(config).every(({ at }) => at === tieWinner(config))
/**
 * Whether that is so only because of the leaders' names. What follows from it is no promise, since a variant may break ties
 * another way. It may be violated instead, so that a variant's violation is compared with the base and its mirror images.
 */
export const winsTiesByName = (config: MultiLeaderConfig): boolean =>
  winsTies(config) && writesAfterReads(config).length > 0
export const LOSES_TIE = 'if ties are broken another way, a write can lose to a value that its client had read'
/** A change may overtake one that its writer had read, or written elsewhere. */
const mayOvertake = ({ leaders, topology, dependencies }: MultiLeaderConfig): boolean =>
  leaders > 2 && topology === 'all-to-all' && !dependencies

/** Whether a client reads two keys. Two such clients may observe the writes in different orders. */
const seesTwoKeys = (requests: readonly Request[]): boolean =>
  new Set(requests.filter(({ f }) => f === 'read').map(keyOf)).size > 1

/** Whether two clients of different leaders each begin with a write, and then read the other's key. Both may read nil. */
function readEachOthersKeys({ clients }: MultiLeaderConfig): boolean {
  const starts = clients.flatMap(([write, read]) =>
    write?.f === 'write' && read?.f === 'read' && write.key !== keyOf(read) ? { write, read } : [],
  )
  return starts.some((a) =>
    starts.some((b) => a.write.at !== b.write.at && a.write.key === keyOf(b.read) && b.write.key === keyOf(a.read)),
  )
}

const STALE_LOCAL_READ =
  'a client reads from its local leader, which has not yet received a write that another leader acknowledged'

export const multiLeaderLevels = consistencyLattice<View>(
  (config) => {
    const { clients, conflicts, faults } = config
    if (conflicts !== 'last-write-wins' || permanentCrashes(faults) > 0 || !canReadWritten(clients)) return undefined
    if (clients.flat().some(({ f }) => f === 'add')) return undefined
    const untested = untestedBy(clients)
    if (!isSticky(config)) return null
    const keys = clientWritesByKey(config)
    if (clockGoesBack(config))
      return {
        strongest: [
          'read-your-writes',
          'monotonic-reads',
          // A write that loses to its predecessor is never seen, but its client's next write to another key is.
          ...(keys.length > 1 ? [] : (['monotonic-writes'] as const)),
          ...(mayOvertake(config) ? [] : (['writes-follow-reads'] as const)),
        ],
        untested,
        broken: onSomeKey(clients, (each) => each.some((mine) => /[rw].*w.*r/.test(mine))) ? ['causal'] : [],
        rare: mayOvertake(config) ? ['writes-follow-reads'] : [],
        rareBecause: 'a change can overtake one that its writer had read, on a different link',
        because: 'a write gets an older timestamp than a value that its client had already read or written',
      }
    if (usesOneLeader(config)) return { strongest: ['linearizable'], untested }
    if (keys.length > 1 && mayOvertake(config))
      return {
        strongest: ['monotonic-reads'],
        untested,
        broken: untested.includes('writes-follow-reads') ? ['linearizable'] : ['writes-follow-reads'],
        because:
          'an answer overtakes its question on a different link, so a reader sees the answer without the question',
      }
    // A write that loses a tie is like one with an older timestamp, so these are the levels that a clock can break above.
    const restingOnTies = winsTiesByName(config) && {
      rare: [
        'causal',
        ...(readEachOthersKeys(config) ? [] : (['sequential'] as const)),
        ...(keys.length > 1 ? (['monotonic-writes'] as const) : []),
        ...(mayOvertake(config) ? (['writes-follow-reads'] as const) : []),
      ] as const,
      rareBecause: LOSES_TIE,
    }
    if (readEachOthersKeys(config))
      return {
        strongest: winsTies(config) && config.dependencies ? ['causal'] : ['monotonic-reads'],
        ...(config.dependencies && restingOnTies),
        untested,
        broken: ['sequential'],
        because: STALE_LOCAL_READ,
      }
    const isInOneOrder =
      keys.length === 1 ||
      (clients.filter(seesTwoKeys).length < 2 &&
        clients.every((requests) => !/w.*r/.test(requests.map(({ f }) => f[0]).join(''))))
    return {
      strongest: winsTies(config) && isInOneOrder ? ['sequential'] : ['monotonic-reads'],
      ...(isInOneOrder && restingOnTies),
      untested,
      broken: ['linearizable'],
      because: STALE_LOCAL_READ,
    }
  },
  {
    remedies: [{ dependencies: true }],
    limitation: 'each leader answers without waiting for the others, and orders writes by its own clock',
  },
)
