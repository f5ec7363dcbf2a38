/**
 * The work that the size of a new value adds to a step, in units of extra work (see `kernel/run/extra-work/meter.ts`). A new value is hashed,
 * normalised and read in time linear in its size. The parts of a value are measured separately.
 */

/** Every budget allows for a new value of this size at every step. */
const SMALL_MAX = { elements: 32, characters: 1_024 }

/**
 * How many of each make one unit. They are powers of two, so that sums are exact in any order. Objects as the keys of a Map or the
 * members of a Set cost the most, because Immutable hashes them again whenever the collection is normalised.
 */
const PER_UNIT = { elements: 4, objectKeys: 1, characters: 256 }

export const workOfText = ({ length }: string): number =>
  Math.max(0, length - SMALL_MAX.characters) / PER_UNIT.characters

export const workOfCollection = (size: number, hasObjectKeys: boolean): number =>
  Math.max(0, size - SMALL_MAX.elements) / (hasObjectKeys ? PER_UNIT.objectKeys : PER_UNIT.elements)
