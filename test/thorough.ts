/** Sample sizes and fixed subsamples. `npm run test:thorough` uses the larger sizes and every case. */

export const isThorough = process.env.FAULTLINE_THOROUGH !== undefined

/** Selects the subsamples. `.ci/run` always uses the default, so that a result does not depend on the commit. */
const seed = process.env.FAULTLINE_TEST_SEED || '0'
if (!/^(\d{1,15}|all)$/.test(seed))
  throw new Error(`expected FAULTLINE_TEST_SEED to be "all" or a whole number of at most 15 digits, got ${seed}`)

/** Returns the number of random examples for the current mode. */
export const tries = (usually: number, thoroughly: number): number => (isThorough ? thoroughly : usually)

/** Selects every `stride`-th case, and at least one. Any `stride` consecutive offsets cover all cases. */
export function subsample<T>(cases: readonly T[], stride: number, offset: number): readonly T[] {
  return cases.filter((_, i) => i % stride === offset % Math.min(stride, cases.length))
}

/** Selects this run's share of the cases. Callers that divide one list between them pass different shifts. */
export const some = <T>(cases: readonly T[], stride: number, shift = 0): readonly T[] =>
  isThorough || seed === 'all' ? cases : subsample(cases, stride, Number(seed) + shift)
