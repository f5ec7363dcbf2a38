/** Evaluates safety and reachability properties during a search, once per distinct combination of the values read. */
import { classifyProperty, isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { type RowAnswer, SEEN, type Watch } from '../../engine/engine.js'
import type { RowModel } from '../../engine/rows.js'
import type { StepJudge } from '../../judging/steps/index.js'
import type { StepWatch } from './step-monitor.js'

export interface StateFinding {
  readonly property: string
  /** Index of the first state, in search order, that violates the property, or satisfies it if it is a `sometimes`. */
  readonly index?: number
  /** Set if the violation is a step from that state, or the state beyond a machine's constraint that a step leads to. */
  readonly isStep?: true
  /** The error message, if the property threw in that state. */
  readonly threw?: string
  /** Why the history of some earlier state could not be checked. */
  readonly undecided?: string
  /**
   * Number of states that could have violated it: quiescent ones for `finally`, non-vacuous histories for `history`.
   */
  readonly nonVacuousStates: number
  /** Why the other states could not. */
  readonly vacuous?: string
}

/**
 * When a search stops: once all properties are decided, once the named one is, or at the first violation of a property
 * that is not listed in `past`.
 */
export type StopCondition = 'decided' | { readonly until: string } | { readonly past: readonly string[] }

export const stopConditionOf = (options: {
  readonly untilDecided?: boolean
  readonly until?: string | undefined
  readonly searchesPast?: readonly string[]
}): StopCondition => {
  if (options.untilDecided) return 'decided'
  if (options.until !== undefined) return { until: options.until }
  return { past: options.searchesPast ?? [] }
}

/**
 * Results of a watch function other than `SEEN`. `NON_VACUOUS` means that the state could have violated the property.
 */
export const [NO_MATCH, NON_VACUOUS] = [0, 2]

type NamedProperty = Pick<AnyProperty, 'name' | 'title' | 'kind'>

export class PropertyProgress<P extends NamedProperty> {
  index: number | undefined
  threw: string | undefined
  undecided: string | undefined
  vacuous: string | undefined
  /** For `finally`: the number of quiescent states checked until it was decided. */
  quiescentStates = 0
  /** Ids of the engine watches that search for a deciding state. */
  readonly watches: number[] = []
  /** For a step property. */
  judge: StepJudge | undefined
  /** For a step property, or for an invariant of a machine with a constraint. */
  stepWatch: StepWatch | undefined
  isStep = false

  constructor(readonly property: P) {}
}

/** Subclasses supply the predicates of one kind of model, and call `watch` at the end of their constructor. */
export abstract class PropertyMonitor<P extends NamedProperty> {
  protected readonly progresses: readonly PropertyProgress<P>[]
  readonly #violated: string[] = []
  /** Whether a violating step has decided the search. It may stop at the next state that it judges. */
  isDecidedByStep = false
  #hasEnded = false

  constructor(
    readonly model: RowModel,
    properties: readonly P[],
    readonly stopCondition: StopCondition,
  ) {
    this.progresses = properties.map((property) => new PropertyProgress(property))
  }

  /** Returns one function per conjunct of the property. Each returns `SEEN` for a state that decides it. */
  protected abstract functionsOf(progress: PropertyProgress<P>): readonly (() => RowAnswer)[]
  /** Whether an initial state violates the step property, which only a refinement can tell. */
  protected abstract violatesInitially(judge: StepJudge): boolean
  protected abstract watchSteps(judge: StepJudge, seen: (state: number) => void): StepWatch | undefined
  protected abstract thrown(property: P): string | undefined
  protected abstract impure(property?: P): Error
  /** Explains why no reachable state could have violated the property, if that is so. */
  protected abstract vacuityReason(property: P, judged: number): string | undefined

  /** Cheaper functions that all return `SEEN` in a state that decides the property. Its own are asked only where they do. */
  protected filtersOf(_property: P): readonly (() => RowAnswer)[] {
    return []
  }

  protected watch(): void {
    for (const progress of this.progresses) {
      const { judge } = progress
      if (judge !== undefined && this.violatesInitially(judge)) {
        this.decideByStep(progress, 0, false)
        continue
      }
      if (judge !== undefined)
        progress.stepWatch = this.watchSteps(judge, (state) => this.decideByStep(progress, state, true))
      const functions = this.functionsOf(progress)
      // Any conjunct can violate a property, but a `sometimes` needs all conjuncts in one state.
      const watched = isReachability(progress.property) ? [functions] : functions.map((each) => [each])
      for (const group of watched)
        if (group.length > 0) this.#watchFor(progress, [...this.filtersOf(progress.property), ...group])
    }
  }

  #watchFor(progress: PropertyProgress<P>, functions: Watch['functions']): void {
    const seen = (state: number) => this.decide(progress, state)
    const impure = () => this.impure(progress.property)
    progress.watches.push(this.model.engine.watch({ functions, seen, impure }))
  }

  /** Records the deciding state of a property. Returns whether the search may stop. */
  protected decide(progress: PropertyProgress<P>, index: number): boolean {
    const { property } = progress
    progress.index = index
    progress.threw = this.thrown(property)
    if (!isReachability(property) || progress.threw !== undefined) this.#violated.push(property.name)
    this.#endWatches(progress)
    return this.canStop
  }

  /** Records a violating step from the state at `index`, or else a violation at the start. */
  protected decideByStep(progress: PropertyProgress<P>, index: number, isStep: boolean): void {
    if (progress.index !== undefined || this.#hasEnded) return
    progress.index = index
    progress.isStep = isStep
    this.#endWatches(progress)
    this.#violated.push(progress.property.name)
    this.isDecidedByStep = this.canStop
  }

  #endWatches({ watches, stepWatch }: PropertyProgress<P>): void {
    for (const watch of watches) this.model.engine.wasm.endWatch(watch)
    stepWatch?.end()
  }

  /** Call it when the search has ended. Transitions that are generated later are not part of it. */
  endSteps(): void {
    this.#hasEnded = true
    for (const { stepWatch } of this.progresses) stepWatch?.end()
  }

  /** The judges of the step properties that have held so far. */
  get stepJudges(): StepJudge[] {
    return this.progresses.flatMap(({ judge, index }) => (judge === undefined || index !== undefined ? [] : [judge]))
  }

  get #isViolated(): boolean {
    return this.#violated.length > 0
  }

  get #until(): string | undefined {
    const { stopCondition } = this
    return stopCondition !== 'decided' && 'until' in stopCondition ? stopCondition.until : undefined
  }

  protected get canStop(): boolean {
    const { stopCondition: stop } = this
    const awaitsAll = stop === 'decided' || ('past' in stop && this.#violated.every((name) => stop.past.includes(name)))
    const isAwaited = ({ property, index }: PropertyProgress<P>): boolean =>
      index === undefined && (awaitsAll || property.name === this.#until)
    return (this.#isViolated || this.seeksWitness) && !this.progresses.some(isAwaited)
  }

  /** Whether the only goal of the search is a witness of one `sometimes`. */
  get seeksWitness(): boolean {
    const until = this.#until
    return until !== undefined && !this.#isViolated && this.progresses.every(({ property }) => property.name === until)
  }

  /** The findings that violate their property, as opposed to witnesses of a `sometimes`. */
  violations(): StateFinding[] {
    return this.findings(0).filter(
      ({ index, threw }, i) =>
        index !== undefined && (!isReachability(this.progresses[i]!.property) || threw !== undefined),
    )
  }

  titleOf(name: string): string | undefined {
    return this.progresses.find(({ property }) => property.name === name)?.property.title
  }

  findings(judged: number): StateFinding[] {
    return this.progresses.map((progress) => {
      const { property, index, threw, undecided, vacuous, judge, isStep } = progress
      const untested = judge?.testedSteps === 0 && index === undefined ? judge.untestedReason : undefined
      const vacuity = judge === undefined ? this.vacuityReason(property, judged) : untested
      const why = vacuity ?? vacuous
      return {
        property: property.name,
        nonVacuousStates: vacuity === undefined ? this.#countNonVacuous(progress, judged) : 0,
        ...(index === undefined ? {} : { index }),
        ...(isStep && { isStep }),
        ...(threw === undefined ? {} : { threw }),
        ...(undecided === undefined ? {} : { undecided }),
        ...(why === undefined ? {} : { vacuous: why }),
      }
    })
  }

  #countNonVacuous(
    { property: { kind }, index, watches: [watch], quiescentStates }: PropertyProgress<P>,
    judged: number,
  ): number {
    // Ignore states after the deciding one.
    const untilDecided = index === undefined ? undefined : index + 1
    switch (classifyProperty({ kind }).judgedOn) {
      case 'states':
      case 'steps':
        return untilDecided ?? (isReachability({ kind }) ? 0 : judged)
      case 'quiescent-states':
        return quiescentStates
      case 'histories':
        return untilDecided ?? this.model.engine.wasm.nonVacuousStates(watch!)
      case 'behaviours':
        return 0
    }
  }
}

export const matchCode = (isMatch: boolean): number => (isMatch ? SEEN : NO_MATCH)
