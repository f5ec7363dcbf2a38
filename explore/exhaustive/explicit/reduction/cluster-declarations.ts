/** Lists and verifies the declarations that a reduced search of a protocol relies on. */
import {
  isHistoryProperty,
  isQuiescenceProperty,
  isStepProperty,
} from '../../../../kernel/base/property-kinds/index.js'
import {
  catchModelError,
  isShipped,
  ModelError,
  predicateOf,
  protocolName,
  type State,
} from '../../../../kernel/index.js'
import { InapplicableReduction, ReductionError, type ReductionName } from '../../../../kernel/system/index.js'
import type { AnyProperty } from '../../../../properties/kinds/index.js'
import type { Judge } from '../../../judging/judge.js'
import { GeneralStepJudge, NodeStepJudge, type StepJudge } from '../../../judging/steps/index.js'
import { SymmetryCheck } from './check-symmetry.js'
import type { ReductionDeclaration } from './declarations.js'
import type { ReducedSpace } from './reduced-space.js'
import type { SearchedStates } from './searched-states.js'
import { VerdictSymmetry, type Verdicts } from './verdict-symmetry.js'
import { ObsoleteVerifier, suppressesTimers } from './verify-obsolete.js'
import { verifyDroppedSteps, verifyFieldSymmetry } from './verify-steps.js'

export const clusterVerdicts = (judge: Judge): Verdicts<AnyProperty> => ({
  name: protocolName(judge.system.cluster.protocol),
  of(property, state) {
    if (isHistoryProperty(property)) return judge.verdict(property.checker, state).verdict
    if (!isStepProperty(property)) return judge.answer(property, state) === true
    // A handler may fail in a state that the search did not expand.
    const violating = catchModelError(() => judge.stepsOf(property).violatingChoice(state))
    return violating === undefined || violating instanceof ModelError
  },
  textOf: () => 'the state that the schedule leads to',
})

export class ClusterDeclarations {
  #status: ReductionDeclaration['status'] = 'assumed'

  constructor(
    readonly space: ReducedSpace,
    readonly judge: Judge,
    readonly properties: readonly AnyProperty[],
  ) {}

  list(): ReductionDeclaration[] {
    const { system, symmetry, isRenamed } = this.space
    const declare = (name: string, reduction: ReductionName): ReductionDeclaration => ({
      name,
      reduction,
      status: this.#status,
    })
    const dropping = this.#usesObsolete ? system.cluster.nodes.filter(({ definition }) => definition.obsolete) : []
    return [
      ...[...new Set(dropping.map(({ role }) => role))].map((role) => declare(`${role}.obsolete`, 'obsolete')),
      ...(isRenamed ? symmetry!.roles : []).map((role) => declare(`${role}.symmetric`, 'symmetry')),
    ]
  }

  /**
   * Throws `ReductionError` unless the result also holds without reductions. `networkReaders` are the properties whose
   * result depends on `inFlight`. `taken` lists the reactions that occurred.
   */
  verify(states: SearchedStates, networkReaders: readonly AnyProperty[], taken: () => Iterable<number>): void {
    const { system, dropsDead, isRenamed } = this.space
    const { protocol } = system.cluster
    // The catalogue's declarations were written for its base protocols. A planted bug's counterexample needs none.
    const isTrusted = isShipped(protocol) && (protocol.variant === null || states.endedInViolation)
    const needsCheck = (property: AnyProperty): boolean => !isTrusted || !isShipped(predicateOf(property))
    const reader = networkReaders.find(needsCheck)
    if (reader !== undefined && dropsDead && system.obsolete.deadPairs.length > 0)
      throw new InapplicableReduction(
        'obsolete',
        protocolName(protocol),
        `property '${reader.name}' reads inFlight, which includes obsolete messages`,
      )
    if (isRenamed && !isTrusted) this.#verifyHandlers(states)
    const judges = this.properties.flatMap((each) =>
      isStepProperty(each) && needsCheck(each) ? [this.judge.stepsOf(each).judge] : [],
    )
    if (isRenamed) {
      const ofFields = judges
        .filter((judge) => judge instanceof NodeStepJudge)
        .filter(({ rule }) => rule.field !== undefined)
      for (const judge of ofFields) verifyFieldSymmetry(this.space, judge, taken())
      const others = judges
        .filter((judge) => !(ofFields as StepJudge[]).includes(judge))
        .map(({ property }) => property)
      const ofStates = this.properties.filter((property) => !isStepProperty(property) && needsCheck(property))
      this.#verifyProperties(states, [...ofStates, ...others])
    }
    if (dropsDead)
      for (const judge of judges) if (judge instanceof GeneralStepJudge) verifyDroppedSteps(this.space, judge, states)
    if (isTrusted) return
    if (this.#usesObsolete) new ObsoleteVerifier(this.space, states).verify()
    this.#status = 'verified'
  }

  get #usesObsolete(): boolean {
    return this.space.dropsDead || suppressesTimers(this.space.system)
  }

  #verifyHandlers(states: SearchedStates): void {
    const check = new SymmetryCheck(this.space.system, this.space.symmetry!.renamings.slice(1))
    for (let index = 0; index < states.expanded; index++) {
      const state = states.read(index)
      const error = catchModelError(() => {
        check.visit(state)
        check.visitIgnored(state)
      })
      if (error instanceof ReductionError || (error instanceof ModelError && states.isPrefixExpanded)) throw error
    }
  }

  #verifyProperties(states: SearchedStates, properties: readonly AnyProperty[]): void {
    if (properties.length === 0) return
    const verdicts = clusterVerdicts(this.judge)
    // Quiescence depends on timers that the search may not have fired, so it is compared too.
    const of = (property: AnyProperty, state: State): boolean | string =>
      (isQuiescenceProperty(property) && !this.judge.isQuiescent(state, property)) || verdicts.of(property, state)
    const symmetry = new VerdictSymmetry({ ...verdicts, of }, properties)
    const renamings = this.space.symmetry!.renamings.slice(1)
    for (let index = 0; index < states.size; index++) symmetry.compareAll(states.read(index), renamings)
  }
}
