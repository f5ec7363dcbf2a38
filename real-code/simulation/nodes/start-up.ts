/**
 * Runs the cluster on one schedule, without faults, until every process listens and every top-level `await` and async role has ended, and
 * then through the steps of `before`. The result is the initial state of the search, so neither its runs nor its traces repeat the start-up.
 */
import { type Choice, type ErasedEffect, type ErasedRole, Transition } from '../../../kernel/index.js'
import { createRedactor } from '../../../runner/platform/index.js'
import type { AddressedStep } from '../http/before.js'
import { BEFORE, CLIENTS_ROLE, clientsStateWith } from '../http/client-role.js'
import { InconclusiveError } from '../sandbox/errors.js'
import { runBeforeSteps } from './before-run.js'
import { isChosen, isUndecidedStart } from './choices.js'
import type { InputStep } from './input-step.js'
import type { ProgramState } from './node-state.js'
import { NodeTransition, type ProgramRole } from './node-transition.js'
import type { LoadedProgram, NodeContext } from './program.js'
import { ProgramHandlers } from './program-role.js'
import { firstOptionOf, receiversOf } from './replicas.js'
import { SourceLocator } from './source-locator.js'

/** A start that polls for something that never comes ends after this many firings. */
const TIMERS_MAX = 200
const STEPS_MAX = 20_000

type Send = Extract<ErasedEffect, { effect: 'send' }>
type Outcome = Transition<unknown> | Choice<unknown>
type Handler = (...args: unknown[]) => Outcome

interface StartingNode {
  readonly role: string
  readonly context: NodeContext
  /** Present for a program. */
  readonly program: ProgramRole | undefined
  state: unknown
  /** The latest effect on each timer. */
  readonly timers: Map<unknown, ErasedEffect>
}

export class StartUp {
  /** Pure roles take no part, because a crash returns them to their initial state. */
  private readonly nodes = new Map<string, StartingNode>()
  private readonly network: { readonly from: StartingNode; readonly send: Send }[] = []
  private timerCount = 0
  /** The messages for `BEFORE`, while it awaits any. */
  private answers: object[] | undefined

  /** `context` is that of any node. Throws `InconclusiveError` if a start never ends. */
  constructor(
    private readonly program: LoadedProgram,
    roles: ReadonlyMap<string, ProgramRole>,
    context: NodeContext,
  ) {
    for (const [role, ids] of Object.entries(context.nodes))
      for (const self of program.modelRoles.has(role) ? [] : ids) {
        const own: NodeContext = Object.create(context, { self: { value: self }, now: { value: 0 } })
        this.nodes.set(self, { role, context: own, program: roles.get(role), state: undefined, timers: new Map() })
      }
    // A program that fails while it loads is reported before any server is started and migrated.
    const all = [...this.nodes.values()]
    for (const node of all) if (node.program) this.take(node, new ProgramHandlers(node.program).init(node.context))
    this.expectNoFailure()
    for (const node of all.filter((each) => each.program === undefined)) {
      const start = (this.definitionOf(node).init as Handler)(node.context)
      this.take(node, start instanceof Transition ? start : new Transition(start, []))
    }
    for (let count = 0; ; count++) {
      const starting = all.filter((node) => this.stepOf(node)?.starting)
      if (starting.length === 0) break
      this.expectNoFailure()
      if (count === STEPS_MAX || !this.advance(starting)) throw this.failureOf(this.rootCauseAmong(starting))
    }
  }

  /** Throws `InconclusiveError` if a step fails. */
  prepare(steps: readonly AddressedStep[]): void {
    if (steps.length === 0) return
    // A service may still be migrating when it listens.
    this.runToRest(() => false)
    const saved = runBeforeSteps(steps, (to, message) => {
      const answers: object[] = []
      this.answers = answers
      const { context } = this.nodes.values().next().value!
      this.deliver(BEFORE, { effect: 'send', to: receiversOf(context, to)[0]!, message })
      this.runToRest(() => answers.length === 0 && !('$end' in message))
      return answers
    })
    if (saved.size > 0) this.nodes.get(CLIENTS_ROLE)!.state = clientsStateWith(saved)
  }

