/** Runs a lock ahead from a state, on one schedule without faults. */
import { guardState } from '../../../kernel/guards/index.js'
import { type AnyView, ModelError, type RestingNode } from '../../../kernel/index.js'
import { VIEW_SOURCE, type ViewSource } from '../../../kernel/internal.js'
import { IdleProbe, type ProbedHandler, type Send } from '../nodes/idle-probe.js'
import { ProgramState } from '../nodes/node-state.js'
import type { NodeContext } from '../nodes/program.js'
import { ProgramHandlers } from '../nodes/program-role.js'
import { type SimulatedPrograms, simulatedPrograms } from '../serial/simulated-programs.js'
import { splitConnectionName } from '../servers/connections.js'
import type { ServerActivity } from '../servers/driver.js'
import { isServerState, type ServerState } from '../servers/server-transition.js'
import { serverActivityOf } from '../servers/step-results.js'
import type { LockShow } from './types.js'

/** Enough for the retries of a library, and few enough that a process that polls does not wait out a leaked lease. */
const FIRINGS_MAX = 30
/** For an attempt that should fail. Its retries would all find the same lock. */
const BRIEF_FIRINGS_MAX = 3

export const showOf = (state: unknown): LockShow => (state as ProgramState).show.toObject() as LockShow

/** Times are ticks after the state from which the probe began. */
export class LockProbe extends IdleProbe {
  private readonly handlers: ProgramHandlers
  private readonly serverSteps: Parameters<typeof serverActivityOf>[] = []
  private newcomerCount = 0
  private delayedLink: { readonly from: string; readonly to: string } | undefined

  constructor(
    { program, roles }: SimulatedPrograms,
    private readonly members: RestingNode[],
  ) {
    super(program, roles, members)
    this.handlers = new ProgramHandlers(roles.get('app')!)
  }

  showOf(id: string): LockShow {
    return showOf(this.states.get(id))
  }

  /** Fires timers, ever later, until `isDone`. Returns whether that happens. */
  waitFor(isDone: (shows: readonly LockShow[]) => boolean): boolean {
    const apps = this.members.filter(({ role }) => role === 'app')
    for (let round = 0; round < FIRINGS_MAX; round++) {
      if (isDone(apps.map(({ id }) => this.showOf(id)))) return true
      if (!this.fireNext(apps, Infinity) && this.runRounds(1) === 'stopped' && round > 0) break
      this.advance += Math.floor(round / 2)
    }
    return isDone(apps.map(({ id }) => this.showOf(id)))
  }

  /** Lets the processes finish what is due by `tick`, and then moves the time there. */
  pass(tick: number): void {
    for (let count = 0; count < FIRINGS_MAX && this.fireNext(this.members, tick); count++);
    this.advance = tick
  }

  deliverAll(messages: AnyView['inFlight']): void {
    for (const { from, to, message } of messages) this.network.push({ effect: 'send', from, to, message })
    this.settle()
  }

  /** Later messages on this link do not arrive before the probe ends. */
  delayMessages(from: string, to: string): void {
    this.delayedLink = { from, to }
  }

  protected override deliver(send: Send): void {
    if (send.from !== this.delayedLink?.from || send.to !== this.delayedLink.to) super.deliver(send)
  }

  protected override run(node: RestingNode, handler: ProbedHandler, ...args: unknown[]): void {
    const before = this.states.get(node.id)
    super.run(node, handler, ...args)
    if (isServerState(before)) this.serverSteps.push([before, args[0], this.states.get(node.id) as ServerState])
  }

  /** What the servers have run for a process since the probe began. */
  commandsOf(id: string): ServerActivity[] {
    return this.serverSteps
      .flatMap((step) => serverActivityOf(...step))
      .filter(({ connection }) => splitConnectionName(connection).node === id)
  }

