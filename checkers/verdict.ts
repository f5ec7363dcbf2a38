/** The interface and result types shared by all history checkers. */
import { ArgumentError, describeArgument, knownName } from '../kernel/base/index.js'
import type { History } from './history/index.js'
import type { EventTable } from './history/table.js'

/** `unknown` always comes with a reason; it never stands for "probably valid". */
export type Verdict = 'valid' | 'invalid' | 'unknown'

const VERDICTS: readonly Verdict[] = ['valid', 'invalid', 'unknown']

/** Combines verdicts: `invalid` takes precedence over `unknown`, and `unknown` over `valid`. */
export function worst(verdicts: readonly Verdict[]): Verdict {
  for (const verdict of verdicts) knownName('verdict', verdict, VERDICTS)
  if (verdicts.includes('invalid')) return 'invalid'
  return verdicts.includes('unknown') ? 'unknown' : 'valid'
}

/** Search limits. Reaching either one yields `unknown`. */
export interface Limits {
  /**
   * Polled periodically and before each call to a specification; `true` stops the search. The caller owns the clock.
   */
  readonly shouldStop?: () => boolean
  /** Maximum number of configurations to visit and cache. Each checker documents its default. */
  readonly configurations?: number
}

/** The limits of a caller that may end the check by force, as the command does at its time limit. */
export interface ReportingLimits extends Limits {
  /**
   * Called when a violation is certain, before the work of explaining it.
   * @param name that of the violated check or level
   */
  readonly onViolation?: (name: string) => void
}

/** JSON-serializable justification of a verdict, discriminated by `type`. */
export interface Evidence {
  readonly type: string
}

export type CheckResult<E extends Evidence = Evidence> =
  | {
      readonly verdict: 'valid'
      readonly evidence?: E
      /** The algorithm used, such as `search` or `zones`, if the checker has several. They differ only in speed. */
      readonly algorithm?: string
      /** Reason why the history could not have failed. A vacuous pass proves nothing: commands and matchers report it as `unknown`. */
      readonly vacuous?: string
      /** What the verdict does not cover, such as results that the specification ignores. One sentence each. */
      readonly notes?: readonly string[]
      /** @internal Why a search is vacuous if all of its histories have this, although one of them alone may be evidence. */
      readonly vacuousInSearch?: string
    }
  | {
      readonly verdict: 'invalid'
      /** One-sentence summary; see `HistoryChecker.explain` for details. */
      readonly reason: string
      readonly evidence?: E
      /** The algorithm used, if the checker has several. */
      readonly algorithm?: string
      /** What may explain the violation, such as an initial value that was not declared. One sentence each. */
      readonly notes?: readonly string[]
    }
  | {
      readonly verdict: 'unknown'
      readonly reason: string
      readonly evidence?: E
      /** @internal Set if an answer that the history lacks may decide it. A search then asks whether that answer can come. */
      readonly awaitsAnswer?: true
    }

/** Display names for positions and processes in explanations. */
export interface Naming {
  /** Formats a history position, such as `line 12` or `@12`. If absent, positions are omitted. */
  readonly position?: (position: number) => string
  /** Default: `client 2` for process 2. */
  readonly process?: (process: number) => string
}

/** Checks one history. Pure and deterministic, apart from limits. */
export interface HistoryChecker<E extends Evidence = Evidence> {
  readonly name: string
  /** @throws HistoryError if the history is malformed or has an unsupported operation */
  check(history: History, limits?: Limits): CheckResult<E>
  /**
   * Equivalent of `check` on a columnar history (`RecordedHistory.table`), which avoids allocating events. Returns
   * `undefined` if the caller must fall back to `check`.
   */
  checkTable?(table: EventTable, limits?: Limits): CheckResult<E> | undefined
  /** Formats the evidence as one unindented statement per line. */
  explain?(evidence: E, naming?: Naming): readonly string[]
}

/** Throws `UsageError` for what may be passed in place of a checker: its name, its factory, or a missing entry of a table. */
export function expectChecker(caller: string, given: HistoryChecker): void {
  if (typeof given?.check !== 'function')
    throw new ArgumentError(
      `${caller}: expected a checker, such as isolation('serializable') or linearizable(register()), got ${describeArgument(given)}`,
    )
}

/** Returns what is wrong with the result of a checker, which may never have been type-checked. Any other verdict would pass. */
export function findResultProblem(checker: string, result: unknown): string | undefined {
  const { verdict, reason } = (result ?? {}) as { verdict?: Verdict; reason?: unknown }
  if (verdict === 'valid' || (VERDICTS.includes(verdict!) && typeof reason === 'string')) return undefined
  const got = VERDICTS.includes(verdict!)
    ? `the verdict '${verdict}' without a reason`
    : verdict !== undefined
      ? `the verdict ${describeArgument(verdict)}`
      : result instanceof Promise
        ? 'a promise'
        : `${describeArgument(result)}, which has no verdict`
  return `expected the checker '${checker}' to return { verdict: 'valid' }, or { verdict: 'invalid' or 'unknown', reason }, got ${got}`
}

const wholeHistoryChecks = new WeakSet<HistoryChecker['check']>()

/** Marks a checker of consistency, for which the whole history of a run stands for its prefixes. Returns `checker`. */
export function judgingWholeHistories<E extends Evidence>(checker: HistoryChecker<E>): HistoryChecker<E> {
  wholeHistoryChecks.add(checker.check)
  return checker
}

/** Any other checker may reject a history and accept a longer one, as one that forbids an overdraft does. */
export const judgesWholeHistories = ({ check }: HistoryChecker): boolean => wholeHistoryChecks.has(check)
