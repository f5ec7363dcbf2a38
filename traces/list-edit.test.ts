/** The rule for lists, against a reference that tries every subset of elements, and in each place that shows a step. */
import { describe, expect, test } from 'vitest'
import type { Json } from '../kernel/index.js'
import { failoverLosesWrite } from '../test/traces/fixtures.js'
import { changesBetween } from './changes.js'
import { stateChanges } from './machine/state-changes.js'
import { sceneOf } from './render/scene.js'
import { changePhrases, observerPhrases } from './render/words/effects.js'
import { WidthLimit } from './render/words/width-limit.js'
import { reportOf } from './report/index.js'
import { elementChanges } from './shown-changes.js'
import type { Trace } from './trace.js'
import { differences } from './viewer/state/diff.js'
import { StateTrees } from './viewer/state/states.js'
import { treeOf } from './viewer/state/tree.js'

const job = (id: number): Json => ({ id, owner: id % 2 === 0 ? 'bob' : 'ann' })
const jobs = (...ids: number[]): Json[] => ids.map(job)
const textOf = (value: unknown): string => JSON.stringify(value)

function listsUpTo(length: number, elements: readonly Json[]): Json[][] {
  if (length === 0) return [[]]
  return [[], ...listsUpTo(length - 1, elements).flatMap((rest) => elements.map((first) => [first, ...rest]))]
}

const subsequencesOf = (list: readonly Json[]): Json[][] =>
  Array.from({ length: 2 ** list.length }, (_, bits) => list.filter((_, i) => (bits >> i) & 1))

/** The number of elements that must be named, or `undefined` if the lists must be compared by position. */
function referenceCount(before: readonly Json[], after: readonly Json[]): number | undefined {
  const beginnings = (source: readonly Json[], target: readonly Json[]) =>
    subsequencesOf(source).filter((kept) => textOf(kept) === textOf(target.slice(0, kept.length)))
  const kept = Math.max(...[...beginnings(before, after), ...beginnings(after, before)].map(({ length }) => length))
  const count = before.length + after.length - 2 * kept
  if (kept === before.length || kept === after.length) return count
  const longer = before.length > after.length ? before : after
  const positions = longer.filter((_, i) => textOf(before[i]) !== textOf(after[i])).length
  const distinct = new Set([...before, ...after].map(textOf)).size
  const haveIdentity = typeof before[0] !== 'number' && distinct === before.length + after.length - kept
  const isInPlace = kept === 0 || textOf(before.slice(0, kept)) === textOf(after.slice(0, kept))
  return count < positions || (haveIdentity && (count === positions || !isInPlace)) ? count : undefined
}

describe.each([
  ['numbers', [0, 1, 2]],
  ['records', jobs(1, 2, 3)],
  ['lists', [[], [1], [1, 1]]],
])('all pairs of lists of up to four %s', (_, elements) => {
  const lists = listsUpTo(4, elements)
  const pairs = lists.flatMap((before) =>
    lists.map((after) => ({ before, after, changes: elementChanges(before, after) })),
  )

  test('are described by their elements exactly if the reference says so, and by as few', () => {
    const wrong = pairs.filter(({ before, after, changes }) => changes?.length !== referenceCount(before, after))
    expect(wrong).toEqual([])
    expect(new Set(pairs.map(({ changes }) => changes === undefined)).size).toBe(2)
  })

  test('are described truthfully: the changes lead from one list to the other', () => {
    const wrong = pairs.filter(({ before, after, changes }) => {
      if (changes === undefined) return false
      const isRemoved = (element: Json, i: number) =>
        changes.some((each) => each.path[0] === String(i) && textOf(each.before) === textOf(element))
      const list = before.filter((element, i) => !isRemoved(element, i))
      for (const { edit, path, after: element } of changes)
        if (edit !== 'removed') list.splice(edit === 'inserted' ? Number(path[0]) : list.length, 0, element!)
      return textOf(list) !== textOf(after)
    })
    expect(wrong).toEqual([])
  })

  test('are described alike in the state panel of a page', () => {
    const wrong = pairs.filter(({ before, after, changes = [] }) => {
      const found = differences(treeOf(before), treeOf(after)).flatMap((each) =>
        'edit' in each && each.path.length === 1 ? [[each.edit, each.path]] : [],
      )
      return textOf(found) !== textOf(changes.map(({ edit, path }) => [edit, path]))
    })
    expect(wrong).toEqual([])
  })
})

/** A node and an observer go through the same states. As in a stored trace, only the node has an initial state. */
function traceThrough(...states: readonly Json[]): Trace {
  const changesAt = (i: number, node: string) =>
    changesBetween(states[i]!, states[i + 1]!).map((change) => ({ node, ...change }))
  const steps = states.slice(1).map((_, i) => ({
    event: { type: 'timeout', node: 'worker', timer: 'work' } as const,
    changes: changesAt(i, 'worker'),
    observed: changesAt(i, 'seen'),
    ...{ sent: [], lost: [], timers: [], client: [] },
  }))
  return { ...failoverLosesWrite, nodes: [{ id: 'worker', role: 'worker', initial: states[0]! }], steps, why: [] }
}

