/**
 * The work that the size of a new value adds to a step, in units of extra work (see `kernel/run/extra-work/meter.ts`). A new value is hashed,
 * normalised and read in time linear in its size. The parts of a value are measured separately.
 */
import { isCollection, isKeyed, isRecord } from 'immutable'

/** Every budget allows for a new value of this size at every step. */
const SMALL_MAX = { elements: 32, characters: 1_024 }

/**
 * How many of each make one unit. They are powers of two, so that sums are exact in any order. Objects as the keys of a Map or the
 * members of a Set cost the most, because Immutable hashes them again whenever the collection is normalised.
 */
const PER_UNIT = { elements: 8, objectKeys: 2, characters: 512 }

export const workOfText = ({ length }: string): number =>
  Math.max(0, length - SMALL_MAX.characters) / PER_UNIT.characters

export const workOfCollection = (size: number, hasObjectKeys: boolean): number =>
  Math.max(0, size - SMALL_MAX.elements) / (hasObjectKeys ? PER_UNIT.objectKeys : PER_UNIT.elements)

const elementCounts = new WeakMap<object, number>()

/** The number of elements in all collections of a value, however deep they are. */
export function elementsOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0
  return elementCounts.getOrInsertComputed(value, countElements)
}

function countElements(value: object): number {
  let inner = 0
  if (isCollection(value)) {
    const hasKeys = isKeyed(value)
    const size = value.forEach((part, key) => {
      inner += elementsOf(part) + (hasKeys ? elementsOf(key) : 0)
    })
    return size + inner
  }
  for (const part of Object.values(isRecord(value) ? value.toObject() : value)) inner += elementsOf(part)
  return Array.isArray(value) ? value.length + inner : inner
}
