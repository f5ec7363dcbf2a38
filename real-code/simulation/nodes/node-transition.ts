/** Builds one kernel transition of a node that runs a program. */

import { Map as ImmutableMap } from 'immutable'
import { type ErasedEffect, Transition } from '../../../kernel/index.js'
import type { Reaction } from '../../../kernel/system/index.js'
import { PROGRAM_FACTS, streamOf } from '../../../kernel/vocabulary/streams/index.js'
import { decodeValue, type Encoded } from '../guest/environment/codec.js'
import { isProvisional } from '../guest/environment/http-message.js'
import { topicOfNote } from '../guest/environment/standing-notes.js'
import { httpCompletionOf } from '../http/exchange.js'
import type { Sandbox } from '../sandbox/sandbox.js'
import type { NodeInput, WireConnection, WireDefect, WireRequest, WireResult, WireSegment } from '../wire.js'
import { branchesOf, branchingTo } from './choices.js'
import { crashNoticesOf } from './crash-losses.js'
import { type RouteResult, returnedFailureOf, routeResultOf } from './failures.js'
import { type InputStep, isCall, type StepPart } from './input-step.js'
import { expectValidLogCall, isClientSideCall } from './log-calls.js'
import { type ReplyMessage, replyMessageOf } from './messages.js'
import { type Caller, ClientState, PROGRAMMING_ERROR, ProgramState } from './node-state.js'
import type { LoadedProgram, NodeContext } from './program.js'
import { requestMessageOf } from './request-message.js'
import {
  EMPTY_INBOX,
  type Inbox,
  type ResetMessage,
  type ResponseSegment,
  requestSegmentOf,
  resequence,
} from './segments.js'
import { encodedError, encodeKernelValue, isUndefined, shownText, shownValue } from './values.js'

/** The one kernel timer of a node. It is set while the program has any. */
export const PROGRAM_TIMER = 'timer'

/** A node that exits after this many restarts stays down. */
export const RESTARTS_MAX = 2

/** The least time, in milliseconds, at which a context without a clock takes its steps. Set by the idle probe. */
export const probeTimes = new WeakMap<NodeContext, number>()

export interface ProgramRole {
  readonly program: LoadedProgram
  readonly sandbox: Sandbox
  readonly name: string
  /** Set if the role runs an entry file. */
  readonly process?: { readonly port?: number | undefined }
  /** A service never crashes, so its steps are divided only before a call, which may be refused. */
  readonly isService: boolean
  readonly checksProgrammingErrors: boolean
  /** The strings in the arguments of a configuration's workload. */
  workloadStrings(config: object): ReadonlySet<string>
}

export class NodeTransition {
  private readonly fields: ReturnType<ProgramState['toObject']> & { inboxes?: ImmutableMap<string, Inbox> }
  private readonly effects: ErasedEffect[] = []
  private readonly returnedFailures: Record<string, string> = {}
  private readonly routes: RouteResult[] = []
  private step: InputStep | undefined
  private defersChoices = false

  constructor(
    private readonly role: ProgramRole,
    state: ProgramState,
    private readonly context: NodeContext,
  ) {
    this.fields = state.toObject()
    this.step = state.step === '' ? undefined : role.program.stepOf(state.step, context)
  }

  /** A node has one initial state. So if its first start calls `choose`, no effect happens until it is started again. */
  initialise(): Transition<ProgramState> {
    this.defersChoices = true
    return this.start(0)
  }

  start(life: number): Transition<ProgramState> {
    const { self, nodes, config } = this.context
    const { name: role, program, process } = this.role
    // After a crash, the volatile fields are those of the first start.
    this.step = undefined
    Object.assign(this.fields, { life, partsLeft: 0, interrupted: '', inboxes: undefined, isRefused: false })
    this.fields.serving = this.fields.serving.clear()
    const [disk, tickMs] = [JSON.parse(this.fields.stored), program.clockOf?.(config).tickMs]
    const start = { role, self, nodes, life, config: encodeKernelValue(config), disk, tickMs, locates: false }
    const servers = program.servers.size > 0 && {
      servers: Object.fromEntries(program.servers),
      ...(program.firesDriverTimers && { driverTimers: true as const }),
    }
    const stream = streamOf(this.context)
    return this.apply({
      kind: 'start',
      ...start,
      resumeMs: this.fields.resumeMs,
      ...servers,
      ...(program.logs.size > 0 && { logs: [...program.logs.keys()] }),
      ...(program.hosts && { hosts: program.hosts }),
      ...(process && { process }),
      ...(program.isLock && { isLock: true }),
      ...(stream && { stream }),
      ...(program.worldOf(this.context)?.isMirrored && { isMirrored: true }),
    })
  }

