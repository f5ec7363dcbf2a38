/** Presents a real server to the kernel as a role. */

import { fromJS, type RecordOf } from 'immutable'
import {
  Choice,
  type ErasedRole,
  type NodeId,
  type RoleRuntime,
  type RoleStimulus,
  type ServerTraffic,
  type Transition,
} from '../../../kernel/index.js'
import { streamOf } from '../../../kernel/vocabulary/streams/index.js'
import { probeTimes } from '../nodes/node-transition.js'
import { type LoadedProgram, type NodeContext, roleOfNode } from '../nodes/program.js'
import type { SourceLocator } from '../nodes/source-locator.js'
import { SandboxError } from '../sandbox/errors.js'
import type { FrozenValue, ServiceRole } from '../types.js'
import { ConnectionTable, splitConnectionName } from './connections.js'
import type { ServerAction, ServerSpec } from './driver.js'
import { describeRowChanges, keyWording, ROW_WORDING } from './row-changes.js'
import { UnsupportedRequestError } from './server-thread.js'
import { SERVER_TIMER, type ServerMessage, ServerState, ServerTransition } from './server-transition.js'
import { factOf, topicOf } from './standing-assumptions.js'
import type { ServerGraph } from './state-graph.js'
import { rememberStep, resultsOf, type StepInput } from './step-results.js'

/** The state of a real server as properties read it. `data` has the committed results of `watch`. */
export type ServerNodeState<Data> = RecordOf<{ data: FrozenValue<Data> }>

/** A real server. Programs reach it through their driver, with the name of its node as the host. */
export type ServerRole<Data> = ServiceRole<Record<never, never>, ServerNodeState<Data>>

export interface DeclaredServer {
  readonly spec: ServerSpec
  /** The version of the installed program. Throws if there is none. */
  version(): string
  /** The spec for a simulation whose programs have these texts, if it depends on them. */
  readonly specFor?: ((texts: readonly string[]) => ServerSpec) | undefined
}

export const SERVER_NAMES: Readonly<Record<ServerSpec['kind'], string>> = { postgres: 'PostgreSQL', redis: 'Redis' }

export const declaredServers = new WeakMap<ErasedRole, DeclaredServer>()

/** Nothing starts until a simulation needs a state of the server. */
export function serverRole<Data>(
  spec: ServerSpec,
  version: () => string,
  specFor?: DeclaredServer['specFor'],
): ServerRole<Data> {
  const definition: ErasedRole = { reliable: true, init: () => ServerState() }
  declaredServers.set(definition, { spec, version, specFor })
  return { definition } as never
}

/** A step that the server can take, by its label. `atMs` delays a request within its tick. */
type Option = readonly [label: string, take: (atMs?: number) => ServerTransition]

/** The seeds below are those of the serial comparison, which has one for each request. */
const FIRST_STREAM_SEED = 10_000

const handlersOfRole = new WeakMap<object, ServerHandlers>()

/** The states of the server at a node; `undefined` if the node is no server. */
export const serverGraphAt = ({ runtime }: ErasedRole, context: NodeContext): ServerGraph | undefined =>
  runtime && handlersOfRole.get(runtime)?.graphOf(context)

/** Returns the locator of a role that is a program. */
type LocatorOf = (role: string) => SourceLocator | undefined

