/** A node whose timers only rotate a cursor is idle in random runs, and in explicit and symbolic search. */
import { describe, expect, test } from 'vitest'
import { check, exhaust } from '../../api/index.js'
import { isQuiescent, type ViewOf } from '../../kernel/index.js'
import { finallyHolds, suite } from '../../properties/kinds/index.js'
import { type ToyOptions, ToyState, toy, toyWords } from '../protocols/minimal.js'
import { Steered } from '../protocols/runs.js'

const { next, send, setTimer } = toyWords
type View = ViewOf<ReturnType<typeof toy>>
const REPEATING = { network: { delivery: 'repeated', ignored: 'kept' }, bounds: { timeout: 4 } } as const

interface Gossip {
  /** The number of peers that take turns. */
  readonly turns?: number
  /** The only phase in which a node accepts the rumour. */
  readonly listensAt?: number
}

/** node1 knows a rumour, and tells one peer in each round. Every node has a cursor. */
const gossip = ({ turns = 2, listensAt }: Gossip, options: ToyOptions = {}) =>
  toy(
    {
      init: ({ self }) => next(ToyState({ kept: self === 'node1' ? 'rumour' : '' }), setTimer('tick')),
      timeout: {
        tick: (state, { self, nodes }) =>
          next(
            state.set('count', (state.count + 1) % 2),
            ...(self === 'node1'
              ? [send(nodes.node[1 + (state.count % turns)]!, { type: 'note', text: 'rumour' })]
              : []),
            setTimer('tick'),
          ),
      },
      receive: {
        note: (state, { text }) => next((listensAt ?? state.count) === state.count ? state.set('kept', text) : state),
      },
    },
    { nodes: 3, ...REPEATING, ...options },
  )
const isSpread = ({ nodes }: View): boolean => nodes.node.every(({ kept }) => kept === 'rumour')

/** A single node that counts its timeouts with this function. */
const counter = (after: (count: number) => number, options: ToyOptions = {}) =>
  toy(
    {
      init: () => next(ToyState(), setTimer('tick')),
      timeout: { tick: (state) => next(state.update('count', after), setTimer('tick')) },
    },
    { bounds: { timeout: 2 }, ...options },
  )

test.each([
  ['a cursor', true, (count: number) => (count + 1) % 5],
  ['a counter without end', false, (count: number) => count + 1],
  ['a counter that stops', false, (count: number) => Math.min(count + 1, 5)],
  ['a way into a cycle that never leads back', false, (count: number) => (count % 2) + 1],
])('%s is idle: %s', (_, isIdle, after) => {
  const { system } = new Steered(counter(after))
  expect(isQuiescent(system, system.initial)).toBe(isIdle)
})

const suiteOf = (protocol: ReturnType<typeof toy>, holds: (view: View) => boolean) =>
  suite(protocol, [finallyHolds<View>('done', holds)], { worlds: false })
const search = (order: 'breadth-first' | 'symbolic') => (subject: ReturnType<typeof suiteOf>) =>
  exhaust(subject, { search: order, workers: 1 })

describe.each([
  [
    'random runs',
    (subject: ReturnType<typeof suiteOf>) => check(subject, { runs: 100, states: 0, guided: 0, workers: 1 }),
  ],
  ['explicit search', search('breadth-first')],
  ['symbolic search', search('symbolic')],
])('%s', (_, verify) => {
  const verdictOf = async (...given: Parameters<typeof suiteOf>) => (await verify(suiteOf(...given))).verdict

  test('passes round-robin gossip, and fails one that skips a peer', async () => {
    expect(await verdictOf(gossip({}), isSpread)).toBe('valid')
    expect(await verdictOf(gossip({ turns: 1 }), isSpread)).toBe('invalid')
  })

  test('waits for a node that accepts a message in only a part of its cycle', async () => {
    expect(await verdictOf(gossip({ listensAt: 1 }), isSpread)).toBe('valid')
    expect(await verdictOf(gossip({ listensAt: 2 }), isSpread)).toBe('invalid')
  })

  test('does not take a rotation for a deadline', async () => {
    expect(await verdictOf(gossip({ turns: 1 }, { clock: { horizon: 1 } }), isSpread)).toBe('invalid')
  })

  test('finds a violation in a phase that is beyond the bound on timeouts', async () => {
    const cursor = counter((count) => (count + 1) % 5)
    expect(await verdictOf(cursor, ({ nodes }) => nodes.node[0]!.count < 5)).toBe('valid')
    expect(await verdictOf(cursor, ({ nodes }) => nodes.node[0]!.count < 4)).toBe('invalid')
  })
})

test.each([{}, { listensAt: 1 }])('both searches count the same quiescent states for %j', async (design) => {
  const subject = suiteOf(gossip(design), isSpread)
  const [explicit, symbolic] = [await search('breadth-first')(subject), await search('symbolic')(subject)]
  expect(explicit.atRest).toBeGreaterThan(0)
  expect(symbolic.atRest).toBe(explicit.atRest)
})
