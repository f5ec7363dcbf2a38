/** Presents one export of a program to the kernel as a role. */
import { Choice, type ErasedRole, type Json, type RoleRuntime, Transition } from '../../../kernel/index.js'
import { isHttpDisconnect } from '../guest/environment/http-message.js'
import { encodeRequest } from '../http/exchange.js'
import { isRequestLine, type RequestDetails } from '../http/request.js'
import type { WireConnection, WireRequest, WireTimer } from '../wire.js'
import { chainSteps, isUndecidedStart, withBranches } from './choices.js'
import { callerOf, crashLosses, crashNoticesOf, resetsOf } from './crash-losses.js'
import { dueTimersOf } from './due-timers.js'
import { isClientSideCall } from './log-calls.js'
import { argumentsOf, isCallMessage, isReplyMessage, resultOf } from './messages.js'
import { type Caller, HIDDEN_FIELDS, ProgramState, pendingOperationsOf } from './node-state.js'
import { NodeTransition, PROGRAM_TIMER, type ProgramRole, RESTARTS_MAX } from './node-transition.js'
import type { NodeContext } from './program.js'
import { firstOptionOf, withBalancedRequests } from './replicas.js'
import { isResponseSegment } from './segments.js'
import type { SourceLocator } from './source-locator.js'
import { callText, encodedError, encodeKernelValue } from './values.js'

type Outcome = Transition<ProgramState> | Choice<ProgramState>

const IMMEDIATE = 'immediate'
const POOL_TASK = 'thread pool task'

/** Of two ordered timers with the same delay only one may fire, so the delay identifies the choice. */
function choiceOf({ id, delayMs, kind, poll }: WireTimer): string {
  if (poll !== undefined) return `poll of ${poll}`
  return kind === 'pooled' ? `${POOL_TASK} ${id}` : delayMs === 0 ? IMMEDIATE : `${delayMs} ms`
}

interface Operation {
  readonly id: string
  readonly f: string
  readonly key?: Json
  readonly value?: Json
}

/** `operations` are the methods that clients may invoke. */
export function programRoleOf(
  role: ProgramRole,
  methods: readonly string[],
  operations: readonly string[],
  locator: SourceLocator,
): ErasedRole {
  const { program } = role
  const handlers = new ProgramHandlers(role, methods)
  const unguarded =
    <Args extends unknown[]>(handle: (...args: Args) => Outcome) =>
    (...args: Args) =>
      program.unguarded(() =>
        withBalancedRequests(withBranches(handle.apply(handlers, args)), args.at(-1) as NodeContext),
      )
  const tableOf = <T>(names: readonly string[], handler: T) => Object.fromEntries(names.map((name) => [name, handler]))
  const stepOf = (state: ProgramState, context: NodeContext) => program.stepOf(state.step, context)
  const isProcess = role.process !== undefined
  const runtime: RoleRuntime = {
    ...crashLosses,
    crashNotices: (state: ProgramState, context: NodeContext) => [
      ...crashNoticesOf(program, state, context),
      ...resetsOf(
        isProcess,
        context.self,
        state.serving.valueSeq().map((text): Caller => JSON.parse(text)),
      ),
    ],
    loseMessage: (state: ProgramState, message: Parameters<typeof callerOf>[0], { self }: NodeContext) =>
      new Transition(state, resetsOf(isProcess, self, [callerOf(message) ?? []].flat())),
    wiped: (state: ProgramState) => state.remove('disk').remove('stored'),
    isDue: (state: ProgramState, now, context: NodeContext) => dueTimersOf(role, state, context, { now }).length > 0,
    proceedingFor: (choice) => (choice === '0 ms' ? IMMEDIATE : choice.startsWith(POOL_TASK) ? choice : undefined),
    isWaiting: (state: ProgramState) => state.partsLeft === 0 && pendingOperationsOf(state).length > 0,
    allows(event, state: ProgramState, context: NodeContext) {
      if (event === 'proceed')
        return (
          state.partsLeft > 0 ||
          stepOf(state, context).promptTimers().length > 0 ||
          handlers.awaitsRestart(state, context)
        )
      if (event === 'eviction') return false
      event satisfies 'callFailure'
      const { starting, exit } = stepOf(state, context)
      if ((starting ?? exit) !== undefined || isUndecidedStart(stepOf(state, context))) return false
      return (
        handlers.mayRefuse(state) ||
        handlers.failableCalls(state, context).length + handlers.breakableConnections(state, context).length > 0
      )
    },
    proceed: unguarded(handlers.proceed),
    callFailure: unguarded(handlers.callFailure),
    describe: (before: ProgramState, after: ProgramState, context: NodeContext) =>
      locator.describe(before, after, context),
    logOf: (after: ProgramState, context: NodeContext, repeat) => locator.logOf(after, context, repeat),
    traffic: (before: ProgramState, after: ProgramState, _, context: NodeContext) =>
      locator.trafficOf(before, after, context),
  }
  const hasServers = program.servers.size > 0
  return {
    reliable: role.isService,
    hidden: hasServers ? [...HIDDEN_FIELDS, 'inboxes'] : HIDDEN_FIELDS,
    durable: ['disk', 'stored', 'life', 'resumeMs'],
    init: (context: NodeContext) => firstOptionOf(unguarded(handlers.init)(context)),
    ...(!role.isService && { recover: unguarded(handlers.recover) }),
    invoke: tableOf(operations, unguarded(handlers.invoke)),
    receive: tableOf([...methods, 'reply', ...(hasServers ? ['response'] : [])], unguarded(handlers.receive)),
    timeout: { [PROGRAM_TIMER]: unguarded(handlers.timeout) },
    runtime,
  }
}