function lastStepOf(trace: Trace) {
  const [scene, step, limit] = [sceneOf(trace), trace.steps.at(-1)!, new WidthLimit(200)]
  return {
    node: changePhrases(scene, step, limit).map(({ text }) => text),
    observer: observerPhrases(scene, step, limit, 'all').map(({ text }) => text),
    page: reportOf(trace).steps.at(-1)!.effects,
  }
}

describe('a step', () => {
  test.each<[Json, Json, string]>([
    [{ $map: [] }, { $map: [[1, 1]] }, 'q[1] = 1'],
    [{ $map: [['a', 'a']] }, { $map: [] }, 'q.a removed (was a)'],
    [{ $set: [] }, { $set: [1] }, 'q added 1'],
  ])('from %j to %j tells the entry of a map from the member of a set', (before, after, text) => {
    expect(lastStepOf(traceThrough({ q: before }, { q: after })).node).toEqual([text])
  })

  test.each<[string, Json, Json, string]>([
    ['takes the first', jobs(1, 2, 3), jobs(2, 3), 'q − {id 1, owner ann}'],
    ['takes one from the middle', jobs(1, 2, 3), jobs(1, 3), 'q − {id 2, owner bob}'],
    ['inserts one', jobs(1, 3), jobs(1, 2, 3), 'q + {id 2, owner bob} at [1]'],
    [
      'takes two and adds two',
      jobs(1, 2, 3),
      jobs(3, 4, 5),
      'q − {id 1, owner ann} − {id 2, owner bob} + {id 4, owner bob} + {id 5, owner ann}',
    ],
    ['shifts and pushes', jobs(1, 2), jobs(2, 3), 'q − {id 1, owner ann} + {id 3, owner ann}'],
    ['shifts and pushes numbers', [1, 2, 3], [2, 3, 4], 'q removed 1 added 4'],
    [
      'replaces one at the position of another',
      ['a', 'b', 'c', 'd', 'e'],
      ['b', 'c', 'd', 'x', 'y'],
      'q − a − e + x + y',
    ],
    ['takes one of several equal ones', ['a', 'a', 'b'], ['a', 'b'], 'q − a'],
    ['takes an empty one', [null, 'a'], ['a'], 'q − ∅'],
    ['shifts a list in a list', [['a', 'b'], ['c']], [['b'], ['c']], 'q[0] − a'],
  ])('that %s says so for nodes, observers, pages and machines', (_, before, after, text) => {
    expect(lastStepOf(traceThrough({ q: [] }, { q: before }, { q: after }))).toEqual({
      node: [text],
      observer: [`observer seen: ${text}`],
      page: [`worker: ${text}`, `observer seen: ${text}`],
    })
    expect(stateChanges({ q: before }, { q: after })).toBe(text)
  })

  test.each<[string, Json, Json, string]>([
    ['edits an element', jobs(1, 2), [{ id: 1, owner: 'cat' }, job(2)], 'q[0].owner ann→cat'],
    ['advances a vector clock', [1, 2], [2, 3], 'q: [0] 1→2, [1] 2→3'],
    ['passes a token', ['busy', 'idle', 'idle'], ['idle', 'idle', 'busy'], 'q: [0] busy→idle, [2] idle→busy'],
    ['overwrites a log', ['a', 'b', 'c'], ['a', 'x'], 'q: [1] b→x, [2] removed (was c)'],
  ])('that %s names positions', (_, before, after, text) => {
    const { node, observer } = lastStepOf(traceThrough({ q: [] }, { q: before }, { q: after }))
    expect([node, observer]).toEqual([[text], [`observer seen: ${text}`]])
  })

  test('names what left the initial list of an observer, as far as the trace shows it', () => {
    const observerOf = (before: Json, after: Json) => lastStepOf(traceThrough(before, after)).observer
    expect(observerOf(jobs(1, 2, 3), jobs(2, 3))).toEqual(['observer seen: − {id 1, owner ann}'])
    expect(observerOf(jobs(1, 3, 5), jobs(3, 5))).toEqual(['observer seen: − {id 1}'])
    expect(observerOf(['a', 'b', 'b', 'c'], ['b', 'b', 'c'])).toEqual(['observer seen: − a'])
  })

  test('keeps the keys of an observer that maps numbers to values', () => {
    const votes = (...terms: number[]): Json => ({ votes: { $map: terms.map((term) => [term, 'a']) } })
    expect(lastStepOf(traceThrough(votes(), votes(0), votes(0, 1))).observer).toEqual(['observer seen: votes[1] = a'])
    expect(lastStepOf(traceThrough(votes(), votes(0, 1), votes(1))).observer).toEqual([
      'observer seen: votes[0] removed (was a)',
    ])
  })

  test("names what left an observer's list in the state panel", () => {
    const states = new StateTrees(reportOf(traceThrough([], jobs(1, 2, 3), jobs(2, 3))))
    const [before, after] = [1, 2].map((step) => states.after(step).observers.get('seen')!)
    expect(differences(before!, after!)).toEqual([
      { type: 'removed', edit: 'removed', path: ['0'], before: treeOf(job(1)) },
    ])
  })
})
