import { expect, test } from 'vitest'
import { replayExactly, System } from '../../kernel/index.js'
import { ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { withoutPairs } from './candidates.js'
import { withoutDetours } from './detours.js'

const { next, setTimer } = toyWords
/** Each node counts its timeouts modulo 3. */
const spinners = toy(
  {
    init: () => next(ToyState(), setTimer('tick')),
    timeout: {
      tick: (state) => next(state.set('count', (state.count + 1) % 3), setTimer('tick')),
      tock: (state) => next(state),
    },
  },
  { nodes: 3 },
)
const runOf = (nodes: string) =>
  replayExactly(
    new System(spinners),
    [...nodes].map((node) => ({ type: 'timeout', node: `node${node}`, timer: 'tick' })),
  ).run
const nodesOf = (run: ReturnType<typeof runOf>) =>
  run
    .schedule()
    .map((event) => ('node' in event ? event.node.at(-1) : ''))
    .join('')

test('every pair of events is left out, adjacent ones too', () => {
  expect(new Set([...withoutPairs(runOf('123'))].map(nodesOf))).toEqual(new Set(['1', '2', '3']))
})

test('a detour is removed although other steps lie between its own', () => {
  const run = runOf('121213')
  const failsAt = (other: typeof run) => (String(other.last) === String(run.last) ? other.length : undefined)
  expect(nodesOf(withoutDetours(run, failsAt, () => false))).toBe('223')
})
