/**
 * Random runs of programs that work in the background, such as queue workers, relays and sinks. Their timers never stop, so
 * an unbiased run would spend its depth on polls and maintenance. Against a real server, each firing also starts slow steps.
 */
import { runGuarded } from '../../kernel/guards/index.js'
import {
  catchModelError,
  EVENT,
  isQuiescent,
  kindOf,
  ModelError,
  nodeOf,
  type RestingNode,
  Run,
  type State,
  type System,
} from '../../kernel/index.js'
import { clientWord, restingNodesOf } from '../../kernel/system/index.js'
import { isTimeEvent } from '../state-space/continuation.js'
import type { RandomSource } from './schedulers/index.js'

/** The steps of a run for which the default budgets of a simulation with a server are made. */
const ORDINARY_RUN_STEPS = 50
/** Even one periodic timer needs pacing, and the steps of its idle probes are new, where most of an ordinary run's are cached. */
const BACKGROUND_COST_MIN = 2
const PILOT_STEPS_MAX = 200
/** The share of steps at which timers compete with pending work. */
const TIMER_PERCENT = 10
/** How often the timers of all programs fire together after a rest, and how often a node fires its earliest one. */
const USUAL_PERCENT = 75

/** The share of runs in which the nodes advance in step, and the share of their steps that keep them so. */
const LOCKSTEP_RUN_PERCENT = 50
const LOCKSTEP_PERCENT = 95

/**
 * Where steps are cheap, this share of the runs lets idle timers fire on, for up to this share of the depth. A timer may
 * act later than the idle probe looks, or change memory in a way that only a fault reveals. Each branch replays the history
 * of its node, so one such run costs as much as dozens of others.
 */
const LINGERING_RUN_PERCENT = 4
const LINGERING_DEPTH_SHARE = 0.75

const isTimeout = (event: number): boolean => kindOf(event) === EVENT.timeout

interface Background {
  readonly cost: number
  readonly isPeriodic: boolean
  /** What ended the pilot run. */
  readonly error?: ModelError
}

const backgrounds = new WeakMap<System, Background>()

/**
 * The cost of a run as a multiple of an ordinary one; 1 without a server or background work. It counts the steps of one
 * fixed run and of its idle probe, so it depends neither on the machine nor on what is cached.
 */
export function backgroundCostOf(system: System): number {
  return system.cluster.protocol.definition.runtime?.countIdleSteps === undefined ? 1 : backgroundOf(system).cost
}

/**
 * Throws the error that the pilot run of a program with a server met. Without the pilot, timers are not paced, so random
 * runs could poll for minutes before one of them came to rest and met that error.
 */
export function expectPilotSuccess(system: System): void {
  if (system.cluster.protocol.definition.runtime?.countIdleSteps === undefined) return
  const { error } = backgroundOf(system)
  if (error !== undefined) throw error
}

/** Whether no search can end, because a periodic timer makes new states for ever. */
export function hasEndlessTimers(system: System): boolean {
  const { budgets, clock } = system.cluster
  return budgets.timeout === Infinity && clock === null && hasPeriodicTimers(system)
}

const hasPeriodicTimers = (system: System): boolean =>
  system.cluster.protocol.definition.runtime?.hasPeriodicTimers !== undefined && backgroundOf(system).isPeriodic

/** Returns the pacer of one run, or `undefined` if the timers of the system need none. */
export function pacerFor(system: System, random: RandomSource, depthMax: number): TimerPacer | undefined {
  const { runtime } = system.cluster.protocol.definition
  if (runtime?.hasProcesses || backgroundCostOf(system) > 1) return new TimerPacer(system, random)
  if (!hasPeriodicTimers(system)) return undefined
  const lingers = random.nextInt(1, 100) <= LINGERING_RUN_PERCENT
  return new TimerPacer(system, random, lingers ? random.nextInt(0, Math.floor(LINGERING_DEPTH_SHARE * depthMax)) : 0)
}

function backgroundOf(system: System): Background {
  return backgrounds.getOrInsertComputed(system, () => {
    // The copy keeps the pilot's notes out of the result.
    const run = new Run(system.copy())
    const background = catchModelError(() => runPilot(run))
    if (!(background instanceof ModelError)) return background
    return { cost: 1, isPeriodic: false, error: run.blame(background) as ModelError }
  })
}

