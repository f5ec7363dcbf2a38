/**
 * The changed model's side of a comparison with its base: finds the violation in a run, shrinks it, and records it as a
 * trace.
 *
 * Shrinking removes operations, and each smaller workload needs a system and a judge of its own. One instance serves
 * all properties of a comparison, so that those are built only once.
 */
import { isLiveness } from '../../../kernel/base/property-kinds/index.js'
import { catchModelError, type Run, replayEnabled, System } from '../../../kernel/index.js'
import { listedRun } from '../../../kernel/internal.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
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
    return this.#judges.getOrInsertComputed(system, () => new Judge(system))
  }

  /**
   * Returns the violation that the run contains or leads to, if any. If the workload is open, the violation is moved to
   * a listed workload, so that the base is given the same operations and no others.
   */
  violationIn(run: Run, property: AnyProperty): ViolatingRun | undefined {
    const finders = this.#finders.getOrInsertComputed(run.system, () => new Map<AnyProperty, ViolationFinder>())
    const violation = finders.getOrInsertComputed(property, () => violationFinder(this.#judgeOf(run), property))(run)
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
    // An endless run is recorded without a bound on timeouts. The base is searched in the system of the stem, and that
    // search would not finish without a bound, so the stem gets the requested one back.
    const stem = traceKind(trace).replayEnabled(trace, this.#bounded(run.system)).run
    if (trace.lasso === undefined || !isLiveness(property)) return { type: 'stall', run, stem, property }
    return { type: 'lasso', run, stem, cycleStart: trace.lasso.start, property }
  }

  /** Returns the same system with the bound on timeouts that the check was asked to use. */
  #bounded(system: System): System {
    const { protocol, config, budgets, workload, stream } = system.cluster
    const { timeout } = this.requested.system.cluster.budgets
    if (budgets.timeout === timeout) return system
    return new System(protocol, { config, stream, faults: { ...budgets, timeout }, ...(workload && { workload }) })
  }

  /**
   * Whether the violation is worth comparing. `violationIn` finds a stall with a short probe, which may mistake slow
   * progress for none, so a stall must also withstand a probe of full length. Any other violation is confirmed as it
   * is.
   */
  isConfirmed(violation: ViolatingRun): boolean {
    return isConfirmed(violation, this.#judgeOf(violation.run))
  }

  /**
   * Removes the faults and operations that a violation does not need. Otherwise the base could use them for an anomaly
   * of its own, which would wrongly excuse this one.
   *
   * Ordinary shrinking often turns a new anomaly into the known one. So a step is removed only if `isSuspect` still
   * holds afterwards, that is, if the base still does not violate the property by the same steps.
   */
  shrink(found: ViolatingRun, property: AnyProperty, isSuspect: (violation: ViolatingRun) => boolean): ViolatingRun {
    const conditions = conditionsOfViolation(found)
    // A lasso or a stall is found by continuing its stem. The continuation of a shorter stem makes choices of its own,
    // and may fail to finish for another reason. So it must keep the same outcomes, and add no fault.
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

  /**
   * Removes the operations that the violation does not need. Unlike ordinary shrinking, it neither alters operations
   * nor removes nodes: a difference from the base in such a scenario would say nothing about the requested
   * configuration.
   */
  #withFewerOperations(found: Run, property: AnyProperty): Run {
    const { protocol, budgets, configName, stream } = found.system.cluster
    const failsAt = (run: Run): number | undefined => this.#judgeOf(run).failsAt(run, property)
    const changes = onlyRemovingOperations({
      // Says which operations may go without changing what the property means. Unless the model declares more, those
      // are the ones that were never invoked, and none for a `finally`, which may depend on the whole workload.
      operations: operationFreedomOf(property, simplerDeclarationFor(protocol, property)?.operations),
      systemFor: ({ config, workload }) => {
        const options = {
          config: configName ?? config,
          faults: budgets,
          stream,
          checkPurity: false,
          ...(workload && { workload }),
        }
        const system = this.#systems.getOrInsertComputed(JSON.stringify(options), () => {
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
      // `needs` numbers the steps without which the property would hold. In a minimal run, that is all of them.
      ...(isMinimal && { needs: run.choices.map((_, i) => i + 1) }),
    })
  }
}
