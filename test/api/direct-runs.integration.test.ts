/** What direct runs find reaches the verdicts of `check` and `exhaust`. */
import { Map } from 'immutable'
import { expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { anyValue, variables } from '../../kernel/machine/index.js'
import { always, machineSuite } from '../../properties/kinds/index.js'

interface Variables {
  readonly stamps: Map<number, number>
  readonly winner: number
}

const { machine, forSome } = variables((_: { ids: number[] }) => ({
  stamps: anyValue<Map<number, number>>(),
  winner: anyValue<number>(),
}))
const writes = machine({
  name: 'writes',
  configs: { two: { ids: [1, 2] } },
  init: () => ({ stamps: Map<number, number>(), winner: 0 }),
  actions: ({ ids }) => ({
    Write: forSome(ids, (id) => ({ stamps }) => ({ stamps: stamps.set(id, 0) })),
    Pick: ({ stamps }) => stamps.size === 2 && { winner: stamps.keySeq().first(0) },
  }),
})
const seen = new Set<number>()
const checks = machineSuite(writes, [
  always<Variables>('bounded', ({ winner }) => winner <= 2),
  always<Variables>('the lowest wins', ({ winner }) => winner !== 2),
  always<Variables>(
    'collects',
    ({ stamps }) => (stamps.size === 1 ? seen.add(stamps.keySeq().first(0)) : seen).size < 2,
  ),
])

test.for([
  ['check', () => check(checks, { database: false })],
  ['exhaust', () => exhaust(checks, { database: false })],
] as const)('%s passes only what holds of the code as written, and states the assumption', async ([, run]) => {
  const result = await run()
  const text = JSON.stringify(result)
  expect(result.verdict).toBe('unknown')
  expect(text).toMatch(/"name":"bounded"[^}]*"verdict":"valid"/)
  expect(text).toMatch(/"name":"the lowest wins"[^}]*Pick depends on the iteration order of stamps/)
  expect(text).toMatch(/"name":"collects"[^}]*the variable 'seen' outside the state/)
  expect(text).toContain('{"kind":"normal-form","of":["Pick"]}')
})
