/**
 * Measures one random run without faults, in which every message takes one delay. Operations may overlap, and messages that
 * arrive at the same time do so in any order. A timer fires only if no message can arrive, as if timeouts were long.
 */
import seedrandom from 'seedrandom'
import { canonicalText, EVENT, isQuiescent, kindOf, type State, type System, toJson } from '../../../kernel/index.js'
import { afterStep, type ChainedState, positionInFlight, stepsOfKinds, takeChained, withChainsOf } from './chains.js'

export interface OperationCost {
  readonly f: string
  /** From the invocation to the response. The client's request and its response are not messages. */
  readonly delays: number
  /** The messages that the invocation sent, and all that follow from them, also after the response. */
  readonly messages: number
}

export interface RunCost {
  /** Only those that succeeded. */
  readonly operations: readonly OperationCost[]
  /** The `f`, outcome and value of each response, as text. */
  readonly responses: readonly string[]
  readonly messages: number
  /** Whether a timer or a node's start sent a message, which belongs to no operation. */
  readonly hasBackgroundMessages: boolean
  /** Whether it became quiescent. If not, as when its timeouts are spent, the counts of messages are too low. */
  readonly isFinished: boolean
  /** Whether an operation was left waiting. The slowest ones are then missing from `operations`. */
  readonly hasPending: boolean
}

interface Operation {
  readonly f: string
  readonly invokedAt: number
  messages: number
}

/** Nodes that poll each other never finish. */
const STEPS_MAX = 300
/** The chance, at each step, that a client invokes an operation while messages are in flight. The runs take turns. */
const OVERLAPS = [0, 0.1, 0.25, 0.5]

/** The result depends only on the system's behaviour and on `index`. Its network must deliver each message once. */
export function measureRun(system: System, index: number): RunCost {
  const random = seedrandom.alea(`costs ${index}`)
  const below = (limit: number): number => Math.floor(random() * limit)
  const pending = new Map<string, Operation>()
  const delays = new Map<Operation, number>()
  const responses: string[] = []
  let now = withChainsOf(0, system, system.initial)
  let causes: (Operation | undefined)[] = now.messages.map(() => undefined)
  let [messages, hasBackgroundMessages, steps] = [causes.length, causes.length > 0, 0]
  for (; steps < STEPS_MAX; steps++) {
    const events = nextEvents(system, now, random() < OVERLAPS[index % OVERLAPS.length]!)
    const event = events[below(events.length)]
    if (event === undefined) break
    let cause = kindOf(event) === EVENT.deliver ? causes[positionInFlight(system, now.state, event)] : undefined
    if (kindOf(event) === EVENT.invoke) {
      const { id, f } = system.reactions.operations[system.operationInvokedBy(now.state, event)]!
      cause = { f, invokedAt: now.last, messages: 0 }
      pending.set(id, cause)
    }
    // Every chain starts at the current time, so its length is the time at which it ends.
    const { log, ...next } = takeChained(system, now, event, now.last, below(system.alternativeCount(now.state, event)))
    now = next
    causes = afterStep(causes, log, cause)
    messages += log.added.length
    if (cause !== undefined) cause.messages += log.added.length
    else hasBackgroundMessages ||= log.added.length > 0
    for (const { entry, type, value } of log.reaction?.completions ?? []) {
      const { id } = system.reactions.entries.at(entry)
      const ended = pending.get(id)
      if (ended !== undefined && type === 'ok') delays.set(ended, now.last - ended.invokedAt)
      if (ended !== undefined) responses.push(canonicalText(toJson([ended.f, type, value ?? null])))
      pending.delete(id)
    }
  }
  const operations = [...delays].map(([{ f, messages }, delays]) => ({ f, delays, messages }))
  const isFinished = steps < STEPS_MAX && isQuiescent(system, now.state)
  return { operations, responses, messages, hasBackgroundMessages, isFinished, hasPending: pending.size > 0 }
}

function nextEvents(system: System, { state, messages }: ChainedState, prefersInvocation: boolean): number[] {
  const enabled = stepsOfKinds(system, state, EVENT.deliver, EVENT.invoke, EVENT.timeout, EVENT.tick)
  const deliveries = enabled.filter((event) => kindOf(event) === EVENT.deliver)
  if (deliveries.length === 0) return withAddedTimersFirst(system, state, enabled)
  const invocations = enabled.filter((event) => kindOf(event) === EVENT.invoke)
  if (prefersInvocation && invocations.length > 0) return invocations
  const arrivals = deliveries.map((event) => messages[positionInFlight(system, state, event)]!)
  const earliest = Math.min(...arrivals)
  return deliveries.filter((_, i) => arrivals[i] === earliest)
}

/** An added timer, such as a flush, is taken to be shorter than the base's timeouts, which would otherwise add their retries. */
function withAddedTimersFirst(system: System, state: State, enabled: number[]): number[] {
  const isAdded = (event: number): boolean => system.isFreeFiring(state, event)
  return enabled.some(isAdded) ? enabled.filter((event) => kindOf(event) !== EVENT.timeout || isAdded(event)) : enabled
}
