/**
 * Measures the work that steps take beyond that of an ordinary one, which every budget of runs and steps pays for by one rule: a budget
 * of steps also allows a proportional amount of extra work, and ends when either is spent. A unit takes about as long as a step that
 * calls a small handler and the properties. Ordinary models stay far below the allowance, and so are limited by their steps alone.
 *
 * A meter charges each distinct value and call once, as a cache that began empty would. Equal values are identical once they are interned,
 * so its count depends only on the steps that it is given, and never on what their system has cached.
 */
import { type Collection, isCollection, isKeyed, isRecord } from 'immutable'
import type { Gettable } from '../../base/describe.js'
import { OUTCOMES_PER_STEP, wideWorkOf } from '../../base/wide-work.js'
import type { State } from '../../system/layout.js'
import type { System } from '../../system/system.js'
import { fieldsOf } from '../../value/digest.js'
import { workOfCollection, workOfText } from '../../value/size-work.js'
import type { Run } from '../run.js'
import { CallMeter, type ReadsAtEnd } from './call-meter.js'

/** Extra work by its cause. Plain data, so it can cross threads. */
export interface ExtraWork {
  /** Large collections and texts in states and messages. */
  readonly values: number
  /** The outcomes of wide calls. */
  readonly outcomes: number
  /** Calls of handlers and actions that no earlier step has made. */
  readonly calls: number
  /** Messages in flight, which every step lists, copies and sorts. */
  readonly backlog: number
}

export const NO_EXTRA_WORK: ExtraWork = { values: 0, outcomes: 0, calls: 0, backlog: 0 }

export const totalOf = ({ values, outcomes, calls, backlog }: ExtraWork): number => values + outcomes + calls + backlog

export const addExtraWork = (a: ExtraWork, b: ExtraWork): ExtraWork => ({
  values: a.values + b.values,
  outcomes: a.outcomes + b.outcomes,
  calls: a.calls + b.calls,
  backlog: a.backlog + b.backlog,
})

/** How many of each make one unit. */
const PER_UNIT = { calls: 4, messages: 128 }

/** Every budget has this much more, for its start, where every value and call is new. */
const RESERVE = 20_000
/** What a budget of runs allows for each of them. That is less than for its steps in a guided search, which finds more for the same work. */
const WORK_PER_RUN = 10

export const allowanceOfSteps = (steps: number): number => RESERVE + steps
export const allowanceOfRuns = (runs: number): number => RESERVE + WORK_PER_RUN * runs

/** Work that no cache serves may try this many actions of a machine in each step at no charge. */
export const ORDINARY_TRIES_MAX = 64

export const workOfCalls = (calls: number): number => calls / PER_UNIT.calls

/** The extra work of a step from this state that its messages in flight cause. Those of a machine only stand for its actions. */
export const workOfBacklog = ({ at, native }: System, state: State): number =>
  native === undefined ? Math.floor((state.length - at.network) / PER_UNIT.messages) : 0

/** Measures values that are interned. */
export class ValueMeter {
  work = 0
  readonly #seen = new Set<unknown>()

  add(value: unknown): void {
    const isLongText = typeof value === 'string' && workOfText(value) > 0
    if ((!isLongText && (typeof value !== 'object' || value === null)) || this.#seen.has(value)) return
    this.#seen.add(value)
    if (typeof value === 'string') this.work += workOfText(value)
    else if (isRecord(value)) for (const field of fieldsOf(value)) this.add((value as unknown as Gettable).get(field))
    else if (isCollection(value)) this.#addCollection(value)
    else {
      for (const part of Object.values(value)) this.add(part)
      if (Array.isArray(value)) this.work += workOfCollection(value.length, false)
    }
  }

  #addCollection(collection: Collection<unknown, unknown>): void {
    const hasKeys = isKeyed(collection)
    let hasObjectKeys = false
    // The key of a Set's member is the member, and that of a List's element is its index.
    const size = collection.forEach((part, key) => {
      this.add(part)
      if (hasKeys) this.add(key)
      hasObjectKeys ||= typeof key === 'object'
    })
    this.work += workOfCollection(size, hasObjectKeys)
  }
}

/** Measures the steps of one system. Real code adds nothing, because its budgets are divided by the cost of its steps beforehand. */
export class WorkMeter {
  readonly #values = new ValueMeter()
  readonly #reactions = new Set<number>()
  /** The wide calls, each by its first reaction. */
  readonly #wideCalls = new Set<number>()
  readonly #calls: CallMeter
  readonly #isRealCode: boolean
  #outcomes = 0
  #backlog = 0

  constructor(private readonly system: System) {
    this.#calls = new CallMeter(system)
    this.#isRealCode = system.cluster.protocol.definition.runtime !== undefined
  }

  get work(): ExtraWork {
    return {
      values: this.#values.work,
      outcomes: this.#outcomes / OUTCOMES_PER_STEP,
      calls: this.#calls.work,
      backlog: this.#backlog,
    }
  }

  get total(): number {
    return totalOf(this.work)
  }

  /** The work of a guided search of as many steps. It has no outcomes, because the search counts those among its steps. */
  get guidedWork(): number {
    const calls = this.#calls
    return calls.guidedWork + Math.floor(calls.guidedFactor * this.#values.work) + this.#backlog
  }

  /** Returns the work of the second half of its steps, without their calls. It shows whether they grow more costly. */
  addRun(run: Run, readsAtEnd?: ReadsAtEnd): number {
    const { states, reactions } = run
    const half = reactions.length >> 1
    if (!this.#isRealCode) this.#calls.addRun(run, readsAtEnd)
    for (let i = 0; i < half; i++) this.addStep(states[i]!, reactions[i]!)
    const before = this.total
    for (let i = half; i < reactions.length; i++) this.addStep(states[i]!, reactions[i]!)
    return this.total - before
  }

  /** `reaction` is negative if the step ran no handler. */
  addStep(before: State, reaction: number): void {
    if (this.#isRealCode) return
    const { native, locals, reactions } = this.system
    this.#backlog += workOfBacklog(this.system, before)
    // Most protocols have never made a large value or a wide call, and their steps need no further look.
    const mayBeCostly = native !== undefined || locals.parts.sizeWork > 0 || reactions.wideWork > 0
    if (reaction < 0 || !mayBeCostly || this.#reactions.has(reaction)) return
    this.#reactions.add(reaction)
    this.#addOutcomes(reaction)
    this.#addValues(reaction)
  }

  #addOutcomes(id: number): void {
    const { alternative, alternatives } = this.system.reactions.reaction(id)
    const outcomes = wideWorkOf(this.system.native?.costOf(~id)?.width ?? alternatives)
    if (outcomes === 0 || this.#wideCalls.has(id - alternative)) return
    this.#wideCalls.add(id - alternative)
    this.#outcomes += outcomes
  }

  #addValues(id: number): void {
    const { native, locals, reactions, messages } = this.system
    const { before, after, sends } = reactions.reaction(id)
    for (const value of native?.changedValues(before, after) ?? [locals.stateOf(after)]) this.#values.add(value)
    for (const envelope of sends) this.#values.add(messages.bodyOf(envelope))
  }
}
