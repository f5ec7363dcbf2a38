/** Builds the evidence for an illegal object. */
import { explainOrElse } from '../../../kernel/base/index.js'
import { explainViolation } from '../../explain-violation.js'
import { type HistoryEvent, type Operation, showValue } from '../../history/index.js'
import type { CheckResult } from '../../verdict.js'
import type { DistinctValuesVerdict } from '../distinct-values/index.js'
import { type Problem, problemOf } from '../search/index.js'
import { type SequentialSpecification, tryExplaining } from '../specifications/index.js'
import { findConflict } from './conflict.js'
import { coreOf, illegalityTest, reduceToCore } from './core.js'
import { type Core, type LinearizabilityEvidence, type NotLinearizableEvidence, stateText } from './evidence.js'
import { withOrigin } from './impossible-values.js'
import { endOf, findLongestOrders, type LongestOrders, type Orders, prefixesOf } from './longest-orders.js'

/** An object without a linearization, and the result of the search or fast algorithm that refuted it. */
export interface IllegalObject<State> {
  readonly problem: Problem<State>
  /** The longest orders, if a search explored all of them fully. */
  readonly longest?: Orders | undefined
  readonly fast?: DistinctValuesVerdict | undefined
  /** The object's total number of operations, if the problem covers only some. */
  readonly total?: number
}

export function invalidResult<State>(
  specification: SequentialSpecification<State>,
  event: (position: number) => HistoryEvent,
  illegal: IllegalObject<State>,
  shouldStop: () => boolean = () => false,
): CheckResult<LinearizabilityEvidence> {
  const { problem, fast } = illegal
  const object = problem.key === undefined ? '' : ` of key ${showValue(problem.key)}`
  const reason = `no order of the operations${object} agrees with both real time and the ${specification.name}`
  return explainViolation(reason, () => {
    const evidence = evidenceOf(specification, event, illegal, shouldStop)
    return { verdict: 'invalid', reason, evidence, algorithm: fast?.algorithm ?? 'search' }
  })
}

function evidenceOf<State>(
  specification: SequentialSpecification<State>,
  event: (position: number) => HistoryEvent,
  { problem, longest, fast, total = problem.all.length }: IllegalObject<State>,
  shouldStop: () => boolean,
): NotLinearizableEvidence {
  const suspects = (fast?.suspects ?? []).map((i) => problem.operations[i]!)
  let minimal: readonly Operation[] | undefined
  const core = () => {
    if (minimal !== undefined) return minimal
    const isIllegal = illegalityTest(specification)
    const reduction = { specification, isIllegal, isTimed: true, suspects, shouldStop }
    const reduced = reduceToCore(problem.operations, reduction)
    minimal = tryExplaining(specification, () => withOrigin(specification, problem.all, reduced)) ?? reduced
    return minimal
  }
  const longestOrders: LongestOrders<State> = longest
    ? { problem, orders: longest, areLongest: true }
    : findLongestOrders(problemOf(specification, problem.key, core(), () => false))
  const conflict = tryExplaining(specification, () =>
    findConflict(specification, longestOrders.problem, endOf(longestOrders)),
  )
  return withCore(
    {
      type: 'not-linearizable',
      specification: specification.name,
      ...(problem.key === undefined ? {} : { key: problem.key }),
      operations: total,
      among: longestOrders.problem.all.length,
      silent: longestOrders.problem.all.length - longestOrders.problem.operations.length,
      initial: stateText(specification, specification.initial),
      ...(conflict === undefined ? {} : { conflict }),
      ...prefixesOf(specification, longestOrders),
      // Narrowing preserves complete orders only, so a longer partial one may exist.
      ...(specification.narrowUnfinished && longestOrders.problem.required.includes(false)
        ? { areLongest: false }
        : {}),
    },
    { event, all: problem.operations, shrink: core },
  )
}

interface CoreSource {
  readonly event: (position: number) => HistoryEvent
  /** The operations that have no legal order. */
  readonly all: readonly Operation[]
  readonly shrink: () => readonly Operation[]
}

/** Adds the core as a property that is computed when it is first read. If shrinking fails, it has all operations. */
export function withCore<E extends object>(
  evidence: E,
  { event, all, shrink }: CoreSource,
): E & { readonly core: Core } {
  return withLazyProperty(evidence, 'core', () =>
    explainOrElse<Core>(
      'a smaller core',
      () => coreOf(event, shrink()),
      (warning) => ({ ...coreOf(event, all), warning }),
    ),
  )
}

/** Adds a property that is computed when it is first read; copies and JSON have it like any other. */
export function withLazyProperty<E extends object, Name extends string, V>(
  evidence: E,
  name: Name,
  compute: () => V,
): E & { readonly [field in Name]: V } {
  let known: { readonly value: V } | undefined
  return Object.defineProperty(evidence, name, {
    enumerable: true,
    get: () => {
      known ??= { value: compute() }
      return known.value
    },
  }) as E & { readonly [field in Name]: V }
}
