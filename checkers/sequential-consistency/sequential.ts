/**
 * The sequential consistency checker.
 * Source: Lamport, "How to make a multiprocessor computer that correctly executes multiprocess programs" (1979).
 * The property is not compositional, so all objects are searched together. Linearizability implies it and is tried
 * first.
 */

import { withDoubts } from '../doubts/index.js'
import { explainViolation } from '../explain-violation.js'
import { type History, type Operation, pairOperations } from '../history/index.js'
import {
  explainLinearizability,
  type LinearizabilityEvidence,
  type LinearizableEvidence,
  longestOf,
  type NotLinearizableEvidence,
  type OperationIndex,
  operationNamer,
  prefixOf,
  reduceToCore,
  stateText,
  withCore,
} from '../linearizability/explanation/index.js'
import { describeOrderFlaw, Interrupted, type Problem, problemsOf, Search } from '../linearizability/search/index.js'
import type { SequentialSpecification } from '../linearizability/specifications/index.js'
import { expectSpecification } from '../linearizability/specifications/index.js'
import { type CheckResult, type HistoryChecker, judgingWholeHistories, type ReportingLimits } from '../verdict.js'
import { findSequentialFlaw } from './replay.js'
import { SequentialSearch } from './search.js'

const CONFIGURATIONS_DEFAULT = 2_000_000

/** Budget of the linearizability fast path, in configurations per operation. */
const FAST_PATH_PER_OPERATION = 4
const FAST_PATH_BASE = 1_024

/**
 * Checks histories against a sequential specification, preserving program order but ignoring real time.
 *
 * `valid` includes a witness order, which has been replayed against the specification. `invalid` includes the longest
 * legal prefixes and an invalid subhistory.
 * Exponential in the number of processes, and NP-complete even with unique values (Gibbons & Korach, "Testing shared
 * memories", 1997).
 */
export function sequential<State>(
  specification: SequentialSpecification<State>,
): HistoryChecker<LinearizabilityEvidence> {
  expectSpecification('sequential', specification)
  const plain = judgingWholeHistories<LinearizabilityEvidence>({
    name: `sequentially consistent (${specification.name})`,
    check: (history, limits = {}) => check(specification, history, limits),
    explain: explainLinearizability,
  })
  return withDoubts(plain, { name: 'sequential', specification })
}

function check<State>(
  specification: SequentialSpecification<State>,
  history: History,
  limits: ReportingLimits,
): CheckResult<LinearizabilityEvidence> {
  const operations = pairOperations(history)
  const shouldStop = limits.shouldStop ?? (() => false)
  const budget = limits.configurations ?? CONFIGURATIONS_DEFAULT
  const narrowed = problemsOf(specification, operations, shouldStop)
  try {
    const order = tryLinearize(narrowed)
    if (order) return confirm(specification, narrowed, order)
    // Narrowing may rely on real time: etcd drops a compaction that began too late to explain a refusal.
    const { narrowUnfinished, ...unnarrowed } = specification
    const problems = narrowUnfinished ? problemsOf(unnarrowed, operations, shouldStop) : narrowed
    const search = new SequentialSearch(problems)
    const outcome = search.run(budget)
    if (outcome === 'legal') return confirm(specification, problems, search.placed)
    if (outcome !== 'illegal') return unknown(`after ${budget} configurations`)
    limits.onViolation?.('sequential')
    const reason = `no order of the operations agrees with both each process's own order and the ${specification.name}`
    return explainViolation(reason, () => {
      const evidence = evidenceOfViolation(
        narrowUnfinished ? unnarrowed : specification,
        history,
        problems,
        search.longest,
        shouldStop,
      )
      return { verdict: 'invalid', reason, evidence, algorithm: 'search' }
    })
  } catch (error) {
    if (error instanceof Interrupted) return unknown('when told to stop')
    throw error
  }
}

function unknown(cause: string): CheckResult<LinearizabilityEvidence> {
  return { verdict: 'unknown', reason: `the search ended ${cause}, and the history was neither proved nor refuted` }
}

/**
 * Merges per-object linearizations, if all are found quickly. An operation's linearization point is the latest
 * invocation up to it in its object's order, which falls within its own interval.
 */
