/** The strategies of guided search: where a rollout starts, how it is scheduled, and which further states are saved. */
import { modelKind, type State, type System } from '../../../kernel/index.js'
import { clientWord } from '../../../kernel/system/index.js'
import { type RandomSource, rolloutScheduler } from '../../walks/schedulers/index.js'
import type { Policy } from '../../walks/schedulers/scheduler.js'
import { burst } from './burst.js'
import { ConflictCorpus } from './conflict-corpus.js'
import { ComparableFields, ConflictDetector } from './conflicts.js'
import type { Corpus, SavedState } from './corpus.js'
import { IsolationPolicy } from './isolation.js'
import { type Path, pathToArray, replayPath } from './path.js'
import { type LookAhead, PhasePolicy } from './phases.js'
import { RelationCorpus } from './relation-corpus.js'
import { VariationPolicy, withoutTrigger, withSwappedNodes } from './variation.js'

export type GuidedStrategyName = 'phases' | 'bursts' | 'conflicts'

/** A short rollout ends this many steps after its start or its last gain in coverage. */
export const ROLLOUT_STEPS = 12

export interface Rollout {
  /** Its `state` is never `undefined`. */
  readonly start: SavedState
  readonly policy: Policy
  /** The depth at which it ends, unless it gains coverage. */
  readonly end: number
}

export interface StrategyContext {
  /** The current one, which a strategy must not keep beyond `releaseSystem`. */
  readonly system: () => System
  readonly random: RandomSource
  /** The field cells, which the search maintains. */
  readonly corpus: Corpus
  readonly depthMax: number
  readonly lookAhead: LookAhead
}

export interface GuidedStrategy {
  /** The size of its coverage, by which its progress is measured. */
  readonly cellCount: number
  /** A long rollout runs to its end under the schedulers of the random runs. */
  nextRollout(isLong: boolean): Rollout
  /** The remaining fault and timeout budget of a state. It never increases along a path. */
  budgetOf(state: State): number
  /** Called immediately after each step. Returns true if the step's new coverage should extend the rollout. */
  record(before: State, event: number, saved: SavedState, hasGainedFields: boolean): boolean
  /** Called before the system is replaced, whose interned ids then become invalid. */
  releaseSystem?(): void
}

/** A machine has one node and no messages of its own, so phases and relations do not apply to it. */
export const createStrategy = (name: GuidedStrategyName, context: StrategyContext): GuidedStrategy =>
  new STRATEGIES[modelKind(context.system().cluster.protocol).hasNetwork ? name : 'bursts'](context)

/** Percentages of short rollouts that use the strategy's own scheduler. The others use the schedulers of the random runs. */
const BURST_PERCENT = 75
const PHASE_PERCENT = 92

/** Printed commands depend on every random draw of this strategy, so it must not change. */
class BurstStrategy implements GuidedStrategy {
  constructor(readonly context: StrategyContext) {}

  get cellCount(): number {
    return this.context.corpus.cellCount
  }

  nextRollout(isLong: boolean): Rollout {
    const { corpus, random, depthMax } = this.context
    const start = restored(corpus.select(random), this.context.system())
    const scheduler = !isLong && random.nextInt(1, 100) <= BURST_PERCENT ? burst : rolloutScheduler
    const end = isLong ? depthMax : Math.min(depthMax, start.depth + ROLLOUT_STEPS)
    return { start, end, policy: scheduler.begin(this.context.system(), random, Math.max(1, end - start.depth)) }
  }

  budgetOf(state: State): number {
    return sumOfBudgets(this.context.system(), state)
  }

  record(_before: State, _event: number, _saved: SavedState, hasGainedFields: boolean): boolean {
    return hasGainedFields
  }
}

