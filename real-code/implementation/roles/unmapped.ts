/** Turns each read of something that the mapping does not supply into an error. A default value would pass unchecked. */
import { Record } from 'immutable'
import { captureStack, findUserCaller, guardState, locationSuffix } from '../../../kernel/guards/index.js'
import { type AnyView, canonicalText, ModelError, toJson } from '../../../kernel/index.js'
import { fieldsOf } from '../../../kernel/value/index.js'
import { shortened } from '../events/reply.js'
import { isUnmappedMessage, type KernelMessage as Message } from './messages.js'

/**
 * The state of an observer from the event at which it read something unmapped. `needs` is what the mapping must supply,
 * such as `server.votes`, and `problem` describes the read.
 */
const UnmappedRead = Record({ needs: '', problem: '' })
type UnmappedRead = ReturnType<typeof UnmappedRead>

/** While an observer runs, the first unmapped read that it makes. */
let observation: { read?: UnmappedRead } | undefined

export const isObserverRunning = (): boolean => observation !== undefined

/** A method of an implementation's state: whether all fields of the model are known to equal those of another state. */
export const IS_SAME_IN_MODEL = Symbol('is same in model')

export function refuseUnmapped(needs: string, problem: string): never {
  if (observation !== undefined) {
    observation.read ??= UnmappedRead({ needs, problem })
    throw new Error(problem)
  }
  const { scope } = guardState
  guardState.scope = undefined
  const location = findUserCaller(captureStack(refuseUnmapped))
  guardState.scope = scope
  if (scope !== undefined) {
    const error = new ModelError(scope.place, `it ${problem}${locationSuffix(location)}`)
    if (scope.property !== undefined) error.unmapped = { property: scope.property, needs }
    scope.failure ??= error
    throw scope.failure
  }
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
  const refuse = () => refuseUnmapped('messages.toModel', problem)
  const get = (_: object, field: string | symbol): unknown =>
    isReadable(field) ? Reflect.get(message, field) : refuse()
  return new Proxy({}, { get, has: refuse, ownKeys: refuse }) as Message
}

const guardEnvelope = <T extends { readonly message: Message }>(envelope: T): T =>
  isUnmappedMessage(envelope.message) ? { ...envelope, message: guardMessage(envelope.message) } : envelope

export const guardEvent = <T extends object>(event: T): T =>
  'message' in event && event.message ? guardEnvelope(event as never) : event

interface Observation {
  readonly role: string
  readonly before?: { [IS_SAME_IN_MODEL]?(other: unknown): boolean }
  readonly after?: unknown
  readonly event: { readonly message?: Message }
  readonly sent: readonly { readonly message: Message }[]
}

interface ErasedObserver {
  readonly init: unknown
  observe(state: unknown, observation: Observation): unknown
}

const guardedObservations = new WeakMap<Observation, Observation>()

function guardObservation(seen: Observation): Observation {
  let guarded = guardedObservations.get(seen)
  if (guarded === undefined) {
    const { event, sent, before, after } = seen
    guarded = {
      ...seen,
      event: guardEvent(event),
      sent: sent.map(guardEnvelope),
      // Observers test `before === after`, for which a longer history of the node is no change.
      after: before?.[IS_SAME_IN_MODEL]?.(after) ? before : after,
    }
    guardedObservations.set(seen, guarded)
  }
  return guarded
}

/** An observer may read what is not mapped. It then stops, and no property may read it in the rest of that run. */
export function guardObserver(observer: ErasedObserver): ErasedObserver {
  function observe(state: unknown, seen: Observation): unknown {
    if (state instanceof UnmappedRead) return state
    const current: { read?: UnmappedRead } = {}
    observation = current
    try {
      const next = observer.observe(state, guardObservation(seen))
      return current.read ?? next
    } catch (error) {
      if (current.read === undefined) throw withMappedFields(error, seen)
      return current.read
    } finally {
      observation = undefined
    }
  }
  return { init: observer.init, observe }
}

/** A model's observer does not throw on the model's own states, so the likely cause is a mapped value of another form. */
function withMappedFields(error: unknown, { role, after }: Observation): unknown {
  if (!(error instanceof Error) || !Record.isRecord(after) || !(IS_SAME_IN_MODEL in after)) return error
  const fields = fieldsOf(after).filter((field) => !field.startsWith('$'))
  const values = fields.map((field) => `${field}: ${shortened(canonicalText(toJson(after.get(field as never))))}`)
  if (values.length > 0)
    error.message += `. ${role}.state returned { ${values.join(', ')} }; each field needs the form that it has in the model. To check a replicated data type without a model, use replicated`
  return error
}

export function guardView(view: AnyView): AnyView {
  const observers = Object.create(Object.getPrototypeOf(view.observers))
  for (const name of Object.keys(view.observers)) {
    const get = (): unknown => {
      const state: unknown = view.observers[name]
      if (!(state instanceof UnmappedRead)) return state
      const { needs, problem } = state as UnmappedRead
      return refuseUnmapped(needs, `reads the observer ${name}, which ${problem}`)
    }
    Object.defineProperty(observers, name, { enumerable: true, get })
  }
  return Object.create(Object.getPrototypeOf(view), {
    ...Object.getOwnPropertyDescriptors(view),
    observers: { enumerable: true, value: observers },
    inFlight: { enumerable: true, get: () => view.inFlight.map(guardEnvelope) },
  })
}
