/**
 * Decides whether the pending timers of programs are idle, such as a poll that finds nothing. The probe runs the cluster
 * ahead without faults and without the bound on timeouts: in each round, every pending timer fires, every message is
 * delivered, and the clocks advance further than in the round before; a punctual clock advances only to each deadline.
 * The timers are idle if nothing visible changes.
 * While an operation is pending, idle timers mean a hang, so the programs must also be in a cycle.
 */
import { is } from 'immutable'
import type { ModelWarning } from '../../../kernel/guards/index.js'
import { Choice, type ErasedEffect, type RestingNode, type Transition } from '../../../kernel/index.js'
import { isServerState, SERVER_TIMER } from '../servers/server-transition.js'
import { hasSameContents } from '../services/key-value-store.js'
import { isLogState, withoutPolls } from '../services/log/state.js'
import type { WireTimer } from '../wire.js'
import { isChosen, withBranches } from './choices.js'
import { hasRepeatingReads } from './cycle-detector.js'
import { dueTimersOf } from './due-timers.js'
import { isProgramState, type ProgramState, pendingOperationsOf } from './node-state.js'
import { NodeTransition, type ProgramRole, probeTimes } from './node-transition.js'
import { HANG_FACTOR, type LoadedProgram, type NodeContext } from './program.js'

/** More deliveries after one timer count as activity. */
const DELIVERIES_MAX = 200
/** After this many in one round, the remaining timers fire late, so that a fast poll cannot hide a distant deadline. */
const PUNCTUAL_FIRINGS_MAX = 20
const TICKS_MAX = 2 ** 24
export const MS_PER_ADVANCE = 1000
/** The characters of code whose loading counts as one step. */
const CODE_PER_STEP = 50_000

export type Send = Extract<ErasedEffect, { effect: 'send' }> & { readonly from: string }
export type ProbedHandler = (...args: unknown[]) => Transition<unknown> | Choice<unknown>

export function areTimersIdle(
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  nodes: readonly RestingNode[],
  onUndecided?: (wait: ModelWarning) => void,
): boolean {
  const rounds = program.idleRounds
  const [awaited] = nodes.flatMap(({ id, state }) =>
    isProgramState(state) ? pendingOperationsOf(state).map(([, { method }]) => `${method} at ${id}`) : [],
  )
  const total = rounds * (awaited === undefined ? 1 : HANG_FACTOR)
  const probe = new IdleProbe(program, roles, nodes)
  const outcome = awaited === undefined && onlyRepeatPolls(program, roles, nodes) ? 'idle' : probe.runRounds(total)
  if (outcome !== 'idle') return outcome === 'stopped'
  if (awaited !== undefined && !probe.isInCycle()) {
    const message = `the operation ${awaited} still waits after ${total} rounds of timers, but the program keeps counting or reading the clock, so it may yet end; if the wait is bounded, raise the option idleRounds (${HANG_FACTOR} rounds each)`
    onUndecided?.(program.draftNote('undecided-wait', message))
    return false
  }
  program.note(
    'idle-timers',
    '',
    () =>
      `timers that change no disk, show or history in ${rounds} firings count as idle, and finally is checked while they are pending (option idleRounds)`,
  )
  return true
}

/** Whether a search would fire a timer of the node, now or later. It holds back the timeout of a poll that only repeats. */
function hasLiveTimer(program: LoadedProgram, roles: ReadonlyMap<string, ProgramRole>, node: RestingNode): boolean {
  const { role, state, isUp, now } = node
  if (!isUp || !isProgramState(state)) return false
  const context = node.context as NodeContext
  const { timers } = program.stepOf(state.step, context)
  return (
    timers.some(({ poll }) => poll === undefined) || dueTimersOf(roles.get(role)!, state, context, { now }).length > 0
  )
}

/** Without a clock, other timers or a server, the probe would only repeat the look-ahead that has held these polls back. */
const onlyRepeatPolls = (
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  nodes: readonly RestingNode[],
): boolean =>
  program.logs.size > 0 &&
  program.clockOf === undefined &&
  program.servers.size === 0 &&
  !nodes.some((node) => hasLiveTimer(program, roles, node))

export function describeBusyTimers(
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  nodes: readonly RestingNode[],
): string | undefined {
  const probe = new IdleProbe(program, roles, nodes)
  if (probe.runRounds(program.idleRounds) !== 'active') return undefined
  const changed = probe.changedNodes().map((id) => `the state of ${id}`)
  const effect =
    changed.length > 0 ? `keeps changing ${changed.join(' and ')}` : 'ends an operation, or keeps sending messages'
  return `${probe.lastTimer} is not idle: it ${effect}`
}

/** Whether idle timers keep firing in a search. */
export function hasPeriodicTimers(
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  nodes: readonly RestingNode[],
): boolean {
  return (
    nodes.some((node) => hasLiveTimer(program, roles, node)) &&
    new IdleProbe(program, roles, nodes).runRounds(program.idleRounds) === 'idle'
  )
}