  /**
   * Passes a server's bytes to the program, in their order, unless the connection is closed. Segments that came early
   * arrive in one read with the one that they waited for, so the search covers every way to group them.
   */
  receiveSegment(segment: ResponseSegment): Transition<ProgramState> {
    const { $connection: connection, $sequence, $bytes, $answers, $end } = segment
    const { fields } = this
    if (!this.step!.connections.some(({ id }) => id === connection)) return this.advance(0)
    const content = { $connection: connection, $sequence, $bytes, $answers, ...($end && { $end }) }
    const { ready, inbox } = resequence(fields.inboxes?.get(connection) ?? EMPTY_INBOX, content)
    fields.inboxes = (fields.inboxes ?? ImmutableMap()).set(connection, inbox)
    if (ready.length === 0) return this.advance(0)
    const bytes = ready.map((each) => each.$bytes).join('')
    const answers = ready.reduce((sum, each) => sum + each.$answers, 0)
    return this.apply({ kind: 'data', connection, bytes, answers, isLast: ready.at(-1)!.$end })
  }

  /** The requests in flight may still be run, if they arrive before the reset. */
  breakConnection({ id, to, isUsed }: WireConnection): Transition<ProgramState> {
    this.role.program.note(
      'real-server',
      'broken connection',
      () =>
        'a connection fails only with ECONNRESET or ECONNREFUSED, which the program learns at once; other errors were not explored, such as ETIMEDOUT, a close without an error code, or the message of a server that shuts down',
      { topic: 'connection errors' },
    )
    const message: ResetMessage = { type: 'reset', $connection: id }
    if (isUsed) this.effects.push({ effect: 'send', to, message })
    return this.apply({ kind: 'reset', connection: id })
  }

  /** Passes an operation or a call to the program. `inputOf` receives the id under which it will answer. */
  serve(caller: Caller, inputOf: (slot: number) => NodeInput): Transition<ProgramState> {
    this.applyEffects(this.fields.partsLeft)
    // The program does not learn who is asking, so that equal requests share a step.
    let slot = 0
    while (this.fields.serving.has(slot)) slot++
    this.fields.serving = this.fields.serving.set(slot, JSON.stringify(caller))
    return this.apply(inputOf(slot))
  }

  /** Finishes the previous step, and begins the step for an input. */
  apply(input: NodeInput): Transition<ProgramState> {
    const { role, context, fields } = this
    this.applyEffects(fields.partsLeft)
    if (this.step?.exit !== undefined) return this.refuseInput()
    const now = role.program.clockOf === undefined ? probeTimes.get(context) : context.now
    const { seed, aheadMs = 0 } = role.program.worldOf(context) ?? {}
    const timed = now === undefined ? undefined : { now }
    const time = aheadMs === 0 ? timed : { ...timed, aheadMs }
    const isAtRest = ({ timers, calls, connections, dormantOwners, parts, exit }: InputStep) =>
      exit === undefined &&
      timers.length + calls.length + connections.length + dormantOwners.length === 0 &&
      parts.filter(isAnswer).length === fields.serving.size
    const tree = role.program.treeOf(context)
    const extend = (next: NodeInput) => {
      const seeded = seed === undefined ? next : { ...next, seed }
      return tree.extend(role.sandbox, this.step, seeded, time, role.isService ? isAtRest : undefined)
    }
    const stepFor = (next: NodeInput) => {
      const step = extend(next)
      const isRefused = fields.isRefused && step.opensConnection && !step.parts.some(isCall)
      return { step: isRefused ? extend({ ...next, refusesConnection: true }) : step, isRefused }
    }
    const first = stepFor(input)
    if (first.step.choices.length === 0) return this.begin(first.step, first.isRefused)
    if (this.defersChoices) return this.waitBefore(first.step)
    const branches = branchesOf(context.self, (picks) => stepFor({ ...input, picks }))
    return branchingTo(branches.map(([label, { step, isRefused }]) => [label, this.copy().begin(step, isRefused)]))
  }

  private copy(): NodeTransition {
    const copy = new NodeTransition(this.role, ProgramState(), this.context)
    Object.assign(copy.fields, this.fields)
    Object.assign(copy.returnedFailures, this.returnedFailures)
    copy.effects.push(...this.effects)
    return copy
  }

  private waitBefore(step: InputStep): Transition<ProgramState> {
    const { state } = this.begin(step, false)
    const waiting = { step: step.key, partsLeft: step.parts.length, uncaught: null }
    const unwritten = this.role.isService ? state : state.remove('disk')
    return new Transition(unwritten.merge(waiting).remove('stored').remove('resumeMs'), [])
  }

