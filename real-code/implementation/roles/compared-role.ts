/** A role that the model drives. An implementation repeats each step, and must give the same value and responses. */
import type { RecordOf } from 'immutable'
import { callUntracked } from '../../../kernel/guards/index.js'
import {
  canonicalText,
  type ErasedEffect,
  type ErasedRole,
  type Json,
  Transition,
  toJson,
} from '../../../kernel/index.js'
import { fieldsOf } from '../../../kernel/value/index.js'
import type { HostContext, HostEvent, HostedStep } from '../events/host.js'
import type { AdapterReply } from '../wire.js'
import { type KernelMessage, mappedMessage } from './messages.js'
import {
  BOOKKEEPING_FIELDS,
  DURABLE_BOOKKEEPING_FIELDS,
  type HostedState,
  type HostedStateClass,
  hostedStateClass,
  isStopped,
  type ModelFields,
} from './node-state.js'
import {
  type ClientOperation,
  invokeInput,
  type ModelTimer,
  mappedJson,
  modelStart,
  noteAssumptions,
  noteReply,
  noteUnpairedMessage,
  type RoleSetting,
  receiveInput,
  refuseMapping,
  tableOf,
  timeoutInput,
} from './role-support.js'
import { LoggedTransition } from './step-log.js'

type ModelState = RecordOf<ModelFields>
type ModelHandler = (state: ModelState, ...args: unknown[]) => unknown
export type ExpectedValue = (state: ModelState, context: HostContext) => Json

export function comparedRoleOf(role: RoleSetting, expectedValue: ExpectedValue): ErasedRole {
  const {
    invoke = {},
    receive = {},
    timeout = {},
    recover,
    durable = [],
    reliable,
    durableSends,
    healthChecks,
  } = role.model
  const lockstep = new Lockstep(role, expectedValue)
  const onInvoke = (f: string) => (state: HostedState, operation: ClientOperation, context: HostContext) =>
    lockstep.step(state, invoke[f] as ModelHandler, [operation], context, invokeInput(operation))
  const onReceive =
    (type: string) =>
    (state: HostedState, { $wire, ...message }: KernelMessage, context: HostContext) => {
      const text = $wire ?? JSON.stringify(toJson({ ...message, from: undefined }))
      return lockstep.step(
        state,
        receive[type] as ModelHandler,
        [message],
        context,
        receiveInput(type, message.from!, text),
      )
    }
  const onTimeout =
    (name: string) =>
    (state: HostedState, ...args: unknown[]) => {
      const event = timeoutInput(args.length === 1 ? name : (args[0] as ModelTimer))
      return lockstep.step(state, timeout[name] as ModelHandler, args.slice(0, -1), args.at(-1) as HostContext, event)
    }
  const onRestart = (recover ?? ((state) => new Transition(state, []))) as ModelHandler
  return {
    init: (context: HostContext) => lockstep.init(context),
    recover: (state: HostedState, context: HostContext) => lockstep.step(state, onRestart, [], context, undefined),
    invoke: tableOf(Object.keys(invoke), onInvoke),
    receive: tableOf(Object.keys(receive), onReceive),
    timeout: tableOf(Object.keys(timeout), onTimeout),
    durable: [...durable, ...DURABLE_BOOKKEEPING_FIELDS],
    hidden: BOOKKEEPING_FIELDS,
    ...(reliable && { reliable }),
    ...(durableSends && { durableSends }),
    ...(healthChecks && { healthChecks }),
  }
}

const textOf = (value: unknown): string => canonicalText(toJson(value ?? null))

class Lockstep {
  private State: HostedStateClass | undefined
  /** Any state of the model, from which others of its class are made. */
  private template: ModelState | undefined

  constructor(
    private readonly role: RoleSetting,
    private readonly expectedValue: ExpectedValue,
  ) {}

  init(context: HostContext): Transition<HostedState> {
    noteAssumptions(this.role)
    const start = modelStart(this.role.model, context)
    this.template ??= start.state
    this.State ??= hostedStateClass(this.role.name, fieldsOf(start.state), [])
    return callUntracked(() => this.compare(start, this.role.host.start(context), context, () => false))
  }

