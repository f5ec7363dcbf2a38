import { expect, test } from 'vitest'
import { System } from '../../kernel/index.js'
import { pingPong } from '../../test/protocols/minimal.js'
import { randomRun } from '../../test/protocols/runs.js'
import { Rank } from './rank.js'

test('a shorter run ranks first, and among equally long ones that with fewer faults', () => {
  const system = new System(pingPong(3), { faults: { loss: 1, duplication: 1 } })
  const runs = Array.from({ length: 30 }, (_, seed) => randomRun(system, seed, 3 + (seed % 2))).map((run) => ({
    rank: new Rank(run),
    steps: run.length,
    faults: run.schedule().filter(({ type }) => type === 'lose' || type === 'duplicate').length,
  }))
  const pairs = runs.flatMap((a) => runs.map((b) => [a, b] as const))
  expect(pairs.some(([a, b]) => a.steps === b.steps && a.faults < b.faults)).toBe(true)
  for (const [a, b] of pairs) {
    const difference = a.steps - b.steps || a.faults - b.faults
    expect(a.rank.isBetter(b.rank)).toBe(difference < 0)
    if (difference !== 0) expect(Math.sign(a.rank.compare(b.rank))).toBe(Math.sign(difference))
  }
})
