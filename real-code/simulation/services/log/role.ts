/** Presents a partitioned log to the kernel as a role. Its callers have checked their requests. */
import { Set as ImmutableSet } from 'immutable'
import { Choice, type ErasedEffect, type ErasedRole, type RoleRuntime, Transition } from '../../../../kernel/index.js'
import { decodeValue, encodeValue } from '../../guest/environment/codec.js'
import { argumentsOf, type CallMessage, isReplyMessage, replyMessageOf } from '../../nodes/messages.js'
import type { NodeContext } from '../../nodes/program.js'
import { encodedError } from '../../nodes/values.js'
import { POLL_TIMEOUT, type PollTimeout, PROMPT_TIMEOUTS_MAX } from '../../wire.js'
import { anyOf, replyTo, type ServiceCall } from '../service.js'
import {
  acceptsCommit,
  evictionsOf,
  isEvictable,
  refusalsOf,
  withAutoCommit,
  withCommitted,
  withLife,
  withSetbackCounted,
} from './groups.js'
import { answersToPoll, hasAnswerablePoll, type PollSettings, positionInRange, timeoutOfPoll } from './polls.js'
import { isClientSideMethod, isRepeatableMethod } from './requests.js'
import {
  appendEntry,
  endOffsetOf,
  expandOptions,
  GroupMember,
  HIDDEN_LOG_FIELDS,
  keyInGroup,
  type LogState,
  parseCallId,
  partitionNameOf,
  sortedMembersOf,
  withMember,
} from './state.js'
import type { CommitRequest, PollRequest, ProducedRecord, SeekRequest } from './types.js'

interface DeclaredLog {
  readonly initial: LogState
  readonly partitionCounts: ReadonlyMap<string, number>
  readonly newGroups: boolean
}

/** By the definition that `partitionedLog` returns. */
export const declaredLogs = new WeakMap<ErasedRole, DeclaredLog>()

type Call = Omit<ServiceCall, 'nowMs'>
type Outcome = Transition<LogState> | Choice<LogState>
type Method<Request> = (log: LogState, call: Call, request: Request, settings: PollSettings) => Outcome

function pollOptions(log: LogState, member: GroupMember, settings: PollSettings, mayTimeOut = false) {
  const call = { from: member.node, id: member.poll!, method: 'poll' }
  return [...answersToPoll(log, member, settings), ...(mayTimeOut ? [timeoutOfPoll(log, member)] : [])].map(
    ({ label, log: after, result }) => [label, new Transition(after, replyTo(call, result))] as const,
  )
}

const poll: Method<PollRequest> = (log, { from: node, id }, request, settings) => {
  const { group, topics, reset = 'latest', max = null, autoCommit = false, wait = true } = request
  const known = log.members.get(keyInGroup(group, node)) ?? GroupMember({ group, node, topics: ImmutableSet(topics) })
  const polling = withSetbackCounted(known).merge({ reset, max, autoCommit, poll: id!, hasTimeout: !wait })
  const positions = polling.positions.map((offset, name) => positionInRange(log, polling, name, offset))
  const member = polling.set('positions', positions)
  const waiting = withAutoCommit(withMember(log, member), member)
  // Later timeouts are timers of the consumer, so that a loop which never waits can come to rest.
  const mayTimeOut = !wait && (member.timeouts < PROMPT_TIMEOUTS_MAX || parseCallId(id!).number <= member.timedOutAt)
  // A rebalance can fall between the automatic commit of a poll and its answer, so these are separate steps.
  const commitsFirst = !mayTimeOut && !waiting.autoCommits.equals(log.autoCommits)
  const options = commitsFirst ? [] : pollOptions(waiting, member, settings, mayTimeOut)
  return options.length === 0 ? new Transition(waiting, []) : new Choice(options)
}

/** `call` is the poll that the consumer's timer ends. */
const timeOut: Method<PollTimeout> = (log, call, { group }) => {
  const member = log.members.get(keyInGroup(group, call.from))
  if (member === undefined) return new Transition(log, [])
  if (member.poll === call.id) {
    const { log: after, result } = timeoutOfPoll(log, member)
    return new Transition(after, replyTo(call, result))
  }
  const timedOutAt = Math.max(member.timedOutAt, parseCallId(call.id!).number)
  return new Transition(withMember(log, member.set('timedOutAt', timedOutAt)), [])
}

/** Each way to append the records, with the partitions that they went to. */
const appendOptions = (start: LogState, records: readonly ProducedRecord[]) =>
  expandOptions({ log: start, names: [] as string[] }, records, ({ log, names }, { topic, partition, value }) =>
    (partition === undefined ? [...log.disk.get(topic)!.keys()] : [partition]).map((each) => {
      const name = partitionNameOf({ topic, partition: each })
      return { log: appendEntry(log, name, encodeValue(value, 'value')), names: [...names, name] }
    }),
  )

const produce: Method<ProducedRecord> = (before, call, record) =>
  anyOf(
    appendOptions(before, [record]).map(({ log, names: [name] }) => [
      `to ${name}`,
      new Transition(log, replyTo(call, endOffsetOf(before, name!))),
    ]),
  )