  /** Fires the timers of one process that are due by `tick`, while the time of the servers stands still. */
  runTimers(id: string, tick = this.advance, isBusy: () => unknown = () => true, firingsMax = FIRINGS_MAX): void {
    const start = this.advance
    this.serverAdvance = start
    this.settle()
    for (let count = 0; count < firingsMax && isBusy() && this.fireNext([this.nodeOf(id)], tick); count++);
    this.advance = start
    this.serverAdvance = undefined
  }

  /** Starts a process, and returns its name. */
  startNewcomer(): string {
    const id = `newcomer${++this.newcomerCount}`
    const { role, context, now } = this.members.find((node) => node.role === 'app')!
    const own: NodeContext = Object.create(context, { self: { value: id } })
    this.members.push({ id, role, context: own, now, isUp: true, state: ProgramState() })
    this.run(this.nodeOf(id), (_, later) => this.handlers.init(later as NodeContext))
    this.runTimers(id, Infinity, () => this.program.stepOf((this.states.get(id) as ProgramState).step, own).starting)
    return id
  }

  /** An attempt that should succeed, so it may retry. It continues the one that the process is still making. */
  acquire(id = this.startNewcomer()): LockShow {
    const isAcquiring = () => this.showOf(id).status === 'acquiring'
    if (!isAcquiring()) this.invoke(id, 'acquire')
    this.runTimers(id, Infinity, isAcquiring)
    return this.showOf(id)
  }

  /** Whether a process gets the lock in this tick. By a later one, its own clock may rightly say that a lease has ended. */
  admitsNewcomer(id = this.startNewcomer()): boolean {
    const isAcquiring = () => this.showOf(id).status === 'acquiring'
    if (!isAcquiring()) this.invoke(id, 'acquire')
    this.runTimers(id, this.advance, isAcquiring, BRIEF_FIRINGS_MAX)
    return this.showOf(id).status === 'holds'
  }

  release(id: string): LockShow {
    this.invoke(id, 'release')
    this.runTimers(id)
    return this.showOf(id)
  }

  private invoke(id: string, f: string): void {
    this.run(this.nodeOf(id), (state, later) =>
      this.handlers.invoke(state as ProgramState, { id, f }, later as NodeContext),
    )
  }

  private nodeOf(id: string): RestingNode {
    return this.members.find((node) => node.id === id)!
  }

  private fireNext(nodes: readonly RestingNode[], tickMax: number): boolean {
    const next = this.earliestTimer(nodes)
    if (next === undefined || next[1].dueTick! - next[0].now > tickMax) return false
    this.fire(...next)
    return true
  }
}

/** Calls `use` with a probe of the viewed state, or returns `undefined` if a message or a step is still under way there. */
export const lookAhead = <T>(view: AnyView, use: (probe: LockProbe) => T): T | undefined =>
  view.inFlight.length > 0 ? undefined : lookPastMessages(view, use)

/** Like `lookAhead`, but the messages in flight are left out of the probe. */
export function lookPastMessages<T>(view: AnyView, use: (probe: LockProbe) => T): T | undefined {
  const { system, localOf }: ViewSource = Reflect.get(view, VIEW_SOURCE)
  const { cluster, locals } = system
  const nodes = cluster.nodes.map(({ id, role, context }) => {
    const local = localOf(id)
    return { id, role, context, state: locals.stateOf(local), isUp: locals.isUp(local), now: view.time }
  })
  const { scope } = guardState
  // The programs are checked by replays, and not by the guards of a property.
  guardState.scope = undefined
  try {
    const isBusy = ({ state, context, isUp }: RestingNode, node: number) =>
      isUp && cluster.nodes[node]!.definition.runtime!.allows('proceed', state as never, context as never)
    return nodes.some(isBusy)
      ? undefined
      : use(new LockProbe(simulatedPrograms.get(cluster.protocol.definition.runtime!)!, nodes))
  } catch (error) {
    // Any other exception of a predicate would count as a violation.
    if (scope) scope.failure ??= new ModelError(scope.place, (error as Error).message, { cause: error })
    throw error
  } finally {
    guardState.scope = scope
  }
}
