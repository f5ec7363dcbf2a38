/** A handler computes every alternative of a `choose`, but a step takes only one. */
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { fileWith, quickly } from '../run.js'

const SOURCE = `import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'
const { role, next, choose, setTimer, protocol } = vocabulary()
const node = role({ init: () => next(Record({ side: '' })(), setTimer('toss')), timeout: { toss: (state) => choose({
  heads: next(state.set('side', 'heads')),
  tails: next(state.set('side', 'tails')),
}) } })
const coin = protocol({ name: 'coin', roles: { node }, cluster: () => ({ node: 1 }), configs: { only: {} }, workload: () => [] })
export const checks = suite(coin, [always('no heads', ({ nodes }) => nodes.node[0].side !== 'heads')])`

test('a step cites the line of the alternative that it took', async () => {
  const { stdout } = await quickly('exhaust model.ts', { cwd: dirname(fileWith(SOURCE, 'model.ts')) })
  expect(stdout).toMatch(/→heads; model\.ts:5\b/)
})
