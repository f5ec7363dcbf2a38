/** Builds a reliable pure role from a table of methods, so that programs can call it like one of their own. */
import { fromJS, isImmutable } from 'immutable'
import { Choice, type ErasedEffect, type ErasedRole, type Transition } from '../../../kernel/index.js'
import type { Encoded } from '../guest/environment/codec.js'
import { argumentsOf, type CallMessage, replyMessageOf } from '../nodes/messages.js'
import type { NodeContext, ProgramClock } from '../nodes/program.js'
import { isUndefined, UNDEFINED } from '../nodes/values.js'

export interface ServiceCall {
  readonly from: string
  /** Absent if the caller expects no reply. */
  readonly id: string | undefined
  readonly method: string
  /** Returns the time in milliseconds; `undefined` if the simulation has no clock. */
  readonly nowMs: () => number | undefined
}

type Outcome<State> = Transition<State> | Choice<State>

/** Something that the service does and a real product may not. Reports state it under `Assumes`. */
interface Guarantee {
  /** A short verb phrase that follows the name of the role, such as `never returns a stale value`. */
  readonly text: string
  /** It is stated if one of these was called. */
  readonly methods: readonly string[]
}

interface ServiceDefinition<State> {
  readonly initial: State
  readonly guarantees: readonly Guarantee[]
  readonly hidden?: readonly string[]
  /** Arguments arrive as stored values. */
  readonly methods: Readonly<Record<string, (state: State, call: ServiceCall, ...args: never[]) => Outcome<State>>>
  readonly timers?: Readonly<Record<string, (state: State) => Outcome<State>>>
}

type ClockOf = ((config: object) => ProgramClock) | undefined

/** For the definition of each service, a function that binds it to the clock of a simulation. */
export const serviceClocks = new WeakMap<ErasedRole, (clockOf: ClockOf) => ErasedRole>()

export const serviceGuarantees = new WeakMap<ErasedRole, readonly Guarantee[]>()

/** A program's value as a service holds it: the encoded form with Immutable collections, or `undefined`. */
const storedValueOf = (value: Encoded): unknown => (isUndefined(value) ? undefined : fromJS(value))

function encodeStored(value: unknown): Encoded {
  if (Array.isArray(value)) return value.map(encodeStored)
  return value === undefined ? UNDEFINED : ((isImmutable(value) ? value.toJS() : value) as Encoded)
}

/** The effects that answer a call with a stored value, or with an array of them. */
export const replyTo = ({ from, id, method }: Omit<ServiceCall, 'nowMs'>, value?: unknown): ErasedEffect[] =>
  id === undefined
    ? []
    : [{ effect: 'send', to: from, message: replyMessageOf(id, method, { value: encodeStored(value) }) }]

/** Sets a timer while `isNeeded`, and clears it otherwise. */
export const timerWhile = (timer: string, isNeeded: boolean): ErasedEffect => ({
  effect: isNeeded ? 'set-timer' : 'cancel-timer',
  timer,
})

/** One transition if there is one option, so that its label stays out of traces. */
export const anyOf = <State>(options: readonly (readonly [string, Transition<State>])[]): Outcome<State> =>
  options.length === 1 ? options[0]![1] : new Choice(options)

/** Throws for an argument of the wrong type, which is a mistake in the program and not a failure to handle. */
export function expectArgument(isValid: boolean, { from, method }: ServiceCall, expected: string, got: unknown): void {
  if (!isValid) throw new TypeError(`expected ${expected} in ${from}'s call of ${method}, got ${JSON.stringify(got)}`)
}

export function defineService<State>(service: ServiceDefinition<State>): never {
  const { initial, guarantees, hidden = [], methods, timers = {} } = service
  const withClock = (clockOf: ClockOf): ErasedRole => {
    const receive = (state: State, message: CallMessage & { readonly from: string }, context: NodeContext) => {
      const { from, $call: id, type: method } = message
      const nowMs = () => clockOf && context.now * clockOf(context.config).tickMs
      return methods[method]!(
        state,
        { from, id, method, nowMs },
        ...(argumentsOf(message).map(storedValueOf) as never[]),
      )
    }
    const handlers = Object.fromEntries(Object.keys(methods).map((method) => [method, receive]))
    return { reliable: true, hidden, init: () => initial, receive: handlers, timeout: timers }
  }
  const definition = withClock(undefined)
  serviceClocks.set(definition, withClock)
  serviceGuarantees.set(definition, guarantees)
  return { definition } as never
}
