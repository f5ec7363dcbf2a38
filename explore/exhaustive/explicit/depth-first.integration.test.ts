/** Compares depth-first with breadth-first search: the same states under any limit, and valid counterexamples. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type AnyProtocol, System, type SystemOptions } from '../../../kernel/index.js'
import { MachineSystem } from '../../../kernel/machine/index.js'
import { twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { catalogue, machineSpecs } from '../../../properties/index.js'
import type { PlantedBug } from '../../../properties/kinds/index.js'
import { tries } from '../../../test/harness/thorough.js'
import { counters, erased, pingPong, stream } from '../../../test/protocols/minimal.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { releaseAfterTest } from '../../../test/searches/release.js'
import { replayTrace } from '../../../traces/index.js'
import { ClusterRowModel } from '../../engine/cluster/model.js'
import { MachineRowModel } from '../../engine/machine-rows.js'
import type { RowModel } from '../../engine/rows.js'
import { distanceOf } from '../../state-space/path.js'
import { declaredSearch } from '../declared.js'
import { protocolChecker } from '../model/protocol-instance.js'
import { BreadthFirst, type SearchLimits } from './breadth-first.js'
import { exhaustVerdictOf } from './conclude.js'
import { DepthFirst } from './depth-first.js'

interface Searches {
  readonly bfs: BreadthFirst
  readonly deep: DepthFirst
}

/** Runs both searches on one system, so that equal states have equal vectors. */
function withBoth(model: () => RowModel, limits: SearchLimits, compare: (searches: Searches) => void): void {
  const [bfs, deep] = [new BreadthFirst(model(), limits), new DepthFirst(model(), limits)]
  bfs.run()
  deep.run()
  compare({ bfs, deep })
  bfs.model.engine.release()
  deep.model.engine.release()
}

/** Returns a factory of row models that share one system, and so its ids. */
function modelOf(protocol: AnyProtocol, options: SystemOptions = {}): () => RowModel {
  const system = new System(protocol, options)
  return () => new ClusterRowModel(system)
}

const machineOf = (system: MachineSystem) => () => new MachineRowModel(system)

function expectSameStates({ bfs, deep }: Searches): void {
  expect([deep.set.size, deep.judged, deep.cut]).toEqual([bfs.set.size, bfs.judged, bfs.cut])
  const state: number[] = []
  let missing = 0
  for (let index = 0; index < deep.set.size; index++) {
    deep.set.load(index, state)
    if (bfs.set.find(Int32Array.from(state), state.length) < 0) missing++
  }
  expect(missing).toBe(0)
}

const small: [string, AnyProtocol, SystemOptions][] = [
  ['ping-pong, lossy and duplicating', pingPong(3), { faults: { loss: 2, duplication: 2 } }],
  ['a FIFO stream', stream(3, { order: 'fifo' }), { faults: { loss: 1, duplication: 1, timeout: 4 } }],
  ['counters whose clients give up', counters({ crash: 1, restart: 1 }, { giveUp: 1 }), {}],
  ['two-phase commit', erased(twoPhaseCommit), { faults: { duplication: 0, timeout: 1 } }],
]

test.each(small)('%s: the same states, and as many successors', (_, protocol, options) => {
  withBoth(modelOf(protocol, options), {}, ({ bfs, deep }) => {
    expectSameStates({ bfs, deep })
    expect(deep.generated).toBe(bfs.generated)
    expect(deep.levels.reduce((sum, states) => sum + states, 0)).toBe(deep.set.size)
    // A depth-first path is never shorter than the shortest one.
    expect(deep.depth).toBeGreaterThanOrEqual(bfs.depth)
  })
})

test('plain machines have the same states in both orders', () => {
  for (const { machine } of machineSpecs.filter(({ machine: { name } }) => name !== 'specs/paxos'))
    withBoth(machineOf(new MachineSystem(machine)), { states: 20_000 }, (searches) => {
      if (searches.bfs.cut === undefined) expectSameStates(searches)
    })
})

test('a depth limit covers the same states, each at its shortest distance', async () => {
  const agrees = (protocol: AnyProtocol, depth: number) =>
    withBoth(modelOf(protocol), { depth, states: 1_000 }, ({ bfs, deep }) => {
      if (bfs.set.size >= 1_000) return
      expectSameStates({ bfs, deep })
      expect(deep.levels).toEqual(bfs.levels)
      const reached = deep.levels.map(() => 0)
      for (let index = 0; index < deep.set.size; index++) reached[distanceOf(deep.set, index)]!++
      expect(reached).toEqual(bfs.levels)
    })
  await fc.assert(fc.property(randomProtocols, fc.integer({ min: 0, max: 12 }), agrees), {
    numRuns: tries(40, 80),
    seed: 7,
  })
})

