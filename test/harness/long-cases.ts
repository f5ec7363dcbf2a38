/** For tests with more cases than a landing has time for. */
import { describe } from 'vitest'

type CaseFilter<T> = (each: T, index: number) => boolean

/** Selects the first case, and every `stride`-th after it. */
export const oneIn =
  (stride: number): CaseFilter<unknown> =>
  (_, index) =>
    index % stride === 0

/** Declares tests for all cases. Those that `inEveryRun` does not select get the tag `long`. */
export function splitCases<T>(cases: readonly T[], inEveryRun: CaseFilter<T>, declare: (cases: T[]) => void): void {
  declare(cases.filter(inEveryRun))
  const further = cases.filter((each, index) => !inEveryRun(each, index))
  if (further.length > 0) describe('further cases', { tags: ['long'] }, () => declare(further))
}
