/**
 * Decides whether the base can violate a property under the conditions in which the changed model did: with the same
 * operations, faults and outcomes of `choose` (see `conditions.ts`).
 *
 * The cheap attempts come first: the same steps, then random runs, then an exhaustive search. Any violation by the base
 * shows that the anomaly is inherited (`applies`). Only a complete search without one shows that it is new (`lapsed`).
 */
import seedrandom from 'seedrandom'
import { isMessageEvent } from '../../../kernel/base/events/index.js'
import { isLiveness, isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  catchModelError,
  EVENT,
  kindOf,
  ModelError,
  protocolName,
  Run,
  replayExactly,
  type ScheduledEvent,
  type System,
} from '../../../kernel/index.js'
import { handledBy } from '../../../kernel/protocol/changes/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { eventSubjectOf, type FollowedRun, followSteps, labelsOf, settle } from '../../../traces/follow/index.js'
import type { Trace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import { searchOf } from '../../exhaustive/sound-search.js'
import { Judge } from '../../judging/judge.js'
import { lassoFlaw, withoutTimeoutBound } from '../../liveness/graph/index.js'
import { type RandomSource, schedulerDefault } from '../../walks/schedulers/index.js'
import type { BaseModel, MirrorImage } from './base-model.js'
import type { Fallback, RunConditions } from './conditions.js'
import { type NodePermutation, permuted } from './permutations.js'
import {
  accountsFor,
  conditionsOfViolation,
  isConfirmed,
  type ViolatingRun,
  type ViolationFinder,
  violationFinder,
} from './violations.js'

export type BaseAnswer =
  { readonly status: 'applies' | 'lapsed' } | { readonly status: 'unknown'; readonly reason: string }

export interface BaseSearchLimits {
  /** The state limit of each complete search. */
  readonly states: number
  readonly shouldStop: () => boolean
}

/** The random runs before the complete search, and after one that did not finish. */
const FIRST_RUNS = 200
const LAST_RUNS = 4_000
/**
 * A finite run shows no lasso or stall by itself: it must be continued, to see whether it can still reach its goal.
 * That costs about as much as this many plain runs, so proportionally fewer runs are made.
 */
export const CONTINUED_RUN_COST = 4
/**
 * The change may be an optimisation, so the base may need more steps to reach the same violation. Its random runs get
 * twice the steps of the violation, and this many more.
 */
const EXTRA_STEPS = 40

const INHERITED = { status: 'applies' } as const

export class BaseSearch {
  readonly #finders = new WeakMap<Judge, ViolationFinder>()
  readonly #confirmedStalls = new WeakMap<Judge, Set<string>>()
  readonly #answers = new WeakMap<System, Map<string, BaseAnswer>>()

  /**
   * `property` is the base's version of the property, since the changed model's may read fields that the base lacks.
   */
  constructor(
    private readonly base: BaseModel,
    private readonly property: AnyProperty,
    private readonly limits: BaseSearchLimits,
  ) {}

  /** Whether the base violates the property when it takes the same steps, as closely as it can. */
  sharesSteps(violation: ViolatingRun): boolean {
    const isShared = catchModelError(() => {
      const judge = this.base.judgeFor(violation.run.system)
      const labels = labelsOf(violation.run).map((label) => ({
        ...label,
        scheduled: this.base.renames.eventInBase(label.scheduled),
      }))
      return this.#violatesAfter(followSteps(judge.system, labels, 'closest'), judge, violation)
    })
    return isShared === true
  }

  /**
   * Returns a permutation of nodes under which the base violates the property by the same steps, permuted too. It must take
   * every step for which it has code, and is never searched for others: a base that loses a write in a tie would then excuse
   * a variant that loses it without any.
   */
  findMirroredSteps(violation: ViolatingRun): NodePermutation | undefined {
    const { base } = this
    const images = catchModelError(() => base.mirrorImagesFor(violation.run.system))
    if (images instanceof ModelError || images.length === 0) return undefined
    const labels = labelsOf(violation.run).map(({ scheduled, position }) => ({
      scheduled: base.renames.eventInBase(scheduled),
      position,
    }))
    const isShared = ({ permutation, judge }: MirrorImage): boolean => {
      const followed = followSteps(judge.system, permuted(labels, permutation), 'closest')
      const hasLeftOutStep = followed.skipped.some((i) => !isAddedStep(base.protocol, labels[i]!.scheduled))
      return !hasLeftOutStep && this.#violatesAfter(followed, judge, violation)
    }
    return images.find((image) => catchModelError(() => isShared(image)) === true)?.permutation
  }

  /** Whether a run of the base that has followed the steps of `violation` excuses it. */
  #violatesAfter({ run, skipped }: FollowedRun, judge: Judge, violation: ViolatingRun): boolean {
    const { property } = this
    const conditions = this.#conditionsOf(violation)
    const isViolated = (): boolean => {
      const start = skipped.length === 0 ? violation.cycleStart : undefined
      if (start !== undefined && isLiveness(property) && lassoFlaw({ run, start }, property, judge) === undefined)
        return conditions.allowsRun(run)
      // The base may have work left, such as a message that the changed model does not send.
      if (violation.type === 'finite' && isQuiescenceProperty(property))
        settle(run, () => judge.isQuiescent(run.last, property))
      const found = this.#witnessIn(run, judge, violation, conditions)
      return found !== undefined && this.#isConfirmedUnder(conditions, found, judge)
    }
    // A result that depended on a fallback must be confirmed with the other fallback, which `decide` does.
    return isViolated() && !conditions.hasFallenBack
  }

  /** Decides whether the base can violate the property by any steps, with the operations of the violation's system. */
  decide(violation: ViolatingRun): BaseAnswer {
    const conditions = this.#conditionsOf(violation)
    const answers = this.#answers.getOrInsertComputed(violation.stem.system, () => new Map<string, BaseAnswer>())
    return answers.getOrInsertComputed(`${violation.type} ${conditions.key}`, () => {
      const answer = catchModelError((): BaseAnswer => {
        if (this.sharesSteps(violation)) return INHERITED
        const first = this.#decideUnder(violation, conditions)
        if (first.status !== 'applies' || !conditions.hasFallenBack) return first
        // The base met a choice that the changed model never made, and took its first outcome. The violation is
        // inherited only if the base also has it with the last outcome.
        return this.#decideUnder(violation, this.#conditionsOf(violation, 'last'))
      })
      return answer instanceof ModelError
        ? this.#unknown(`ended with an error: ${answer.message.split('\n')[0]}`)
        : answer
    })
  }

  /** A quick probe mistakes a slow base for a stalled one. The full probe is costly, so one confirmation serves its conditions. */
  #isConfirmedUnder({ key }: RunConditions, found: ViolatingRun, judge: Judge): boolean {
    if (found.type !== 'stall') return true
    const confirmed = this.#confirmedStalls.getOrInsertComputed(judge, () => new Set<string>())
    if (!confirmed.has(key) && isConfirmed(found, judge)) confirmed.add(key)
    return confirmed.has(key)
  }

  #conditionsOf(violation: ViolatingRun, fallback: Fallback = 'first'): RunConditions {
    const { messageFields, renames } = this.base
    const hasAddedFields = (message: object): boolean =>
      messageFields.areExceededBy({ ...message, type: renames.messageInBase((message as { type: string }).type) })
    return conditionsOfViolation(violation, { fallback, hasAddedFields, renames })
  }

  #decideUnder(violation: ViolatingRun, conditions: RunConditions): BaseAnswer {
    if (this.#sample(violation, conditions, FIRST_RUNS)) return INHERITED
    const searched = this.#search(violation, conditions)
    return searched.status === 'unknown' && this.#sample(violation, conditions, LAST_RUNS) ? INHERITED : searched
  }

  #unknown(ending: string): BaseAnswer {
    return { status: 'unknown', reason: `the search of ${protocolName(this.base.protocol)} ${ending}` }
  }

  /**
   * Returns the base's violation in `run`, if it excuses `violation`. It must keep to the conditions, and be no weaker
   * evidence (`accountsFor`): a stall that is not proved may be no violation at all, so it excuses only another stall.
   */
  #witnessIn(run: Run, judge: Judge, violation: ViolatingRun, conditions: RunConditions): ViolatingRun | undefined {
    const found = this.#finders.getOrInsertComputed(judge, () => violationFinder(judge, this.property))(run)
    return found && conditions.allowsRun(found.run) && accountsFor(found, violation) ? found : undefined
  }

  /**
   * Whether a random run of the base violates the property. Every second run keeps the violation's order of
   * invocations.
   */
  #sample(violation: ViolatingRun, conditions: RunConditions, runs: number): boolean {
    const judge = this.base.judgeFor(violation.stem.system)
    const next = seedrandom.alea(`base ${runs}`)
    const random = { nextInt: (min: number, max: number): number => min + Math.floor(next() * (max - min + 1)) }
    const depth = 2 * violation.run.length + EXTRA_STEPS
    const pace = invocationsOf(violation.run)
    const total = violation.type === 'finite' ? runs : runs / CONTINUED_RUN_COST
    for (let i = 0; i < total && !this.limits.shouldStop(); i++) {
      const run = walkUnder(conditions, judge.system, random, depth, i % 2 === 0 ? pace : [])
      const found = this.#witnessIn(run, judge, violation, conditions)
      if (found !== undefined && isConfirmed(found, judge)) return true
    }
    return false
  }

  #search(violation: ViolatingRun, conditions: RunConditions): BaseAnswer {
    const { base, property, limits } = this
    const changed = violation.stem.system
    const [protocol, options] = [base.protocolFor(changed), base.optionsFor(changed)]
    const search = searchOf(conditions.restrictChoices(protocol), [property], {
      system: { ...options, faults: { ...options.faults, ...conditions.budgets } },
      mayHappen: (system) => (event) => conditions.allowsEvent(system, event),
      limits: { states: limits.states },
      reductions: { obsolete: violation.type === 'finite' },
      skipsProgress: violation.type === 'finite',
    })
    try {
      const { end, findings } = search.run(() => (limits.shouldStop() ? 'interrupted' : undefined))
      const { length, isStalled, undecided } = findings[0]!
      if (length !== undefined || isStalled) {
        const isReal = this.#confirms(search.counterexample(property.name, { modelFile: null }), violation, conditions)
        return isReal ? INHERITED : this.#unknown('found a run that does not finish, but no proof of a violation')
      }
      if (end === 'stop') return this.#unknown('was interrupted')
      if (end !== 'complete')
        return this.#unknown(`did not finish in ${count(limits.states, 'state')} (--states raises the limit)`)
      return undecided === undefined ? { status: 'lapsed' } : this.#unknown(`left a state undecided: ${undecided}`)
    } finally {
      search.release()
    }
  }

  /**
   * Whether a counterexample of the search is one of the real base. The search ran on a base with fewer outcomes of
   * `choose`, and that alone can keep a correct design from finishing, as when every retry must fail. So the run is
   * replayed and judged on the base with all its outcomes.
   */
  #confirms({ steps, lasso }: Trace, violation: ViolatingRun, conditions: RunConditions): boolean {
    const { property } = this
    const { system } = this.base.judgeFor(violation.stem.system)
    const judge = new Judge(violation.type === 'finite' ? system : withoutTimeoutBound(system))
    const { run, stuckAt } = replayExactly(
      judge.system,
      steps.map(({ event }) => event),
    )
    if (lasso === undefined || !isLiveness(property))
      return this.#witnessIn(run, judge, violation, conditions) !== undefined
    return (
      stuckAt === undefined &&
      conditions.allowsRun(run) &&
      lassoFlaw({ run, start: lasso.start }, property, judge) === undefined
    )
  }
}