/** The first stage explores field cells and relations, which finds most bugs. The second stage mainly explores anomalies. */
const FIRST_STAGE_STEPS = 25_000
/** Percentages of rollouts that start under an anomaly and from a relation cell. The rest start from a field cell. */
const FIRST_STAGE = { anomalies: 0, relations: 80 }
const SECOND_STAGE = { anomalies: 60, relations: 32 }
/** Phases consume budget faster than bursts, so the selection of field cells weights the remaining budget more heavily. */
const BUDGET_EXPONENT = 4
/** Initial length of a rollout, which allows a few complete phases. */
const PHASE_ROLLOUT_STEPS = 16
/** Number of selections of a state before its path is trimmed. Trimming earlier is wasted, since most states are soon replaced. */
const SELECTIONS_BEFORE_TRIMMING = 4
/** Percentage of rollouts under an anomaly that replay their path with two nodes swapped. */
const SWAP_PERCENT = 8
/** Number of steps by which a variation may exceed the depth of the original state. */
const VARIATION_STEPS = 4

class PhaseStrategy implements GuidedStrategy {
  readonly #relations: RelationCorpus
  /** By the path of a state under an anomaly: how often it was selected. */
  readonly #selections = new WeakMap<NonNullable<Path>, number>()
  #steps = 0

  constructor(readonly context: StrategyContext) {
    this.#relations = new RelationCorpus(context.system, context.random)
  }

  get cellCount(): number {
    return this.context.corpus.cellCount
  }

  nextRollout(isLong: boolean): Rollout {
    const { corpus, random, depthMax, lookAhead } = this.context
    const system = this.context.system()
    const { anomalies, relations } = this.#steps < FIRST_STAGE_STEPS ? FIRST_STAGE : SECOND_STAGE
    const drawn = random.nextInt(1, 100)
    const anomalous = drawn <= anomalies ? this.#relations.selectUnderAnomaly() : undefined
    const isUnderAnomaly = anomalous !== undefined
    const selected = anomalous ?? (drawn <= anomalies + relations ? this.#relations.select() : undefined)
    const start = restored(selected ?? corpus.select(random, BUDGET_EXPONENT), system)
    const end = isLong
      ? depthMax
      : Math.min(depthMax, start.depth + (isUnderAnomaly ? ROLLOUT_STEPS : PHASE_ROLLOUT_STEPS))
    const policy =
      !isLong && (isUnderAnomaly || random.nextInt(1, 100) <= PHASE_PERCENT)
        ? new PhasePolicy(system, random, lookAhead)
        : rolloutScheduler.begin(system, random, Math.max(1, end - start.depth))
    const rollout = (isUnderAnomaly && !isLong ? this.#vary(start, policy) : undefined) ?? { start, end, policy }
    this.#relations.beginRollout(rollout.start, isUnderAnomaly)
    return rollout
  }

  /** Adds a fraction that breaks ties in favour of states whose clients have more operations left. */
  budgetOf(state: State): number {
    const { clients, history } = this.context.system().at
    let begun = 0
    for (let slot = clients; slot < history; slot++)
      begun += clientWord.workloadPosition(state[slot]!) + (clientWord.isPending(state[slot]!) ? 1 : 0)
    return sumOfBudgets(this.context.system(), state) + 1 / (2 + begun)
  }

  /** Fields with many values keep adding cells indefinitely, so in the second stage they no longer extend a rollout. */
  record(before: State, event: number, saved: SavedState, hasGainedFields: boolean): boolean {
    const isFirstStage = ++this.#steps < FIRST_STAGE_STEPS
    return this.#relations.record(before, event, saved) || (hasGainedFields && isFirstStage)
  }

  releaseSystem(): void {
    this.#relations.releaseSystem()
  }

  /** Successive selections of a state omit successive triggers of its path. Other selections occasionally swap two nodes. */
  #vary({ path, depth }: SavedState, rest: Policy): Rollout | undefined {
    if (path === undefined) return undefined
    const { random, depthMax } = this.context
    const selections = this.#selections.get(path) ?? 0
    this.#selections.set(path, selections + 1)
    const trigger = selections - SELECTIONS_BEFORE_TRIMMING
    const mayTrim = trigger >= 0 && trigger < depth
    const isSwap = random.nextInt(1, 100) <= SWAP_PERCENT
    if (!mayTrim && !isSwap) return undefined
    const run = replayPath(this.context.system(), pathToArray(path))
    const variation = withoutTrigger(run, trigger) ?? (isSwap ? withSwappedNodes(run, random) : undefined)
    if (variation === undefined) return undefined
    const state = run.states[variation.from]!
    let shared: Path = path
    for (let i = depth; i > variation.from; i--) shared = shared!.previous
    return {
      start: { state, path: shared, depth: variation.from, budget: this.budgetOf(state) },
      policy: new VariationPolicy(this.context.system(), variation, rest),
      end: Math.min(depthMax, depth + VARIATION_STEPS),
    }
  }
}

/** The first steps only learn which fields are comparable. */
const LEARNING_STEPS = 2_000
/** Percentage of later rollouts that start from the initial state, to reach conflicts in other ways. */
const FRESH_PERCENT = 15
/** Percentages of rollouts under `IsolationPolicy`, by their start. It works best while the nodes are still in the same round. */
const ISOLATION_PERCENT = { fresh: 50, saved: 10 }
/** Long enough for a change of leader, which turns a conflict into a decision. */
const CONFLICT_ROLLOUT_STEPS = 30

class ConflictStrategy implements GuidedStrategy {
  readonly #corpus = new ConflictCorpus()
  readonly #fields = new ComparableFields()
  #detector: ConflictDetector | undefined
  #steps = 0
  #rollouts = 0