  /** Timers with a delay fire only while `isWaiting`, the shortest first, so that the others remain for the search. */
  private runToRest(isWaiting: () => boolean): void {
    const all = [...this.nodes.values()]
    const delayOf = (node: StartingNode) => this.stepOf(node)?.timers[0]?.delayMs ?? Infinity
    this.timerCount = 0
    for (let count = 0; count < STEPS_MAX; count++) {
      if (this.work(all)) continue
      const next = all.reduce((a, b) => (delayOf(b) < delayOf(a) ? b : a))
      if ((delayOf(next) > 0 && !isWaiting()) || !this.fireTimer([next])) return
    }
  }

  /** The state of a node after the start-up, with its timers and its messages in flight. */
  transitionOf(self: string): Transition<unknown> {
    const node = this.nodes.get(self)!
    const sends = this.network.flatMap(({ from, send }) => (from === node ? send : []))
    return new Transition(node.state, [...node.timers.values(), ...sends])
  }

  private expectNoFailure(): void {
    for (const node of this.nodes.values()) {
      const step = this.stepOf(node)
      if (step?.starting && (step.exit ?? (node.state as ProgramState).uncaught)) throw this.failureOf(node)
    }
  }

  /** Takes one step. Nodes that have started move only if another may be waiting for them, so that their races remain. */
  private advance(starting: readonly StartingNode[]): boolean {
    const all = [...this.nodes.values()]
    const needed = all.filter((node) => starting.includes(node) || node.program === undefined)
    const isBlocked = starting.some((node) => this.awaitsReply(node))
    const unblocked = starting.filter((node) => !this.awaitsReply(node))
    return (
      this.work(needed) ||
      (isBlocked && this.work(all)) ||
      this.fireTimer(unblocked) ||
      (isBlocked && this.fireTimer(all.filter((node) => !starting.includes(node))))
    )
  }

  /** Continues the step of one of `nodes`, or delivers a message between two of them. */
  private work(nodes: readonly StartingNode[]): boolean {
    for (const node of nodes) {
      const { state, context, program } = node
      const runtime = program === undefined ? this.definitionOf(node).runtime : undefined
      if (runtime?.allows('proceed', state as never, context as never))
        return this.take(node, (runtime.proceed as Handler)(state, context))
      if (program !== undefined && (state as ProgramState).partsLeft > 0 && !this.leavesChoices(node))
        return this.take(node, new ProgramHandlers(program).proceed(state as ProgramState, context))
    }
    const position = this.network.findIndex(
      ({ from, send }) =>
        nodes.includes(from) && nodes.includes(this.nodes.get(send.to)!) && !this.isPoll(send.to, send.message.type),
    )
    if (position < 0) return false
    const { from, send } = this.network.splice(position, 1)[0]!
    return this.deliver(from.context.self, send)
  }

  /** A node that has started without waiting leaves the choices of its start to the search. */
  private leavesChoices(node: StartingNode): boolean {
    const step = this.stepOf(node)!
    return isUndecidedStart(step) && step.starting === undefined
  }

  /** Polls stay in flight, so that the search chooses every batch and assignment. */
  private isPoll(to: string, method: string): boolean {
    return method === 'poll' && this.program.logs.has(this.nodes.get(to)?.role ?? '')
  }

  private deliver(from: string, send: Send): true {
    const [node, message] = [this.nodes.get(send.to)!, { ...send.message, from }]
    const { state, context, program } = node
    if (program !== undefined)
      return this.take(node, new ProgramHandlers(program).receive(state as ProgramState, message, context))
    return this.take(node, (this.definitionOf(node).receive![message.type] as Handler)(state, message, context))
  }

  /** The nodes take turns, since one may be polling for another. */
  private fireTimer(nodes: readonly StartingNode[]): boolean {
    const timed = nodes.filter((node) => this.stepOf(node)?.timers.length && !this.leavesChoices(node))
    if (timed.length === 0 || this.timerCount === TIMERS_MAX) return false
    const node = timed[this.timerCount++ % timed.length]!
    const transition = new NodeTransition(node.program!, node.state as ProgramState, node.context)
    return this.take(node, transition.apply({ kind: 'timer', id: this.stepOf(node)!.timers[0]!.id }))
  }

  private take(node: StartingNode, outcome: Outcome): true {
    const transition = firstOptionOf(outcome)
    if (isChosen(transition))
      throw new InconclusiveError(
        `${node.context.self} calls choose during the start-up, which follows only one schedule. Choose in a method, or in work that no start awaits`,
      )
    const { state, effects } = transition
    node.state = state
    for (const effect of effects)
      if (effect.effect === 'send' && effect.to === BEFORE && this.answers) this.answers.push(effect.message)
      else if (effect.effect === 'send')
        this.network.push({ from: node, send: { ...effect, to: receiversOf(node.context, effect.to)[0]! } })
      else if ('timer' in effect) node.timers.set(effect.timer, effect)
    return true
  }

