/** Derives a variant that queues messages and handles them from a timer. It has the behaviour of its base, with later deliveries. */
import { is, isImmutable, List, Map } from 'immutable'
import { type AnyProtocol, type Choice, vocabularyOf } from '../../kernel/index.js'
import type { Transition } from '../../kernel/internal.js'

export const QUEUE_TIMER = 'drain'

interface QueueingState {
  readonly queued: List<unknown>
  set(field: 'queued', value: List<unknown>): QueueingState
}
type Outcome = Transition<QueueingState> | Choice<QueueingState>
type Message = { readonly type: string }
type Receiver = (state: QueueingState, message: Message, context: object) => Outcome

interface OriginalRole {
  readonly durable: readonly string[]
  readonly receive: Readonly<Record<string, Receiver>>
  recover(state: QueueingState, context: object): Outcome
}

/** The words of `vocabularyOf`, for a protocol whose types are erased. */
interface ErasedWords {
  variant(base: AnyProtocol, name: string, patch: (original: Record<string, OriginalRole>) => object): AnyProtocol
  next(state: QueueingState, ...effects: readonly unknown[]): Transition<QueueingState>
  setTimer(name: string): unknown
  mapTransitions(outcome: Outcome, change: (step: Transition<QueueingState>) => Outcome): Outcome
}

/** A state holds only values that compare by content, which the arrays and objects of a message do not. */
function packed(value: unknown): List<unknown> {
  if (Array.isArray(value)) return List(['array', List(value.map(packed))])
  const isObject = typeof value === 'object' && value !== null && !isImmutable(value)
  return isObject ? List(['object', Map({ ...value }).map(packed)]) : List(['value', value])
}

function unpacked(entry: unknown): unknown {
  const [kind, value] = entry as List<unknown>
  if (kind === 'array') return (value as List<unknown>).toArray().map(unpacked)
  if (kind !== 'object') return value
  return Object.fromEntries([...(value as Map<string, unknown>)].map(([field, each]) => [field, unpacked(each)]))
}

/** `types` has the queued message types of each role. The queue is durable, so a crash loses nothing that the base would keep. */
export function queueing(base: AnyProtocol, types: Readonly<Record<string, readonly string[]>>): AnyProtocol {
  const roles = Object.keys(types)
  const additions = {
    state: Object.fromEntries(roles.map((role) => [role, { queued: List() }])),
    timers: { [QUEUE_TIMER]: {} },
  }
  const { variant, next, setTimer, mapTransitions } = vocabularyOf(base as never, additions) as unknown as ErasedWords
  const repeats = base.definition.network?.delivery === 'repeated'
  const withTimer = (outcome: Outcome): Outcome =>
    mapTransitions(outcome, ({ state, effects }) =>
      next(state, ...effects, ...(state.queued.isEmpty() ? [] : [setTimer(QUEUE_TIMER)])),
    )

  const patchOf = (role: string, original: OriginalRole): object => {
    const enqueue: Receiver = (state, message, context) => {
      if (repeats) {
        // Such a network delivers a message for ever, so only news is queued, and only once.
        const atOnce = original.receive[message.type]!(state, message, context)
        if ('state' in atOnce && is(atOnce.state, state)) return atOnce
        if (state.queued.includes(packed(message))) return next(state)
      }
      return withTimer(next(state.set('queued', state.queued.push(packed(message)))))
    }
    const drain = (state: QueueingState, context: object): Outcome => {
      const message = unpacked(state.queued.first()) as Message
      const outcome = original.receive[message.type]!(state, message, context)
      return withTimer(
        mapTransitions(outcome, (step) => next(step.state.set('queued', state.queued.shift()), ...step.effects)),
      )
    }
    return {
      ...(!base.definition.roles[role]!.definition.reliable && {
        durable: [...original.durable, 'queued'],
        recover: (state: QueueingState, context: object) => withTimer(original.recover(state, context)),
      }),
      // The base's declaration does not know that a useless message is now queued.
      obsolete: () => false,
      receive: Object.fromEntries(types[role]!.map((type) => [type, enqueue])),
      timeout: { [QUEUE_TIMER]: drain },
    }
  }
  return variant(base, 'queueing', (original) =>
    Object.fromEntries(roles.map((role) => [role, patchOf(role, original[role]!)])),
  )
}
