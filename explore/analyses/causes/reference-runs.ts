/** The runs of the unchanged model near a counterexample, against which lines and changes are measured. */
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  canonicalText,
  localJson,
  Run,
  type ScheduledEvent,
  type System,
  toJson,
} from '../../../kernel/index.js'
import { allowanceOfRuns, WorkMeter } from '../../../kernel/run/extra-work/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import { Judge } from '../../judging/judge.js'
import { clientHistory } from '../../judging/past.js'
import { unlessBroken } from '../rechecks/counterpart.js'
import { optionsAt } from '../stepper/alternatives.js'
import type { PropertyBinder } from './changed-model.js'
import type { Executions } from './executions.js'
import { RECHECK_RUNS, runNear, violatesAny } from './neighbourhood.js'
import { Spectrum } from './spectrum.js'

export interface ExplainedRun {
  readonly trace: Trace
  /** The trace, replayed on the instrumented protocol. */
  readonly run: Run
  readonly protocol: AnyProtocol
  readonly property: AnyProperty
  /** The other safety properties that are expected to hold, and the `sometimes` properties. */
  readonly others: readonly AnyProperty[]
  readonly executions: Executions
}

const SPECTRUM_RUNS = 300
/** The runs on which the disturbance of a change is measured. A real fix leaves most passing runs as they were. */
const COMPARED_RUNS = { passing: 10, failing: 4 }
/** The disturbance of a run that no longer reaches its `sometimes`. That of any other run is at most 5. */
const LOST_WITNESS = 6

interface ComparedRun {
  readonly schedule: readonly ScheduledEvent[]
  /** For a passing run. A failing one must end differently. */
  readonly outcome: readonly string[] | undefined
}

/** The responses of a run, and the last states of its nodes. */
const outcomeOf = (run: Run): string[] => [
  canonicalText(toJson(clientHistory(run).history)),
  canonicalText(run.system.cluster.nodes.map((_, node) => localJson(run.system, run.last[node]!))),
]

export class ReferenceRuns {
  readonly spectrum: Spectrum
  readonly #compared: Record<'failing' | 'passing', ComparedRun[]> = { failing: [], passing: [] }
  /** The `sometimes` properties that a recheck of the unchanged model reaches, each with the shortest run that does. */
  readonly #reached = new Map<AnyProperty, Run>()
  #quiescent = 0

  constructor(readonly explained: ExplainedRun) {
    const { run: failing, property, others, executions } = explained
    const judge = new Judge(failing.system)
    this.spectrum = new Spectrum(executions)
    this.spectrum.add(failing, 'failing')
    const meter = new WorkMeter(failing.system)
    for (let i = 0; i < SPECTRUM_RUNS && meter.total <= allowanceOfRuns(SPECTRUM_RUNS); i++) {
      // The model may have further mistakes, which are not the subject here.
      const judged = unlessBroken(() => {
        const run = runNear(failing, i)
        meter.addRun(run)
        if (i < RECHECK_RUNS) {
          if (judge.isQuiescent(run.last, property)) this.#quiescent++
          for (const other of others.filter(isReachability)) {
            const at = judge.reachedAt(run, other) ?? Infinity
            if (at < (this.#reached.get(other)?.length ?? Infinity)) this.#reached.set(other, run.prefix(at))
          }
        }
        return { run, failsAt: judge.failsAt(run, property) }
      })
      if (judged === undefined) continue
      const { run, failsAt } = judged
      const side = failsAt === undefined ? 'passing' : 'failing'
      this.spectrum.add(failsAt === undefined ? run : run.prefix(failsAt), side)
      if (this.#compared[side].length < COMPARED_RUNS[side])
        this.#compared[side].push({
          schedule: run.schedule(),
          outcome: side === 'passing' ? outcomeOf(run) : undefined,
        })
    }
  }

  /** A change that stops the protocol, or keeps its runs from ending, would pass most properties. */
  isKeptBy(runs: readonly Run[], judge: Judge, bind: PropertyBinder): boolean {
    const property = bind(this.explained.property)
    return (
      runs.filter(({ last }) => judge.isQuiescent(last, property)).length >= this.#quiescent / 2 &&
      [...this.#reached.keys()].every((witness) => runs.some((run) => judge.reaches(run, bind(witness))))
    )
  }

  /** Measures how far a changed system departs from the compared runs. It is infinite from `limit` on, or if one violates a property. */
  disturbanceOf(system: System, bind: PropertyBinder, limit: number): number {
    const judge = new Judge(system)
    let sum = 0
    for (const { schedule, outcome } of [...this.#compared.passing, ...this.#compared.failing]) {
      const { run, isExact } = follow(schedule, system)
      sum += Number(!isExact) + (run.length === schedule.length ? 0 : 2 - run.length / schedule.length)
      if (outcome !== undefined) sum += outcomeOf(run).filter((part, i) => part !== outcome[i]).length
      if (sum >= limit || violatesAny(run, judge, [this.explained.property, ...this.explained.others].map(bind)))
        return Infinity
    }
    for (const [witness, run] of this.#reached)
      if (!judge.reaches(follow(run.schedule(), system).run, bind(witness))) sum += LOST_WITNESS
    return sum
  }
}

/** Takes each event, or else one with another payload, until there is neither. */
function follow(schedule: readonly ScheduledEvent[], system: System): { run: Run; isExact: boolean } {
  const run = new Run(system)
  let isExact = true
  for (const event of schedule) {
    const exact = run.resolve(event)
    const choice = exact ?? optionsAt(system, run.last).find((option) => isLike(option.event, event))?.choice
    isExact &&= exact !== undefined
    if (choice === undefined) break
    run.take(choice)
  }
  return { run, isExact }
}

const typeOf = (message: unknown): unknown => (message as { readonly type: unknown }).type

const isLike = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  'to' in a &&
  'to' in b &&
  a.type === b.type &&
  a.from === b.from &&
  a.to === b.to &&
  typeOf(a.message) === typeOf(b.message)
