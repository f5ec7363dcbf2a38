/** Compares a search that resumes with edited properties with a new search of those properties. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, type ViewOf, vocabulary } from '../../../kernel/index.js'
import { oneOf, range, variables } from '../../../kernel/machine/index.js'
import {
  type AnyProperty,
  always,
  everyStep,
  finallyHolds,
  forEachNode,
  machineSuite,
  neverDecreases,
  sometimes,
} from '../../../properties/kinds/index.js'
import { erased } from '../../../test/protocols/minimal.js'
import { comparableResult, copyCheckpoint } from '../../../test/searches/checkpoints.js'
import { diskInMemory } from '../../../test/searches/disk.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { CannotRejudge, ModelMismatch } from '../../engine/query-log.js'
import { machineChecker } from '../model/machine-instance.js'
import { searchOf } from '../sound-search.js'
import type { Checkpoint } from './breadth-first.js'
import type { ModelCheckerOptions } from './model-checker.js'

const { role, next, send, protocol } = vocabulary<{
  role: 'source' | 'replica'
  message: { type: 'add'; amount: number }
}>()
const Replica = Record({ sum: 0, seen: List<number>() })

const summing = (remembers: boolean) =>
  protocol({
    name: 'summing',
    roles: {
      source: role({
        init: ({ nodes }) =>
          next(
            Record({})(),
            ...[1, 2, 4].flatMap((amount) => nodes.replica.map((to) => send(to, { type: 'add', amount }))),
          ),
      }),
      replica: role({
        symmetric: true,
        init: () => Replica(),
        receive: {
          add: ({ sum, seen }, { amount }) =>
            next(Replica({ sum: sum + amount, seen: remembers ? seen.push(amount) : seen })),
        },
      }),
    },
    cluster: () => ({ source: 1, replica: 2 }),
    configs: { only: {} },
    workload: () => [],
    observers: {
      steps: { init: (): number => 0, observe: (count, { event }) => count + (event.type === 'receive' ? 1 : 0) },
      any: { init: (): boolean => false, observe: (seen, { event }) => seen || event.type === 'receive' },
    },
  })
type View = ViewOf<ReturnType<typeof summing>>
const model = erased(summing(true))

const sums = ({ nodes }: View): number[] => nodes.replica.map(({ sum }) => sum)
const invariant = (holds: (view: View) => boolean) => always<View>('p', holds) as AnyProperty
const bounded = invariant((view) => sums(view).every((sum) => sum <= 7) && view.observers.steps <= 6)
const reordered = invariant(
  (view) => view.observers.any !== undefined && view.observers.steps <= 6 && sums(view).length > 0,
)
const shallow = invariant((view) => !sums(view).includes(3))
const converged = (sum: number) =>
  finallyHolds<View>('f', (view) => sums(view).every((each) => each === sum)) as AnyProperty
const counted = (stepMax: number) =>
  everyStep<View>('s', (x, y) => y.observers.steps - x.observers.steps <= stepMax) as AnyProperty
const growing = everyStep<View>('g', neverDecreases('replica', 'sum')) as AnyProperty

function checkpointsOf(properties: readonly AnyProperty[], options: ModelCheckerOptions = {}, last?: Checkpoint) {
  const taken: Checkpoint[] = []
  const offer = (take: () => Checkpoint) => void taken.push(copyCheckpoint(take()))
  runAndRelease(searchOf(model, properties, { ...options, checkpoints: { last, offer } }))
  return taken
}

function finish(
  properties: readonly AnyProperty[],
  options: ModelCheckerOptions,
  last?: Checkpoint,
  of: AnyProtocol = model,
) {
  const setAside = (mismatch: ModelMismatch) => (mismatch instanceof CannotRejudge ? mismatch.message : undefined)
  const search = searchOf(of, properties, { ...options, checkpoints: { last, setAside, offer() {} } })
  const report = search.run()
  const result = comparableResult(search, properties)
  search.release()
  return { report, result }
}

const ALL = { untilDecided: true }
const never = sometimes<View>('never', () => false) as AnyProperty

describe('resumes from every checkpoint with the result of a new search', () => {
  test.each<[string, AnyProperty[], AnyProperty[]]>([
    ['another order of reads', [bounded], [reordered]],
    ['an invariant that now fails', [bounded], [shallow]],
    ['an invariant that now holds', [shallow], [bounded]],
    ['more conjuncts', [bounded], [invariant(forEachNode<View, 'replica'>('replica', ({ sum }) => sum < 5))]],
    ['another kind', [bounded], [sometimes<View>('p', (view) => sums(view).includes(6)) as AnyProperty]],
    ['a property more', [], [shallow]],
    ['a property less', [shallow, converged(7)], [converged(7)]],
    ['a finally that now fails', [bounded, converged(7)], [reordered, converged(6)]],
    ['step properties that read the same observer', [bounded, counted(1), growing], [reordered, counted(1), growing]],
    ['step properties whose trees move', [bounded, counted(1)], [counted(1), shallow]],
  ])('%s', (_, before, after) => {
    const [old, edited] = [
      [...before, never],
      [...after, never],
    ]
    const { result } = finish(edited, ALL)
    const resumed = checkpointsOf(old, ALL).map((last) => finish(edited, ALL, last))
    for (const each of resumed) expect(each.result).toEqual(result)
    expect(resumed.map(({ report }) => report.resumed!.restarted).filter(Boolean)).toEqual([])
    expect(resumed.at(-1)!.report.resumed).toMatchObject({ rejudged: true })
  })
})

test('finds a shortest violation among the stored states, and expands no more', () => {
  const fresh = finish([shallow], {})
  for (const last of checkpointsOf([bounded])) {
    const { report, result } = finish([shallow], {}, last)
    expect(report).toMatchObject({ end: 'violation', judged: fresh.report.judged, findings: fresh.report.findings })
    expect(result.traces.map(({ steps }) => steps)).toEqual(fresh.result.traces.map(({ steps }) => steps))
    if (last.progress.judged > fresh.report.judged) expect(report.statesPerDepth).toEqual(last.progress.levels)
  }
})

test('the checkpoints of a rejudged search resume as they are, and can be judged once more', () => {
  const suiteWith = (property: AnyProperty) => [property, counted(1), converged(7), never]
  const later = checkpointsOf(suiteWith(reordered), ALL, checkpointsOf(suiteWith(bounded), ALL)[5])
  expect(later.length).toBeGreaterThan(3)
  const [unedited, afterEdit] = [reordered, shallow].map((property) => finish(suiteWith(property), ALL).result)
  for (const last of later) {
    const same = finish(suiteWith(reordered), ALL, last)
    expect(same.report.resumed).toEqual({ states: last.progress.judged, levels: last.progress.levels.length - 1 })
    expect(same.result).toEqual(unedited)
    const edited = finish(suiteWith(shallow), ALL, last)
    expect(edited.report.resumed).toMatchObject({ rejudged: true })
    expect(edited.result).toEqual(afterEdit)
  }
})

test('a stop before all stored states are judged again proves nothing, and writes no checkpoint', () => {
  let [polls, offers] = [0, 0]
  const checkpoints = { last: checkpointsOf([bounded]).at(-1), offer: () => void offers++ }
  const report = searchOf(model, [reordered], { checkpoints }).run(() => (++polls === 3 ? 'enough' : undefined))
  expect(report).toMatchObject({ end: 'stop', judged: 7 })
  expect(offers).toBe(0)
})

test('judges the states that are on disk', () => {
  const disk = diskInMemory()
  const last = checkpointsOf([bounded, never], { ...ALL, disk }).at(-1)!
  expect(last.image.stored).toBeGreaterThan(100)
  const { report, result } = finish([shallow, never], { ...ALL, disk }, last)
  expect(report.resumed).toMatchObject({ rejudged: true })
  expect(result).toEqual(finish([shallow, never], ALL).result)
})

describe('starts over, and says why', () => {
  const symmetry = { reductions: { symmetry: true } }
  const small = everyStep<View>('g', {
    ...neverDecreases('replica', ({ sum }: { sum: number }) => -sum),
  }) as AnyProperty
  test.each<[string, AnyProperty[], AnyProperty[], ModelCheckerOptions, RegExp]>([
    ['a step property that now fails', [counted(1)], [counted(0)], {}, /transitions/],
    ['a rule about one node that now fails', [growing], [small], {}, /transitions/],
    ['a new step property', [bounded], [bounded, counted(0)], {}, /transitions/],
    ['a step property that was violated', [counted(0), never], [counted(1), never], ALL, /was violated/],
    ['a rule about one node that was violated', [small, never], [growing, never], ALL, /was violated/],
    ['a search that was ending', [shallow], [bounded], {}, /was ending/],
  ])('%s', (_, before, after, options, reason) => {
    const { report, result } = finish(after, options, checkpointsOf(before, options).at(-1))
    expect(report.resumed).toEqual({ states: 0, levels: 0, restarted: expect.stringMatching(reason) })
    expect(result).toEqual(finish(after, options).result)
  })

  test('a property that is no longer symmetric is refused, as in a new search', () => {
    const last = checkpointsOf([bounded], symmetry).at(-1)
    const lopsided = invariant(({ nodes }) => nodes.replica[0]!.sum <= nodes.replica[1]!.sum + 6)
    const outcomeOf = (from?: Checkpoint): unknown => {
      try {
        return finish([lopsided], symmetry, from).result
      } catch (error) {
        return error
      }
    }
    expect(outcomeOf(last)).toEqual(outcomeOf())
  })
})

test('a changed handler is not taken for a changed property', () => {
  const resume = () => finish([reordered], {}, checkpointsOf([bounded]).at(-1), erased(summing(false)))
  expect(resume).toThrow(ModelMismatch)
})

test('judges a machine again', () => {
  const grid = variables(() => ({ x: oneOf(...range(0, 79)), y: oneOf(...range(0, 79)) })).machine({
    name: 'grid',
    configs: { only: {} },
    init: () => ({ x: 0, y: 0 }),
    actions: () => ({ Right: ({ x }) => x < 79 && { x: x + 1 }, Up: ({ y }) => y < 79 && { y: y + 1 } }),
  })
  const searchAvoiding = (corner: number, options: ModelCheckerOptions) => {
    const { properties } = machineSuite(grid, [always('p', ({ x, y }) => x !== corner || y !== corner)])
    return runAndRelease(machineChecker(grid, properties, options))
  }
  let last: Checkpoint | undefined
  let offers = 0
  const offer = (take: () => Checkpoint): void => {
    if (++offers === 300) last = copyCheckpoint(take())
  }
  expect(searchAvoiding(80, { checkpoints: { offer } }).end).toBe('complete')
  const report = searchAvoiding(70, { checkpoints: { last, rejudges: true, offer() {} } })
  expect(report.findings).toEqual(searchAvoiding(70, {}).findings)
  expect(report.findings[0]!.index).toBeLessThan(last!.progress.judged)
})