export class ProgramHandlers {
  constructor(
    private readonly role: ProgramRole,
    private readonly methods: readonly string[] = [],
  ) {}

  init(context: NodeContext): Outcome {
    return new NodeTransition(this.role, ProgramState(), context).initialise()
  }

  /** Makes the choices that the first start has left open. Returns `undefined` if there are none. */
  private decideStart(state: ProgramState, context: NodeContext): Outcome | undefined {
    if (!isUndecidedStart(this.role.program.stepOf(state.step, context))) return undefined
    return new NodeTransition(this.role, state, context).start(0)
  }

  recover(state: ProgramState, context: NodeContext): Outcome {
    return new NodeTransition(this.role, state, context).start(state.life + 1)
  }

  proceed(state: ProgramState, context: NodeContext): Outcome {
    const start = this.decideStart(state, context)
    if (start !== undefined) return start
    if (state.partsLeft > 0) return new NodeTransition(this.role, state, context).proceed()
    const prompt = this.role.program.stepOf(state.step, context).promptTimers()
    return prompt.length > 0 ? this.fireOneOf(prompt, state, context) : this.recover(state, context)
  }

  /** A supervisor starts a process again after it exits, but gives up on one that keeps failing. */
  awaitsRestart(state: ProgramState, context: NodeContext): boolean {
    return state.life < RESTARTS_MAX && this.role.program.stepOf(state.step, context).exit !== undefined
  }

  invoke(state: ProgramState, operation: Operation, context: NodeContext): Outcome {
    const start = this.decideStart(state, context)
    if (start !== undefined) return chainSteps(start, (started) => this.invoke(started, operation, context))
    const { id, f: method, key, value } = operation
    const transition = new NodeTransition(this.role, state, context)
    if (isRequestLine(method) && !this.methods.includes(method)) {
      const args = [encodeRequest(method, value as RequestDetails | undefined, this.role.name)]
      return transition.serve({ id, method, isRequest: true }, (slot) => ({
        kind: 'invoke',
        id: slot,
        method: 'fetch',
        args,
      }))
    }
    const args = [key, value].flatMap((arg) => (arg === undefined ? [] : [encodeKernelValue(arg)]))
    return transition.serve({ id, method }, (slot) => ({ kind: 'invoke', id: slot, method, args }))
  }