  /** Without an event, the node restarts. */
  step(
    state: HostedState,
    handler: ModelHandler,
    args: readonly unknown[],
    context: HostContext,
    event: HostEvent | undefined,
  ): Transition<HostedState> {
    if (isStopped(state)) return new Transition(state, [])
    return callUntracked(() => {
      const { host } = this.role
      const fields = fieldsOf(this.template!)
      const before = fields.reduce((model, field) => model.set(field, state.get(field as never)), this.template!)
      const outcome = handler(before, ...args, context)
      if (!(outcome instanceof Transition))
        refuseMapping(this.role, 'expected one transition of a compared role: an implementation cannot follow choose')
      const step = event ? host.apply(context, state.$memory, event) : host.start(context, state.$memory)
      const hasActed = (value: string) => state.$hasActed || value !== textOf(this.expectedValue(before, context))
      return this.compare(outcome as Transition<ModelState>, step, context, hasActed)
    })
  }

  private compare(
    { state, effects }: Transition<ModelState>,
    step: HostedStep,
    context: HostContext,
    hasActed: (value: string) => boolean,
  ): Transition<HostedState> {
    const { key, reply } = step
    noteReply(this.role, reply)
    const fields = { ...state.toObject(), $memory: key }
    if (reply.exception !== undefined)
      return new LoggedTransition(this.State!({ ...fields, $exception: reply.exception || 'an exception' }), [], reply)
    if (reply.state === undefined)
      this.role.host.reject(context, step, 'gave a reply without state; every reply needs it')
    const expected = this.expectedValue(state, context)
    if (expected === undefined)
      refuseMapping(this.role, `expected ${this.role.name}.value to return a value, got undefined`)
    const [value, actual] = [canonicalText(mappedJson(this.role, 'value', expected)), textOf(reply.state)]
    const paired = pairMessages(effects, reply)
    if (paired.hasUnpaired) noteUnpairedMessage(this.role)
    const mismatch =
      (value === actual ? undefined : `shows ${actual}, but the model shows ${value}`) ??
      responseMismatch(effects, reply) ??
      paired.mismatch
    const after = this.State!({ ...fields, $mismatch: mismatch ?? '', $hasActed: hasActed(value) })
    return new LoggedTransition(after, mismatch === undefined ? paired.effects : [], reply)
  }
}

/** Each message of the model carries the real one with the same receiver and type. Other real messages count as lost. */
function pairMessages(effects: readonly ErasedEffect[], { sent = [] }: AdapterReply) {
  const unpaired = [...sent]
  let mismatch: string | undefined
  const paired = effects.map((effect): ErasedEffect => {
    if (effect.effect !== 'send') return effect
    const index = unpaired.findIndex(({ to, message }) => to === effect.to && message.type === effect.message.type)
    if (index >= 0) return { ...effect, message: mappedMessage(effect.message, unpaired.splice(index, 1)[0]!.message) }
    mismatch ??= `sends no ${effect.message.type} to ${effect.to}, but the model does`
    return effect
  })
  return { effects: paired, mismatch, hasUnpaired: unpaired.length > 0 }
}

/** Compares the responses to each operation in order. Further ones of the implementation must repeat the first. */
function responseMismatch(effects: readonly ErasedEffect[], { done = [] }: AdapterReply): string | undefined {
  const expected = effects.filter((effect) => 'operation' in effect)
  for (const id of new Set([...expected.map(({ operation }) => operation), ...done.map(({ id }) => id)])) {
    const models = expected.filter(({ operation }) => operation === id)
    const reals = done.filter((each) => each.id === id)
    for (let i = 0; i < Math.max(1, reals.length); i++) {
      const [model, real] = [models[i] ?? models[0], reals[i]]
      // Error texts are not compared, and neither is a value that the model leaves out.
      const hasValue = model?.effect === 'ok' && model.value !== undefined
      const wanted = hasValue ? `ok ${textOf(model.value)}` : (model?.effect ?? 'nothing')
      const ok = hasValue ? `ok ${textOf(real?.value)}` : 'ok'
      const given = real === undefined ? 'nothing' : real.indefinite ? 'info' : real.error === undefined ? ok : 'fail'
      if (given !== wanted)
        return `responds to ${id} ${i > 0 ? 'again ' : ''}with ${given}, but the model with ${wanted}`
    }
  }
  return undefined
}
