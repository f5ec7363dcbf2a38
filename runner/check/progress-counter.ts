/** Adds up the work of all targets for the progress display. No result depends on it. */
import type { BatchResult } from '../../explore/index.js'
import type { RunProgress } from '../options/types.js'
import type { GuidedListener } from './guided/progress.js'

export class ProgressCounter {
  readonly #counts: { -readonly [Name in keyof RunProgress]: RunProgress[Name] }

  constructor(
    total: number,
    private readonly onProgress: (progress: RunProgress) => void,
  ) {
    this.#counts = { done: 0, total, runs: 0, steps: 0 }
  }

  /** Reports that nothing is done yet, so that a display can show the phase before the first run. */
  readonly start = (): void => this.#update({})

  readonly addBatch = ({ runs, steps }: Pick<BatchResult, 'runs' | 'steps'>): void =>
    this.#update({ runs: this.#counts.runs! + runs, steps: this.#counts.steps! + steps })

  addFinished(): void {
    this.#update({ done: this.#counts.done + 1 })
  }

  /** Returns a listener for one target. A guided search reports its coverage (in cells) as a total, so only the increase is added. */
  guidedListener(): GuidedListener {
    let counted = 0
    return (steps, cells) => {
      const { guidedSteps = 0, cells: allCells = 0 } = this.#counts
      this.#update({ guidedSteps: guidedSteps + steps, cells: allCells + Math.max(0, cells - counted) })
      counted = Math.max(counted, cells)
    }
  }

  #update(changes: Partial<RunProgress>): void {
    this.onProgress({ ...Object.assign(this.#counts, changes) })
  }
}
