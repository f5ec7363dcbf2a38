/** How much the tests try: `npm test` has to be over in minutes, `npm run test:thorough` has time. */

export const isThorough = process.env.FAULTLINE_THOROUGH !== undefined

/** Of random examples: so many as a rule, and so many where there is time. */
export const tries = (usually: number, thoroughly: number): number => (isThorough ? thoroughly : usually)

/** All of them where there is time, otherwise one of so many, beginning with that at `first`. */
export const some = <T>(all: readonly T[], oneOf: number, first = 0): readonly T[] =>
  isThorough ? all : all.filter((_, i) => i % oneOf === first)