export function serverRoleOf(program: LoadedProgram, spec: ServerSpec, locatorOf: LocatorOf): ErasedRole {
  const handlers = new ServerHandlers(program, { ...spec, isTimed: program.clockOf !== undefined }, locatorOf)
  const unguarded =
    <Args extends unknown[], Result>(handle: (...args: Args) => Result) =>
    (...args: Args) =>
      program.unguarded(() => handle(...args))
  const finish = (before: ServerState, input: StepInput, transition: ServerTransition, context: NodeContext) => {
    if (transition.edge !== undefined) rememberStep(before, input, transition.edge)
    return handlers.finish(transition, context)
  }
  const receive = unguarded((state: ServerState, message: ServerMessage, context: NodeContext) => {
    const steps = handlers.stepsOf([handlers.arrival(state, message, context)], context)
    const options = steps.map(([label, step]) => [label, finish(state, message, step, context)] as const)
    return options.length === 1 ? options[0]![1] : new Choice(options)
  })
  const choose = (state: ServerState, options: readonly Option[], context: NodeContext) =>
    new Choice(handlers.stepsOf(options, context).map(([label, step]) => [label, finish(state, label, step, context)]))
  // The node is reliable, so the hooks for crashes are never called.
  const runtime: Partial<RoleRuntime> = {
    isServer: true,
    isDue: (state: ServerState, now, context: NodeContext) => handlers.timeouts(state, context, now).length > 0,
    isWaiting: () => false,
    allows: (event, state: ServerState, context: NodeContext) =>
      event === 'proceed' && handlers.freeSteps(state, context).length > 0,
    proceed: unguarded((state: ServerState, context: NodeContext) =>
      choose(state, handlers.freeSteps(state, context), context),
    ),
    describe: () => [],
    results: (before: ServerState, after: ServerState, { message, choice }) =>
      resultsOf(before, message ?? choice!, after),
    traffic: (before: ServerState, _, stimulus, context: NodeContext) => handlers.traffic(before, stimulus, context),
  }
  handlersOfRole.set(runtime, handlers)
  return {
    reliable: true,
    hidden: ['vertex', 'connections'],
    init: unguarded((context: NodeContext) => handlers.init(context)),
    receive: { request: receive, reset: receive, disconnect: receive },
    timeout: {
      [SERVER_TIMER]: unguarded((state: ServerState, context: NodeContext) =>
        choose(state, handlers.timeouts(state, context), context),
      ),
    },
    runtime: runtime as RoleRuntime,
  }
}

const readyConnections = new WeakMap<ServerState, readonly string[]>()

/** Cached, since the kernel asks at every step of a run whether the server can proceed. */
function readyConnectionsOf(state: ServerState): readonly string[] {
  if (!readyConnections.has(state)) readyConnections.set(state, new ConnectionTable(state.connections).readyNames())
  return readyConnections.get(state)!
}

class ServerHandlers {
  constructor(
    private readonly program: LoadedProgram,
    private readonly spec: ServerSpec,
    private readonly locatorOf: LocatorOf,
  ) {}

  graphOf(context: NodeContext): ServerGraph {
    return this.program.serverGraphOf(context, this.spec)
  }

  /** `setup` may have left a deadline, so the start is a transition too. */
  init(context: NodeContext): Transition<ServerState> {
    const { initial, assumptions } = this.graphOf(context)
    this.note(assumptions, context)
    const state = ServerState({ data: fromJS(JSON.parse(initial.data)) as never, vertex: initial.key })
    const [transition, stream] = [this.begin(state, context), streamOf(context)]
    return (stream === undefined ? transition : transition.act(`reseed ${FIRST_STREAM_SEED + stream}`)).finish()
  }

  begin(state: ServerState, context: NodeContext, atMs?: number): ServerTransition {
    const clock = this.program.clockOf?.(context.config)
    const aheadMs = this.program.worldOf(context)?.aheadMs ?? 0
    const nowMs = () => aheadMs + (clock === undefined ? (probeTimes.get(context) ?? 0) : context.now * clock.tickMs)
    return new ServerTransition(this.graphOf(context), state, nowMs, atMs)
  }

  arrival(state: ServerState, message: ServerMessage, context: NodeContext): Option {
    return ['the request', (atMs) => this.begin(state, context, atMs).receive(message)]
  }

  /** Takes each option at the start of the tick, and at the later times in it that reorder deadlines. */
  stepsOf(options: readonly Option[], context: NodeContext): (readonly [label: string, ServerTransition])[] {
    const clock = this.program.clockOf?.(context.config)
    return options.flatMap(([label, take]) => {
      const first = this.namingSender(take, context)
      const times = first.edge?.step.laterTimesMs?.filter((atMs) => atMs < (context.now + 1) * clock!.tickMs) ?? []
      return [[label, first] as const, ...times.map((atMs) => [`${label} at ${atMs} ms`, take(atMs)] as const)]
    })
  }

