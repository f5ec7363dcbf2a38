/** What a search that spreads Sets over their members must still notice, and what it says when it stays slow. */
import { List, Record, Set } from 'immutable'
import { expect, test } from 'vitest'
import { searchOf } from '../../explore/exhaustive/index.js'
import { resolveWarnings } from '../../kernel/guards/index.js'
import { anyValue, range, variables } from '../../kernel/machine/index.js'
import { suiteOf } from '../../properties/internal.js'
import { always, machineSuite } from '../../properties/kinds/index.js'
import { runAndRelease } from '../searches/release.js'

const SPREAD = { encoding: { votes: { kind: 'set', words: 1, width: 1, scans: true } }, reviewAfter: Infinity } as const

/** A vote is withdrawn late, so the search has met it long before it is absent. */
function searchVotes<Vote>(all: readonly Vote[], holds: (votes: Set<Vote>) => boolean) {
  const { machine } = variables(() => ({ clock: anyValue<number>(), votes: anyValue<Set<Vote>>() }))
  const voting = machine({
    name: 'voting',
    configs: { only: {} },
    init: () => ({ clock: 0, votes: Set(all) }),
    actions: () => ({
      Tick: ({ clock }) => clock < 5 && { clock: clock + 1 },
      Withdraw: ({ clock, votes }) => clock === 5 && { votes: votes.delete(all[0]!) },
    }),
  })
  const { protocol, properties } = suiteOf(machineSuite(voting, [always('holds', ({ votes }) => holds(votes))]))
  return runAndRelease(searchOf(protocol, properties, { storage: SPREAD }))
}

test('a predicate that counts its calls sees only the actual members', () => {
  const { findings } = searchVotes([1, 2, 3], (votes) => {
    let seen = 0
    return votes.every((vote) => ++seen > 0 && vote > 0) && seen === 3
  })
  expect(findings[0]!.length).toBe(6)
})

test('a callback of map that counts its calls sees only the actual members', () => {
  const { findings } = searchVotes([1, 2, 3], (votes) => {
    let seen = 0
    return votes.map((vote) => `${vote} of ${++seen}`).size > 0 && seen === 3
  })
  expect(findings[0]!.length).toBe(6)
})

test('a predicate that would throw for an absent member is not blamed', () => {
  const Vote = Record<{ reasons: List<number> | null }>({ reasons: null })
  const all = [Vote(), Vote({ reasons: List([1]) })]
  const { end } = searchVotes(all, (votes) => votes.has(Vote()) || votes.every((vote) => vote.reasons!.size > 0))
  expect(end).toBe('complete')
})

test('a predicate without a return is still refused', () => {
  const lacksReturn = (vote: number): boolean => {
    Number.isFinite(vote)
    // @ts-expect-error: this is the slip.
    return
  }
  expect(() => searchVotes([1, 2], (votes) => !votes.some(lacksReturn))).toThrow('returns nothing')
})

test('an array as a member is still refused', () => {
  const hasPairs = (votes: Set<number>): boolean => votes.map((vote) => [vote % 1]).size === votes.size
  expect(() => searchVotes([1, 2], hasPairs)).toThrow('it uses an array as a key or member')
})

test('Records of two classes with equal fields are still reported', () => {
  const [Yes, No] = [Record({ by: 0 }), Record({ by: 0 })]
  const { diagnostics } = searchVotes([Yes({ by: 1 }), Yes({ by: 2 })], (votes) => votes.has(No({ by: 2 })))
  expect(resolveWarnings([diagnostics]).map(({ code }) => code)).toContain('merged-values')
})

function searchSubsets(isFull: (numbers: Set<number>) => boolean) {
  const { machine, forSome } = variables(() => ({ numbers: anyValue<Set<number>>() }))
  const subsets = machine({
    name: 'subsets',
    configs: { only: {} },
    init: () => ({ numbers: Set() }),
    actions: () => ({
      Add: forSome(
        range(1, 12),
        (n) =>
          ({ numbers }) =>
            !isFull(numbers) && { numbers: numbers.add(n) },
      ),
      Keep: () => false,
    }),
  })
  const { protocol, properties } = suiteOf(machineSuite(subsets, [always('small', ({ numbers }) => numbers.size < 14)]))
  const { distinct, handlerCalls, diagnostics } = runAndRelease(searchOf(protocol, properties))
  return { distinct, handlerCalls, notes: resolveWarnings([diagnostics]).filter(({ code }) => code === 'slow-search') }
}

test('a search that reads a Set by its members makes few calls, and one that lists them names the line', () => {
  const bySize = searchSubsets((numbers) => numbers.size > 20)
  expect(bySize).toMatchObject({ distinct: 4096, notes: [] })
  expect(bySize.handlerCalls).toBeLessThan(4096)
  const listing = searchSubsets((numbers) => [...numbers].length > 20)
  expect(listing.distinct).toBe(4096)
  expect(listing.notes).toMatchObject([{ message: expect.stringContaining('this line reads many members of numbers') }])
})

test('a search that asks about the result of map makes few calls', () => {
  const { distinct, handlerCalls, notes } = searchSubsets((numbers) => numbers.map((n) => n > 6).size > 2)
  expect({ distinct, notes }).toEqual({ distinct: 4096, notes: [] })
  expect(handlerCalls).toBeLessThan(4096)
})
