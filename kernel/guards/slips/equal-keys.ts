/** Finds a key that an array or object would match, if keys were compared by content. */
import { is, isImmutable, isIndexed, isKeyed, isRecord } from 'immutable'
import { isPlain } from './watched-values.js'

/** Maximum pairs of objects that one comparison visits, which ends it on cyclic values. */
const PAIRS_MAX = 1000

/** Returns the first of `keys` with the contents of `key`. An array matches a List, and an object a Record or a Map. */
export function findEqualKey(keys: Iterable<unknown>, key: object): unknown {
  let pairs = 0
  const areEqual = (a: unknown, b: unknown): boolean => {
    if (!isPlain(a) && !isPlain(b) && !(isImmutable(a) && isImmutable(b))) return is(a, b)
    if (is(a, b)) return true
    const [left, right] = [partsOf(a), partsOf(b)]
    if (left === undefined || right === undefined || ++pairs > PAIRS_MAX) return false
    const names = Reflect.ownKeys(left)
    return (
      Array.isArray(left) === Array.isArray(right) &&
      names.length === Reflect.ownKeys(right).length &&
      names.every((name) => name in right && areEqual(Reflect.get(left, name), Reflect.get(right, name)))
    )
  }
  // An empty object is a token: its identity is all that it has.
  if (Reflect.ownKeys(key).length === 0) return undefined
  for (const other of keys) {
    pairs = 0
    if (areEqual(key, other)) return other
  }
  return undefined
}

function partsOf(value: unknown): object | undefined {
  if (isPlain(value)) return value
  if (isIndexed(value)) return value.toArray()
  return isRecord(value) || isKeyed(value) ? value.toObject() : undefined
}