  finish(transition: ServerTransition, context: NodeContext): Transition<ServerState> {
    const { assumptions = [], untimedAssumptions = [], actions = [] } = transition.edge?.step ?? {}
    const clock = this.program.clockOf?.(context.config)
    this.note(assumptions, context)
    if (clock === undefined) this.note(untimedAssumptions, context)
    else {
      const lastMs = clock.horizon * clock.tickMs
      if (actions.some(({ dueMs = 0, movesClock }) => !movesClock && dueMs > lastMs && dueMs < lastMs + clock.tickMs))
        this.note([`keeps the time at which each tick starts, so it reaches no deadline after ${lastMs} ms`], context)
    }
    return transition.finish()
  }

  freeSteps(state: ServerState, context: NodeContext): Option[] {
    const actions = this.graphOf(context)
      .vertexOf(state.vertex)
      .actions.filter(({ dueMs }) => dueMs === undefined)
    const ready = readyConnectionsOf(state)
    return [
      ...actions.map(({ id, label }): Option => [label, () => this.begin(state, context).act(id)]),
      ...ready.map(
        (name): Option => [`the next request of ${name}`, (atMs) => this.begin(state, context, atMs).serve(name)],
      ),
    ]
  }

  timeouts(state: ServerState, context: NodeContext, now?: number): Option[] {
    const clock = this.program.clockOf?.(context.config)
    const isEnabled = ({ dueMs, isImplied, changesData, movesClock }: ServerAction) => {
      if (dueMs === undefined || clock === undefined) return dueMs !== undefined
      const startMs = (now ?? context.now) * clock.tickMs
      // The idle probe looks beyond the horizon, where a key that outlasts the run must stay.
      const isCovered = dueMs < (clock.horizon + 1) * clock.tickMs
      if (dueMs > startMs) return movesClock && isCovered && dueMs < startMs + clock.tickMs
      return !isImplied || (changesData && isCovered)
    }
    return this.graphOf(context)
      .vertexOf(state.vertex)
      .actions.filter(isEnabled)
      .map(({ id, label }) => [label, () => this.begin(state, context).act(id)])
  }

  /** Takes the step again. It is cached, but its states alone do not identify it. */
  traffic(before: ServerState, { message, choice, now }: RoleStimulus, given: NodeContext): ServerTraffic {
    const context: NodeContext = Object.create(given, { now: { value: now } })
    const options =
      message === undefined
        ? [...this.freeSteps(before, context), ...this.timeouts(before, context)].filter(([label]) =>
            choice!.startsWith(label),
          )
        : [this.arrival(before, message as ServerMessage, context)]
    const { edge } = this.stepsOf(options, context).find(([label]) => choice === null || label === choice)![1]
    const server = context.self as NodeId
    if (edge === undefined) return { server }
    const graph = this.graphOf(context)
    const wording = this.spec.kind === 'redis' ? keyWording(edge.step.expiredRows ?? []) : ROW_WORDING
    const rows = describeRowChanges(graph.contentsAt(edge.from), graph.contentsAt(edge.to), wording)
    return {
      server,
      ...(edge.input.kind === 'request' && { starts: edge.input.connection }),
      statements: edge.step.activity,
      ...(rows.length > 0 && { rows }),
    }
  }

  /** The user may not know a refused request, since a library can send it in the background. */
  private namingSender(take: () => ServerTransition, context: NodeContext): ServerTransition {
    try {
      return take()
    } catch (error) {
      if (!(error instanceof UnsupportedRequestError) || error.input.kind !== 'request') throw error
      const { node, id } = splitConnectionName(error.input.connection)
      const request = { node, connection: id, bytes: error.input.bytes }
      const callers = this.locatorOf(roleOfNode(context, node)!)?.callersOf(request, context) ?? []
      throw new SandboxError(`${error.message}\nSent by: ${[node, ...callers].join(' > ')}`)
    }
  }

  private note(assumptions: readonly string[], context: NodeContext): void {
    for (const assumption of assumptions) {
      const text = `${context.self} (${this.graphOf(context).version}) ${assumption}`
      this.program.note('real-server', text, () => text, topicOf(assumption))
      const fact = factOf(assumption, this.program.clockOf !== undefined)
      if (fact !== undefined) this.program.noteFact(fact)
    }
  }
}
