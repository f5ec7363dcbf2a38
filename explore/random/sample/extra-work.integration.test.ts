/** A batch counts the extra work of its runs, whatever its sampler has seen before, and ends at its limit. */
import { Range } from 'immutable'
import { describe, expect, test, vi } from 'vitest'
import type { AnyProtocol } from '../../../kernel/index.js'
import { type ExtraWork, NO_EXTRA_WORK } from '../../../kernel/run/extra-work/index.js'
import { type AnyProperty, always, finallyHolds } from '../../../properties/kinds/index.js'
import {
  busyMachine,
  choosingMachine,
  loggingMachine,
  loggingWriter,
  tableWriter,
  type WriterView,
  waitingMachine,
  wideMachine,
  writerOf,
} from '../../../test/protocols/costly.js'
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
    const work = [32, 34, 34, 32].map((depth) => batchOf(sampler, depth).extraWork?.values ?? 0)
    expect(work).toEqual([0, (1 + 2) / 8, (1 + 2) / 8, 0])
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
  ['disabled actions', 'calls', waitingMachine(200, 'count'), choosingMachine(8)],
  ['messages in flight', 'backlog', storm(200), storm(2)],
])('%s', (_, cause, costly, ordinary) => {
  test('count the same in a sampler that has made the runs before', () => {
    const sampler = new Sampler(costly, [])
    const { extraWork } = batchOf(sampler, 40, 5)
    expect(extraWork![cause]).toBeGreaterThan(0)
    // A large value also makes the calls that get it costly, and the reverse.
    expect({ ...extraWork, [cause]: 0, calls: 0, values: 0 }).toEqual(NO_EXTRA_WORK)
    batchOf(sampler, 45, 0)
    expect(batchOf(sampler, 40, 5).extraWork).toEqual(extraWork)
  })

  test('count nothing at an ordinary size', () => {
    expect(batchOf(new Sampler(ordinary, []), 40).extraWork?.[cause] ?? 0).toBe(0)
  })
})

test('a disabled action counts only once for the same values that it reads', () => {
  const callsWith = (guard: 'count' | 'isOpen') =>
    batchOf(new Sampler(waitingMachine(200, guard), []), 40).extraWork!.calls
  expect(callsWith('isOpen')).toBeLessThan(100)
  expect(callsWith('count')).toBeGreaterThan(10 * callsWith('isOpen'))
})

test('the calls of a protocol count only if its states seldom repeat', () => {
  const callsWith = (period: number) => batchOf(new Sampler(tableWriter(0, period), []), 200).extraWork?.calls
  expect(callsWith(10)).toBeUndefined()
  expect(callsWith(Infinity)).toBeGreaterThan(5 * 60)
})

test('a large table makes calls costly only if a property reads it, whatever the sampler has judged before', () => {
  const callsWith = (field: 'log' | 'text') => {
    const property = always<WriterView>(
      'reads',
      ({ nodes }) => nodes.writer[0]![field] !== undefined,
    ) as unknown as AnyProperty
    const sampler = new Sampler(tableWriter(320), [property])
    return [1, 2].map(() => batchOf(sampler, 40, 0, { open: ['reads'] }).extraWork?.calls ?? 0)
  }
  const [first, second] = callsWith('log')
  expect([first! > 500, second]).toEqual([true, first])
  expect(callsWith('text')).toEqual([0, 0])
})

test('an action that chooses counts only once for the same values that it reads', () => {
  expect(batchOf(new Sampler(choosingMachine(8), []), 50).extraWork).toBeUndefined()
})

test('a guided step pays for all actions of a machine, where a random step calls only one', () => {
  const workWith = (actions: number) => {
    const { extraWork, guidedWork = 0, steps } = batchOf(new Sampler(busyMachine(actions), []), 30)
    return { extraWork, perGuidedStep: guidedWork / steps }
  }
  expect(workWith(4)).toEqual({ extraWork: undefined, perGuidedStep: 0 })
  expect(workWith(400)).toEqual({ extraWork: undefined, perGuidedStep: expect.closeTo(400 / 8, -1) })
})

test('a batch ends with the run that passes its limit', () => {
  const runsWithin = (extraWorkMax: number) =>
    batchOf(new Sampler(loggingWriter(1, [0, 1]), []), 34, 0, { extraWorkMax }).runs
  expect([0, 0.5, 100].map(runsWithin)).toEqual([1, 2, 5])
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
  expect(depthsTriedWith(1_400_000)).toEqual([10, 20])
})