/**
 * The number of steps in the rounds of a probe, or 0 if the timers never reach a server. The nodes must be started again
 * after it, so the size of the program counts too.
 */
export function countIdleSteps(
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  nodes: readonly RestingNode[],
): number {
  const probe = new IdleProbe(program, roles, nodes)
  probe.runRounds(program.idleRounds)
  const sandboxes = new Set(Array.from(roles.values(), ({ sandbox }) => sandbox))
  const codeLength = [...sandboxes].reduce((sum, { bundle }) => sum + bundle.code.length, 0)
  return probe.usesServer ? probe.stepCount + Math.floor(codeLength / CODE_PER_STEP) : 0
}

export class IdleProbe {
  stepCount = 0
  usesServer = false
  firesServerTimeouts = true
  /** Names the timer that fired last. */
  lastTimer = ''
  readonly states: Map<string, unknown>
  protected readonly network: Send[] = []
  /** For each program, the key of its step after each input. */
  private readonly visited = new Map<RestingNode, string[]>()
  /** How often each choice of a program has been made. */
  private readonly turns = new Map<string, number>()
  private hasCompleted = false
  /** In ticks, or in seconds without a clock. */
  advance = 0
  /** Replaces `advance` for the real servers. */
  protected serverAdvance: number | undefined

  constructor(
    protected readonly program: LoadedProgram,
    private readonly roles: ReadonlyMap<string, ProgramRole>,
    private readonly nodes: readonly RestingNode[],
  ) {
    this.states = new Map(nodes.map(({ id, state }) => [id, state]))
  }

  /** `stopped` if no timer is left, and `active` as soon as something visible changes. */
  runRounds(count: number): 'stopped' | 'active' | 'idle' {
    for (let round = 0; round < count; round++) {
      const timers = this.pendingTimers()
      if (timers.length === 0 && !this.hasServerTimeout()) return 'stopped'
      if (this.isPunctual && timers.length > 0) {
        const lastTick = Math.max(...timers.map(([{ now }, { dueTick }]) => dueTick! - now))
        if (!this.fireInOrder(lastTick)) return 'active'
      } else this.advance += round === 0 ? 0 : Math.min(4 ** round, TICKS_MAX / 64)
      if (!timers.every(([node, timer]) => this.fire(node, timer)) || !this.fireServerTimeouts()) return 'active'
    }
    return 'idle'
  }

  private get isPunctual(): boolean {
    return this.program.clockOf?.((this.nodes[0]!.context as NodeContext).config).punctual === true
  }

  /** Fires the timers that are due within `ticks` of the start, each on time. Returns whether nothing visible changed. */
  private fireInOrder(ticks: number): boolean {
    for (let count = 0; count < PUNCTUAL_FIRINGS_MAX; count++) {
      const next = this.earliestTimer()
      if (next === undefined || next[1].dueTick! - next[0].now > ticks) break
      if (!this.fire(...next)) return false
    }
    return true
  }

  /** With a clock: the pending timer of one of `nodes` whose deadline comes first. */
  protected earliestTimer(nodes = this.nodes): readonly [RestingNode, WireTimer] | undefined {
    const firsts = nodes.flatMap((node) =>
      this.timersOf(node)
        .slice(0, 1)
        .map((timer) => [node, timer] as const),
    )
    return firsts.sort(([a, first], [b, second]) => first.dueTick! - a.now - (second.dueTick! - b.now))[0]
  }

  changedNodes(): string[] {
    return this.nodes.flatMap(({ id, state }) => (looksSame(state, this.states.get(id), this.isPunctual) ? [] : id))
  }

  /** Shortest delay first. */
  private pendingTimers(): (readonly [RestingNode, WireTimer])[] {
    const timers = this.nodes.flatMap((node) => this.timersOf(node).map((timer) => [node, timer] as const))
    return timers.sort(([, a], [, b]) => a.delayMs - b.delayMs)
  }

  /** Fires a timer if it is still pending, and delivers what follows from it. Returns whether nothing visible changed. */
  protected fire(node: RestingNode, { id, delayMs, dueTick = 0, poll }: WireTimer): boolean {
    if (!this.timersOf(node).some((timer) => timer.id === id)) return true
    this.lastTimer = `${poll === undefined ? `the timer of ${delayMs} ms` : 'the timeout of a poll'} at ${node.id}`
    this.advance = Math.max(this.advance, dueTick - node.now)
    const transition = new NodeTransition(
      this.roles.get(node.role)!,
      this.states.get(node.id) as ProgramState,
      this.contextOf(node),
    )
    this.take(node, this.optionOf(withBranches(transition.apply({ kind: 'timer', id }))))
    return this.settle()
  }

  private hasServerTimeout(): boolean {
    return this.firesServerTimeouts && this.servers().some((node) => this.isTimeoutDue(node, Infinity))
  }

