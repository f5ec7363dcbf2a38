/** The declaration of an open workload, and the tools that take its runs one step at a time. */
import * as fc from 'fast-check'
import { List } from 'immutable'
import { describe, expect, test } from 'vitest'
import { latenciesOf } from '../../explore/analyses/cap/latency.js'
import { stepperOf } from '../../explore/analyses/stepper/index.js'
import { type Checkpoint, searchOf } from '../../explore/exhaustive/index.js'
import { activityOf } from '../../explore/judging/coverage/activity.js'
import { fairnessFlaw } from '../../explore/liveness/graph/labels.js'
import { OperationPairs } from '../../explore/verdicts/inherited/operation-pairs.js'
import { schedules } from '../../explore/walks/schedules.js'
import { anyTransaction, type Run, replayExactly, System } from '../../kernel/index.js'
import { guardOpenEntries } from '../../kernel/system/workload/index.js'
import { suite } from '../../properties/kinds/index.js'
import { parseTrace } from '../../traces/index.js'
import { erased, toy, toyWords } from '../protocols/minimal.js'
import { runDetails } from '../searches/run-details.js'
import { type OpenScenario, propertiesFor, protocolWith } from './differential/open-protocol.js'

const [read, write, stop] = [{ f: 'read' }, { f: 'write', value: 1 }, { f: 'stop' }] as const
const systemOf = (entry: object, rest: Omit<OpenScenario, 'workload'> = {}): System =>
  new System(protocolWith({ workload: [[entry as never]], ...rest }))

describe('an entry with anyOf', () => {
  test.each([
    [{ anyOf: [] }, 'workload[0][0]: expected anyOf to list operations'],
    [{ anyOf: [read, [write]] }, 'workload[0][0].anyOf[1]: expected an operation with an f'],
    [{ anyOf: [read, write], key: 'x' }, 'expected only at beside anyOf, got key'],
    [{ anyOf: [read, { f: 'erase' }] }, 'no role has invoke.erase'],
    [{ anyOf: [read, write], at: 'cache' }, 'client1#1 (write) to name nodes that accept it, got cache'],
    [{ anyOf: [read, { f: 'write', value: List([1]) }] }, 'expected a workload with anyOf to hold only JSON'],
    [{ anyOf: Array.from({ length: 257 }, (_, value) => ({ f: 'write', value })) }, 'at most 256 operations in anyOf'],
  ])('is refused if it is malformed: %#', (entry, message) => {
    expect(() => systemOf(entry)).toThrow(message)
  })

  test('may contain others, and is a listed operation if it has one option', () => {
    expect(systemOf({ anyOf: [read, { anyOf: [write, stop], at: 'primary' }] }).cluster.workload).toEqual([
      [{ anyOf: [read, { ...write, at: 'primary' }, { ...stop, at: 'primary' }] }],
    ])
    expect(systemOf({ anyOf: [read] }).cluster).toMatchObject({ isOpen: false, workload: [[read]] })
  })

  test('shows the last of 256 options in the history, and credits the response to it', () => {
    const writes = Array.from({ length: 255 }, (_, value) => ({ f: 'write', value }))
    const system = systemOf({ anyOf: [...writes, read] })
    const { run } = replayExactly(system, [{ type: 'invoke', client: 'client1', node: 'cache', operation: read }])
    expect(system.histories.eventsOf(run.last[system.at.history]!)).toEqual([
      { process: 0, type: 'invoke', f: 'read' },
      { process: 0, type: 'ok', f: 'read', value: 0 },
    ])
    expect(activityOf(system, run.reactions, []).succeeded).toEqual(['read'])
  })

  test('cannot be read as one operation in a configuration', () => {
    const listed = { clients: [[read]], schema: { anyOf: [{ type: 'string' }] } }
    expect(guardOpenEntries(listed)).toBe(listed)
    const { clients } = guardOpenEntries({ clients: [[read, { anyOf: [read, write] }]] })
    expect(JSON.stringify(clients)).toBe(JSON.stringify([[read, { anyOf: [read, write] }]]))
    expect(() => clients.flat().map((each) => (each as typeof read).f)).toThrow(
      'config.clients[0][1]: expected one operation',
    )
  })

  test('is refused by the measurement of latency', () => {
    expect(() => latenciesOf(systemOf({ anyOf: [read, write] }))).toThrow('got anyOf as operation client1#1')
  })

  test('is refused with strong fairness only if different options can be blocked in turn', () => {
    const flawOf = (anyOf: readonly object[], pause: number): string | undefined =>
      fairnessFlaw({ strong: ['invoke'] }, systemOf({ anyOf }, { faults: { pause } }))
    expect(flawOf([read, write], Infinity)).toContain('client1#1 (anyOf) go to different nodes')
    expect([flawOf([read, write], 2), flawOf([write, stop], Infinity)]).toEqual([undefined, undefined])
  })
})

