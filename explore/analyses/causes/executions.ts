/** Records what the handler of a step executes, by calling it again in an instrumented model. */
import { type Run, type System, systemKind } from '../../../kernel/index.js'
import { callAt } from './handlers.js'
import type { Site } from './instrument.js'
import type { Probes } from './probes.js'

export interface Evaluation {
  readonly site: Site
  readonly value?: unknown
  readonly operands?: readonly unknown[]
}

export interface Execution {
  /** Functions and branches when they are entered, and expressions when they have their value. */
  readonly log: readonly Evaluation[]
  readonly result: unknown
}

export class Executions {
  readonly #byReaction = new WeakMap<System, Map<number, Execution>>()

  constructor(readonly probes: Probes) {}

  /** Returns `undefined` if step `at`, counted from 0, ran no handler. */
  at(run: Run, at: number): Execution | undefined {
    const known = this.#byReaction.get(run.system) ?? new Map<number, Execution>()
    this.#byReaction.set(run.system, known)
    const call = callAt(run, at)
    return call && known.getOrInsertComputed(call.reaction, () => recordExecution(this.probes, call.repeat))
  }

  /** By the steps that a report shows, which leave out the choice of an initial state. */
  of(run: Run): (Execution | undefined)[] {
    return run.choices.map((_, at) => this.at(run, at)).slice(systemKind(run.system).setupSteps(run.system))
  }
}

export function recordExecution(probes: Probes, call: () => unknown): Execution {
  const log: Evaluation[] = []
  const pass = (site: Site, value: unknown, operands: readonly unknown[]): unknown => {
    log.push({ site, value, operands })
    return value
  }
  return { log, result: probes.during({ reach: (site) => void log.push({ site }), pass }, call) }
}
