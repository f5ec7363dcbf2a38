/**
 * Compares failing with passing runs. Code is suspicious if the failing runs execute it and the passing ones do not.
 * Source: the Ochiai coefficient, in Abreu, Zoeteweij and van Gemund, "On the Accuracy of Spectrum-based Fault Localization".
 */
import type { Run } from '../../../kernel/index.js'
import type { Evaluation, Execution, Executions } from './executions.js'
import type { Site } from './instrument.js'
import { isCondition } from './step-code.js'

/** A site, or one outcome of a condition. */
interface Feature {
  failing: number
  passing: number
}

export class Spectrum {
  failing = 0
  passing = 0
  readonly #features = new Map<Site, readonly [Feature, Feature]>()
  readonly #byExecution = new WeakMap<Execution, ReadonlySet<Feature>>()

  constructor(readonly executions: Executions) {}

  /** A failing run must end at its violation. */
  add(run: Run, side: keyof Feature): void {
    const own = new Set<Feature>()
    for (const execution of new Set(this.executions.of(run)))
      for (const feature of execution === undefined ? [] : this.#featuresOf(execution)) own.add(feature)
    for (const feature of own) feature[side]++
    this[side]++
  }

  /** From 0 to 1. */
  suspicionOf(evaluation: Evaluation): number {
    const { failing, passing } = this.#featureOf(evaluation)
    return failing === 0 ? 0 : failing / Math.sqrt(this.failing * (failing + passing))
  }

  #featuresOf(execution: Execution): ReadonlySet<Feature> {
    const features = this.#byExecution.get(execution) ?? new Set(execution.log.map((each) => this.#featureOf(each)))
    this.#byExecution.set(execution, features)
    return features
  }

  #featureOf(evaluation: Evaluation): Feature {
    const unseen = (): Feature => ({ failing: 0, passing: 0 })
    const outcomes = this.#features.getOrInsertComputed(evaluation.site, () => [unseen(), unseen()] as const)
    return outcomes[evaluation.value && isCondition(evaluation) ? 1 : 0]
  }
}