  private definitionOf({ role }: StartingNode) {
    return this.program.roles.get(role)!
  }

  stepOf(node: StartingNode | string): InputStep | undefined {
    const { program, state, context } = typeof node === 'string' ? this.nodes.get(node)! : node
    return program && this.program.stepOf((state as ProgramState).step, context)
  }

  private awaitsReply(node: StartingNode): boolean {
    const { calls, connections } = this.stepOf(node)!
    return (
      calls.some(({ to, method }) => !this.isPoll(to, method)) || connections.some(({ unanswered }) => unanswered > 0)
    )
  }

  private rootCauseAmong(starting: readonly StartingNode[]): StartingNode {
    return starting.find((node) => !this.awaitsReply(node)) ?? starting[0]!
  }

  private failureOf(node: StartingNode): InconclusiveError {
    const { exit, starting, timers, calls } = this.stepOf(node)!
    const { uncaught } = node.state as ProgramState
    const { process } = node.program!
    const { errors, ports } = starting!
    const causes: [holds: unknown, text: string][] = [
      [exit, `it calls ${exit}`],
      [uncaught, `it fails with ${uncaught}`],
      [ports.length > 0, `it listens only on ${ports.join(' and ')}`],
      [this.awaitsReply(node), 'it waits for a reply that never comes'],
      [calls.length > 0, 'a log answers no poll during the start-up'],
      [timers.length > 0, `it still waits after ${this.timerCount} firings of timers`],
      [
        true,
        `it has nothing left to do${process ? '; either entry is not the file that calls listen(), or it awaits something that never happens' : ''}`,
      ],
    ]
    const goal = process ? `listens${process.port === undefined ? '' : ` on port ${process.port}`}` : 'starts'
    const others = errors.filter((error) => !uncaught?.includes(error))
    const quoted = others.length === 0 ? '' : ` (its last error${others.length > 1 ? 's' : ''}: ${others.join('; ')})`
    const cause = causes.find(([holds]) => holds)![1]
    const wait = (exit ?? uncaught) || ports.length > 0 ? '' : this.describeWait(node)
    return new InconclusiveError(createRedactor([])(`${node.context.self} never ${goal}${quoted}: ${cause}${wait}`))
  }

  /** Further sentences, with the line at which the start is suspended, and the fix. */
  private describeWait(node: StartingNode): string {
    const { sandbox, process } = node.program!
    const [line] = new SourceLocator(this.program, sandbox, sandbox.bundle.folder).describeWait(this.stepOf(node)!)
    if (line === undefined && process) return ''
    const fix = `Runs begin once ${process ? 'it listens' : 'its function has returned'}, so move a loop or a long wait into an async function, and start that without await: void run()`
    return `${line === undefined ? '' : `. It waits at ${line}`}. ${fix}`
  }
}

/** Makes the roles begin in their states after the start-up, if any of them has one. */
export function withStartUp(
  program: LoadedProgram,
  roles: ReadonlyMap<string, ProgramRole>,
  definitions: ReadonlyMap<string, ErasedRole>,
  beforeOf: ((config: object) => readonly AddressedStep[]) | undefined,
): ReadonlyMap<string, ErasedRole> {
  const isAsync = [...roles.values()].some(({ process, sandbox }) => process ?? sandbox.bundle.isAsync)
  if (!isAsync && !program.hasAsyncRole && beforeOf === undefined) return definitions
  const ofSystem = new WeakMap<object, StartUp>()
  const init = (context: NodeContext) =>
    program.unguarded(() => {
      if (!ofSystem.has(context.nodes)) {
        const startUp = new StartUp(program, roles, context)
        startUp.prepare(beforeOf?.(context.config) ?? [])
        ofSystem.set(context.nodes, startUp)
      }
      program.note(
        'driver-timing',
        'start-up',
        () =>
          'requests and faults begin once every node has started; the first start follows one schedule, so its races were not explored',
        { topic: 'the order of the start-up' },
      )
      return ofSystem.get(context.nodes)!.transitionOf(context.self)
    })
  return new Map(
    [...definitions].map(([role, given]) => [role, program.modelRoles.has(role) ? given : { ...given, init }]),
  )
}
