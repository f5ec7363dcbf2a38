/** Numbers as people read them. To ask the language for that takes longer than most commands do. */

/** `1,194,428` */
export const withCommas = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',')

/** `1 run`, `2,000 runs`, `3 properties` */
export const count = (n: number, what: string): string =>
  `${withCommas(n)} ${n === 1 ? what : `${what}s`.replace(/([^aeiou])ys$/, '$1ies')}`