describe('anyTransaction', () => {
  test('has every transaction once, the shortest first', () => {
    const texts = anyTransaction(1, ['x', 'y']).anyOf.map(({ value }) =>
      value.map((step) => step.join(' ').trim()).join(', '),
    )
    expect(new Set(texts).size).toBe(4 + 4 * 4)
    expect(texts.slice(0, 6)).toEqual(['r x', 'w x 11', 'r y', 'w y 11', 'r x, r x', 'r x, w x 12'])
  })

  test('gives different entries, and different steps, different values', () => {
    const valuesOf = (n: number) =>
      anyTransaction(n, ['x'], 7)
        .anyOf.at(-1)!
        .value.map(([, , value]) => value)
    expect(new Set([...valuesOf(1), ...valuesOf(2)]).size).toBe(14)
  })

  test.each([
    [() => anyTransaction(0.5, ['x']), 'a whole number from 0 on as n, got 0.5'],
    [() => anyTransaction(1, ['x', 'x']), 'a list of distinct keys'],
    [() => anyTransaction(1, ['x'], 0), 'a whole number from 1 on as steps, got 0'],
    [() => anyTransaction(1, ['x', 'y', 'z'], 3), 'at most 256 transactions, got 3 keys and 3 steps'],
  ])('refuses a wrong argument: %#', (call, message) => {
    expect(call).toThrow(message)
  })
})

const OPEN: OpenScenario = { workload: [[{ anyOf: [read, stop, write] }], [{ anyOf: [stop, read] }]] }
const WRITE_THEN_READ = [
  { type: 'invoke', client: 'client1', node: 'primary', operation: write },
  { type: 'deliver', from: 'primary', to: 'cache', message: { type: 'copy', id: 'client1#1', value: 1 } },
  { type: 'invoke', client: 'client2', node: 'cache', operation: read },
] as const

test('fast-check finds the options that fail, and shrinks their run', async () => {
  const readsOne = ({ system, last }: Run): boolean =>
    system.histories.eventsOf(last[system.at.history]!).some(({ f, value }) => f === 'read' && value === 1)
  const property = fc.property(schedules(protocolWith(OPEN)) as fc.Arbitrary<Run>, (run) => !readsOne(run))
  expect((await runDetails(property, { seed: 1, numRuns: 500 })).counterexample![0].schedule()).toEqual(WRITE_THEN_READ)
})

test('the explorer offers every option, and saves a run with a listed workload', async () => {
  const stepper = stepperOf(suite(protocolWith(OPEN) as never, propertiesFor(2).slice(0, 1) as never), {})
  const setting = { variant: null, config: 'only', property: null }
  const offered = await stepper.outcomes(setting, [], 0)
  expect(new Set(offered.map(({ words }) => words)).size).toBe(5)
  const { workload } = parseTrace(await stepper.trace(setting, WRITE_THEN_READ), 'saved.json')
  expect(workload).toEqual({ operations: [[write], [read]], of: { clients: 2, operations: 2, workloads: 6 } })
})

test.each(['finally all have ended', 'eventually all have ended'])(
  '%s names the option that a client waits with',
  (name) => {
    const protocol = protocolWith({ workload: [[{ anyOf: [read, stop] }]], faults: { crash: 1, restart: 0 } })
    const search = searchOf(
      protocol,
      propertiesFor(1).filter((property) => property.name === name),
    )
    search.run()
    const { why, workload } = search.counterexample(name, { modelFile: null })
    expect(workload!.operations).toEqual([[stop]])
    expect(why).toContain('In this workload, client1 invokes stop next, and waits for primary to take it.')
  },
)

test('a search resumes from a checkpoint with the same result', () => {
  const [protocol, properties] = [
    protocolWith({ ...OPEN, faults: { crash: 1, restart: 1 } }),
    propertiesFor(2).slice(1, 2),
  ]
  const taken: Checkpoint[] = []
  const offer = (take: () => Checkpoint): void => {
    // The image aliases the memory of the running search.
    const { image, ...rest } = take()
    const [tables, states, log] = [image.tables.slice(), image.states.slice(), image.log.slice()]
    taken.push({ ...structuredClone(rest), image: { ...image, tables, states, log } })
  }
  const { distinct, generated } = searchOf(protocol, properties, { checkpoints: { offer } }).run()
  const last = taken[Math.floor(taken.length / 2)]
  const resumed = searchOf(protocol, properties, { checkpoints: { offer: () => {}, last } }).run()
  expect(resumed.resumed!.states).toBeGreaterThan(1)
  expect(resumed).toMatchObject({ distinct, generated, end: 'complete' })
})

test('a renamed option is paired with the option of the base in its place', () => {
  const modelWith = (names: readonly string[]) => {
    const invoke = Object.fromEntries(names.map((f) => [f, (state: unknown) => toyWords.next(state)]))
    return erased(toy({ invoke } as never, { workload: [[{ anyOf: names.map((f) => ({ f })) } as never]] }))
  }
  const config = { nodes: 1 }
  const pairs = new OperationPairs(modelWith(['get', 'write']), modelWith(['read', 'write']), [
    { config, namesake: config },
  ])
  expect(pairs.names).toEqual(new Map([['get', 'read']]))
})
