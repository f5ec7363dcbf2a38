/** A role whose handlers are an implementation. It sends its own messages, and a mapping gives its state the model's form. */
import { is } from 'immutable'
import { suggestName } from '../../../kernel/base/index.js'
import { callUntracked } from '../../../kernel/guards/index.js'
import { canonicalText, type ErasedEffect, type ErasedRole, Transition, toJson } from '../../../kernel/index.js'
import { OTHER_TIMER } from '../../../kernel/internal.js'
import { describeValue, fieldsOf } from '../../../kernel/value/index.js'
import type { HostContext, HostEvent, HostedStep } from '../events/host.js'
import { TextCache } from '../events/text-cache.js'
import { type AdapterMessage, type AdapterReply, labelOfAction } from '../wire.js'
import { type KernelMessage, mappedMessage, unmappedMessage, wireTextOf } from './messages.js'
import { initialMismatch } from './model-words.js'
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
  actionInput,
  type ClientOperation,
  invokeInput,
  type ModelTimer,
  mappedJson,
  modelStart,
  noteAssumptions,
  noteForeignMessage,
  noteReply,
  noteTranslatedMessage,
  type RoleSetting,
  receiveInput,
  refuseMapping,
  tableOf,
  timeoutInput,
} from './role-support.js'
import { LoggedTransition } from './step-log.js'

/** `RoleImplementation` without its types. */
export interface ErasedMapping {
  readonly state?: (real: unknown, context: HostContext) => ModelFields
  readonly timers?: (real: unknown, context: HostContext) => readonly ModelTimer[]
  readonly label?: (message: AdapterMessage) => object
  readonly messages?: {
    readonly toModel?: (message: AdapterMessage) => object | undefined
    readonly fromModel?: (message: object) => AdapterMessage
  }
}

type SentMessage = NonNullable<AdapterReply['sent']>[number]

interface MappedState {
  /** The state of a node that has acted, without its memory. */
  readonly record: HostedState
  readonly timers: readonly ModelTimer[]
}

interface MappedReply extends MappedState {
  /** The messages and the responses. */
  readonly outputs: readonly ErasedEffect[]
}

/** What the mapping has returned for one node of one system. Equal results share their parts, which interning skips. */
class MappingCaches {
  /** By the JSON text of each. */
  readonly replies = new TextCache<MappedReply>()
  readonly states = new TextCache<MappedState>()
  readonly sends = new TextCache<ErasedEffect>()
  /** By the key of a history. */
  readonly timers = new TextCache<readonly ModelTimer[]>()
}

export function hostedRoleOf(role: RoleSetting, mapping: ErasedMapping): ErasedRole {
  const { invoke = {}, timeout = {}, reliable, durableSends, healthChecks } = role.model
  const handlers = new HostedHandlers(role, mapping)
  const onTimeout = (name: string) => (state: HostedState, second: unknown, third?: HostContext) =>
    third === undefined
      ? handlers.timeout(state, name, second as HostContext)
      : handlers.timeout(state, second as ModelTimer, third)
  return {
    init: handlers.init.bind(handlers),
    recover: handlers.recover.bind(handlers),
    invoke: tableOf(Object.keys(invoke), () => handlers.invoke.bind(handlers)),
    receiveAny: handlers.receive.bind(handlers),
    timeout: tableOf([...Object.keys(timeout), OTHER_TIMER], onTimeout),
    actions: { offered: handlers.offered.bind(handlers), take: handlers.act.bind(handlers) },
    durable: handlers.durable,
    hidden: BOOKKEEPING_FIELDS,
    ...(reliable && { reliable }),
    ...(durableSends && { durableSends }),
    ...(healthChecks && { healthChecks }),
  }
}

class HostedHandlers {
  /**
   * The fields that properties still see after a crash; the node itself restarts from its disk. The first `init` adds those
   * that are mapped and durable in the model.
   */
  readonly durable = [...DURABLE_BOOKKEEPING_FIELDS]
  /** The fields that the mapping fills; known after its first call. */
  private fields: readonly string[] | undefined
  private State: HostedStateClass | undefined
  private readonly caches = new WeakMap<HostContext, MappingCaches>()

  constructor(
    private readonly role: RoleSetting,
    private readonly mapping: ErasedMapping,
  ) {}

  init(context: HostContext): Transition<HostedState> {
    noteAssumptions(this.role, [
      'a client ignores all but the first response to an operation',
      ...(this.mapping.messages?.toModel ? ["toModel returns only the model's messages, with all their fields"] : []),
    ])
    const step = this.role.host.start(context)
    const { exception } = step.reply
    if (exception !== undefined) this.role.host.reject(context, step, `could not start the node: ${exception}`)
    return this.transition(undefined, step, context, [])
  }

  recover(state: HostedState, context: HostContext): Transition<HostedState> {
    return this.transition(state, this.role.host.start(context, state.$memory), context, [])
  }

