/** Judges the `finally` and liveness properties of one world after each of its runs, and remembers which it has not decided. */
import { isLiveness, isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import type { Run } from '../../kernel/index.js'
import type { AnyProperty } from '../../properties/kinds/index.js'
import type { Judge } from '../judging/judge.js'
import { outlooksAfter } from '../liveness/progress/index.js'

/** By the name of a property, how often a check has found that its suspected stall was none. `Infinity` ends its suspicions. */
export type ClearedSuspicions = Readonly<Record<string, number>>

/**
 * The steps of a walk, by the number of cleared suspicions. The last is as long as that of a full probe. A property that has been
 * cleared even then raises no further suspicion, since each costs a check. Its failed walks leave it undecided.
 */
const WALK_STEPS = [1_024, 8_192, 32_768]
/** The work that a step of a walk may take on average. */
const WORK_PER_STEP = 6
/** A walk is cheap from a state with at most this many messages in flight. */
const CALM_MESSAGES_MAX = 32

export class WorldProgress {
  /** The properties whose goal no run has been seen to reach, by itself or by a walk. */
  readonly undecided: Set<AnyProperty>
  /** The work that the walks of a world may take beyond that of its runs. A run that retries forever leaves none of its own. */
  readonly reserve: number
  readonly #properties: readonly AnyProperty[]
  readonly #steps: number

  constructor(
    properties: readonly AnyProperty[],
    private readonly cleared: ClearedSuspicions = {},
  ) {
    this.#properties = properties.filter((each): boolean => isLiveness(each) || isQuiescenceProperty(each))
    this.undecided = new Set(this.#properties)
    this.#steps = Math.max(WALK_STEPS[0]!, ...this.#properties.map(({ name }) => WALK_STEPS[cleared[name] ?? 0] ?? 0))
    this.reserve = WORK_PER_STEP * this.#steps
  }

  /** Returns the first of the selected properties that is suspected of a stall. `isSpent` is asked before each step of a walk. */
  suspectAfter(
    judge: Judge,
    run: Run,
    isSelected: (property: AnyProperty) => boolean,
    isSpent: () => boolean,
  ): AnyProperty | undefined {
    const limits = { steps: this.#steps, isSpent }
    for (const [property, outlook] of outlooksAfter(judge, this.#properties.filter(isSelected), run, limits)) {
      if (outlook === 'reaches') this.undecided.delete(property)
      const mayBeSuspected = (this.cleared[property.name] ?? 0) < WALK_STEPS.length
      if (outlook === 'stalls' || (outlook === 'suspect' && mayBeSuspected)) return property
    }
    return undefined
  }
}

/** A run with many retries may end under more messages than a walk can afford. This is its longest prefix that does not. */
export function calmPrefixOf(run: Run): Run {
  const length = run.states.findLastIndex((state) => state.length - run.system.at.network <= CALM_MESSAGES_MAX)
  return length < 0 || length === run.length ? run : run.prefix(length)
}