function tryLinearize<State>(problems: readonly Problem<State>[]): readonly OperationIndex[] | undefined {
  const order: { readonly index: OperationIndex; readonly moment: number; readonly rank: number }[] = []
  for (const [object, problem] of problems.entries()) {
    const search = new Search(problem)
    if (search.run(FAST_PATH_BASE + FAST_PATH_PER_OPERATION * problem.operations.length) !== 'legal') return undefined
    let moment = -1
    for (const [rank, at] of search.solution.entries()) {
      moment = Math.max(moment, problem.operations[at]!.invoked)
      order.push({ index: { object, at }, moment, rank })
    }
  }
  order.sort((a, b) => a.moment - b.moment || a.rank - b.rank)
  return order.map(({ index }) => index)
}

/** @throws Interrupted if the caller requests a stop during the replay */
function confirm<State>(
  specification: SequentialSpecification<State>,
  problems: readonly Problem<State>[],
  order: readonly OperationIndex[],
): CheckResult<LinearizabilityEvidence> {
  const flaw = findSequentialFlaw(problems, order)
  if (flaw) return { verdict: 'unknown', reason: describeOrderFlaw(specification, flaw) }
  const name = operationNamer(specification)
  const states = problems.map(({ transitions }) => transitions.initial)
  for (const { object, at } of order) {
    const { transitions, calls } = problems[object]!
    states[object] = transitions.stepIgnoringStop(states[object]!, calls[at]!)
  }
  const evidence: LinearizableEvidence = {
    type: 'sequentially-consistent',
    specification: specification.name,
    linearizations: [
      {
        order: order.map(({ object, at }) => name(problems[object]!.operations[at]!)),
        state: statesText(specification, problems, states),
      },
    ],
  }
  if (problems.some(({ observations }) => observations > 0)) return { verdict: 'valid', evidence, algorithm: 'search' }
  const vacuous = `no completed operation observed anything, so no ${specification.name} could have failed this history`
  return { verdict: 'valid', evidence, algorithm: 'search', vacuous }
}

const SHOWN_STATES_MAX = 4

function statesText<State>(
  specification: SequentialSpecification<State>,
  problems: readonly Problem<State>[],
  states: readonly number[],
): string {
  const texts = problems.slice(0, SHOWN_STATES_MAX).map(({ key, transitions }, object) => {
    const text = stateText(specification, transitions.state(states[object]!))
    return key === undefined || problems.length === 1 ? text : `${text} (${JSON.stringify(key)})`
  })
  const hidden = problems.length - SHOWN_STATES_MAX
  if (hidden > 0) texts.push(`and ${hidden} more ${hidden === 1 ? 'object' : 'objects'}`)
  return texts.length === 0 ? stateText(specification, specification.initial) : texts.join(', ')
}

function evidenceOfViolation<State>(
  specification: SequentialSpecification<State>,
  history: History,
  problems: readonly Problem<State>[],
  longest: readonly (readonly OperationIndex[])[],
  shouldStop: () => boolean,
): NotLinearizableEvidence {
  const operations = problems.flatMap((problem) => problem.operations).sort((a, b) => a.index - b.index)
  const isIllegal = (candidate: readonly Operation[], budget: number) => {
    const search = new SequentialSearch(problemsOf(specification, candidate, () => false))
    return { isIllegal: search.run(budget) === 'illegal', cost: search.cost + candidate.length }
  }
  const course = {
    specification,
    problems,
    open: (placed: readonly OperationIndex[]) => nextOfEach(problems, placed),
    describe: (states: readonly number[]) => statesText(specification, problems, states),
  }
  return withCore(
    {
      type: 'not-sequentially-consistent',
      specification: specification.name,
      operations: operations.length,
      among: operations.length,
      initial: stateText(specification, specification.initial),
      silent: 0,
      ...longestOf(
        longest.map((order) => prefixOf(course, order)),
        true,
      ),
    },
    {
      event: (position) => history[position]!,
      all: operations,
      shrink: () => reduceToCore(operations, { specification, isIllegal, isTimed: false, suspects: [], shouldStop }),
    },
  )
}

function nextOfEach<State>(
  problems: readonly Problem<State>[],
  placed: readonly OperationIndex[],
): readonly OperationIndex[] {
  const isPlaced = problems.map(() => new Set<number>())
  for (const { object, at } of placed) isPlaced[object]!.add(at)
  const next = new Map<number, { readonly index: OperationIndex; readonly invoked: number }>()
  for (const [object, { operations }] of problems.entries()) {
    for (const [at, { process, invoked }] of operations.entries()) {
      if (isPlaced[object]!.has(at) || (next.get(process)?.invoked ?? invoked) < invoked) continue
      next.set(process, { index: { object, at }, invoked })
    }
  }
  return [...next.values()].sort((a, b) => a.invoked - b.invoked).map(({ index }) => index)
}