  invoke(state: HostedState, operation: ClientOperation, context: HostContext): Transition<HostedState> {
    return this.apply(state, invokeInput(operation), context)
  }

  receive(state: HostedState, message: KernelMessage, context: HostContext): Transition<HostedState> {
    const text = wireTextOf(message) ?? this.fromModel(message)
    return this.apply(state, receiveInput(message.type, message.from!, text), context)
  }

  timeout(state: HostedState, timer: ModelTimer, context: HostContext): Transition<HostedState> {
    const isOther = typeof timer !== 'string' && timer.type === OTHER_TIMER && 'name' in timer
    return this.apply(state, timeoutInput(isOther ? String(timer.name) : timer), context)
  }

  offered(state: HostedState, context: HostContext): readonly string[] {
    return isStopped(state) ? [] : this.role.host.actionsAfter(context, state.$memory)
  }

  act(state: HostedState, label: string, context: HostContext): Transition<HostedState> {
    const { actions } = this.role.host.lastStepOf(context, state.$memory).reply
    return this.apply(state, actionInput(actions!.find((action) => labelOfAction(action) === label)!), context)
  }

  private apply(state: HostedState, event: HostEvent, context: HostContext): Transition<HostedState> {
    if (isStopped(state)) return new Transition(state, [])
    const step = this.role.host.apply(context, state.$memory, event)
    const timers =
      this.cachesOf(context).timers.get(state.$memory) ??
      this.mapState(this.role.host.lastStepOf(context, state.$memory).reply, context).timers
    return this.transition(state, step, context, timers)
  }

  private cachesOf(context: HostContext): MappingCaches {
    return this.caches.get(context) ?? this.caches.set(context, new MappingCaches()).get(context)!
  }

  private transition(
    before: HostedState | undefined,
    step: HostedStep,
    context: HostContext,
    timersBefore: readonly ModelTimer[],
  ): Transition<HostedState> {
    const { key, reply } = step
    noteReply(this.role, reply)
    const cancel = (timer: ModelTimer): ErasedEffect => ({ effect: 'cancel-timer', timer })
    if (reply.exception !== undefined) {
      const stopped = before!.set('$exception', reply.exception || 'an exception without a message')
      return new LoggedTransition(stopped, timersBefore.map(cancel), reply)
    }
    if (reply.state === undefined && (this.mapping.state ?? this.mapping.timers?.length))
      this.role.host.reject(context, step, 'gave a reply without state; every reply needs it')
    const { record, timers, outputs } = this.mapReply(step, context)
    this.cachesOf(context).timers.set(key, timers)
    const hasActed = before !== undefined && (before.$hasActed || this.isVisible(before, record, outputs))
    return callUntracked(() => {
      const after = (hasActed ? record : record.set('$hasActed', false)).set('$memory', key)
      const set = timers.map((timer): ErasedEffect => ({ effect: 'set-timer', timer }))
      return new LoggedTransition(after, [...outputs, ...timersBefore.map(cancel), ...set], reply)
    })
  }

  /** With a mapping, only a change of its fields counts, since constant fields satisfy almost every invariant. */
  private isVisible(before: HostedState, after: HostedState, outputs: readonly ErasedEffect[]): boolean {
    if (this.fields!.length === 0) return outputs.length > 0
    return this.fields!.some((field) => !is(before.get(field as never), after.get(field as never)))
  }

  private mapReply(step: HostedStep, context: HostContext): MappedReply {
    const { replies } = this.cachesOf(context)
    const text = this.withTime(step.step.outputText, context)
    const known = replies.get(text)
    if (known !== undefined) return known
    const { record, timers } = this.mapState(step.reply, context)
    const outputs = [...this.sends(step, context), ...responsesOf(step.reply)]
    return replies.set(text, { record, timers, outputs })
  }

  private mapState({ state }: AdapterReply, context: HostContext): MappedState {
    const { states } = this.cachesOf(context)
    const stateText: string | undefined = JSON.stringify(state)
    const text = this.withTime(stateText ?? '', context)
    const known = states.get(text)
    if (known !== undefined) return known
    // A copy, since the mapping may sort or reverse a list in place.
    const real: unknown = stateText && JSON.parse(stateText)
    const map = () => ({ record: this.recordOf(real, context), timers: this.timersOf(real, context) })
    return states.set(text, callUntracked(map))
  }

  /** The mapping may read the clock. */
  private withTime(text: string, context: HostContext): string {
    return this.role.host.hasClock ? `${context.now} ${text}` : text
  }

