/** Formats numbers without `Intl`, which takes longer to load than most commands take to run. */

/** `1,194,428` */
export const withCommas = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',')

/** `1 run`, `2,000 runs`, `3 properties` */
export const count = (n: number, what: string): string =>
  `${withCommas(n)} ${
    n === 1
      ? what
      : `${what}s`
          .replace(/([^aeiou])ys$/, '$1ies')
          .replace(/(ch|sh|x)s$/, '$1es')
          .replace(/epoches$/, 'epochs')
  }`

/** `400 workloads`, or `about 10^17 workloads` if the number may not be exact. */
export const workloadsText = (n: number): string =>
  Number.isSafeInteger(n)
    ? count(n, 'workload')
    : `${n < Number.MAX_VALUE ? 'about' : 'over'} 10^${Math.round(Math.log10(n))} workloads`
