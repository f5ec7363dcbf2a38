/** Runs a lock ahead from a state without messages in flight, on one schedule without faults. */
import { guardState } from '../../../kernel/guards/index.js'
import { type AnyView, ModelError, type RestingNode } from '../../../kernel/index.js'
import { VIEW_SOURCE, type ViewSource } from '../../../kernel/internal.js'
import { IdleProbe } from '../nodes/idle-probe.js'
import { ProgramState } from '../nodes/node-state.js'
import type { NodeContext } from '../nodes/program.js'
import { ProgramHandlers } from '../nodes/program-role.js'
import { type SimulatedPrograms, simulatedPrograms } from '../serial/simulated-programs.js'
import type { LockShow } from './types.js'

/** Enough for the retries of a library, and few enough that a process that polls does not wait out a leaked lease. */
const FIRINGS_MAX = 30

export const showOf = (state: unknown): LockShow => (state as ProgramState).show.toObject() as LockShow

export class LockProbe extends IdleProbe {
  private readonly handlers: ProgramHandlers

  constructor(
    { program, roles }: SimulatedPrograms,
    private readonly members: RestingNode[],
  ) {
    super(program, roles, members)
    this.handlers = new ProgramHandlers(roles.get('app')!)
  }

  /** Fires timers, ever later, until `isDone`. Returns whether that happens. */
  waitFor(isDone: (shows: readonly LockShow[]) => boolean): boolean {
    const apps = this.members.filter(({ role }) => role === 'app')
    for (let round = 0; round < FIRINGS_MAX; round++) {
      if (isDone(apps.map(({ id }) => showOf(this.states.get(id))))) return true
      if (!this.fireNext(apps, Infinity) && this.runRounds(1) === 'stopped' && round > 0) break
      this.advance += Math.floor(round / 2)
    }
    return isDone(apps.map(({ id }) => showOf(this.states.get(id))))
  }

  /** Lets the processes finish what is due within `ticks`, and then that much time pass. */
  pass(ticks: number): void {
    for (let count = 0; count < FIRINGS_MAX && this.fireNext(this.members, ticks); count++);
    this.advance = ticks
  }

  /** Starts a new process, which tries to acquire the lock while the time of the servers stands still. */
  admit(self: string): LockShow {
    const { role, context, now } = this.members.find((node) => node.role === 'app')!
    const own: NodeContext = Object.create(context, { self: { value: self } })
    const node = { id: self, role, context: own, now, isUp: true, state: ProgramState() }
    const start = this.advance
    this.members.push(node)
    this.serverAdvance = start
    const show = () => showOf(this.states.get(self))
    const runWhile = (isBusy: () => unknown): void => {
      this.settle()
      for (let count = 0; count < FIRINGS_MAX && isBusy() && this.fireNext([node], Infinity); count++);
    }
    this.run(node, (_, later) => this.handlers.init(later as NodeContext))
    runWhile(() => this.program.stepOf((this.states.get(self) as ProgramState).step, own).starting)
    this.run(node, (state, later) =>
      this.handlers.invoke(state as ProgramState, { id: self, f: 'acquire' }, later as NodeContext),
    )
    runWhile(() => show().status === 'acquiring')
    this.advance = start
    return show()
  }

  private fireNext(nodes: readonly RestingNode[], ticksMax: number): boolean {
    const next = this.earliestTimer(nodes)
    if (next === undefined || next[1].dueTick! - next[0].now > ticksMax) return false
    this.fire(...next)
    return true
  }
}

/** Calls `use` with a probe of the viewed state, or returns `undefined` if a message or a step is still under way there. */
export function lookAhead<T>(view: AnyView, use: (probe: LockProbe) => T): T | undefined {
  if (view.inFlight.length > 0) return undefined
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