  private begin(step: InputStep, spendsRefusal: boolean): Transition<ProgramState> {
    const { role, context, fields } = this
    if (spendsRefusal) fields.isRefused = false
    this.step = step
    fields.partsLeft = step.parts.length
    fields.uncaught ??= step.uncaught ?? null
    if (!role.isService) fields.resumeMs = step.resumeMs ?? fields.resumeMs
    if (step.defect !== undefined) this.reportDefect(step.defect)
    for (const reply of step.httpReplies) this.routes.push(routeResultOf(reply, role.workloadStrings(context.config)))
    this.noteAssumptions(step)
    this.effects.push({ effect: step.timers.length > 0 ? 'set-timer' : 'cancel-timer', timer: PROGRAM_TIMER })
    // Only an earlier fault can refuse a call, and none can precede a start.
    const defersCall = role.isService || step.parent === undefined
    return this.advance(defersCall && isCall(step.parts[0]!) ? 0 : 1)
  }

  proceed(): Transition<ProgramState> {
    return this.advance(1)
  }

  private refuseInput(): Transition<ProgramState> {
    this.rejectAll(encodedError(`connection to ${this.context.self} refused`, 'ECONNREFUSED', { definite: true }))
    return this.advance(0)
  }

  /** As in a crash, the pending operations are indeterminate, and the servers close the node's connections. */
  private exit({ key, exit }: InputStep): void {
    const { program, name } = this.role
    program.note(
      'method-error',
      `${name} exits`,
      () =>
        `${name} calls ${exit}; that counts as a crash, after which it starts again, up to ${RESTARTS_MAX} restarts in a run`,
    )
    this.rejectAll(encodedError(`${this.context.self} ended with ${exit}`, 'ECONNRESET'))
    this.effects.push(...crashNoticesOf(program, { ...this.fields, step: key }, this.context))
  }

  private rejectAll(error: Encoded): void {
    for (const slot of [...this.fields.serving.keys()].sort()) this.answer(slot, { error })
  }

  /** Carries out `count` parts, and in a service all further ones up to its next call. */
  private advance(count: number): Transition<ProgramState> {
    const { fields, role } = this
    const { parts, representative, connections } = this.step!
    this.applyEffects(count)
    while (role.isService && fields.partsLeft > 0 && !isCall(parts.at(-fields.partsLeft)!)) this.applyEffects(1)
    fields.step = representative.key
    // Properties see the writes of a service at once.
    const visible = role.isService ? parts.at(-1)! : (parts.at(-1 - fields.partsLeft) ?? parts[0]!)
    const [disk, show] = [role.isService ? visible.disk : fields.stored, visible.show].map((text) =>
      role.program.freeze(text),
    )
    const values = { ...fields, disk: disk!, show: show! }
    if (role.program.servers.size === 0) return this.transitionTo(ProgramState(values))
    const inboxes = (fields.inboxes ?? ImmutableMap()).filter((_, key) => connections.some(({ id }) => id === key))
    return this.transitionTo(ClientState({ ...values, inboxes }) as unknown as ProgramState)
  }

  private transitionTo(state: ProgramState): Transition<ProgramState> & Pick<Reaction, 'results'> {
    const { effects, returnedFailures, routes } = this
    const transition = new Transition(state, effects)
    const hasResults = routes.length + Object.keys(returnedFailures).length > 0
    return hasResults ? Object.assign(transition, { results: { returnedFailures, routes } }) : transition
  }

  private applyEffects(count: number): void {
    const { fields } = this
    for (let i = 0; i < count; i++) {
      const { disk, message, completion } = this.step!.parts.at(-fields.partsLeft--)!
      fields.stored = disk
      if (completion !== undefined) this.answer(completion.id, completion.result)
      else if (message?.kind === 'reply') this.answer(Number(message.id), message.result)
      else if (message?.kind === 'segment') this.sendSegment(message)
      else if (message !== undefined) this.request(message)
      if (fields.partsLeft === 0 && this.step!.exit !== undefined) this.exit(this.step!)
    }
  }

  private sendSegment(segment: WireSegment): void {
    if (segment.sequence === 0) this.role.program.noteAddress(segment, this.context)
    this.effects.push({ effect: 'send', to: segment.to, message: requestSegmentOf(segment) })
  }

