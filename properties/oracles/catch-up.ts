/**
 * The progress that every leader-based log promises: once only elections are left to do, the latest leader has committed its log, and
 * its followers have that log. Elections may happen but need not, so a design cannot rely on a new leader to repair a stall.
 */
import { is, type List } from 'immutable'
import type { Faults, NodeId } from '../../kernel/index.js'
import { mayStayCutOff } from '../../models/index.js'
import { finallyHolds, none } from '../kinds/property.js'
import type { Property } from '../kinds/property-types.js'

export const CATCHES_UP = 'the leader commits its log, and followers catch up'

/** How far a server has come, in terms that are common to the protocols. */
interface Position {
  /** The latest epoch, term or ballot that the server has joined. */
  readonly epoch: number
  /** Whether it accepts writes in that epoch. */
  readonly leads: boolean
  readonly log: List<unknown>
  /** The entries that it knows to be committed. */
  readonly committed: List<unknown>
}

interface ClusterView {
  readonly nodes: { readonly [role: string]: readonly unknown[] }
  readonly ids: { readonly [role: string]: readonly NodeId[] }
  readonly config: object
  isUp(node: NodeId): boolean
}

interface Replication<View extends ClusterView, Role extends string, State = View['nodes'][Role][number]> {
  readonly role: Role
  readonly title?: string
  readonly describe: (state: State, id: NodeId, view: View) => Position
  /** Whether the model can keep the promise under these faults and settings. */
  readonly only: (config: View['config']) => boolean
  /** Where `exhaust` includes it. Symbolic search may only sample that runs can finish, which would cost a large configuration its proof. */
  readonly searchedIn?: (config: View['config']) => boolean
  /** The timers that never stop. Default: `election`. */
  readonly ignoredTimers?: readonly string[]
  /** The servers that form the leader's cluster. Default: all. */
  readonly members?: (leader: State, view: View) => readonly NodeId[]
  /** Whether a running member has no way to join this leader in the model. It then counts as down. */
  readonly isDetached?: (member: State, leader: State, config: View['config']) => boolean
  /** Whether so many running members suffice for a commit. Default: a majority does. */
  readonly canCommit?: (running: number, config: View['config']) => boolean
  /** What must reach the followers. Those that answer reads need the commits as well as the log. Default: the log. */
  readonly followersNeed?: (config: View['config']) => 'nothing' | 'log' | 'commits'
}

/** Whether every message arrives in the end, which a model that never retransmits needs. */
export const deliversEverything = (faults: Faults): boolean =>
  !faults.loss && !(faults.crash && faults.unsent) && !mayStayCutOff(faults)

export function catchesUp<View extends ClusterView, Role extends string = 'server'>(
  replication: Replication<View, Role>,
): Property<View> {
  const { title, only, searchedIn, ignoredTimers = ['election'] } = replication
  const stalls = (view: View): string[] => findStalls(replication, view)
  const applies = (config: object): boolean => only(config as View['config'])
  return finallyHolds<View>(CATCHES_UP, none(stalls), {
    ...(title !== undefined && { title }),
    only: applies,
    ...(searchedIn && { searchedIn: (config: object) => searchedIn(config as View['config']) }),
    // `--faults` can add a fault to a configuration in which the property applies.
    refuted: (config) => (applies(config) ? undefined : null),
    limitation: 'the model never sends a message again, so only a later write or election makes up for a lost one',
    ignoredTimers,
    explain: stalls,
  })
}

/** One sentence for each server that is behind. There is none while the latest epoch has no running leader. */
function findStalls<View extends ClusterView, Role extends string>(
  { role, describe, members, isDetached, canCommit, followersNeed }: Replication<View, Role>,
  view: View,
): string[] {
  const ids = view.ids[role]!
  const running = view.nodes[role]!.flatMap((state, i) =>
    view.isUp(ids[i]!) ? { id: ids[i]!, state, ...describe(state, ids[i]!, view) } : [],
  )
  const latest = Math.max(...running.map(({ epoch }) => epoch))
  const leader = running.find(({ leads, epoch }) => leads && epoch === latest)
  if (leader === undefined) return []

  const cluster = members?.(leader.state, view) ?? ids
  const attached = running.filter(
    ({ id, state }) => cluster.includes(id) && !isDetached?.(state, leader.state, view.config),
  )
  const need = followersNeed?.(view.config) ?? 'log'
  const lagging = (need === 'nothing' ? [] : attached).flatMap(({ id, log, committed }) => {
    if (!is(log, leader.log))
      return `${id} never catches up with ${leader.id}, the leader: ${differenceText(log, leader.log)}.`
    return need === 'commits' && committed.size < leader.committed.size
      ? `${id} never learns that entry ${committed.size + 1} is committed.`
      : []
  })
  const hasQuorum = canCommit?.(attached.length, view.config) ?? 2 * attached.length > cluster.length
  return hasQuorum && leader.committed.size < leader.log.size
    ? [
        ...lagging,
        `${leader.id}, the leader, never commits entry ${leader.committed.size + 1}, although enough servers are up.`,
      ]
    : lagging
}

function differenceText(log: List<unknown>, leaderLog: List<unknown>): string {
  const conflict = log.findIndex((entry, i) => !is(entry, leaderLog.get(i)))
  return conflict < 0
    ? `it has ${log.size} of the leader's ${leaderLog.size} entries`
    : `it keeps an entry at position ${conflict + 1} that the leader does not have`
}
