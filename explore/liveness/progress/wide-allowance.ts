/** Bounds the wide calls that judging the candidates of a lasso or a stall makes. The shrinker's budget counts only their own steps. */
import type { State, System } from '../../../kernel/index.js'

const OUTCOMES_MAX = 1_000_000

export class WideAllowance {
  readonly #before: number
  readonly #tested = new Set<number>()
  #testWork = 0

  /** No other job may have used `system`, so that the count is the same on every worker. */
  constructor(private readonly system: System) {
    this.#before = system.reactions.wideWork
  }

  /** Pays for finding the enabled actions of a machine's state, which may take every outcome of a disabled one. */
  payForEnabled([local]: State): void {
    const { native } = this.system
    if (native === undefined || this.#tested.has(local!)) return
    this.#tested.add(local!)
    this.#testWork += native.wideWorkAt(local!)
  }

  get isSpent(): boolean {
    return this.system.reactions.wideWork - this.#before + this.#testWork > OUTCOMES_MAX
  }
}
