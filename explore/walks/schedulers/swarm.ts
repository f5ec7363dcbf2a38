/**
 * Swarm testing: each run has its own bias. It draws the fault kinds that it uses, a fault limit, and a weight for each
 * link, message type, client and node's timers, all fixed for the run. Deep consensus bugs need such a bias: one node
 * lags for a long time, or votes travel faster than log entries.
 *
 * Source: Groce et al., "Swarm Testing" (2012), for omitting features at random.
 */
import { EVENT, type EventDefinition, KINDS } from '../../../kernel/base/events/index.js'
import { kindOf, operandOf, type System } from '../../../kernel/index.js'
import { type Policy, pick, processOf, type RandomSource, type Scheduler } from './scheduler.js'

/** Relative speeds. A link of weight 1 is nearly starved while a link of weight 64 has messages. */
const WEIGHTS = [1, 4, 16, 64]
/** Maximum faults per run, in addition to the budgets. */
const FAULT_LIMITS = [0, 1, 2, 4, 1000]
const FAULT_PERCENT = [3, 10, 30]
/**
 * Event kinds below this number always consume a random draw. Later kinds draw only if they have a budget, so that
 * adding a kind does not change the runs of existing seeds.
 */
const KINDS_ALWAYS_DRAWN = 18

export const swarm: Scheduler = {
  name: 'swarm',
  begin: (system, random) => new SwarmPolicy(system, random),
}

class SwarmPolicy implements Policy {
  /** Keyed by link, message type, or event kind and process. */
  readonly #weights = new Map<number | string, number>()
  readonly #isUsed: readonly boolean[]
  readonly #faultPercent: number
  #faultsLeft: number

  constructor(
    readonly system: System,
    readonly random: RandomSource,
  ) {
    this.#faultsLeft = FAULT_LIMITS[random.nextInt(0, FAULT_LIMITS.length - 1)]!
    this.#faultPercent = FAULT_PERCENT[random.nextInt(0, FAULT_PERCENT.length - 1)]!
    const canHappen = ({ spends }: EventDefinition) =>
      spends.length > 0 && spends.every((name) => system.cluster.budgets[name] > 0)
    const isDrawn = (kind: EventDefinition) =>
      (kind.kind < KINDS_ALWAYS_DRAWN || canHappen(kind)) && random.nextInt(0, 1) === 1
    // A drop needs a crash, which has its own draw.
    this.#isUsed = KINDS.map((kind) => kind.kind === EVENT.drop || isDrawn(kind))
  }

  choose(_state: readonly number[], steps: readonly number[], faults: readonly number[]): number | undefined {
    const fault = this.#chooseFault(steps, faults)
    if (fault !== undefined) return fault
    return steps.length === 0 ? undefined : this.#chooseStep(steps)
  }

  #chooseFault(steps: readonly number[], faults: readonly number[]): number | undefined {
    // Recoveries are free and always allowed. Otherwise most crashes would be permanent.
    const usable = faults.filter((event) => isFree(event) || (this.#faultsLeft > 0 && this.#isUsed[kindOf(event)]))
    if (usable.length === 0) return undefined
    if (steps.length > 0 && this.random.nextInt(1, 100) > this.#faultPercent) return undefined
    const chosen = pick(usable, this.random)
    if (!isFree(chosen)) this.#faultsLeft--
    return chosen
  }

  #chooseStep(steps: readonly number[]): number {
    let total = 0
    const sums = steps.map((event) => {
      total += this.weightOf(event)
      return total
    })
    const drawn = this.random.nextInt(1, total)
    return steps[sums.findIndex((sum) => sum >= drawn)]!
  }

  weightOf(event: number): number {
    // Other steps are weighted per node (timers) or per client.
    if (kindOf(event) !== EVENT.deliver)
      return this.#groupWeight(2 ** 13 * (1 + kindOf(event)) + processOf(this.system, event))
    const { messages } = this.system
    return this.#groupWeight(messages.linkOf(operandOf(event))) * this.#groupWeight(messages.typeOf(operandOf(event)))
  }

  #groupWeight(group: number | string): number {
    let weight = this.#weights.get(group)
    if (weight === undefined) {
      weight = WEIGHTS[this.random.nextInt(0, WEIGHTS.length - 1)]!
      this.#weights.set(group, weight)
    }
    return weight
  }
}

/** `resume` is drawn like a fault, and the runs of a seed depend on that. */
const isFree = (event: number): boolean => KINDS[kindOf(event)]!.isRecovery && kindOf(event) !== EVENT.resume
