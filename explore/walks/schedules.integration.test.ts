/** Tests the Arbitrary through fast-check: generation, shrinking, printing, and replay by seed and path. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { drawValues } from '../../kernel/draws/index.js'
import { type AnyProtocol, ModelError, describe as named, type Run, replayExactly, System } from '../../kernel/index.js'
import { isThorough, tries } from '../../test/harness/thorough.js'
import { counters, pingPong, ToyState, toy, toyWords } from '../../test/protocols/minimal.js'
import { failing, planted } from '../../test/protocols/planted.js'
import { randomRun, randomSource } from '../../test/protocols/runs.js'
import { allModels } from '../../test/protocols/shipped.js'
import { shortestTo } from '../../test/reference/breadth-first.js'
import { runDetails } from '../../test/searches/run-details.js'
import { schedulers } from './schedulers/index.js'
import { Schedules, schedules } from './schedules.js'
import { walk } from './walk.js'

const protocols: [string, AnyProtocol][] = [
  ...(await allModels()).filter(([, { variant }]) => variant === null),
  ['counters', counters({ loss: 1, crash: 1, restart: 1, partition: 1 }, { giveUp: 1 })],
]

const name = 'two-phase commit, a participant that will not wait'
const bug = planted[name]!
const holds = (run: Run): boolean => failing(bug, run.system).failsAt(run) === undefined
const numRuns = 2000

test('fast-check finds a planted bug, and shrinks it to a few steps', async () => {
  const details = await runDetails(fc.property(schedules(bug.protocol), holds), { seed: 1, numRuns })
  expect(details.failed).toBe(true)
  const [run] = details.counterexample!
  const { isFailure } = failing(bug, run.system)
  expect(holds(run)).toBe(false)
  expect(run.length).toBeLessThanOrEqual(shortestTo(run.system, isFailure) + 4)
  expect(details.numShrinks).toBeGreaterThan(0)
})

test('a failure replays by its seed and path, in the same arbitrary and in a new one', async () => {
  const arbitrary = schedules(bug.protocol)
  const first = await runDetails(fc.property(arbitrary, holds), { seed: 7, numRuns })
  const { seed, counterexamplePath: path } = first
  for (const other of [arbitrary, schedules(bug.protocol)]) {
    const again = await runDetails(fc.property(other, holds), { seed, path: path!, endOnFailure: true, numRuns })
    expect(again.failed).toBe(true)
    expect(again.counterexample![0].schedule()).toEqual(first.counterexample![0].schedule())
  }
})

test('the same seed finds the same counterexample with cold and warm caches', async () => {
  const system = new System(bug.protocol)
  for (let seed = 0; seed < 50; seed++) randomRun(system, seed)
  const found = async (arbitrary: fc.Arbitrary<Run>) =>
    (await runDetails(fc.property(arbitrary, holds), { seed: 3, numRuns })).counterexample![0].schedule()
  expect(await found(new Schedules(() => system, 200))).toEqual(await found(schedules(bug.protocol)))
})

test('the report shows one event per line, and the seed and path', async () => {
  const run = () => fc.assert(fc.property(schedules(bug.protocol), holds), { seed: 1, numRuns })
  await expect(run).rejects.toThrow(/\{ seed: 1, path: "[\d:]+"/)
  await expect(run).rejects.toThrow(
    /Counterexample: \[two-phase-commit\/impatient-participant, \d+ steps:\n {2}1\. \{"type":"invoke"/,
  )
  await expect(run).rejects.toSatisfy((error) => String(error).length < 5000)
})

test.each(protocols)('%s: generated and shrunk runs replay exactly', async (_, protocol) => {
  const arbitrary = schedules(protocol, { depth: 40 })
  const canReplay = (run: Run) =>
    expect(replayExactly(run.system, run.schedule())).toMatchObject({
      stuckAt: undefined,
      run: { states: run.states },
    })
  await fc.assert(
    fc.property(arbitrary, fc.nat(), (run, pick) => {
      canReplay(run)
      expect(run.length).toBeLessThanOrEqual(40)
      const shrunk = [...arbitrary.shrink(run, undefined).take(12)]
      if (shrunk.length === 0) return
      const { value } = shrunk[pick % shrunk.length]!
      expect(value.length).toBeLessThan(run.length)
      canReplay(value)
    }),
    { seed: 2, numRuns: tries(6, 12) },
  )
})

test('a run ends at the depth limit, or when no step is enabled', () => {
  const endless = toy({
    init: () => toyWords.next(ToyState(), toyWords.setTimer('tick')),
    timeout: { tick: (state) => toyWords.next(state, toyWords.setTimer('tick')) },
  })
  for (const depth of [0, 1, 17])
    for (const [run] of drawValues(fc.tuple(schedules(endless, { depth })), { seed: 1, count: 5 }))
      expect(run.length).toBe(depth)
  const system = new System(pingPong(3))
  for (let seed = 0; seed < 10; seed++) expect(walk(system, randomSource(seed), 100).length).toBe(6)
})

/** The observable content of a run, without interned ids. */
const contentOf = ({ system, states, choices }: Run) =>
  states.map((state, i) => [
    choices[i] && named(system, state, choices[i]),
    system.cluster.nodes.map((_, node) => [system.locals.jsonOf(state[node]!), system.isUp(state, node)]),
    system.inFlight(state).map((envelope) => system.messages.textOf(envelope)),
    system.histories.eventsOf(state[system.at.history]!),
  ])

test.each(schedulers.map((scheduler) => [scheduler.name, scheduler] as const))(
  'scheduler %s: a seed gives the same run with cold and warm caches',
  (_, scheduler) => {
    // Together, the schedulers cover every protocol.
    const share = protocols.filter((_, i) => i % schedulers.length === schedulers.indexOf(scheduler))
    for (const [, protocol] of isThorough ? protocols : share) {
      const warm = new System(protocol)
      const run = (system: System, seed: number) => contentOf(walk(system, randomSource(seed), 40, scheduler))
      for (let other = 100; other < 105; other++) run(warm, other)
      for (let seed = 2; seed >= 0; seed--) expect(run(warm, seed)).toEqual(run(new System(protocol), seed))
    }
  },
)

test('only some runs have faults, and every kind with a budget occurs', () => {
  const protocol = counters({ loss: 3, duplication: 3, crash: 3, restart: 3, partition: 2 })
  const kinds = new Set<string>()
  let [withFaults, withoutFaults] = [0, 0]
  for (const run of drawValues(schedules(protocol), { seed: 4, count: 200 })) {
    const faults = run.schedule().filter(({ type }) => !['deliver', 'timeout', 'invoke'].includes(type))
    faults.length > 0 ? withFaults++ : withoutFaults++
    for (const { type } of faults) kinds.add(type)
  }
  expect([...kinds].sort()).toEqual(['crash', 'drop', 'duplicate', 'heal', 'lose', 'partition', 'restart'])
  expect(Math.min(withFaults, withoutFaults)).toBeGreaterThan(30)
})

test('a broken model makes fast-check throw the ModelError, with its schedule', async () => {
  const wrong = toy({ init: () => toyWords.next(ToyState(), toyWords.send('node', { type: 'ping', n: 1 })) })
  try {
    await fc.assert(fc.property(schedules(wrong), () => true))
    expect.unreachable()
  } catch (error) {
    expect(error).toBeInstanceOf(ModelError)
    expect((error as ModelError).schedule).toHaveLength(1)
  }
})