  private recordOf(real: unknown, context: HostContext): HostedState {
    const { name } = this.role
    const given = this.mapping.state === undefined ? {} : this.mapping.state(real, context)
    if (typeof given !== 'object' || given === null || Object.getPrototypeOf(given) !== Object.prototype)
      refuseMapping(this.role, `expected ${name}.state to return a plain object of fields, got ${describeValue(given)}`)
    const keys = Object.keys(given)
    this.State ??= this.createClass(given, context)
    this.refuseForeign('state', this.role.words.misspeltField(given, context.config))
    const fields = this.fields!
    const odd = fields.find((field) => given[field] === undefined) ?? keys.find((key) => !fields.includes(key))
    if (odd === undefined) return this.State({ ...given, $hasActed: true })
    const problem = fields.includes(odd) ? `no value for ${odd} (use null for none)` : `${odd} only in some states`
    return refuseMapping(
      this.role,
      `expected ${name}.state to fill the same fields in every state, got ${problem}. The adapter's state is ${JSON.stringify(real)}`,
    )
  }

  private refuseForeign(option: string, mismatch: string | undefined): void {
    if (mismatch !== undefined)
      refuseMapping(this.role, `expected ${this.role.name}.${option} to return values of the model, got ${mismatch}`)
  }

  private createClass(given: ModelFields, context: HostContext): HostedStateClass {
    const { name, model } = this.role
    const keys = Object.keys(given)
    const initial = modelStart(model, context).state
    const known = fieldsOf(initial)
    const unknown = keys.find((key) => !known.includes(key))
    if (unknown !== undefined)
      refuseMapping(
        this.role,
        `expected ${name}.state to return fields of the model, got ${unknown}; ${suggestName(unknown, known)}`,
      )
    for (const key of keys) this.refuseForeign('state', initialMismatch(key, given[key], initial.get(key)))
    this.fields = known.filter((field) => keys.includes(field))
    this.durable.push(...this.fields.filter((field) => model.durable?.includes(field)))
    const unmapped = known.filter((field) => !keys.includes(field))
    const isRoleTag = (field: string): boolean => field === 'role' && initial.get(field) === name
    const variable = unmapped.filter((field) => !isRoleTag(field))
    return hostedStateClass(name, this.fields, unmapped, variable)
  }

  private timersOf(real: unknown, context: HostContext): readonly ModelTimer[] {
    const timers = this.mapping.timers === undefined ? [] : this.mapping.timers(real, context)
    if (!Array.isArray(timers) || !timers.every((timer) => typeof (timer?.type ?? timer) === 'string'))
      refuseMapping(
        this.role,
        `expected ${this.role.name}.timers to return a list of timers, got ${canonicalText(toJson(timers ?? null))}`,
      )
    const isKnown = (timer: ModelTimer) =>
      typeof timer !== 'string' || Object.hasOwn(this.role.model.timeout ?? {}, timer)
    return timers.map((timer) => (isKnown(timer) ? timer : { type: OTHER_TIMER, name: timer }))
  }

  private sends(step: HostedStep, context: HostContext): ErasedEffect[] {
    const { sends } = this.cachesOf(context)
    return (step.reply.sent ?? []).map((sent) => {
      const text = JSON.stringify(sent)
      return sends.get(text) ?? sends.set(text, this.send(JSON.parse(text), step, context))
    })
  }

  private send({ to, message: real }: SentMessage, step: HostedStep, context: HostContext): ErasedEffect {
    const { name, realRoles, host } = this.role
    const mapped = this.mapping.messages?.toModel?.(real)
    if (mapped) this.refuseForeign('messages.toModel', this.role.words.misspeltField(mapped, context.config))
    if (mapped) noteTranslatedMessage((mapped as KernelMessage).type)
    const isToReal = realRoles.some((role) => context.nodes[role]!.includes(to))
    if (mapped === undefined && !isToReal)
      host.reject(
        context,
        step,
        `sent ${real.type} to ${to}, which the model runs; translate it in ${name}.messages.toModel`,
      )
    if (!isToReal) return { effect: 'send', to, message: mapped as KernelMessage }
    if (mapped !== undefined) return { effect: 'send', to, message: mappedMessage(mapped, real) }
    const isForeign = this.mapping.messages?.toModel !== undefined
    if (isForeign) noteForeignMessage(this.role)
    return { effect: 'send', to, message: unmappedMessage(real, this.mapping.label?.(real) ?? real, isForeign) }
  }

  private fromModel({ from, ...message }: KernelMessage): string {
    const real = this.mapping.messages?.fromModel?.(message)
    if (real !== undefined) return JSON.stringify(mappedJson(this.role, 'messages.fromModel', real))
    return refuseMapping(
      this.role,
      `${from}, which the model runs, sent ${message.type} to an implementation; translate it in ${this.role.name}.messages.fromModel`,
    )
  }
}

const responsesOf = ({ done = [] }: AdapterReply): ErasedEffect[] =>
  done.map(({ id: operation, value, error, indefinite }) => {
    if (indefinite) return { effect: 'info', operation, error }
    return error === undefined ? { effect: 'ok', operation, value } : { effect: 'fail', operation, error }
  })
