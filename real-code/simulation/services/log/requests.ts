/** The methods of a partitioned log: the fields of their requests, and the faults that can strike them. */
import { describeArgument, isRecord, suggestName } from '../../../../kernel/base/index.js'
import { decodeValue } from '../../guest/environment/codec.js'
import type { WireRequest } from '../../wire.js'
import type { LogMethods, PollRequest } from './types.js'

type PartitionCounts = ReadonlyMap<string, number>

interface FieldContext {
  readonly name: string
  /** The object that has the field. Its earlier fields are valid. */
  readonly owner: Readonly<Record<string, unknown>>
  readonly topics: PartitionCounts
}

/** Returns what is wrong with a value, if anything. */
type FieldCheck = (value: unknown, context: FieldContext) => string | undefined

const expecting =
  (expected: string, isValid: (value: unknown) => boolean): FieldCheck =>
  (value, { name }) =>
    isValid(value) ? undefined : `expected ${name} to be ${expected}, got ${describeArgument(value)}`

const optional =
  (check: FieldCheck): FieldCheck =>
  (value, context) =>
    value === undefined ? undefined : check(value, context)

const oneOf = (...known: unknown[]) =>
  expecting(known.map(describeArgument).join(' or '), (value) => known.includes(value))

const integerFrom = (least: number) =>
  expecting(`a whole number of at least ${least}`, (value) => Number.isInteger(value) && Number(value) >= least)

const arrayOf =
  (check: FieldCheck): FieldCheck =>
  (value, context) =>
    expecting('an array', Array.isArray)(value, context) ??
    (value as unknown[]).map((item, i) => check(item, { ...context, name: `${context.name}[${i}]` })).find(Boolean)

const objectOf =
  (fields: Readonly<Record<string, FieldCheck>>): FieldCheck =>
  (value, context) => {
    const names = Object.keys(fields)
    if (!isRecord(value)) return expecting(`{ ${names.join(', ')} }`, isRecord)(value, context)
    const unknown = Object.keys(value).find((name) => !names.includes(name))
    if (unknown !== undefined)
      return `${context.name} has the unknown option ${unknown}; ${suggestName(unknown, names)}`
    return names.map((name) => fields[name]!(value[name], { ...context, name, owner: value })).find(Boolean)
  }

const topic: FieldCheck = (value, { topics }) =>
  topics.has(value as string)
    ? undefined
    : `no topic is named ${describeArgument(value)}; ${suggestName(String(value), [...topics.keys()])}`

const partition: FieldCheck = (value, { owner, topics }) => {
  const known = Array.from({ length: topics.get(owner.topic as string) ?? 0 }, (_, i): unknown => i)
  if (known.includes(value)) return undefined
  return `expected a partition of ${owner.topic} (${known.join(', ')}), got ${describeArgument(value)}`
}

const someTopics: FieldCheck = (value, context) =>
  arrayOf(topic)(value, context) ?? ((value as unknown[]).length > 0 ? undefined : 'expected a topic, got none')

const group = expecting('a name', (value) => typeof value === 'string' && value !== '')
const position = { topic, partition, offset: integerFrom(0) }
const record = objectOf({
  topic,
  partition: optional(partition),
  value: expecting('any value or null', (value) => value !== undefined),
})

interface MethodRow {
  readonly request: FieldCheck
  /** A consumer's positions live in its client, which fetches again after any fault of the network. */
  readonly isClientSide: boolean
  /** Whether it acts for a member of a group, which the log tells from its earlier lives by the id of the call. */
  readonly needsCall: boolean
  /** Whether a client's own retry can apply it twice. */
  readonly mayRepeat: boolean
}

const METHODS: Readonly<Record<string, MethodRow>> = {
  poll: {
    request: objectOf({
      group,
      topics: someTopics,
      reset: optional(oneOf('earliest', 'latest')),
      max: optional(integerFrom(1)),
      wait: optional(oneOf(true, false)),
      autoCommit: optional(oneOf('next-poll', 'on-delivery', false)),
    }),
    isClientSide: true,
    needsCall: true,
    mayRepeat: false,
  },
  seek: { request: objectOf({ group, ...position }), isClientSide: true, needsCall: true, mayRepeat: false },
  commit: {
    request: objectOf({ group, offsets: arrayOf(objectOf(position)), produce: optional(arrayOf(record)) }),
    isClientSide: false,
    needsCall: true,
    mayRepeat: false,
  },
  produce: { request: record, isClientSide: false, needsCall: false, mayRepeat: true },
} satisfies Record<keyof LogMethods<unknown>, MethodRow>

/** The notice of a crash is no method. It stands for the end of a session, which no fault prevents. */
export const isClientSideMethod = (method: string): boolean => METHODS[method]?.isClientSide ?? true

export const isRepeatableMethod = (method: string): boolean => METHODS[method]?.mayRepeat ?? false

const subscriptionOf = ({ topics }: PollRequest): string => [...new Set(topics)].sort().join(', ')

/** For a poll, `earlierPolls` are those that the caller has sent to this log since its start. */
export function findRequestProblem(
  { method, args, id }: WireRequest,
  topics: PartitionCounts,
  earlierPolls: readonly { readonly poll: WireRequest; readonly isPending: boolean }[],
): string | undefined {
  if (!Object.hasOwn(METHODS, method)) return `a log has no such method; ${suggestName(method, Object.keys(METHODS))}`
  if (METHODS[method]!.needsCall && id === undefined) return 'expected call, got send'
  if (args.length !== 1) return `expected one object as its argument, got ${args.length} arguments`
  const request = decodeValue(args[0]!) as PollRequest
  const problem = METHODS[method]!.request(request, { name: 'the request', owner: {}, topics })
  if (problem !== undefined) return problem
  for (const { poll, isPending } of earlierPolls.toReversed()) {
    const previous = decodeValue(poll.args[0]!) as PollRequest
    if (previous.group !== request.group) continue
    if (isPending) return `its previous poll of the group ${request.group} still waits; keep that promise, and await it`
    if (subscriptionOf(previous) === subscriptionOf(request)) break
    return `expected the topics of its previous poll (${subscriptionOf(previous)}), got ${subscriptionOf(request)}; use another group for other topics`
  }
  return undefined
}