/** Whether the step concerns a message or a timer that the change has added. */
function isAddedStep({ definition: { roles } }: AnyProtocol, step: ScheduledEvent): boolean {
  const isHandled = (table: 'receive' | 'timeout', name: string): boolean =>
    Object.keys(roles).some((role) => handledBy(roles, role, table).includes(name))
  if (isMessageEvent(step)) return !isHandled('receive', eventSubjectOf(step))
  return step.type === 'timeout' && !isHandled('timeout', eventSubjectOf(step))
}

/** An invocation of the violating run, and the number of events that the history had when it was made. */
interface PacedInvocation {
  readonly event: number
  readonly historyLength: number
}

const historyLengthAt = ({ system, states }: Run, index: number): number =>
  system.histories.eventsOf(states[index]![system.at.history]!).length

const invocationsOf = (run: Run): PacedInvocation[] =>
  run.choices.flatMap(({ event }, i) =>
    kindOf(event) === EVENT.invoke ? { event, historyLength: historyLengthAt(run, i) } : [],
  )

/**
 * Makes a random run that obeys the conditions. Its first invocations are those of `pace`, in that order, and each
 * waits until the history is as long as it was in the violating run. An anomaly of a history often depends on which
 * operations overlap, and an unconstrained run seldom hits the same overlap.
 */
function walkUnder(
  conditions: RunConditions,
  system: System,
  random: RandomSource,
  depth: number,
  pace: readonly PacedInvocation[],
): Run {
  const [run, policy] = [new Run(system), schedulerDefault.begin(system, random, depth)]
  const awaited = [...pace]
  const isAllowed = (event: number): boolean =>
    kindOf(event) === EVENT.invoke && awaited[0] !== undefined
      ? event === awaited[0].event && historyLengthAt(run, run.length) >= awaited[0].historyLength
      : conditions.allowsAfter(run, run.length, event)
  while (run.length < depth) {
    const enabled: [number[], number[]] = [[], []]
    system.enabled(run.last, ...enabled)
    const [steps, faults] = [enabled[0].filter(isAllowed), enabled[1].filter(isAllowed)]
    const event = steps.length + faults.length === 0 ? undefined : policy.choose(run.last, steps, faults)
    if (event === undefined) break
    if (kindOf(event) === EVENT.invoke) awaited.shift()
    const alternatives = conditions.allowedAlternatives(system, run.last, event)
    run.take({ event, alternative: alternatives[random.nextInt(0, alternatives.length - 1)]! })
  }
  return run
}
