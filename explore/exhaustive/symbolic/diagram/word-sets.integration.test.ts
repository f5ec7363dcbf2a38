import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ACCEPT_WORDS, NO_WORDS, REJECT_WORDS, type WordSet, WordSets } from './index.js'

/** Words end in letter 0, so that none is a prefix of another. */
const words = fc.array(fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 4 }).map((word) => [...word, 0]))

const build = (sets: WordSets, list: readonly number[][]): WordSet =>
  list.reduce((set, word) => sets.union(set, sets.singleton(word)), NO_WORDS)

function contents(sets: WordSets, set: WordSet): string[] {
  const found: string[] = []
  sets.someWord(set, (word) => found.push(word.join('')) < 0)
  return found
}

const texts = (list: readonly number[][]): string[] => [...new Set(list.map((word) => word.join('')))].sort()

test('operations agree with plain sets, and equal sets are the same diagram', async () => {
  const sets = new WordSets()
  const withoutTwo = sets.filter((state, letter) => (letter === 2 ? REJECT_WORDS : letter === 0 ? ACCEPT_WORDS : state))
  await fc.assert(
    fc.property(words, words, (a, b) => {
      const [left, right] = [build(sets, a), build(sets, b)]
      expect(contents(sets, sets.union(left, right))).toEqual(texts([...a, ...b]))
      expect(contents(sets, sets.minus(left, right))).toEqual(texts(a).filter((word) => !texts(b).includes(word)))
      expect(contents(sets, withoutTwo(left))).toEqual(texts(a).filter((word) => !word.includes('2')))
      expect(sets.count(left)).toBe(texts(a).length)
      expect(build(sets, [...b, ...a.toReversed()])).toBe(sets.union(left, right))
    }),
    { seed: 1, numRuns: 300 },
  )
})

test('garbage collection keeps the roots, and frees the rest', async () => {
  await fc.assert(
    fc.property(words, words, (kept, garbage) => {
      const [sets, fresh] = [new WordSets(), new WordSets()]
      build(sets, garbage)
      let root = build(sets, kept)
      build(fresh, kept)
      sets.collect((move) => {
        root = move(root)
      })
      expect(sets.vertices).toBeLessThanOrEqual(fresh.vertices)
      expect(contents(sets, root)).toEqual(texts(kept))
      expect(build(sets, kept)).toBe(root)
    }),
    { seed: 1 },
  )
})

test('a vertex may have more edges than the stack has frames', () => {
  const sets = new WordSets()
  const wide = (first: number): WordSet => {
    const end = sets.singleton([0])
    const base = sets.top
    for (let letter = first; letter < 200_000; letter += 2) sets.push(letter, end)
    return sets.finish(base)
  }
  expect(sets.count(sets.union(wide(0), wide(1)))).toBe(200_000)
})
