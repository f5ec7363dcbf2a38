/** Runs the solver and maps an unsatisfiable core back to transactions. */
import type { Limits } from '../../verdict.js'
import { type Decision, STOPPED } from '../levels/index.js'
import { CLOSES, type Polygraph, type RefutationTracer } from '../polygraph/index.js'
import { Solver } from '../solver/index.js'
import type { Formula } from './formula.js'
import { type Chooser, OrderTheory } from './order-theory.js'

/** Default conflict limit; `Limits.configurations` overrides it. */
const CONFLICTS_DEFAULT = 1_000_000

const SEARCH = 'search'

/**
 * @param rank a topological order of the polygraph
 * @param chooser supplies further decision variables lazily
 */
export function solve(
  formula: Formula,
  polygraph: Polygraph,
  rank: Int32Array,
  reasons: () => RefutationTracer,
  limits: Limits,
  chooser?: Chooser,
): Decision {
  const { edges, variables, clauses, initialPhases, softAssumptions } = formula
  const { isSplit, rw } = polygraph.layout
  const pairs = isSplit ? polygraph.observations.count : 0
  const theory = new OrderTheory(polygraph.nodes, 2 * variables, edges, rank, chooser, pairs, rw === CLOSES)
  if (theory.initialConflict !== undefined) {
    const core = reasons()
    const [closing, ...path] = theory.initialConflict
    core.addCycle([closing!, ...path.reverse()])
    return { verdict: 'invalid', algorithm: SEARCH, nodes: core.nodes() }
  }
  const solver = new Solver(theory)
  for (const isTrue of initialPhases) solver.addVariable(isTrue === 1, true)
  for (const [number, clause] of clauses.entries()) solver.add(clause, number)
  const conflicts = limits.configurations ?? CONFLICTS_DEFAULT
  const answer = solver.solve({ conflicts, shouldStop: limits.shouldStop, softAssumptions })
  switch (answer) {
    case 'satisfiable':
      return { verdict: 'valid', algorithm: SEARCH }
    case 'stopped':
      return STOPPED
    case 'conflicts':
      return { verdict: 'unknown', reason: `the search met ${conflicts} dead ends and gave up` }
    case 'unsatisfiable':
      return { verdict: 'invalid', algorithm: SEARCH, nodes: nodesOf(solver, formula, polygraph, reasons) }
  }
}

function nodesOf(
  { hasOrigins, origins }: Solver,
  { about, readerOf }: Formula,
  { observations }: Polygraph,
  reasonsFor: () => RefutationTracer,
): readonly number[] {
  if (!hasOrigins) return Array.from({ length: observations.count }, (_, node) => node)
  const reasons = reasonsFor()
  for (const clause of origins.clauses) reasons.addNodes(about[clause]!)
  for (const [closing, ...path] of origins.evidence) {
    // The theory returns paths in reverse.
    const cycle = [closing!, ...path.reverse()]
    reasons.addCycle(cycle)
    for (const edge of cycle) {
      const entry = readerOf.get(edge)
      if (entry !== undefined) reasons.addReader(entry)
    }
  }
  return reasons.nodes()
}
