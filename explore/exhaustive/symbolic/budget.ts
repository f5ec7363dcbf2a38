/** Decides when a symbolic search is abandoned. Only counts are used, so the decision is the same on every machine. */
import { WORK_PER_POLL } from './diagram/index.js'

export interface SymbolicBudget {
  /** Maximum cost, in diagram operations. */
  readonly work: number
  /** Number of vertices by which the diagrams may exceed the states that they hold. */
  readonly excessVertices: number
  /** Receives the cost so far, for searches that share a budget. */
  readonly onWork?: (spent: number) => void
}

export interface SymbolicEffort {
  readonly polls: number
  readonly handlerCalls: number
  /** See `Digests`. */
  readonly sizeWork: number
  readonly contexts: number
  readonly states: number
  /** 0 once all states are found, because compression no longer matters then. */
  readonly vertices: number
}

/** Approximate costs, in diagram operations. Each context has its history checked. */
const HANDLER_CALL_WORK = 200
const CONTEXT_WORK = 100
const STEP_WORK = 20

/** Returns the reason to give up, if there is one. */
export function exceededBudget(
  { work, excessVertices, onWork }: SymbolicBudget,
  { polls, handlerCalls, sizeWork, contexts, states, vertices }: SymbolicEffort,
): string | undefined {
  const spent =
    polls * WORK_PER_POLL + handlerCalls * HANDLER_CALL_WORK + sizeWork * STEP_WORK + contexts * CONTEXT_WORK
  onWork?.(spent)
  if (vertices > states + excessVertices) return 'the decision diagrams do not compress the states'
  return spent > work ? 'the budget of the symbolic search is spent' : undefined
}