const commit: Method<CommitRequest> = (before, call, { group, offsets, produce: records = [] }) => {
  if (!acceptsCommit(before, group, call.from, parseCallId(call.id!).number))
    return anyOf(
      refusalsOf(before, group, call.from).map(([label, log]) => [label, new Transition(log, replyTo(call, false))]),
    )
  const stored = offsets.reduce((log, each) => withCommitted(log, group, partitionNameOf(each), each.offset), before)
  // An automatic commit may overwrite this one.
  const committed = sortedMembersOf(stored).reduce(withAutoCommit, stored)
  return anyOf(
    appendOptions(committed, records).map(({ log, names }) => {
      // The marker of a transaction takes an offset in each of its partitions.
      const marked = [...new Set(names)].reduce((each, name) => appendEntry(each, name, undefined), log)
      return [`to ${names.join(', ')}`, new Transition(marked, replyTo(call, true))]
    }),
  )
}

const seek: Method<SeekRequest> = (log, call, request) => {
  const member = log.members.get(keyInGroup(request.group, call.from))
  const name = partitionNameOf(request)
  if (member?.positions.has(name)) {
    // A client finds an offset out of range only when it fetches.
    const offset = member.poll === null ? request.offset : positionInRange(log, member, name, request.offset)
    // A zombie that a store has fenced repeats its batch too.
    const isSetBack = member.isSetBack || (member.isEvicted && offset < member.positions.get(name)!)
    const moved = member.setIn(['positions', name], offset).set('isSetBack', isSetBack)
    return new Transition(withMember(log, moved), replyTo(call))
  }
  const error = encodedError(`cannot seek in ${name}, which no poll of the group ${request.group} has assigned`)
  const rejection: ErasedEffect = {
    effect: 'send',
    to: call.from,
    message: replyMessageOf(call.id!, 'seek', { error }),
  }
  return new Transition(log, [rejection])
}

/** A call shows that the earlier lives of its node have ended. A late call from one of those has no member. */
const ofMember =
  <Request>(method: Method<Request>): Method<Request> =>
  (log, call, ...rest) => {
    const { life } = parseCallId(call.id!)
    if (life < log.lives.get(call.from, 0)) return new Transition(log, [])
    return method(withLife(log, call.from, life), call, ...rest)
  }

const WAITS_FOR_TIMEOUT =
  'waits for its timeout; if idleRounds more timeouts would change nothing, the loop counts as idle'

/** Members are hidden from traces, where these changes would look like none. */
function describeMembers(before: LogState, after: LogState): string[] {
  const inLog = (log: LogState, { group, node }: GroupMember) => log.members.get(keyInGroup(group, node))
  const gone = sortedMembersOf(before).filter((member) => !inLog(after, member))
  const waiting = sortedMembersOf(after).filter((member) => member.poll && member.poll !== inLog(before, member)?.poll)
  return [
    ...gone.map(({ node, group }) => `removes ${node} from the group ${group}`),
    ...waiting.map(({ hasTimeout }) => (hasTimeout ? WAITS_FOR_TIMEOUT : 'waits')),
  ]
}

/** `programRoles` are the roles whose nodes could poll. */
export function logRoleOf({ initial, newGroups }: DeclaredLog, programRoles: readonly string[]): ErasedRole {
  const settingsOf = ({ nodes }: NodeContext): PollSettings => ({
    newGroups,
    hasRivals: programRoles.flatMap((role) => nodes[role]!).length > 1,
  })
  const handlerOf =
    <Request>(method: Method<Request>) =>
    (log: LogState, message: CallMessage & { readonly from: string }, context: NodeContext) => {
      const call = { from: message.from, id: message.$call, method: message.type }
      return method(log, call, decodeValue(argumentsOf(message)[0]!) as Request, settingsOf(context))
    }
  // The node is reliable and has no timer, so the hooks for those are never called.
  const runtime: Partial<RoleRuntime> = {
    isWaiting: () => false,
    describe: describeMembers,
    allows: (event, log: LogState) =>
      (event === 'eviction' && log.members.some(isEvictable)) ||
      (event === 'proceed' && log.members.some((member) => hasAnswerablePoll(log, member))),
    // A waiting poll is answered in a step of its own, so that several records can arrive before it.
    proceed: (log: LogState, context: NodeContext) =>
      new Choice(
        sortedMembersOf(log)
          .filter((member) => member.poll !== null)
          .flatMap((member) =>
            pollOptions(log, member, settingsOf(context)).map(
              ([label, transition]) => [`${member.node} of ${member.group} ${label}`, transition] as const,
            ),
          ),
      ),
    eviction: (log: LogState) =>
      new Choice(evictionsOf(log).map(([label, after]) => [label, new Transition(after, [])])),
    exempts: (fault, message: { readonly type: string }) =>
      fault === 'duplicates'
        ? !isRepeatableMethod(message.type)
        : isClientSideMethod(isReplyMessage(message) ? message.$method : message.type),
  }
  return {
    reliable: true,
    hidden: HIDDEN_LOG_FIELDS,
    init: () => initial,
    receive: {
      poll: handlerOf(ofMember(poll)),
      commit: handlerOf(ofMember(commit)),
      seek: handlerOf(ofMember(seek)),
      produce: handlerOf(produce),
      [POLL_TIMEOUT]: handlerOf<PollTimeout>((log, { from }, request, settings) =>
        ofMember(timeOut)(log, { from, id: request.call, method: 'poll' }, request, settings),
      ),
      disconnect: (log: LogState, { from, $life }: { readonly from: string; readonly $life: number }) =>
        new Transition(withLife(log, from, $life + 1), []),
    },
    runtime: runtime as RoleRuntime,
  }
}
