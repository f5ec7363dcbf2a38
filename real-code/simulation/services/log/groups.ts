/** Membership and committed offsets. A partition is free if no member holds it, other than evicted ones. */
import { Set as ImmutableSet } from 'immutable'
import {
  type GroupMember,
  heldPartitionsOf,
  keyInGroup,
  type LogState,
  parsePartitionName,
  sortedMembersOf,
  withMember,
} from './state.js'

const currentMembersOf = ({ members }: LogState, group: string): GroupMember[] =>
  [...members.values()].filter((member) => member.group === group && !member.isEvicted)

export function freePartitionsFor(log: LogState, { group, topics }: GroupMember): string[] {
  const owners = currentMembersOf(log, group)
  return [...log.contents.keys()]
    .filter((name) => topics.has(parsePartitionName(name).topic) && !owners.some((each) => each.positions.has(name)))
    .sort()
}

/** `undefined` confirms that the group has no offset. */
export function withCommitted(log: LogState, group: string, name: string, offset: number | undefined): LogState {
  const settled = log.deleteIn(['autoCommits', keyInGroup(group, name)])
  return offset === undefined ? settled : settled.setIn(['committed', group, name], offset)
}

/** Notes that a member's client may commit its present positions. Java's does so only inside a poll. */
export function withAutoCommit(
  log: LogState,
  { group, positions, autoCommit, poll, isEvicted }: GroupMember,
): LogState {
  if (!autoCommit || isEvicted || (autoCommit === 'next-poll' && poll === null)) return log
  const noted = positions.reduce(
    (all, offset, name) => all.update(keyInGroup(group, name), ImmutableSet(), (offsets) => offsets.add(offset)),
    log.autoCommits,
  )
  return log.set('autoCommits', noted)
}

/** Kafka checks the membership of the caller, and not what it owns. An empty group accepts a commit from outside. */
export function acceptsCommit(log: LogState, group: string, node: string, callNumber: number): boolean {
  const member = log.members.get(keyInGroup(group, node))
  if (member === undefined) return currentMembersOf(log, group).length === 0
  return !member.isEvicted && !member.isStale && callNumber > member.rejoinedAt
}

/**
 * A real client learns of an eviction or a rebalance within a heartbeat. Without a limit, a consumer that rightly repeats
 * a refused batch would have endless states. Polls are counted, because one batch may have any number of commits.
 */
export const SETBACKS_MAX = 2

/** The member once it knows the present generation of its group. */
export const caughtUp = (member: GroupMember): GroupMember =>
  member.merge({ isEvicted: false, isStale: false, isSetBack: false, setbacks: 0 })

/** Call it when a poll arrives. An eviction ends only in the answer, which must report the loss. */
export function withSetbackCounted(member: GroupMember): GroupMember {
  if (!member.isSetBack) return member
  const setbacks = member.setbacks + 1
  return member.isStale && setbacks === SETBACKS_MAX ? caughtUp(member) : member.merge({ isSetBack: false, setbacks })
}

/** What may become of a caller whose commit is refused. A rebalance can end at any time, also between two polls. */
export function refusalsOf(log: LogState, group: string, node: string): (readonly [label: string, LogState])[] {
  const member = log.members.get(keyInGroup(group, node))
  if (!member?.isEvicted && !member?.isStale) return [['refused', log]]
  const setBack = withMember(log, member.set('isSetBack', true))
  if (member.isEvicted) return [['refused', setBack]]
  return [
    ['the rebalance then ends', withMember(log, caughtUp(member))],
    ['the rebalance goes on', setBack],
  ]
}

/** Removes what is left of a node's lives before this one, which frees their partitions. */
export function withLife(log: LogState, node: string, life: number): LogState {
  if (life <= log.lives.get(node, 0)) return log
  const members = log.members.filter((member) => member.node !== node)
  return log.merge({ members, lives: log.lives.set(node, life) })
}

export const isEvictable = ({ isEvicted, positions }: GroupMember): boolean => !isEvicted && positions.size > 0

/** A member is removed without being told, or else a cooperative rebalance moves one of its partitions, or none. */
export function evictionsOf(log: LogState): (readonly [label: string, LogState])[] {
  return sortedMembersOf(log)
    .filter(isEvictable)
    .flatMap((member) => {
      const { node, group, revoked } = member
      const kept = heldPartitionsOf(member).filter((name) => !revoked.has(name))
      const movable = kept.length > 1 && currentMembersOf(log, group).length > 1 ? kept : []
      const evicted = caughtUp(member).set('isEvicted', true).remove('revoked')
      const rebalance = `rebalances the group ${group}; ${node} keeps its partitions, but its next commit is refused`
      return [
        [`evicts ${node} from the group ${group}`, withMember(log, evicted)],
        ...movable.map((name) => {
          const after = withMember(log, member.set('revoked', revoked.add(name)))
          return [`revokes ${name} from ${node} in the group ${group}`, after] as const
        }),
        ...(member.isStale ? [] : [[rebalance, withMember(log, member.set('isStale', true))] as const]),
      ]
    })
}
