/** The state of a partitioned log. A partition has a name such as `orders/0`. */
import { Map as ImmutableMap, Set as ImmutableSet, List, Record } from 'immutable'
import type { Encoded } from '../../guest/environment/codec.js'
import { freezeValue } from '../../nodes/values.js'
import type { LogPartition, PollRequest } from './types.js'

/** One consumer: what its group knows of it, and what its client library holds. */
export const GroupMember = Record({
  group: '',
  node: '',
  topics: ImmutableSet<string>(),
  reset: 'latest' as NonNullable<PollRequest['reset']>,
  max: null as number | null,
  autoCommit: false as NonNullable<PollRequest['autoCommit']>,
  /** The next offset of each partition that it takes for its own. They outlive an eviction that it has not noticed. */
  positions: ImmutableMap<string, number>(),
  isEvicted: false,
  /** A rebalance has left it its partitions and positions, but its commits still have the old generation. */
  isStale: false,
  /** Whether, since its latest poll, a commit of it was refused, or it has sought back while evicted. */
  isSetBack: false,
  /** How many of its polls have followed such a setback, in the present eviction or rebalance. */
  setbacks: 0,
  /** The partitions that it gives up in its next poll. */
  revoked: ImmutableSet<string>(),
  /** The id of its unanswered poll. */
  poll: null as string | null,
  /** Whether its latest poll has `wait: false`. */
  hasTimeout: false,
  /** How many of its latest polls have timed out, up to `PROMPT_TIMEOUTS_MAX`. */
  timeouts: 0,
  /** The number of the latest poll whose timeout did not find it waiting. It may have overtaken that poll. */
  timedOutAt: 0,
  /** The number of the call that told it of its latest eviction. Earlier commits are fenced, however late they arrive. */
  rejoinedAt: 0,
})
export type GroupMember = ReturnType<typeof GroupMember>

const HIDDEN = {
  /** For each partition, the encoded value at each offset as JSON text, or null for a gap. */
  contents: ImmutableMap<string, List<string | null>>(),
  /**
   * By group and partition, the offsets that an automatic commit may have stored. Only the next owner can tell which
   * did, so the search chooses then.
   */
  autoCommits: ImmutableMap<string, ImmutableSet<number>>(),
  /** By group and node. */
  members: ImmutableMap<string, GroupMember>(),
  /** For each node that has crashed, its first life that is not known to have ended. */
  lives: ImmutableMap<string, number>(),
}

export const HIDDEN_LOG_FIELDS = Object.keys(HIDDEN)

export const LogState = Record({
  disk: ImmutableMap<string, List<List<unknown>>>(),
  committed: ImmutableMap<string, ImmutableMap<string, number>>(),
  ...HIDDEN,
})
export type LogState = ReturnType<typeof LogState>

export const isLogState = (state: unknown): state is LogState =>
  Record.isRecord(state) && state.has('autoCommits' as never) && state.has('members' as never)

/** Leaves out what changes when a poll times out and is made again. */
export const withoutPolls = (log: LogState): LogState =>
  log.update('members', (members) =>
    members.map((member) => member.remove('poll').remove('timeouts').remove('timedOutAt')),
  )

export const keyInGroup = (group: string, name: string): string => JSON.stringify([group, name])

export const partitionNameOf = ({ topic, partition }: LogPartition): string => `${topic}/${partition}`

export function parsePartitionName(name: string): LogPartition {
  const slash = name.lastIndexOf('/')
  return { topic: name.slice(0, slash), partition: Number(name.slice(slash + 1)) }
}

export function parseCallId(id: string): { life: number; number: number } {
  const [life, number] = id.split('.').map(Number) as [number, number]
  return { life, number }
}

export const endOffsetOf = ({ contents }: LogState, name: string): number => contents.get(name)!.size

/** `undefined` leaves a gap. */
export function appendEntry(log: LogState, name: string, value: Encoded | undefined): LogState {
  const entry = value === undefined ? null : JSON.stringify(value)
  const extended = log.setIn(['contents', name], log.contents.get(name, List<string | null>()).push(entry))
  if (value === undefined) return extended
  const { topic, partition } = parsePartitionName(name)
  return extended.updateIn(['disk', topic, partition], (values) => (values as List<unknown>).push(freezeValue(value)))
}

export const sortedMembersOf = ({ members }: LogState): GroupMember[] =>
  [...members.keys()].sort().map((key) => members.get(key)!)

export const withMember = (log: LogState, member: GroupMember): LogState =>
  log.setIn(['members', keyInGroup(member.group, member.node)], member)

export const heldPartitionsOf = ({ positions }: GroupMember): string[] => [...positions.keys()].sort()

/** Each sequence of picks, where the options for an item depend on the picks before it. */
export const expandOptions = <Option, Item>(
  start: Option,
  items: readonly Item[],
  optionsFor: (option: Option, item: Item) => Option[],
): Option[] => items.reduce((options, item) => options.flatMap((option) => optionsFor(option, item)), [start])
