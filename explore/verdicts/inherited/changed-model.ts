/** Finds, shrinks and records the violations of a changed model. Its properties share the systems of the smaller workloads. */
import { getOrInsert } from '../../../kernel/base/index.js'
import { isLiveness } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, type Run, replayEnabled, System } from '../../../kernel/index.js'
import { listedRun } from '../../../kernel/internal.js'
import type { AnyProperty } from '../../../properties/index.js'
import { systemOf, type Trace, type TraceOrigin, traceKind, unshrunkScenarioOf } from '../../../traces/index.js'
import { failingWithout, shrinkRun, shrinkWithScenario } from '../../../traces/shrink/index.js'
import { onlyRemovingOperations, operationFreedomOf } from '../../counterexamples/counterexample.js'
import { simplerDeclarationFor } from '../../counterexamples/simplification.js'
import { Judge } from '../../judging/judge.js'
import { checkedTrace } from '../../judging/recorded.js'
import { lassoTrace } from '../../liveness/graph/index.js'
import { listedStall, stallTrace } from '../../liveness/progress/index.js'
import {
  conditionsOfViolation,
  isConfirmed,
  type ViolatingRun,
  type ViolationFinder,
  violationFinder,
} from './violations.js'

export class ChangedModel {
  readonly #judges = new Map<System, Judge>()
  readonly #finders = new Map<System, Map<AnyProperty, ViolationFinder>>()
  readonly #systems = new Map<string, System | undefined>()

  constructor(
    private readonly requested: Judge,
    private readonly shouldStop: () => boolean,
  ) {
    this.#judges.set(requested.system, requested)
  }

  #judgeOf({ system }: Run): Judge {
    return getOrInsert(this.#judges, system, () => new Judge(system))
  }

  /** The violation has a listed workload, so that the base is given the same operations and no others. */
  violationIn(run: Run, property: AnyProperty): ViolatingRun | undefined {
    const finders = getOrInsert(this.#finders, run.system, () => new Map<AnyProperty, ViolationFinder>())
    const violation = getOrInsert(finders, property, () => violationFinder(this.#judgeOf(run), property))(run)
    return violation && run.system.cluster.isOpen ? this.#listed(violation) : violation
  }

  #listed(violation: ViolatingRun): ViolatingRun {
    const { type, property } = violation
    const run = type === 'stall' ? listedStall(violation.run, property) : listedRun(violation.run)
    const stem = type === 'lasso' ? replayEnabled(this.#bounded(run.system), run.schedule()) : run
    return { ...violation, run, stem }
  }

  violationOfTrace(trace: Trace, property: AnyProperty): ViolatingRun {
    const { system } = this.requested
    const { run } = traceKind(trace).replayEnabled(trace, systemOf(trace, system.cluster.protocol))
    if (trace.lasso === undefined && trace.verdict === undefined) return { type: 'finite', run, stem: run, property }
    // An endless run is recorded without a bound on timeouts, under which no search of the base would finish.
    const stem = traceKind(trace).replayEnabled(trace, this.#bounded(run.system)).run
    if (trace.lasso === undefined || !isLiveness(property)) return { type: 'stall', run, stem, property }
    return { type: 'lasso', run, stem, cycleStart: trace.lasso.start, property }
  }

  #bounded(system: System): System {
    const { protocol, config, budgets, workload } = system.cluster
    const { timeout } = this.requested.system.cluster.budgets
    if (budgets.timeout === timeout) return system
    return new System(protocol, { config, faults: { ...budgets, timeout }, ...(workload && { workload }) })
  }

  isConfirmed(violation: ViolatingRun): boolean {
    return isConfirmed(violation, this.#judgeOf(violation.run))
  }

  /**
   * Removes the faults and operations that a violation does not need, since the base could use them for an anomaly of its
   * own. Plain shrinking often ends at the known anomaly, so steps are first removed only while `isSuspect` stays true.
   */
  shrink(found: ViolatingRun, property: AnyProperty, isSuspect: (violation: ViolatingRun) => boolean): ViolatingRun {
    const conditions = conditionsOfViolation(found)
    // The continuation of a shorter stem makes choices of its own, which may lead to another cause.
    const hasSameCause = (other: ViolatingRun): boolean =>
      conditions.allowsRun(other.run) && conditionsOfViolation(other).outcomes.size === conditions.outcomes.size
    const failsAt = (run: Run): number | undefined => {
      if (found.type === 'finite' && this.#judgeOf(run).failsAt(run, property) === undefined) return undefined
      const other = this.violationIn(run, property)
      if (other?.type !== found.type || (found.type !== 'finite' && !hasSameCause(other))) return undefined
      return isSuspect(other) ? other.stem.length : undefined
    }
    if (typeof catchModelError(() => failsAt(found.stem)) !== 'number') return found
    const { run } = shrinkRun(found.stem, failsAt, { shouldStop: this.shouldStop, isQuick: true })
    const shrunk = this.violationIn(found.type === 'finite' ? this.#withFewerOperations(run, property) : run, property)
    return shrunk !== undefined && this.isConfirmed(shrunk) ? shrunk : found
  }

  /** Operations are only removed, and the nodes stay: a difference in any other scenario is not one of this configuration. */
  #withFewerOperations(found: Run, property: AnyProperty): Run {
    const { protocol, budgets, configName } = found.system.cluster
    const failsAt = (run: Run): number | undefined => this.#judgeOf(run).failsAt(run, property)
    const changes = onlyRemovingOperations({
      operations: operationFreedomOf(property, simplerDeclarationFor(protocol, property)?.operations),
      systemFor: ({ config, workload }) => {
        const options = {
          config: configName ?? config,
          faults: budgets,
          checkPurity: false,
          ...(workload && { workload }),
        }
        const system = getOrInsert(this.#systems, JSON.stringify(options), () => {
          const built = catchModelError(() => new System(protocol, options))
          return built instanceof System ? built : undefined
        })
        return system && { system, failsAt }
      },
    })
    const limits = { shouldStop: this.shouldStop, isQuick: true }
    return shrinkWithScenario(found, { system: found.system, failsAt }, changes, limits).run
  }

  traceOf({ type, run, cycleStart, property }: ViolatingRun, origin: TraceOrigin, modelFile: string | null): Trace {
    const unshrunk = unshrunkScenarioOf(this.requested.system)
    if (type === 'stall') return stallTrace(run, property, { ...origin, modelFile, unshrunk, keepsStem: true })
    if (isLiveness(property)) {
      const steps = Math.max(origin.steps, run.length)
      return lassoTrace({ run, start: cycleStart! }, property, modelFile, { ...origin, steps }, unshrunk)
    }
    const judge = this.#judgeOf(run)
    const shorter = failingWithout(run, (each) => judge.failsAt(each, property), { shouldStop: this.shouldStop })
    const isMinimal = shorter?.every((each) => each === null) === true
    return checkedTrace(run, property, judge, {
      modelFile,
      origin,
      unshrunk,
      minimality: isMinimal ? '1-minimal' : 'unshrunk',
      ...(isMinimal && { needs: run.choices.map((_, i) => i + 1) }),
    })
  }
}