  constructor(readonly context: StrategyContext) {}

  get cellCount(): number {
    return this.#corpus.cellCount
  }

  nextRollout(isLong: boolean): Rollout {
    const { random, depthMax, lookAhead } = this.context
    const system = this.context.system()
    this.#rollouts++
    const selected = random.nextInt(1, 100) <= FRESH_PERCENT ? undefined : this.#corpus.select(random)
    const start = selected ?? {
      state: system.initial,
      path: undefined,
      depth: 0,
      budget: this.budgetOf(system.initial),
    }
    const end = isLong || selected === undefined ? depthMax : Math.min(depthMax, start.depth + CONFLICT_ROLLOUT_STEPS)
    const policy = isLong
      ? rolloutScheduler.begin(system, random, Math.max(1, end - start.depth))
      : random.nextInt(1, 100) <= ISOLATION_PERCENT[selected ? 'saved' : 'fresh']
        ? new IsolationPolicy(system, random)
        : new PhasePolicy(system, random, lookAhead)
    return { start: restored(start, system), policy, end }
  }

  budgetOf(state: State): number {
    return sumOfBudgets(this.context.system(), state)
  }

  record(_before: State, _event: number, saved: SavedState): boolean {
    this.#detector ??= new ConflictDetector(this.context.system(), this.#fields)
    if (++this.#steps > LEARNING_STEPS)
      return this.#corpus.offer(this.#detector.conflictsIn(saved.state!), saved, this.#rollouts)
    this.#detector.learnFrom(saved.state!)
    return false
  }

  releaseSystem(): void {
    this.#detector = undefined
    this.#corpus.dropStates()
  }
}

const STRATEGIES: Readonly<Record<GuidedStrategyName, new (context: StrategyContext) => GuidedStrategy>> = {
  phases: PhaseStrategy,
  bursts: BurstStrategy,
  conflicts: ConflictStrategy,
}

function restored(saved: SavedState, system: System): SavedState {
  saved.state ??= replayPath(system, pathToArray(saved.path)).last
  return saved
}

/** The faults and timeouts that the state still allows, of the kinds whose budget is finite. */
export function sumOfBudgets({ at }: System, state: State): number {
  let sum = 0
  // In the state vector, the budgets lie between the partition and the clock, or the network if there is no clock.
  for (let slot = at.partition + 1; slot < (at.time < 0 ? at.network : at.time); slot++) sum += state[slot]!
  return sum
}