  receive(
    state: ProgramState,
    message: { readonly type: string; readonly from: string },
    context: NodeContext,
  ): Outcome {
    const start = this.decideStart(state, context)
    if (start !== undefined) return chainSteps(start, (started) => this.receive(started, message, context))
    const transition = new NodeTransition(this.role, state, context)
    const { type: method, ...fields } = message
    if (isResponseSegment(message)) return transition.receiveSegment(message)
    if (isReplyMessage(message)) {
      const isAwaited = this.role.program.stepOf(state.step, context).calls.some(({ id }) => id === message.$call)
      return isAwaited
        ? transition.apply({ kind: 'reply', id: message.$call, result: resultOf(message) })
        : new Transition(state, [])
    }
    // A message of a pure role is passed as one object.
    if (!isCallMessage(message)) return transition.apply({ kind: 'request', method, args: [encodeKernelValue(fields)] })
    const args = argumentsOf(message)
    const caller = callerOf(message)
    const [first] = args
    if (isHttpDisconnect(first)) {
      // The program knows a call only by its slot, and may have answered it already.
      const slot = state.serving.findKey((text) => {
        const { from, id }: Caller = JSON.parse(text)
        return from === fields.from && id === first.call
      })
      if (slot === undefined) return new Transition(state, [])
      return transition.apply({ kind: 'request', method, args: [{ kind: first.kind, call: String(slot) }] })
    }
    if (caller === undefined) return transition.apply({ kind: 'request', method, args })
    return transition.serve(caller, (slot) =>
      caller.isRequest
        ? { kind: 'invoke', id: slot, method, args }
        : { kind: 'request', id: String(slot), method, args },
    )
  }

  timeout(state: ProgramState, context: NodeContext): Outcome {
    return this.fireOneOf(dueTimersOf(this.role, state, context), state, context)
  }

  private fireOneOf(timers: readonly WireTimer[], state: ProgramState, context: NodeContext): Outcome {
    return new Choice(
      timers.map((timer) => [
        choiceOf(timer),
        new NodeTransition(this.role, state, context).apply({ kind: 'timer', id: timer.id }),
      ]),
    )
  }

  /** A call that is rejected leaves its request in flight, so it may have taken effect already, or take effect later. */
  callFailure(state: ProgramState, context: NodeContext): Outcome {
    const calls = this.failableCalls(state, context)
    const rejections = calls.map((call, i) => {
      const text = callText(call)
      const repeats = calls.slice(0, i).filter((earlier) => callText(earlier) === text).length
      // An HTTP client tells a reset from an orderly close by `syscall`.
      const details = call.method === 'fetch' ? { syscall: 'read' } : {}
      const result = { error: encodedError(`connection to ${call.to} reset`, 'ECONNRESET', details) }
      const transition = new NodeTransition(this.role, state, context).apply({ kind: 'reply', id: call.id!, result })
      return [`its ${repeats === 0 ? '' : `${repeats + 1}. `}call ${text} fails`, transition] as const
    })
    const breaks = this.breakableConnections(state, context).map((connection) => {
      const transition = new NodeTransition(this.role, state, context).breakConnection(connection)
      return [`its connection ${connection.id.split('.')[1]} to ${connection.to} breaks`, transition] as const
    })
    const next = this.role.program.servers.size > 0 ? 'call or connection' : 'call'
    const exception = this.role.program.logs.size > 0 ? ', other than a poll or seek,' : ''
    const label = `its next ${next}${exception} will be refused`
    const refusal = [label, new Transition(state.set('isRefused', true), [])] as const
    return new Choice([...rejections, ...breaks, ...(this.mayRefuse(state) ? [refusal] : [])])
  }

  /** A service pauses before each call, so it needs no state for a refusal that may never apply. */
  mayRefuse(state: ProgramState): boolean {
    return !state.isRefused && (!this.role.isService || state.partsLeft > 0)
  }

  breakableConnections(state: ProgramState, context: NodeContext): readonly WireConnection[] {
    return state.partsLeft > 0 ? [] : this.role.program.stepOf(state.step, context).connections
  }

  failableCalls(state: ProgramState, context: NodeContext): readonly WireRequest[] {
    const { program } = this.role
    if (state.partsLeft > 0) return []
    return program.stepOf(state.step, context).calls.filter((call) => !isClientSideCall(program, call, context))
  }
}
