/** Handlers with many outcomes. */
import { expect, test } from 'vitest'
import { erased, ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { NARROW_OUTCOMES_MAX } from '../base/wide-work.js'
import { Run, System } from '../index.js'

const { next, send, choose } = toyWords
const ping = { type: 'ping', n: 0 } as const
const delivery = (choice: string) => ({ type: 'deliver', from: 'node', to: 'node', message: ping, choice }) as const

/** A node that adds any of `width` amounts to its count, twice. The labels name the resulting count. */
function adding(width: number): System {
  const sumsFrom = ({ count }: ToyState): number[] => Array.from({ length: width }, (_, i) => count + i + 1)
  const role = {
    init: () => next(ToyState(), send('node', ping), send('node', ping)),
    receive: {
      ping: (state: ToyState) =>
        choose(Object.fromEntries(sumsFrom(state).map((sum) => [`to ${sum}`, next(state.set('count', sum))]))),
    },
  }
  return new System(erased(toy(role)))
}

function countAfter(system: System, ...labels: readonly string[]): number | undefined {
  const run = new Run(system)
  for (const label of labels) {
    const choice = run.resolve(delivery(label))
    if (choice === undefined) return undefined
    run.take(choice)
  }
  return (system.locals.stateOf(run.last[0]!) as ToyState).count
}

test.each([
  [NARROW_OUTCOMES_MAX, 0],
  [NARROW_OUTCOMES_MAX + 1, NARROW_OUTCOMES_MAX + 1],
])('a call with %i outcomes counts as %i of wide work', (width, work) => {
  const system = adding(width)
  expect(countAfter(system, 'to 9')).toBe(9)
  expect(system.reactions.wideWork).toBe(work)
})

test('one call of a wide handler serves every label, and an unknown one', () => {
  const system = adding(200)
  expect(['to 99', 'to 7', 'to 201'].map((label) => countAfter(system, label))).toEqual([99, 7, undefined])
  expect(system.reactions.wideWork).toBe(200)
})

test('an outcome of an earlier wide call is built from its own state, with its own labels', () => {
  const system = adding(100)
  expect(countAfter(system, 'to 50', 'to 150')).toBe(150)
  expect(countAfter(system, 'to 60', 'to 160')).toBe(160)
  expect(countAfter(system, 'to 50', 'to 149')).toBe(149)
  expect(countAfter(system, 'to 50', 'to 160')).toBeUndefined()
})

test('an effect counts as returned if any transition of a choice has it', () => {
  const deliverWith = (isDropped: boolean) => () => {
    const receive = (state: ToyState) => {
      if (isDropped) send('node', ping)
      return choose({ silent: next(state), loud: next(state, send('node', ping)) })
    }
    const system = new System(
      erased(toy({ init: () => next(ToyState(), send('node', ping)), receive: { ping: receive } })),
    )
    return countAfter(system, 'loud')
  }
  expect(deliverWith(false)()).toBe(0)
  expect(deliverWith(true)).toThrow('the effect send(ping) is created but not returned')
})
