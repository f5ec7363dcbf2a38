/**
 * What the guided searches of one target have done in all rounds so far, either for safety or for liveness. Each round
 * lists its turns from the beginning, so this record says which of them are still due. It also keeps the totals for the
 * report, in which a search that was resumed or repeated counts once.
 */

import { countDistinct, mergeSketches, sketchOf } from '../../../explore/judging/coverage/index.js'
import type { GuidedRequest, GuidedResult, GuidedStrategyName } from '../../../explore/random/guided/index.js'
import type { GuidedTurn } from './plan.js'
import type { GuidedOutput } from './result.js'

/** A further strategy gets no more turns once a doubling of its steps has raised its coverage by less than this factor. */
const COVERAGE_GROWTH_MIN = 1.05

export class GuidedProgress {
  /** By strategy and seed. */
  readonly #searches = new Map<string, { steps: number; rollouts: number }>()
  readonly #lastTurns = new Map<GuidedStrategyName, { steps: number; coverage: number; isExhausted: boolean }>()
  #cells = sketchOf([])
  #steps = 0
  #rollouts = 0

  get totals(): Pick<GuidedOutput, 'searches' | 'rollouts' | 'steps' | 'cells'> {
    const { count: distinct, isEstimate: estimate } = countDistinct(this.#cells)
    return {
      searches: this.#searches.size,
      rollouts: this.#rollouts,
      steps: this.#steps,
      cells: { distinct, estimate },
    }
  }

  /**
   * Adds a result to the totals, and returns the number of new steps that were taken. A result counts from the start of its search, and
   * a search that could not be resumed starts again. So only the steps beyond its earlier results are new.
   */
  add({ strategy, seed }: GuidedRequest, { steps: spent, wideSteps, rollouts, cells }: GuidedResult): number {
    const steps = spent - wideSteps
    const counted = this.#searches.getOrInsertComputed(`${strategy} ${seed}`, () => ({ steps: 0, rollouts: 0 }))
    const added = steps - counted.steps
    if (added < 0) return 0
    this.#cells = mergeSketches(this.#cells, cells)
    this.#steps += added
    this.#rollouts += rollouts - counted.rollouts
    Object.assign(counted, { steps, rollouts })
    return added
  }

  /** Whether the turn goes beyond the steps that its strategy has had, and the strategy has not been given up. */
  isDue({ strategy, steps, isFurther }: GuidedTurn): boolean {
    const last = this.#lastTurns.get(strategy)
    return last === undefined || (steps > last.steps && !(isFurther && last.isExhausted))
  }

  endTurn({ strategy, steps }: GuidedTurn, coverage: number): void {
    const last = this.#lastTurns.get(strategy)
    const isExhausted = last !== undefined && steps >= 2 * last.steps && coverage <= COVERAGE_GROWTH_MIN * last.coverage
    this.#lastTurns.set(strategy, { steps, coverage, isExhausted })
  }
}

/** Receives the steps since the last call, and the cells so far. */
export type GuidedListener = (steps: number, cells: number) => void
