/** States that were judged, looked at once more for the sake of a reduction. */
import type { NameExchange, TwinVerdicts } from './twin-verdicts.js'

export interface SecondLook {
  at(state: readonly number[], index: number): void
}

/** The first states are looked at under other names, and one in how many of those that follow. */
const TWINS_FIRST = 1_000
const TWINS_SHARE = 8

/**
 * Of a search in which states stand for others: properties are asked under other names, in all ways to exchange them in
 * turn. `undefined` where no names are exchanged.
 */
export function twinLook(twins: TwinVerdicts, renamings: readonly NameExchange[]): SecondLook | undefined {
  if (renamings.length === 0) return undefined
  return {
    at: (state, index) => {
      if (index < TWINS_FIRST || index % TWINS_SHARE === 0) twins.compare(state, renamings[index % renamings.length]!)
    },
  }
}
