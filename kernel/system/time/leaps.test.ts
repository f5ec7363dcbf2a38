import { expect, onTestFinished, test, vi } from 'vitest'
import { breadthFirst, decoded, successorsOf } from '../../../test/reference/breadth-first.js'
import { Reference } from '../../../test/reference/implementation.js'
import { canonical, type ReferenceState } from '../../../test/reference/state.js'
import { mixedProtocol } from '../../../test/soundness/differential/mixed-protocol.js'
import { CatchUpLimit } from '../../guards/catch-up.js'
import { type AnyProtocol, type Clock, describe, EVENT, kindOf, Run, type State, System } from '../../index.js'
import { tickEvent, ticksOf } from '../events.js'
import { resolveEvent } from '../labels.js'
import { extendedClockOf, TIME_MAX, tickOf } from './leaps.js'

const HORIZON = 5

/** Odd seeds have a clock, which may be synchronous, and may jump. */
function timedProtocol(seed: number): AnyProtocol {
  const protocol = mixedProtocol(2 * seed - 1)
  const clock = { ...(protocol.definition.clock as Clock), horizon: HORIZON }
  return { ...protocol, definition: { ...protocol.definition, clock } }
}

test('a leap is allowed where the reference allows as many ticks, and leads to the same state', () => {
  const outcomes = new Set<string>()
  for (let seed = 1; seed <= 8; seed++) {
    const protocol = timedProtocol(seed)
    const [system, reference] = [new System(protocol), new Reference(protocol)]
    const nameOf = (state: ReferenceState | undefined) => state && canonical(state, system.cluster.fifo)
    const compare = (state: State): State[] => {
      for (const ticks of [1, 2, HORIZON]) {
        const choice = resolveEvent(system, state, tickOf(ticks))
        const after = choice && decoded(system, system.successor(state, choice.event))
        expect(nameOf(after)).toBe(nameOf(reference.leap(decoded(system, state), ticks)))
        outcomes.add(after ? 'allowed' : system.timeAt(state) + ticks > HORIZON ? 'too long' : 'held')
      }
      return successorsOf(system, state)
    }
    breadthFirst(system.initial, compare, (state) => state.join(), 20)
  }
  expect([...outcomes].sort()).toEqual(['allowed', 'held', 'too long'])
})

test.each([1, 2, 2 ** 26, 2 ** 26 + 1, 604_800_000, TIME_MAX])('a leap of %i ticks is one step', (ticks) => {
  const event = tickEvent(ticks)
  expect([kindOf(event), ticksOf(event)]).toEqual([EVENT.tick, ticks])
  const system = new System(timedProtocol(1), { lastTick: TIME_MAX })
  expect(describe(system, system.initial, { event, alternative: 0 })).toEqual(tickOf(ticks))
  const run = new Run(system)
  run.take({ event, alternative: 0 })
  expect(system.timeAt(run.last)).toBe(ticks)
})

test.each([0, -1, 1.5, Number.NaN])('a leap of %d ticks is no step', (by) => {
  const system = new System(timedProtocol(1))
  expect(resolveEvent(system, system.initial, { type: 'tick', by })).toBeUndefined()
})

test('the timetable of a schedule has each leap at its time', () => {
  expect(extendedClockOf([tickOf(1), tickOf(60), { type: 'heal' }, tickOf(1), tickOf(5)])).toEqual({
    lastTick: 67,
    leaps: [
      [1, 60],
      [62, 5],
    ],
  })
})

test('the calls that only time a handler again do not count as work', () => {
  const clock = vi.spyOn(performance, 'now')
  onTestFinished(() => clock.mockRestore())
  const callsIfEachTakes = (ms: number): number => {
    let elapsed = 0
    clock.mockImplementation(() => {
      elapsed += ms
      return elapsed
    })
    const system = new System(timedProtocol(1), { lastTick: TIME_MAX, catchUpLimit: new CatchUpLimit(-1, Infinity) })
    breadthFirst(
      system.initial,
      (state) => successorsOf(system, state),
      (state) => state.join(),
      20,
    )
    return system.reactions.handlerCalls
  }
  expect(callsIfEachTakes(5)).toBe(callsIfEachTakes(0))
})
