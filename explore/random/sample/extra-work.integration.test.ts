/** A batch counts the extra work of its runs, whatever its sampler has seen before, and ends at its limit. */
import { Range } from 'immutable'
import { describe, expect, test, vi } from 'vitest'
import type { AnyProtocol } from '../../../kernel/index.js'
import { type ExtraWork, NO_EXTRA_WORK } from '../../../kernel/run/extra-work/index.js'
import { finallyHolds } from '../../../properties/kinds/index.js'
import { loggingMachine, loggingWriter, waitingMachine, wideMachine, writerOf } from '../../../test/protocols/costly.js'
import { deepen } from './deepen.js'
import { Sampler } from './sampler.js'

const batchOf = (sampler: Sampler, depth: number, start = 0, limit = {}) =>
  sampler.batch({ seed: 1, start, count: 5, depth, open: [], ...limit })

describe.each<[string, AnyProtocol]>([
  ['a machine', loggingMachine([0])],
  ['a protocol', loggingWriter(1, [0])],
])('the log of %s', (_, model) => {
  test('counts once it is large, and only once if all runs make the same', () => {
    const sampler = new Sampler(model, [])
    const work = [32, 34, 34, 32].map((depth) => batchOf(sampler, depth).extraWork?.values)
    expect(work).toEqual([undefined, (1 + 2) / 4, (1 + 2) / 4, undefined])
  })
})

const textWriter = (length: number) =>
  writerOf((state) => [{ state: state.set('text', `${state.steps}`.padEnd(length)) }])
const sender = (length: number) =>
  writerOf((state) => [{ state, notes: [Range(0, length).toList().push(state.steps)] }])
const wideWriter = (outcomes: number) => writerOf((state) => Array.from({ length: outcomes }, () => ({ state })))
const storm = (notes: number) => writerOf((state) => [{ state, notes: Range(0, notes).toArray() }])

describe.each<[string, keyof ExtraWork, AnyProtocol, AnyProtocol]>([
  ['different logs', 'values', loggingMachine([0, 1]), wideMachine(2)],
  ['long texts', 'values', textWriter(2_000), textWriter(1_000)],
  ['large messages', 'values', sender(40), sender(30)],
  ['wide choices', 'outcomes', wideWriter(64), wideWriter(63)],
  ['wide actions', 'outcomes', wideMachine(64), wideMachine(63)],
  ['disabled actions', 'calls', waitingMachine(200, 'count'), waitingMachine(60, 'count')],
  ['messages in flight', 'backlog', storm(200), storm(2)],
])('%s', (_, cause, costly, ordinary) => {
  test('count the same in a sampler that has made the runs before', () => {
    const sampler = new Sampler(costly, [])
    const { extraWork } = batchOf(sampler, 40, 5)
    expect(extraWork![cause]).toBeGreaterThan(0)
    expect({ ...extraWork, [cause]: 0 }).toEqual(NO_EXTRA_WORK)
    batchOf(sampler, 45, 0)
    expect(batchOf(sampler, 40, 5).extraWork).toEqual(extraWork)
  })

  test('count nothing at an ordinary size', () => {
    expect(batchOf(new Sampler(ordinary, []), 40).extraWork).toBeUndefined()
  })
})

test('a disabled action counts only once for the same values that it reads', () => {
  const callsWith = (guard: 'count' | 'isOpen') =>
    batchOf(new Sampler(waitingMachine(200, guard), []), 40).extraWork!.calls
  expect(callsWith('isOpen')).toBeLessThanOrEqual(210 / 4)
  expect(callsWith('count')).toBeGreaterThan(10 * callsWith('isOpen'))
})

test('a batch ends with the run that passes its limit', () => {
  const runsWithin = (extraWorkMax: number) =>
    batchOf(new Sampler(loggingMachine([0, 1]), []), 34, 0, { extraWorkMax }).runs
  expect([0, 1, 100].map(runsWithin)).toEqual([1, 2, 5])
})

test('no greater depth is tried after a very costly run', () => {
  const depthsTriedWith = (length: number): number[] => {
    const property = finallyHolds('ends', () => true)
    const sampler = new Sampler(textWriter(length), [property])
    const forEachRun = vi.spyOn(sampler, 'forEachRun')
    // A run that is not quiescent is too short, and asking the judge would only repeat the costly steps.
    vi.spyOn(sampler.judge, 'isQuiescent').mockReturnValue(false)
    deepen(sampler, [property], { seed: 1, depth: 10, depthMax: 80, shortShare: 1 / 4 }, () => false)
    return forEachRun.mock.calls.map(([{ depth }]) => depth)
  }
  expect(depthsTriedWith(10)).toEqual([10, 20, 40, 80])
  expect(depthsTriedWith(700_000)).toEqual([10, 20])
})
