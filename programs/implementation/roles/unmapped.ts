/** Turns each read of something that the mapping does not supply into an error. A default value would pass unchecked. */
import { captureStack, findUserCaller, guardState, locationSuffix } from '../../../kernel/guards/index.js'
import { type AnyView, ModelError, type System } from '../../../kernel/index.js'
import { isUnmappedMessage, type KernelMessage as Message } from './messages.js'

/** While an observer runs, the first problem that it meets. */
let observation: { problem?: string } | undefined

export const isObserverRunning = (): boolean => observation !== undefined

/** A method of an implementation's state: whether all fields of the model are known to equal those of another state. */
export const IS_SAME_IN_MODEL = Symbol('is same in model')

export function refuseUnmapped(problem: string): never {
  if (observation !== undefined) {
    observation.problem ??= problem
    throw new Error(problem)
  }
  const { scope } = guardState
  guardState.scope = undefined
  const location = findUserCaller(captureStack(refuseUnmapped))
  guardState.scope = scope
  if (scope !== undefined) scope.refuse(`it ${problem}`, location)
  throw new ModelError('implementation', `a property or its explanation ${problem}${locationSuffix(location)}`)
}

/**
 * A test for one of the model's types would never match a real message, so its type may be read only if a mapping says that
 * the model has no such message. Its sender may always be read.
 */
function guardMessage(message: Message): Message {
  const { type, $foreign } = message
  const problem = `reads the real message ${type} as one of the model's; translate it in messages.toModel${$foreign === undefined ? ', or return undefined there if the model has no such message' : ''}`
  const isReadable = (field: string | symbol) =>
    typeof field === 'symbol' || field === 'from' || (field === 'type' && $foreign !== undefined)
  const get = (_: object, field: string | symbol): unknown =>
    isReadable(field) ? Reflect.get(message, field) : refuseUnmapped(problem)
  const refuse = () => refuseUnmapped(problem)
  return new Proxy({}, { get, has: refuse, ownKeys: refuse }) as Message
}

const guardEnvelope = <T extends { readonly message: Message }>(envelope: T): T =>
  isUnmappedMessage(envelope.message) ? { ...envelope, message: guardMessage(envelope.message) } : envelope

interface Observation {
  readonly before?: { [IS_SAME_IN_MODEL]?(other: unknown): boolean }
  readonly after?: unknown
  readonly event: { readonly message?: Message }
  readonly sent: readonly { readonly message: Message }[]
}

interface ErasedObserver {
  readonly init: unknown
  observe(state: unknown, observation: Observation): unknown
}

/** What one system has learnt about its observers, by their names. */
interface ObserverStatus {
  readonly read: Set<string>
  readonly problems: Map<string, string>
}

/** By the diagnostics of a system, which are all that an observer can know of it. */
const statuses = new WeakMap<object, ObserverStatus>()
const guardedObservations = new WeakMap<Observation, Observation>()

function statusOf(diagnostics: object): ObserverStatus {
  if (!statuses.has(diagnostics)) statuses.set(diagnostics, { read: new Set(), problems: new Map() })
  return statuses.get(diagnostics)!
}

function guardObservation(seen: Observation): Observation {
  let guarded = guardedObservations.get(seen)
  if (guarded === undefined) {
    const { event, sent, before, after } = seen
    guarded = {
      ...seen,
      event: event.message ? guardEnvelope(event as never) : event,
      sent: sent.map(guardEnvelope),
      // Observers test `before === after`, for which a longer history of the node is no change.
      after: before?.[IS_SAME_IN_MODEL]?.(after) ? before : after,
    }
    guardedObservations.set(seen, guarded)
  }
  return guarded
}

/** An observer may read what is not mapped as long as no property reads the observer. It then skips the event. */
export function guardObserver(name: string, observer: ErasedObserver): ErasedObserver {
  function observe(state: unknown, seen: Observation): unknown {
    const current: { problem?: string } = {}
    observation = current
    try {
      const next = observer.observe(state, guardObservation(seen))
      if (current.problem === undefined) return next
    } catch (error) {
      if (current.problem === undefined) throw error
    } finally {
      observation = undefined
    }
    const { read, problems } = statusOf(guardState.scope?.diagnostics ?? observer)
    if (read.has(name)) refuseUnmapped(current.problem!)
    problems.set(name, current.problem!)
    return state
  }
  return { init: observer.init, observe }
}

export function guardView(view: AnyView, { cluster }: System): AnyView {
  const { read, problems } = statusOf(cluster.guards.diagnostics)
  const observers = Object.create(Object.getPrototypeOf(view.observers))
  for (const name of Object.keys(view.observers)) {
    const get = (): unknown => {
      read.add(name)
      const problem = problems.get(name)
      return problem === undefined
        ? view.observers[name]
        : refuseUnmapped(`reads the observer ${name}, which ${problem}`)
    }
    Object.defineProperty(observers, name, { enumerable: true, get })
  }
  return Object.create(Object.getPrototypeOf(view), {
    ...Object.getOwnPropertyDescriptors(view),
    observers: { enumerable: true, value: observers },
    inFlight: { enumerable: true, get: () => view.inFlight.map(guardEnvelope) },
  })
}
