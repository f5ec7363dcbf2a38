/**
 * Decides whether `partitionedLog` can do what the clients of one topic and one group have observed. It keeps every state
 * of the log that fits so far, and allows evictions between any two observations.
 *
 * An observation is a client, a verb and its details. `1@4` is offset 4 of partition 1. In a poll, `-1` is the loss of
 * partition 1, and `+1` its assignment.
 */
import { Set as ImmutableSet } from 'immutable'
import { Choice, type ErasedRole, type Transition } from '../../../kernel/index.js'
import { partitionedLog } from '../../../real-code/simulation/index.js'
import type { ReplyMessage } from '../../../real-code/simulation/nodes/messages.js'
import { declaredLogs, logRoleOf } from '../../../real-code/simulation/services/log/role.js'
import type { LogState } from '../../../real-code/simulation/services/log/state.js'
import type { PollResult } from '../../../real-code/simulation/services/log/types.js'

type Handler = (...args: unknown[]) => Transition<LogState> | Choice<LogState>

const [topic, group] = ['topic', 'group']
const AUTO_COMMITS: Readonly<Record<string, string>> = { true: 'next-poll', background: 'on-delivery' }
const CONTEXT = { nodes: { consumer: ['a', 'b'] } }

function run(handler: unknown, ...args: unknown[]): { log: LogState; reply: ReplyMessage | undefined }[] {
  const outcome = (handler as Handler)(...args, CONTEXT)
  return (outcome instanceof Choice ? outcome.options.map(([, option]) => option) : [outcome]).map(
    ({ state, effects: [effect] }) => ({
      log: state,
      reply: effect?.effect === 'send' ? (effect.message as ReplyMessage) : undefined,
    }),
  )
}

class LogAcceptor {
  private readonly role: ErasedRole
  private readonly subscriptions = new Map<string, object>()
  private states: LogState[]
  private callCount = 0

  constructor(partitions: number) {
    const { definition } = partitionedLog({ topic: Array.from({ length: partitions }, () => []) }, { newGroups: true })
    const declared = declaredLogs.get(definition)!
    this.role = logRoleOf(declared, ['consumer'])
    this.states = [declared.initial]
  }

  accept(observation: string): boolean {
    const [client, verb, ...details] = observation.split(' ') as [string, string, ...string[]]
    this.callCount++
    const before = ImmutableSet(this.states.flatMap((log) => this.withEvictions(log)))
    this.states = [...before.flatMap((log) => this.successors(log, client, verb, details))]
    return this.states.length > 0
  }

  private withEvictions(log: LogState): LogState[] {
    return [log, ...run(this.role.runtime!.eviction, log).flatMap((after) => this.withEvictions(after.log))]
  }

  private call(log: LogState, from: string, type: string, request: object) {
    return run(this.role.receive![type], log, { type, from, $args: [request], $call: `0.${this.callCount}` })
  }

  private successors(log: LogState, client: string, verb: string, details: string[]): LogState[] {
    const [partition, offset] = (details[0] ?? '').split('@').map(Number)
    const isAccepted = details.includes('accepted')
    const record = { topic, value: 'value' }
    const after = (method: string, request: object, fits = (_?: ReplyMessage) => true, start = log) =>
      this.call(start, client, method, request).flatMap((each) => (fits(each.reply) ? [each.log] : []))
    switch (verb) {
      case 'subscribe': {
        const request = { group, topics: [topic], reset: details[0], autoCommit: AUTO_COMMITS[details[1]!] }
        this.subscriptions.set(client, request)
        return [log]
      }
      case 'poll':
        return this.afterPoll(log, client, details.join(' '))
      case 'commit':
        return after(verb, { group, offsets: [{ topic, partition, offset }] }, (reply) => reply!.value === isAccepted)
      case 'seek':
        return after(verb, { group, topic, partition, offset }, (reply) => (reply!.error === undefined) === isAccepted)
      case 'produce':
        return after(verb, { ...record, partition }, (reply) => reply!.value === offset)
      case 'transact':
        return after('commit', { group, offsets: [], produce: [record] })
      case 'retry': {
        const once = after('produce', record)
        if (this.role.runtime!.exempts!('duplicates', { type: 'produce' } as never)) return once
        return [...once, ...after('produce', record, undefined, once[0])]
      }
      case 'evicted':
        return log.members.some(({ node, isEvicted }) => node === client && isEvicted) ? [log] : []
      case 'end':
        this.subscriptions.delete(client)
        return run(this.role.receive!.disconnect, log, { from: client, $life: 0 }).map((each) => each.log)
      default:
        throw new Error(`expected an observation, got ${client} ${verb} ${details.join(' ')}`)
    }
  }

  private afterPoll(log: LogState, client: string, observed: string): LogState[] {
    // Polls that return nothing are not observed, but may have joined the group.
    const joined = [...this.subscriptions]
      .filter(([other]) => other !== client)
      .flatMap(([other, request]) => this.call(log, other, 'poll', request))
      .flatMap((each) => (each.reply === undefined ? this.withEvictions(each.log) : []))
    const answers = [log, ...joined].flatMap((each) => this.call(each, client, 'poll', this.subscriptions.get(client)!))
    const isAnswered = ({ members }: LogState) => !members.some(({ node, poll }) => node === client && poll !== null)
    const delayed = answers
      .flatMap((each) => (each.reply === undefined ? run(this.role.runtime!.proceed, each.log) : []))
      .filter((each) => isAnswered(each.log))
    return [...answers, ...delayed].flatMap(({ log: after, reply }) => {
      if (reply === undefined) return []
      const { lost, assigned, records } = reply.value as unknown as PollResult
      const notices = [...lost.map((each) => `-${each.partition}`), ...assigned.map((each) => `+${each.partition}`)]
      const positions = records.map((each) => `${each.partition}@${each.offset}`)
      return [...notices, ...positions].join(' ') === observed ? [after] : []
    })
  }
}

/** Returns the first observation that the log cannot make. `transcript` starts with `admin create <partitions>`. */
export function findImpossibleObservation(transcript: string): string | undefined {
  const [creation, ...observations] = transcript.split('; ')
  const acceptor = new LogAcceptor(Number(creation!.split(' ')[2]))
  return observations.find((observation) => !acceptor.accept(observation))
}
