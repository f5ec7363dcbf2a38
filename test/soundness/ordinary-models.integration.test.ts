/** Ordinary models get right verdicts, complete assumptions and accurate errors. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { type AnyView, System, vocabulary } from '../../kernel/index.js'
import { oneOf, variables } from '../../kernel/machine/index.js'
import { always, finallyHolds, machineSuite, suite } from '../../properties/kinds/index.js'
import { erased, type ToyOptions, ToyState, toy, toyWords } from '../protocols/minimal.js'
import { Steered } from '../protocols/runs.js'

const { next, send } = toyWords
const SEARCHES = ['breadth-first', 'depth-first', 'symbolic'] as const
const ping = (n: number) => ({ type: 'ping', n }) as const
const suiteOf = (protocol: object, property: object) => suite(protocol as never, [property] as never)
const arrivals = ({ nodes }: AnyView): string => (nodes.node![1] as ToyState).kept

/** The first node sends 1 and 2, and the second records what arrives. */
const stream = (options: ToyOptions) =>
  toy(
    {
      durable: ['kept'],
      init: ({ self }) => next(ToyState(), ...(self === 'node1' ? [1, 2] : []).map((n) => send('node2', ping(n)))),
      receive: { ping: (state, { n }) => next(state.set('kept', state.kept + n)) },
    },
    { nodes: 2, ...options },
  )

describe('a duplicate on a FIFO link', () => {
  const protocol = stream({ network: { order: 'fifo' }, faults: { duplication: 1 } })
  const avoiding = (order: string) =>
    suiteOf(
      protocol,
      always<AnyView>('avoids', (view) => arrivals(view) !== order),
    )

  test.each([
    ['112', ['m1', 'm3', 'm2']],
    ['121', ['m1', 'm2', 'm3']],
  ])('arrives as %s in every search', async (order, names) => {
    const subject = avoiding(order)
    const traces = [(await check(subject, { runs: 100, states: 0, guided: 0 })).traces[0]!]
    for (const search of SEARCHES) traces.push((await exhaust(subject, { search, workers: 1 })).traces[0]!)
    for (const trace of traces) {
      expect(trace.steps.slice(1)).toMatchObject(names.map((message) => ({ message })))
      expect((await replay(JSON.parse(JSON.stringify(trace)), { suite: subject })).verdict).toBe('invalid')
    }
  })

  test('goes last if its event has no choice, as in stored traces', () => {
    const { system, run } = new Steered(protocol).take({
      type: 'duplicate',
      from: 'node1',
      to: 'node2',
      message: ping(1),
    })
    expect(system.inFlight(run.last).map((envelope) => system.messages.bodyOf(envelope))).toEqual([1, 2, 1].map(ping))
  })

  test('reorders nothing else, and the result states the exception', async () => {
    const { verdict, assumptions } = await exhaust(avoiding('2'), { workers: 1 })
    expect(verdict).toBe('valid')
    expect(assumptions).toContainEqual({ kind: 'late-duplicates', of: ['fifo'] })
  })
})

test.each([
  [{ crash: 1, restart: 1, partition: 1, pause: 1 }, ['restart', 'heal', 'resume']],
  [{ partition: 1 }, ['heal']],
  [{ crash: 1, partition: 1, heal: 0 }, undefined],
])('with %j, finally assumes the recoveries %j', async (faults, expected) => {
  const recoveriesFor = async (kind: typeof always) => {
    const property = kind<AnyView>('short', (view) => arrivals(view).length <= 2)
    const { assumptions } = await exhaust(suiteOf(stream({ faults }), property), { workers: 1 })
    return assumptions!.find((each) => each.kind === 'recovery')?.of
  }
  expect(await recoveriesFor(finallyHolds)).toEqual(expected)
  expect(await recoveriesFor(always)).toBeUndefined()
})

test('a model may have any number of timers, if few are set at once', async () => {
  const words = vocabulary<{ role: 'node'; timer: { type: 'step'; n: number } }>()
  const Counter = Record({ count: 0 })
  const step = (n: number) =>
    words.next(Counter({ count: n }), ...(n < 70 ? [words.setTimer({ type: 'step', n })] : []))
  const node = words.role({ init: () => step(0), timeout: { step: (_, { n }) => step(n + 1) } })
  const protocol = words.protocol({
    name: 'steps',
    roles: { node },
    cluster: () => ({ node: 1 }),
    configs: { only: {} },
    workload: () => [],
  })
  const subject = suiteOf(
    protocol,
    finallyHolds<AnyView>('ends', ({ nodes }) => (nodes.node![0] as ToyState).count === 70),
  )
  for (const search of SEARCHES)
    expect(await exhaust(subject, { search, workers: 1 })).toMatchObject({ verdict: 'valid', distinct: 71 })
})

describe('an error names its cause:', () => {
  test('a forged message that no role handles', () => {
    const options = { faults: { byzantine: 1 }, byzantine: () => [{ node: 'node1', messages: [{ type: 'pong' }] }] }
    expect(() => new System(erased(stream(options)))).toThrow(/messages that a role handles.*pong/)
  })

  test('a numeric enum as the type of a message', () => {
    const protocol = toy({ init: () => next(ToyState(), send('node', { type: 0 } as never)) })
    expect(() => new System(erased(protocol))).toThrow(/`type` that is a string, got .*0; give the members of an enum/)
  })

  test('forEach in a safety property', () => {
    expect(() => always('each', () => true, { forEach: () => [1] } as never)).toThrow(
      'forEach only in a liveness property',
    )
  })

  test('a spread state in an action', async () => {
    const spreading = variables(() => ({ x: oneOf(0, 1) })).machine({
      name: 'spreading',
      configs: { only: {} },
      init: () => ({ x: 0 }),
      actions: () => ({ Set: (state) => ({ ...state, x: 1 }) }),
    })
    const subject = machineSuite(spreading, [always('small', ({ x }) => x < 2)])
    await expect(exhaust(subject, { workers: 1 })).rejects.toThrow('leave out `...state`')
  })
})
