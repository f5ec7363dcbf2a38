import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { catchModelError } from '../../../kernel/base/catch-model-error.js'
import { type AnyProtocol, type AnyView, ModelError, type NodeId } from '../../../kernel/index.js'
import { eventually } from '../../../properties/kinds/liveness.js'
import { always, finallyHolds, sometimes } from '../../../properties/kinds/property.js'
import type { AnyProperty } from '../../../properties/kinds/property-types.js'
import { tries } from '../../../test/harness/thorough.js'
import { ballot, dispatcher, greeting, hasty, lease, watchdog } from '../../../test/protocols/faults.js'
import { counters, erased, pingPong, stream, ToyState, toy, toyWords } from '../../../test/protocols/minimal.js'
import { randomProtocols } from '../../../test/protocols/random.js'
import { expectSameAsExplicit, runSymbolic } from '../../../test/searches/symbolic.js'

const { next, send, setTimer, variant } = toyWords
const OBSOLETE = { reductions: { obsolete: true } }

const statesOf = ({ nodes }: AnyView): ToyState[] => nodes.node as ToyState[]
const below = (limit: number) =>
  always<AnyView>(`below ${limit}`, (view) => statesOf(view).every(({ count }) => count < limit))

/** One property of each kind that reads every part of a state, and holds. */
const READERS: readonly AnyProperty[] = [
  always<AnyView>('nodes', (view) => Object.values(view.nodes).length + view.history.length + view.time >= 0),
  always<AnyView>('network', ({ inFlight }) => inFlight.length >= 0),
  finallyHolds<AnyView>('rest', ({ nodes }) => Object.values(nodes).length >= 0),
  sometimes<AnyView>('two in flight', ({ inFlight }) => inFlight.length === 2),
]

describe('counts and verdicts equal those of the explicit search', () => {
  test.for<[string, AnyProtocol, Record<string, number>]>([
    ['FIFO with loss and duplication', stream(3, { order: 'fifo' }), { loss: 1, duplication: 2 }],
    ['unlimited loss', stream(3, { order: 'fifo' }), { loss: Infinity }],
    ['crash-stop', stream(2, {}), { crash: 1, loss: 1 }],
    ['crash, restart and wipe', stream(1, {}), { crash: 1, restart: 1, wipe: 1, timeout: 3 }],
    ['repeated delivery', pingPong(3, { delivery: 'repeated' }), { loss: 1, duplication: 1 }],
    ['ignored messages kept', pingPong(3, { ignored: 'kept' }), { duplication: 2, pause: 1 }],
    ['repeated and kept', pingPong(3, { delivery: 'repeated', ignored: 'kept' }), { loss: 2, crash: 1 }],
    ['clients', counters(), { crash: 1, giveUp: 1 }],
    ['a synchronous clock', watchdog(), { slow: 1, pause: 1, partition: 1 }],
    ['gray failure', dispatcher(), { gray: 1 }],
    ['clock jumps', lease(), { clock: 1 }],
    ['forged messages', ballot(), { byzantine: 2, crash: 1 }],
    ['power loss', hasty(false), { crash: 1, restart: 1, unsynced: 1 }],
    ['partitions', greeting(['split', 'one-way']), { partition: 1 }],
  ])('%s', ([, protocol, faults]) => {
    const { report } = expectSameAsExplicit(protocol, READERS, { system: { faults } }, 50_000)!
    expect(report.distinct).toBeGreaterThan(3)
  })

  test('generated protocols, with saturation suspended and garbage collected all the time', async () => {
    let compared = 0
    await fc.assert(
      fc.property(randomProtocols, (protocol) => {
        if (expectSameAsExplicit(protocol, READERS, { quota: 1, memoryLimitBytes: 1 }, 400)) compared++
      }),
      { seed: 1, numRuns: tries(60, 1_000), endOnFailure: true },
    )
    expect(compared).toBeGreaterThan(10)
  })
})

describe('infinite state spaces', () => {
  const counter = toy({
    init: () => next(ToyState(), setTimer('tick')),
    timeout: { tick: (state) => next(state.set('count', state.count + 1), setTimer('tick')) },
  })

  test('a violation is found although saturation never ends, and its trace does not claim to be shortest', () => {
    const { search, report } = runSymbolic(counter, [below(5)], { quota: 100 })
    expect(report.end).toBe('violation')
    expect(search.counterexample('below 5', { modelFile: null })).toMatchObject({
      minimality: '1-minimal',
      steps: { length: 5 },
    })
  })

  test('a stopped search proves nothing', () => {
    const { verdicts } = runSymbolic(counter, [below(Infinity)], { quota: 100 }, 2)
    expect(verdicts).toMatchObject([
      { verdict: 'unknown', reason: expect.stringMatching(/^out of polls; [\d,]+ states/) },
    ])
  })

  test.for([1, 10_000])('sending %i messages at a time forever ends as unknown, within the default stack', (copies) => {
    const sender = toy({
      init: () => next(ToyState(), setTimer('tick')),
      receive: { ping: (state) => next(state.set('count', 1)) },
      timeout: {
        tick: (state, { self }) =>
          next(state, setTimer('tick'), ...Array.from({ length: copies }, () => send(self, { type: 'ping', n: 0 }))),
      },
    })
    expect(runSymbolic(sender, [below(2)]).verdicts).toMatchObject([
      { verdict: 'unknown', reason: expect.stringContaining('more than 400 messages in flight') },
    ])
  })
})

