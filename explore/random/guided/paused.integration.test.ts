import { describe, expect, test } from 'vitest'
import { published } from '../../../examples/papers/zyzzyva.js'
import type { AnyView } from '../../../kernel/index.js'
import { always, type Suite, sometimes } from '../../../properties/kinds/index.js'
import { Sampler } from '../sample/sampler.js'
import { PausedSearches } from './paused.js'
import { type GuidedRequest, guidedSearch } from './search.js'

const properties = [
  always('few', ({ inFlight }: AnyView) => inFlight.length < 999),
  sometimes('many', ({ inFlight }: AnyView) => inFlight.length > 15),
]
const sampler = () => new Sampler((published as Suite).protocol, properties)

describe.each(['phases', 'bursts', 'conflicts'] as const)('a paused search with %s', (strategy) => {
  const request = (steps: number, open = ['few']): GuidedRequest => ({
    strategy,
    seed: 1,
    depth: 60,
    steps,
    open,
    until: [],
  })

  /** Each turn has a new system. `shouldStop` is polled once for each rollout. */
  function lastOf(...turns: GuidedRequest[]) {
    const searches = new PausedSearches()
    let polls = 0
    const results = turns.map((turn) => {
      polls = 0
      return searches.run('key', sampler(), turn, { hasNextTurn: true, shouldStop: () => ++polls < 0 })
    })
    const whole = guidedSearch(sampler(), turns.at(-1)!)
    expect({ ...results.at(-1), diagnostics: undefined }).toEqual({ ...whole, diagnostics: undefined })
    return { polls, rollouts: whole.rollouts, earlierRollouts: results.at(-2)!.rollouts, coverage: whole.coverage }
  }

  test('repeats no rollout, and ends as an uninterrupted one does', () => {
    const { polls, rollouts, earlierRollouts, coverage } = lastOf(
      request(1_000, ['few', 'many']),
      request(3_000),
      request(4_000),
    )
    expect(coverage).toBeGreaterThan(0)
    expect(polls).toBe(rollouts - earlierRollouts)
  })

  test.each([
    ['fewer steps', request(300), request(100)],
    ['a further property', request(100), request(300, ['few', 'many'])],
    ['a property that it has decided', request(300, ['few', 'many']), request(400, ['few', 'many'])],
  ])('starts again for %s', (_, first, second) => {
    const { polls, rollouts } = lastOf(first, second)
    expect(polls).toBe(rollouts)
  })
})