  private answer(slot: number, result: WireResult): void {
    const { from, id, method, isRequest } = JSON.parse(this.fields.serving.get(slot)!) as Caller
    if (!isProvisional(result)) this.fields.serving = this.fields.serving.delete(slot)
    if (from !== undefined) {
      this.effects.push({ effect: 'send', to: from, message: replyMessageOf(id, isRequest ? 'fetch' : method, result) })
      return
    }
    const completion = (isRequest ? httpCompletionOf : completionOf)(id, result)
    const failure =
      completion.effect === 'ok' &&
      'value' in result &&
      returnedFailureOf(isRequest ? encodeKernelValue(completion.value) : result.value)
    if (failure) this.returnedFailures[id] = failure
    this.effects.push(completion)
  }

  private request(request: WireRequest): void {
    const { to, id, method } = request
    expectValidLogCall(this.role, this.step!, request, this.context)
    const message = requestMessageOf(this.role.program, request, this.context)
    if (id === undefined || !this.fields.isRefused || isClientSideCall(this.role.program, request, this.context)) {
      this.effects.push({ effect: 'send', to, message })
      return
    }
    this.fields.isRefused = false
    const error = encodedError(`connection to ${to} refused`, 'ECONNREFUSED')
    const refusal: ReplyMessage = { ...replyMessageOf(id, method, { error }), $refused: true }
    this.effects.push({ effect: 'send', to: this.context.self, message: refusal })
  }

  private reportDefect({ exposure, method, message, site, isCertain }: WireDefect): void {
    const { program, name, checksProgrammingErrors } = this.role
    const error = site === undefined ? message : `${message} (${site})`
    if (isCertain && checksProgrammingErrors) {
      this.fields.uncaught ??= `${PROGRAMMING_ERROR} ${exposure === 'throws' ? `in ${method}` : `that it ${exposure}`}: ${error}`
      return
    }
    const event = `${exposure === 'throws' ? `${name}.${method}` : name} ${exposure}`
    program.note(
      'method-error',
      `${name}.${method}`,
      () => `${event} ${error}; that violates no property by itself, and the code that it skips is not checked`,
    )
  }

  private noteAssumptions({ drawsRandom, readsClock, opensConnection, dormantOwners }: InputStep): void {
    const { program, name, sandbox } = this.role
    for (const absence of sandbox.absences) {
      const topic = topicOfNote(absence)
      program.note('absent-resource', absence, () => absence, topic === undefined ? {} : { topic })
    }
    for (const [field, sentence] of sandbox.unsetVariables)
      program.note('absent-resource', sentence, () => sentence, { field })
    if (opensConnection && !program.firesDriverTimers)
      program.note(
        'driver-timing',
        'handshake',
        () =>
          'a connection opens within one step, so races while a program awaits it were not explored, as with a client that is created on first use; to explore them, set the option driverTimers',
      )
    for (const owner of dormantOwners)
      program.note(
        'driver-timing',
        owner,
        () =>
          `the timers of ${owner} for idle connections, connecting and waiting for a pool fire only when nothing else can end an operation; to explore them, set the option driverTimers`,
      )
    if (drawsRandom) {
      program.noteFact(PROGRAM_FACTS.draws)
      program.note(
        'fixed-randomness',
        name,
        () => `${name} draws random values; a proof covers one stream of them, and a few others are sampled`,
      )
    }
    const clock = program.clockOf?.(this.context.config)
    if (clock === undefined && readsClock) {
      program.noteFact(PROGRAM_FACTS.readsStillClock)
      program.note(
        'untimed-clock',
        name,
        () =>
          `${name} reads the clock, which moves only when its own timers fire; to check code that compares times, set the option clock`,
      )
    }
    if (clock !== undefined)
      program.note(
        'clock-horizon',
        '',
        () =>
          `the result covers the first ${(clock.horizon + 1) * clock.tickMs} ms, in ticks of ${clock.tickMs} ms; later deadlines are never reached, and a bug that needs a particular time within a tick may be missed`,
      )
  }
}

const isAnswer = ({ message, completion }: StepPart): boolean =>
  completion !== undefined || (message?.kind === 'reply' && !isProvisional(message.result))

/** A rejected operation may have taken effect, unless its error says otherwise. */
function completionOf(operation: string, result: WireResult): ErasedEffect {
  if ('value' in result)
    return { effect: 'ok', operation, value: isUndefined(result.value) ? undefined : shownValue(result.value) }
  const thrown = decodeValue(result.error)
  const isDefinite = (thrown as { definite?: unknown } | null | undefined)?.definite === true
  const error = thrown instanceof Error ? thrown.message : shownText(result.error)
  return { effect: isDefinite ? 'fail' : 'info', operation, error }
}
