/** A machine that runs as a protocol has the same states, whatever its values are. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { protocolChecker } from '../../explore/exhaustive/model/protocol-instance.js'
import { buildCounterexample, Sampler } from '../../explore/index.js'
import { machineSpecs } from '../../properties/index.js'
import { always, type MachineSuite, machineSuite, sometimes } from '../../properties/kinds/index.js'
import { suiteOf } from '../../properties/kinds/machine-protocol.js'
import { randomRun } from '../../test/protocols/runs.js'
import { exhaustMachine } from '../../test/searches/machines.js'
import { runAndRelease } from '../../test/searches/release.js'
import { machineTraceOf, replayMachine } from '../../traces/machine/index.js'
import { localJson, replayExactly, System } from '../index.js'
import { ANY, anyValue, MachineSystem, oneOf, range, subsetOf, variables } from '../machine/index.js'

/** Counts the protocol's states, excluding the one before an initial state is chosen. */
function statesOf(given: MachineSuite): number {
  const suite = suiteOf(given)
  const properties = suite.properties.filter(({ kind }) => kind === 'always' || kind === 'sometimes')
  const { end, distinct } = runAndRelease(protocolChecker(suite.protocol, properties, { limits: { states: 20_000 } }))
  expect(end).toBe('complete')
  let initial = 0
  new MachineSystem(given.machine).initial(() => void initial++)
  return distinct - (initial > 1 ? 1 : 0)
}

// Only machines without an expected violation, which would end the search early.
test.each(
  machineSpecs
    .filter(({ properties }) => properties.every(({ refuted }) => refuted === undefined))
    .map((suite) => [suite.machine.name, suite] as const),
)('%s has as many states as a protocol', (_, suite) => {
  expect(statesOf(suite)).toBe(exhaustMachine(suite).report.distinct)
})

test('a violation in one of several initial states is reported at the start', () => {
  const { machine } = variables(() => ({ n: oneOf(...range(0, 3)) }))
  const counting = machine({
    name: 'counting',
    configs: { only: {} },
    init: () => ({ n: ANY }),
    actions: () => ({ Add: ({ n }) => n < 3 && { n: n + 1 } }),
  })
  const { protocol, properties } = suiteOf(machineSuite(counting, [always('not two', ({ n }) => n !== 2)]))
  const sampler = new Sampler(protocol, properties)
  const options = { seed: 1, run: 0, modelFile: null, proofStates: 100 }
  const run = Array.from({ length: 20 }, (_, i) => sampler.runAt(1, i, 10)).find(
    (each) => sampler.judge.failsAt(each, properties[0]!) !== undefined,
  )!
  expect(machineTraceOf(buildCounterexample(run, properties[0]!, sampler.judge, options))).toMatchObject({
    steps: [{ action: null, state: { n: 2 } }],
    why: ['n = 2 (from the start).'],
  })
})

const Entry = Record({ n: 0, by: '' })

/** Variable names that Records reserve, objects as elements, and a value without a domain. */
const odd = variables(() => ({
  size: oneOf(...range(0, 3)),
  get: subsetOf([
    { type: 'a', size: 1 },
    { type: 'b', size: 2 },
  ]),
  log: anyValue<List<InstanceType<typeof Entry>>>(),
}))
const oddMachine = odd.machine({
  name: 'odd',
  configs: { only: {} },
  init: () => ({ size: ANY, get: [], log: List() }),
  actions: () => ({
    Note: ({ size, log }) => log.size < 2 && { log: log.push(Entry({ n: size, by: 'Note' })) },
    Take: ({ get }) => ({ get: get.add({ type: 'b', size: 2 }) }),
    Any: ({ size }) => size === 0 && [{ size: 1 }, { size: 2 }, { size: 0 }],
    Stay: ({ size }) => ({ size }),
  }),
})

test('a counterexample has plain values, and replays on the machine', () => {
  const given = machineSuite(oddMachine, [
    always('not both', ({ log, get }) => log.size < 2 || log.first()?.n === 3 || get.size === 0),
  ])
  const { protocol, properties } = suiteOf(given)
  const sampler = new Sampler(protocol, properties)
  const [found] = sampler.batch({ seed: 1, start: 0, count: 100, depth: 50, open: ['not both'] }).findings
  const run = sampler.runAt(1, found!.run!, 50)
  const shrunk = buildCounterexample(run, properties[0]!, sampler.judge, {
    seed: 1,
    run: found!.run!,
    modelFile: null,
    proofStates: 10_000,
  })
  const trace = machineTraceOf(shrunk)
  expect(trace).toMatchObject({ minimality: 'shortest', origin: { steps: run.length - 1 } })
  // Choosing an initial state is not a step.
  expect(trace.steps.map(({ action }) => action).sort()).toEqual(['Note', 'Note', 'Take', null])
  const { size } = trace.steps[0]!.state
  expect(trace.steps.at(-1)!.state).toEqual({
    size,
    get: { $set: [{ type: 'b', size: 2 }] },
    log: [
      { n: size, by: 'Note' },
      { n: size, by: 'Note' },
    ],
  })
  expect(trace.why).toEqual(['get = {b(size 2)} (since @3), log = [{n 0, by Note}, {n 0, by Note}] (since @2).'])
  expect(replayMachine(trace, new MachineSystem(oddMachine))).toHaveLength(4)
})

describe('an action with many successors', () => {
  const { machine } = variables(() => ({ n: oneOf(...range(0, 999)) }))
  const leaping = (from: number) =>
    machineSuite(
      machine({
        name: 'leaping',
        configs: { only: {} },
        init: () => ({ n: 0 }),
        actions: () => ({
          Step: ({ n }) => n < from && { n: n + 1 },
          Leap: ({ n }) => n === from && range(500, 699).map((next) => ({ n: next })),
        }),
      }),
      [sometimes('the last one is reached', ({ n }) => n === 699)],
    )

  test('has all of them explored, at any depth', () => {
    expect(statesOf(leaping(5))).toBe(206)
    expect(statesOf(leaping(400))).toBe(601)
  })

  test('takes any of them in a random run, and replays', () => {
    const system = new System(suiteOf(leaping(5)).protocol)
    const runs = Array.from({ length: 300 }, (_, seed) => randomRun(system, seed))
    const ends = new Set(runs.map((run) => JSON.stringify(localJson(system, run.last[0]!))))
    expect(ends.size).toBeGreaterThan(100)
    for (const run of runs.slice(0, 20)) expect(replayExactly(system, run.schedule()).run.last).toEqual(run.last)
  })

  test('is rejected beyond the limit', () => {
    const plane = variables(() => ({ x: oneOf(...range(0, 299)), y: oneOf(...range(0, 299)) }))
    const anywhere = plane.machine({
      name: 'anywhere',
      configs: { only: {} },
      init: () => ({ x: ANY, y: ANY }),
      actions: () => ({ Back: () => ({ x: 0 }) }),
    })
    const { protocol } = suiteOf(machineSuite(anywhere, [always('it is somewhere', () => true)]))
    expect(() => new System(protocol)).toThrow('expected at most 65535 initial states to choose from, got 90000')
  })
})