/** Runs without faults, and fires the timers of the nodes in turn whenever nothing else is left. */
function runPilot(run: Run): Background {
  const { system } = run
  let timeouts = 0
  while (run.length < PILOT_STEPS_MAX && !isFinished(system, run.last)) {
    const steps: number[] = []
    system.enabled(run.last, steps, [])
    if (steps.length === 0) break
    run.take({ event: steps.find((event) => !isTimeEvent(event)) ?? steps[timeouts++ % steps.length]!, alternative: 0 })
  }
  const { guards, protocol } = system.cluster
  const runtime = protocol.definition.runtime!
  const scope = guards.scopeOf(`${guards.model}: timers`)
  const probe = <T>(hook: ((nodes: readonly RestingNode[]) => T) | undefined) =>
    hook && (runGuarded(scope, hook as never, [restingNodesOf(system, run.last)]) as T)
  const idleSteps = probe(runtime.countIdleSteps) ?? 0
  if (idleSteps === 0) return { cost: 1, isPeriodic: probe(runtime.hasPeriodicTimers) === true }
  const cost = Math.max(BACKGROUND_COST_MIN, Math.floor((run.length + idleSteps) / ORDINARY_RUN_STEPS))
  return { cost, isPeriodic: true }
}

/** A pending operation makes the idle probe much longer, and usually ends by itself. */
function isFinished(system: System, state: State): boolean {
  const isWaiting = system.cluster.clients.some((_, client) => clientWord.isPending(state[system.at.clients + client]!))
  return !isWaiting && isQuiescent(system, state)
}

/** Decides when the scheduler of one run may choose a timer. Every order of events up to quiescence stays possible. */
export class TimerPacer {
  /** The timeouts that are still to fire together with the last one. */
  private burst: readonly number[] = []
  private resting: readonly number[] = []
  /** The pending work, oldest first. Taking it in this order keeps equal workers at the same line, where they race. */
  private queue: readonly number[] = []
  private readonly isLockstep: boolean
  /** Whether the run was quiescent, and only ticks have followed. */
  private isIdle = false

  constructor(
    private readonly system: System,
    private readonly random: RandomSource,
    /** Idle timers are held back only after this many steps. */
    private lingeringSteps = 0,
  ) {
    this.isLockstep = this.happens(LOCKSTEP_RUN_PERCENT)
  }

  /** Returns the steps to choose from. */
  offer(state: State, steps: readonly number[]): readonly number[] {
    this.resting = []
    this.burst = this.burst.filter((event) => steps.includes(event))
    if (this.burst.length > 0) return this.burst
    const work = steps.filter((event) => !isTimeEvent(event))
    this.queue = [...new Set([...this.queue.filter((event) => work.includes(event)), ...work])]
    if (work.length > 0 && this.isLockstep) return this.happens(LOCKSTEP_PERCENT) ? this.queue.slice(0, 1) : work
    if (work.length === steps.length) return steps
    if (work.length > 0) return this.happens(TIMER_PERCENT) ? steps : work
    this.isIdle ||= this.lingeringSteps <= 0 && isFinished(this.system, state)
    if (this.isIdle) return steps.filter((event) => !isTimeout(event))
    this.resting = steps.filter(isTimeout)
    return steps
  }

  /** Workers race only if they wake at about the same time. */
  noteChosen(event: number): void {
    const { nodes } = this.system.cluster
    this.lingeringSteps--
    this.isIdle &&= kindOf(event) === EVENT.tick
    if (this.resting.includes(event) && this.isUsual())
      this.burst = this.resting.filter((each) => !nodes[nodeOf(each)]!.definition.runtime?.isServer)
    this.burst = this.burst.filter((each) => each !== event)
    this.queue = this.queue.filter((each) => each !== event)
  }

  /** The first alternative of a timeout is the earliest deadline, which is a poll more often than maintenance. */
  prefersFirstAlternative(event: number): boolean {
    return isTimeout(event) && this.isUsual()
  }

  private isUsual(): boolean {
    return this.happens(this.isLockstep ? LOCKSTEP_PERCENT : USUAL_PERCENT)
  }

  private happens(percent: number): boolean {
    return this.random.nextInt(1, 100) <= percent
  }
}