test('random protocols have the same states in both orders', async () => {
  const agrees = (protocol: AnyProtocol) =>
    withBoth(modelOf(protocol), { states: 1_000 }, (searches) => {
      if (searches.bfs.cut !== undefined) return
      expectSameStates(searches)
      expect(searches.deep.generated).toBe(searches.bfs.generated)
    })
  await fc.assert(fc.property(randomProtocols, agrees), { numRuns: tries(30, 60), seed: 5 })
})

test('ends on a stop request or at the state limit', () => {
  const model = () => new ClusterRowModel(new System(counters({ partition: 1, loss: 1 }), { config: 'three' }))
  const stopped = new DepthFirst(model())
  let polls = 0
  stopped.run(undefined, () => (++polls > 1 ? 'time is up' : undefined))
  expect(stopped.cut).toEqual({ by: 'stop', reason: 'time is up' })
  expect(stopped.expanded).toBeLessThan(stopped.set.size)
  const withSameFaults = new DepthFirst(model(), { states: 50 })
  withSameFaults.run()
  expect(withSameFaults.cut).toEqual({ by: 'states' })
  expect([withSameFaults.set.size >= 50, withSameFaults.judged]).toEqual([true, withSameFaults.set.size])
})

const bugs = catalogue
  .flatMap((suite) =>
    suite.variants.map((bug) => [`${suite.protocol.name}/${bug.protocol.variant}`, suite, bug] as const),
  )
  .filter(([, { protocol }]) => protocol.name === 'idempotent-sink' || protocol.name === 'two-phase-commit')

test.each(bugs)('%s is caught by a valid counterexample that is not labelled shortest', (_, suite, bug: PlantedBug) => {
  const exhaustive = bug.exhaustive[0]!
  const search = releaseAfterTest(declaredSearch(suite, bug, exhaustive, { order: 'depth-first' }))
  const report = search.run()
  expect(report.end).toBe('violation')
  const property = search.model.properties.find(({ name }) => name === bug.caughtBy)!
  const trace = search.counterexample(property.name, { modelFile: null })
  expect(trace.minimality).toBe('1-minimal')
  expect(trace.steps.length).toBeGreaterThanOrEqual(exhaustive.found!.length!)
  expect(search.model.judge.failsAt(replayTrace(trace, search.model.space.system), property)).toBe(trace.steps.length)
})

test('a complete search has the same verdicts in both orders', () => {
  for (const name of ['idempotent-sink', 'quorum-store']) {
    const suite = catalogue.find(({ protocol }) => protocol.name === name)!
    const verdicts = (['breadth-first', 'depth-first'] as const).map((order) => {
      const search = releaseAfterTest(declaredSearch(suite, null, suite.exhaustive[0]!, { order }))
      const report = search.run()
      return search.model.properties.map((property) => exhaustVerdictOf(property, report, 'holds', undefined).verdict)
    })
    expect(verdicts[1]).toEqual(verdicts[0])
  }
})

test('a truncated search does not claim a covered depth', () => {
  const property = catalogue[0]!.properties.find(({ kind }) => kind === 'always')!
  const search = releaseAfterTest(
    protocolChecker(erased(twoPhaseCommit), [property], { order: 'depth-first', limits: { states: 500 } }),
  )
  const cut = exhaustVerdictOf(property, search.run(), 'holds', undefined)
  expect(cut).toMatchObject({ verdict: 'valid' })
  const stopped = releaseAfterTest(protocolChecker(erased(twoPhaseCommit), [property], { order: 'depth-first' }))
  let polls = 0
  const { reason } = exhaustVerdictOf(
    property,
    stopped.run(() => (++polls > 1 ? 'stopped' : undefined)),
    'holds',
    undefined,
  )
  expect(reason).toBe('stopped; 1,024 states judged, depth first')
})

test('liveness requires an unbounded search', () => {
  const duel = catalogue.find(({ protocol }) => protocol.name === 'raft')!
  const property = duel.properties.filter(({ kind }) => kind === 'eventually')
  const search = (limits: SearchLimits) =>
    releaseAfterTest(
      protocolChecker(duel.protocol, property, { system: { config: 'duel' }, order: 'depth-first', limits }),
    )
  expect(() => search({ depth: 5 })).toThrow('expected no bound on depth or states for a depth-first search')
  const { findings } = search({}).run()
  expect(findings.map(({ length }) => length === undefined)).toEqual([false, true])
})
