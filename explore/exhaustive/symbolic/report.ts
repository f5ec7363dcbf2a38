/** The options of a symbolic search, and the parts of a search report that it cannot provide. */
import { BUDGETS, type Budgets, type SystemOptions } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import type { ModelCheckerOptions, SearchAttempt } from '../explicit/model-checker.js'
import type { SearchReport } from '../explicit/search-report.js'
import type { SymbolicBudget } from './budget.js'

/** `obsolete` is the only reduction that applies. */
export interface SymbolicOptions
  extends Pick<
    ModelCheckerOptions,
    'untilDecided' | 'until' | 'searchesPast' | 'reductions' | 'skipsProgress' | 'findsDeadlines' | 'countsValues'
  > {
  readonly system?: SystemOptions
  /** The limit that the caller enforces. Garbage is collected early enough to stay below it. Default: none. */
  readonly memoryLimitBytes?: number
  /** Units of work after which a saturation is first suspended. It does not affect a complete search's result. */
  readonly quota?: number
  /** The search stops when it exceeds this. Default: none. */
  readonly budget?: SymbolicBudget
}

export const UNSUPPORTED_LIVENESS = 'symbolic search does not support liveness properties (--search breadth-first does)'

/** Saturation visits no single transition, and knows no distances. */
export const NOT_MEASURED = {
  order: 'symbolic',
  generated: 0,
  statesPerDepth: [],
  branching: { mean: 0, max: 0 },
  deadEnds: 0,
  storage: { wordBits: 32, bytes: 0, onDisk: 0 },
} as const satisfies Partial<SearchReport>

/** The search of a model that cannot be searched symbolically. It stops at once, which makes every property unknown. */
export function refusedSearch(properties: readonly AnyProperty[], reason: string): SearchAttempt {
  const report: SearchReport = {
    ...NOT_MEASURED,
    ...{ end: 'stop', reason, distinct: 0, judged: 0, quiescentStates: 0, isAlive: false, handlerCalls: 0, lookups: 0 },
    never: { handlers: 0, handlersNever: [], messages: 0, messagesNever: [] },
    budgets: Object.fromEntries(BUDGETS.map((name) => [name, 0])) as Budgets,
    budgetsSpent: {},
    reductions: { obsolete: null, symmetry: null },
    declarations: [],
    findings: properties.map(({ name }) => ({ property: name, nonVacuousStates: 0 })),
  }
  const noCounterexample = (): never => {
    throw new Error('expected a violated property, but nothing was searched')
  }
  return {
    unaccountedBytes: 0,
    run: () => report,
    report: () => report,
    abort: () => {},
    confirmedViolations: () => [],
    counterexample: noCounterexample,
    detachCounterexample: noCounterexample,
    outlineSource: () => undefined,
    release: () => {},
  }
}