describe('obsolete', () => {
  /** A node pings itself, and ignores the ping while its count is 1. `last` is the count that it moves on to. */
  const gate = (last: number) =>
    toy({
      init: (context) => next(ToyState({ count: 1 }), setTimer('tick'), send(context.self, { type: 'ping', n: 0 })),
      obsolete: ({ count }) => count === 1,
      receive: { ping: (state) => next(state.count === 1 ? state : state.set('count', 9)) },
      timeout: { tick: (state) => next(state.merge({ count: last, kept: 'ticked' })) },
    })

  test('a true declaration is verified and named', () => {
    const { report, verdicts } = runSymbolic(gate(1), [below(9)], OBSOLETE)
    expect(verdicts).toMatchObject([{ verdict: 'valid' }])
    expect(report).toMatchObject({ distinct: 2, declarations: [{ name: 'node.obsolete', status: 'verified' }] })
  })

  test('a cycle of one node that sends obsolete messages to another reaches its fixed point', () => {
    const ping = (to: NodeId, n: number) => send(to, { type: 'ping', n })
    const echo = toy(
      {
        init: ({ self }) => next(ToyState(), ping(self, 0)),
        obsolete: (_, message) => message.type === 'ping' && message.n === 1,
        receive: {
          ping: (state, { n }, { nodes }) =>
            n === 1 ? next(state) : next(state, ...nodes.node.map((id, i) => ping(id, i))),
        },
      },
      { nodes: 2 },
    )
    expect(runSymbolic(echo, [below(9)], OBSOLETE, 100).report.end).toBe('complete')
    expect(expectSameAsExplicit(erased(echo), [below(9)], OBSOLETE, 100)).toBeDefined()
  })

  test("a false declaration is the author's error", () => {
    expect(() => runSymbolic(gate(2), [below(9)], OBSOLETE)).toThrow(/its later delivery changes the state/)
  })

  test('a false inherited declaration is dropped, and the violation that it hid is found', () => {
    const tick = (state: ToyState) => next(state.set('count', 2))
    const reopening = variant(gate(1), 'reopening', { node: { timeout: { tick } } })
    const { report, verdicts } = runSymbolic(reopening, [below(9)], OBSOLETE)
    expect(verdicts).toMatchObject([{ verdict: 'invalid', length: 2 }])
    expect(report.declarations).toMatchObject([{ status: 'dropped' }])
  })

  test('it is not used for a property that reads the messages in flight', () => {
    const isEmpty = always<AnyView>('empty', (view) => view.inFlight.length === 0 || statesOf(view)[0]!.kept === '')
    expect(runSymbolic(gate(1), [isEmpty], OBSOLETE).verdicts).toMatchObject([{ verdict: 'invalid' }])
  })
})

test('a failing handler is reported with the schedule that leads to it', () => {
  const failing = toy({
    init: () => next(ToyState(), setTimer('tick')),
    timeout: {
      tick: (state) => {
        if (state.count === 2) throw new Error('boom')
        return next(state.set('count', state.count + 1), setTimer('tick'))
      },
    },
  })
  const error = catchModelError(() => runSymbolic(failing, [below(9)]))
  expect(error).toBeInstanceOf(ModelError)
  expect(error).toMatchObject({ message: expect.stringContaining('boom'), schedule: { length: 3 } })
  const { report, verdicts } = runSymbolic(failing, [below(1), below(9)], { untilDecided: true })
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(['invalid', 'unknown'])
  expect(report.error).toContain('boom')
})

test('vacuous and unsupported properties are unknown, with the reason', () => {
  const constant = always<AnyView>('constant', () => true)
  const live = eventually<AnyView>('live', () => true)
  const reasons = (protocol: AnyProtocol, properties: readonly object[]) =>
    runSymbolic(protocol, properties).verdicts.map(({ verdict, reason }) => `${verdict}: ${reason}`)
  expect(reasons(pingPong(1), [constant, live])).toEqual([
    expect.stringMatching(/^unknown: vacuous/),
    expect.stringMatching(/^unknown: symbolic search does not support liveness/),
  ])
  expect(reasons(erased(toy({})), [below(1)])).toEqual([expect.stringMatching(/^unknown: vacuous: nothing can happen/)])
})
