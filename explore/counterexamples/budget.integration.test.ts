/** The work spent on one counterexample is bounded, and its trace claims only what that work has shown. */
import { expect, test } from 'vitest'
import type { AnyProtocol, AnyView } from '../../kernel/index.js'
import { always } from '../../properties/kinds/index.js'
import { erased, ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { SHRINK_SHARES, ShrinkBudget } from '../../traces/shrink/index.js'
import { Sampler } from '../random/sample/sampler.js'
import { buildCounterexample } from './counterexample.js'
import { PROOF_STATES, shrinkBudgetFor } from './proof-budget.js'

const { next, send, choose } = toyWords
const DEPTH = 100
const ping = (n: number) => ({ type: 'ping', n }) as const
const countsOf = ({ nodes }: AnyView): number[] => nodes.node!.map((state) => (state as ToyState).count)

function counterexampleOf(protocol: AnyProtocol, isBad: (counts: number[]) => boolean, budget: ShrinkBudget) {
  const property = always<AnyView>('good', (view) => !isBad(countsOf(view)))
  const sampler = new Sampler(protocol, [property], {})
  const run = sampler.batch({ seed: 1, start: 0, count: 10, depth: DEPTH, open: ['good'] }).findings[0]!.run!
  const options = { seed: 1, run, modelFile: null, proofStates: PROOF_STATES, budget }
  const build = () => buildCounterexample(sampler.runAt(1, run, DEPTH), property, sampler.judge, options)
  return { trace: build(), build, options }
}

/** Each node receives three pings. Two nodes that have received all of them violate the property. */
const pinged = erased(
  toy(
    {
      init: ({ self }) => next(ToyState(), ...[1, 2, 3].map((n) => send(self, ping(n)))),
      receive: { ping: (state) => next(state.set('count', state.count + 1)) },
    },
    { nodes: 4 },
  ),
)

function shrinkPings(shares: Partial<typeof SHRINK_SHARES>) {
  const budget = new ShrinkBudget({ ...SHRINK_SHARES, ...shares })
  const { trace } = counterexampleOf(pinged, (counts) => counts.filter((count) => count === 3).length > 1, budget)
  return { trace, spent: budget.spent }
}

test('within its budget, a counterexample is proved shortest', () => {
  const { trace } = shrinkPings({})
  expect([trace.steps.length, trace.minimality]).toEqual([6, 'shortest'])
})

test('wherever removals are cut, the trace claims neither minimality nor necessary steps', () => {
  for (const removal of [0, 20, 100]) {
    const { trace } = shrinkPings({ removal })
    expect([trace.minimality, trace.needs]).toEqual(['unshrunk', undefined])
  }
})

test('without a search, the trace is only 1-minimal, and reports no searched states', () => {
  const { trace, spent } = shrinkPings({ search: 0 })
  expect([trace.steps.length, trace.minimality, trace.searched, spent.search]).toEqual([6, '1-minimal', undefined, 0])
})

test.each(['replacement', 'simplification'] as const)('the share of %s bounds it, and leaves the proof', (pass) => {
  const share = 100
  expect(shrinkPings({}).spent[pass]).toBeGreaterThan(2 * share)
  const { trace, spent } = shrinkPings({ [pass]: share })
  expect(spent[pass]).toBeLessThan(share + trace.origin.steps)
  expect([trace.steps.length, trace.minimality]).toEqual([6, 'shortest'])
})

test('only a state limit above the default changes the share of the searches', () => {
  const shareFor = (states: number): number => shrinkBudgetFor(states).shares.search / SHRINK_SHARES.search
  expect([100, PROOF_STATES, 5 * PROOF_STATES].map(shareFor)).toEqual([1, 1, 5])
})

/** Each of `pings` messages adds any of `width` amounts to the count. */
function adding(width: number, pings: number): AnyProtocol {
  const amounts = Array.from({ length: width }, (_, i) => i + 1)
  const labelOf = (amount: number): string => `add ${String(amount).padStart(4, '0')}`
  const optionsOf = (state: ToyState) =>
    amounts.map((amount) => [labelOf(amount), next(state.set('count', state.count + amount))] as const)
  return erased(
    toy({
      init: () => next(ToyState(), ...Array.from({ length: pings }, () => send('node', ping(0)))),
      receive: { ping: (state) => choose(Object.fromEntries(optionsOf(state))) },
    }),
  )
}

const choicesOf = ({ steps }: ReturnType<typeof buildCounterexample>): unknown[] =>
  steps.map(({ event }) => 'choice' in event && event.choice)

test('a wide choice that fits the search is proved shortest', () => {
  const { trace } = counterexampleOf(adding(100, 3), ([count]) => count! > 129, new ShrinkBudget())
  expect([choicesOf(trace), trace.minimality]).toEqual([['add 0030', 'add 0100'], 'shortest'])
})

test('without a search, a wide choice still shrinks to its first outcome that fails', () => {
  const budget = new ShrinkBudget({ ...SHRINK_SHARES, search: 0 })
  const { trace } = counterexampleOf(adding(1_000, 1), ([count]) => count! > 336, budget)
  expect(choicesOf(trace)).toEqual(['add 0337'])
})

test('a search that wide calls would make too large ends early, and proves nothing', () => {
  const budget = new ShrinkBudget()
  const { trace } = counterexampleOf(adding(500, 4), ([count]) => count! > 1_010, budget)
  expect([trace.steps.length, trace.minimality, trace.searched?.states]).toEqual([3, '1-minimal', 501])
  expect(budget.spent.replacement).toBeLessThan(SHRINK_SHARES.replacement / 10)
})

test('wide steps count with their outcomes, whatever the system has memoised', () => {
  const cold = new ShrinkBudget({ ...SHRINK_SHARES, search: 0 })
  const { build, options } = counterexampleOf(adding(200, 3), ([count]) => count! > 210, cold)
  options.budget = new ShrinkBudget(cold.shares)
  build()
  expect(cold.spent.removal).toBeGreaterThan(1_000)
  expect(options.budget.spent).toEqual(cold.spent)
})