  /** Fires one due timeout of each real server. Returns whether nothing visible changed. */
  private fireServerTimeouts(): boolean {
    return this.servers().every((node) => {
      if (!this.firesServerTimeouts || !this.isTimeoutDue(node, node.now + this.advance)) return true
      this.lastTimer = `a timeout of ${node.id}`
      this.run(node, this.program.roles.get(node.role)!.timeout![SERVER_TIMER] as ProbedHandler)
      return this.settle()
    })
  }

  private servers(): RestingNode[] {
    return this.nodes.filter(({ state }) => isServerState(state))
  }

  private isTimeoutDue({ id, role, context }: RestingNode, now: number): boolean {
    return this.program.roles.get(role)!.runtime!.isDue(this.states.get(id) as never, now, context as never)
  }

  /** Delivers all messages, and lets the servers finish their requests. Returns whether nothing visible changed. */
  protected settle(): boolean {
    const runtimeOf = ({ role }: RestingNode) => this.program.roles.get(role)!.runtime!
    const isBusy = (node: RestingNode) =>
      runtimeOf(node).allows('proceed', this.states.get(node.id) as never, node.context as never)
    for (let count = 0; ; count++) {
      const busy = this.servers().find(isBusy)
      if (busy === undefined && this.network.length === 0) break
      if (count === DELIVERIES_MAX) return false
      if (busy === undefined) this.deliver(this.network.shift()!)
      else this.run(busy, runtimeOf(busy).proceed as ProbedHandler)
    }
    return !this.hasCompleted && this.changedNodes().length === 0
  }

  /** Whether every program that ran is back in an earlier state, or repeats the same steps. */
  isInCycle(): boolean {
    return [...this.visited].every(([{ role, context }, keys]) => {
      const last = keys.at(-1)!
      // Only the states of a service merge, and only if its whole memory is equal.
      if (keys.indexOf(last) < keys.length - 1) return true
      return hasRepeatingReads(
        this.roles.get(role)!.sandbox,
        this.program.stepOf(last, context as NodeContext),
        keys.length,
      )
    })
  }

  private timersOf({ id, isUp, context }: RestingNode): readonly WireTimer[] {
    const state = this.states.get(id)
    return isUp && isProgramState(state) ? this.program.stepOf(state.step, context as NodeContext).timers : []
  }

  protected deliver({ from, to, message }: Send): void {
    const node = this.nodes.find(({ id, role, isUp }) => id === to || (role === to && isUp))
    // A node that is down in a resting state never restarts.
    if (!node?.isUp) return
    const handler = this.program.roles.get(node.role)!.receive![message.type] as ProbedHandler
    this.run(node, handler, { ...message, from })
  }

  protected run(node: RestingNode, handler: ProbedHandler, ...args: unknown[]): void {
    const outcome = handler(this.states.get(node.id), ...args, this.contextOf(node))
    this.take(node, this.optionOf(outcome))
  }

  /** The options of `choose` take turns, since a timer is not idle if only a later one has an effect. */
  private optionOf(outcome: ReturnType<ProbedHandler>): Transition<unknown> {
    if (!(outcome instanceof Choice)) return outcome
    const [label, first] = outcome.options[0]!
    if (!isChosen(first)) return first
    const key = `${this.lastTimer} ${label}`
    const turn = this.turns.get(key) ?? 0
    this.turns.set(key, turn + 1)
    return outcome.options[turn % outcome.options.length]![1]
  }

  private take(node: RestingNode, { state, effects }: Transition<unknown>): void {
    this.states.set(node.id, state)
    this.stepCount++
    this.usesServer ||= isServerState(state)
    for (const effect of effects) {
      if (effect.effect === 'send') this.network.push({ ...effect, from: node.id })
      this.hasCompleted ||= 'operation' in effect
    }
    if (isProgramState(state) && state.partsLeft > 0)
      this.take(node, new NodeTransition(this.roles.get(node.role)!, state, this.contextOf(node)).proceed())
    else if (isProgramState(state)) this.visited.set(node, [...(this.visited.get(node) ?? []), state.step])
  }

  private contextOf({ context, now, state }: RestingNode): NodeContext {
    const advance = (isServerState(state) ? this.serverAdvance : undefined) ?? this.advance
    const later: NodeContext = Object.create(context, { now: { value: now + advance } })
    if (this.advance > 0) probeTimes.set(later, this.advance * MS_PER_ADVANCE)
    return later
  }
}

/** With a punctual clock, a key that is renewed never expires, so a later deadline is no change. */
function looksSame(before: unknown, after: unknown, isPunctual: boolean): boolean {
  if (isPunctual && hasSameContents(before, after)) return true
  if (isServerState(before) && isServerState(after)) return is(before.data, after.data)
  if (isLogState(before) && isLogState(after)) return before === after || is(withoutPolls(before), withoutPolls(after))
  if (!isProgramState(before) || !isProgramState(after)) return is(before, after)
  return is(before.disk, after.disk) && is(before.show, after.show) && before.uncaught === after.uncaught
}
