/** Finds the members of a Set or a Map that a predicate turns on, and formats the collection with those first. */
import { type Map as ImmutableMap, type Set as ImmutableSet, is, isMap, isSet } from 'immutable'
import { type Json, toJson } from '../../../kernel/index.js'
import { widthOf } from '../../../traces/render/index.js'
import { comparedValueWords, valueWords } from '../../../traces/render/words/index.js'

type Members = ImmutableSet<unknown> | ImmutableMap<unknown, unknown>

/** Evaluates the predicate with another value in the place of the collection. */
export type AnswerWith = (value: unknown) => unknown

/** Bounds the work, which is quadratic. */
const SIZE_MAX = 500
/** Shortening a smaller collection cuts its members, and rarely drops one. */
const SIZE_MIN = 4
const LOOKUPS: readonly PropertyKey[] = ['has', 'get', 'includes', 'contains']

const hasMembers = (value: unknown): value is Members => isSet(value) || isMap(value)

/**
 * Returns the keys without which the predicate would answer differently, and then the others that it looked up. A predicate that
 * scans the collection reads every member, so only the first kind tells its reader anything. Empty if no key stands out.
 */
export function keysRead(collection: unknown, answerWith: AnswerWith): unknown[] {
  if (!hasMembers(collection) || collection.size < SIZE_MIN) return []
  const answerFor = (value: unknown): unknown => {
    try {
      return answerWith(value)
    } catch {
      // The predicate need not work on a collection that no run has.
      return undefined
    }
  }
  const asked: unknown[] = []
  const get = (target: Members, name: PropertyKey): unknown => {
    const member = Reflect.get(target, name, target)
    if (typeof member !== 'function') return member
    return (...args: unknown[]) => {
      if (LOOKUPS.includes(name)) asked.push(args[0])
      return Reflect.apply(member, target, args)
    }
  }
  answerFor(new Proxy(collection, { get }))
  const keys = [...collection.keys()]
  const deciding = keys.length > SIZE_MAX ? [] : decidingKeys(collection, answerFor)
  const lookedUp = keys.filter((key) => asked.some((each) => is(each, key)))
  // A predicate that counts the members turns on most of them.
  return [...new Set([deciding, lookedUp].flatMap((some) => (2 * some.length > keys.length + 1 ? [] : some)))]
}

function decidingKeys(collection: Members, answerFor: AnswerWith): unknown[] {
  const answer = answerFor(collection)
  let kept = collection
  for (const key of collection.keys()) {
    const without = kept.delete(key)
    if (is(answerFor(without), answer)) kept = without
  }
  return [...kept.keys()]
}

/** The members that were read are never cut to less than this, and at least two of them are shown. */
const MEMBER_WIDTH_MIN = 24

/** Example: `{vote(a), vote(b), notice(1), … 7 more}`. Undefined if the collection fits, or no member stands out. */
export function membersReadWords(collection: unknown, answerWith: AnswerWith, width: number): string | undefined {
  if (!hasMembers(collection) || widthOf(valueWords(toJson(collection))) <= width) return undefined
  const read = keysRead(collection, answerWith)
  if (read.length === 0) return undefined
  const share = Math.max(MEMBER_WIDTH_MIN, Math.floor(width / read.length))
  const others = [...collection.keys()].filter((key) => !read.some((each) => is(each, key)))
  const texts: string[] = []
  for (const key of [...read, ...others]) {
    const text = memberWords(collection, key, texts.length < read.length ? read : [], share)
    if (texts.length >= Math.min(2, read.length) && widthOf([...texts, text].join(', ')) > width) break
    texts.push(text)
  }
  const omitted = collection.size - texts.length
  return `{${[...texts, ...(omitted > 0 ? [`… ${omitted} more`] : [])].join(', ')}}`
}

/** What tells the member from those of `compared` is dropped last. */
function memberWords(collection: Members, key: unknown, compared: readonly unknown[], width: number): string {
  const words = (jsonOf: (key: unknown) => Json): string => comparedValueWords(jsonOf(key), compared.map(jsonOf), width)
  const keyText = words((each) => toJson(each))
  return isSet(collection) ? keyText : `${keyText}→${words((each) => toJson(collection.get(each)))}`
}
