/**
 * The possible answers to a poll. A free partition is assigned only in such an answer, so it never goes to a member that
 * has stopped polling, and it never stays free while a member waits.
 */
import type { Encoded } from '../../guest/environment/codec.js'
import { PROMPT_TIMEOUTS_MAX } from '../../wire.js'
import { caughtUp, freePartitionsFor, SETBACKS_MAX, withAutoCommit, withCommitted } from './groups.js'
import {
  endOffsetOf,
  expandOptions,
  type GroupMember,
  heldPartitionsOf,
  keyInGroup,
  type LogState,
  parseCallId,
  parsePartitionName,
  withMember,
} from './state.js'

export interface PollSettings {
  /** Whether groups start without committed offsets. */
  readonly newGroups: boolean
  /** Whether another node could take the partitions that this one leaves. */
  readonly hasRivals: boolean
}

export interface PollAnswer {
  /** Tells it from the other answers to the poll. */
  readonly label: string
  readonly log: LogState
  readonly result: Encoded
}

/** A partially built answer. `member` is newer than its copy in `log`. */
interface Draft {
  readonly log: LogState
  readonly member: GroupMember
  readonly lost: readonly string[]
  readonly assigned: readonly string[]
  readonly records: readonly Encoded[]
  readonly phrases: readonly string[]
}

/** A missing offset, or one past the end, is replaced as the member's `reset` says. */
export function positionInRange(log: LogState, { reset }: GroupMember, name: string, offset = Infinity): number {
  const end = endOffsetOf(log, name)
  if (offset <= end) return offset
  return reset === 'earliest' ? 0 : end
}

const unreadOffsets = (log: LogState, { positions }: GroupMember, name: string): number[] =>
  [...log.contents.get(name)!].flatMap((entry, offset) =>
    entry !== null && offset >= positions.get(name)! ? offset : [],
  )

const hasUnread = (log: LogState, member: GroupMember): boolean =>
  heldPartitionsOf(member).some((name) => unreadOffsets(log, member, name).length > 0)

export const hasAnswerablePoll = (log: LogState, member: GroupMember): boolean =>
  member.poll !== null &&
  (member.isEvicted || member.revoked.size > 0 || hasUnread(log, member) || freePartitionsFor(log, member).length > 0)

function lose(draft: Draft, lost: readonly string[], given: GroupMember): Draft {
  const member = given.set('positions', given.positions.deleteAll(lost))
  return { ...draft, log: withMember(draft.log, member), member, lost, phrases: [`loses ${lost.join(' and ')}`] }
}

function noticeOptions(draft: Draft): Draft[] {
  const { member } = draft
  if (member.revoked.size > 0) return [lose(draft, [...member.revoked].sort(), member.remove('revoked'))]
  if (!member.isEvicted) return [draft]
  const rejoined = caughtUp(member).set('rejoinedAt', parseCallId(member.poll!).number)
  const noticed = lose(draft, heldPartitionsOf(member), rejoined)
  return member.setbacks >= SETBACKS_MAX
    ? [noticed]
    : [noticed, { ...draft, phrases: ['has not noticed its eviction'] }]
}

function assignmentOptions(draft: Draft, name: string, { newGroups, hasRivals }: PollSettings): Draft[] {
  const { log, member, assigned, phrases } = draft
  const stored = log.committed.get(member.group)?.get(name)
  const certain = stored ?? (newGroups ? undefined : 0)
  const automatic = [...(log.autoCommits.get(keyInGroup(member.group, name)) ?? [])].sort((a, b) => b - a)
  const taken = [...new Set([...automatic, certain])].map((offset): Draft => {
    const position = positionInRange(log, member, name, offset)
    const reason = position !== offset ? ` by reset to ${member.reset}` : offset === certain ? '' : ' by auto-commit'
    return {
      ...draft,
      log: withCommitted(log, member.group, name, offset === certain ? stored : offset),
      member: member.setIn(['positions', name], position),
      assigned: [...assigned, name],
      phrases: [...phrases, `starts ${name} at ${position}${reason}`],
    }
  })
  return hasRivals ? [...taken, draft] : taken
}

/** Each prefix of a partition's unread records, longest first. */
function prefixOptions(draft: Draft, name: string): Draft[] {
  const { log, member, records, phrases } = draft
  const offsets = unreadOffsets(log, member, name).slice(0, (member.max ?? Infinity) - records.length)
  const unread = offsets.map((offset) => {
    const value: Encoded = JSON.parse(log.contents.get(name)!.get(offset)!)
    return { ...parsePartitionName(name), offset, value }
  })
  const prefixes = offsets.map((last, i) => ({
    ...draft,
    member: member.setIn(['positions', name], last + 1),
    records: [...records, ...unread.slice(0, i + 1)],
    phrases: [...phrases, `reads ${i + 1} from ${name}`],
  }))
  return [...prefixes.reverse(), draft]
}

function finishAnswer({ log, member, lost, assigned, records, phrases }: Draft, timeouts = 0): PollAnswer {
  const answered = member.merge({ poll: null, timeouts })
  const encode = (names: readonly string[]) => names.map((name) => ({ ...parsePartitionName(name) }))
  return {
    label: phrases.join(', '),
    log: withAutoCommit(withMember(log, answered), answered),
    result: { lost: encode(lost), assigned: encode(assigned), records },
  }
}

export const timeoutOfPoll = (log: LogState, member: GroupMember): PollAnswer =>
  finishAnswer(
    { log, member, lost: [], assigned: [], records: [], phrases: ['times out'] },
    Math.min(PROMPT_TIMEOUTS_MAX, member.timeouts + 1),
  )

/** Empty if the poll has to wait. A change of the assignment may come before the records that are there to read. */
export function answersToPoll(log: LogState, member: GroupMember, settings: PollSettings): PollAnswer[] {
  return noticeOptions({ log, member, lost: [], assigned: [], records: [], phrases: [] })
    .flatMap((draft) => {
      const free = draft.member.isEvicted ? [] : freePartitionsFor(draft.log, draft.member)
      return expandOptions(draft, free, (each, name) => assignmentOptions(each, name, settings))
    })
    .flatMap((draft) => expandOptions(draft, heldPartitionsOf(draft.member), prefixOptions))
    .filter(({ lost, assigned, records }) => lost.length + assigned.length + records.length > 0)
    .map((draft) => finishAnswer(draft))
}
