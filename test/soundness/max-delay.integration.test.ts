/** `maxDelay` with each fault, on equal messages of different ages: the kernel, leaps and the engine against the reference. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { ModelMismatch } from '../../explore/engine/query-log.js'
import type { Checkpoint, Checkpoints } from '../../explore/exhaustive/explicit/breadth-first.js'
import { searchOf } from '../../explore/exhaustive/index.js'
import { Schedules } from '../../explore/index.js'
import { drawValues } from '../../kernel/draws/index.js'
import {
  type AnyProtocol,
  type AnyView,
  type Faults,
  type Network,
  replayExactly,
  type State,
  System,
  vocabulary,
} from '../../kernel/index.js'
import { longestDelayOf } from '../../kernel/run/longest-delay/index.js'
import { isEnabled } from '../../kernel/system/index.js'
import { tickEvent } from '../../kernel/system/time/index.js'
import { always } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'
import { breadthFirst, decoded, sorted, successorsOf } from '../reference/breadth-first.js'
import { Reference } from '../reference/implementation.js'
import { canonical, type ReferenceState, written } from '../reference/state.js'
import { copyCheckpoint } from '../searches/checkpoints.js'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'sender' | 'server'
  message: { type: 'a' } | { type: 'b' }
  timer: 'again'
}>()
const Sender = Record({})
const Server = Record({ last: '' })

interface Setting {
  readonly network?: Network
  readonly faults?: Faults
  readonly maxDelay?: number
  readonly horizon?: number
  readonly synchronous?: boolean
  readonly senders?: number
}

/** A sender begins with `a`, and later sends `b` and `a` again. The server may fail, or with the fault `unsent` the sender. */
function resend({
  network = {},
  faults = {},
  maxDelay = 1,
  horizon = 3,
  synchronous = false,
  senders = 1,
}: Setting): AnyProtocol {
  const letters = (senders === 1 ? (['b', 'a'] as const) : (['a'] as const)).map((type) => send('server', { type }))
  const sender = role({
    symmetric: true,
    reliable: faults.unsent === undefined,
    init: () => next(Sender(), send('server', { type: 'a' }), setTimer('again')),
    timeout: { again: (state) => next(state, ...letters) },
  })
  const server = role({
    reliable: faults.unsent !== undefined,
    init: () => Server(),
    receive: { a: () => next(Server({ last: 'a' })), b: () => next(Server({ last: 'b' })) },
  })
  return erased(
    protocol({
      name: 'resend',
      roles: { sender, server },
      cluster: () => ({ sender: senders, server: 1 }),
      configs: { only: {} },
      workload: () => [],
      network,
      faults,
      clock: { horizon, maxDelay, synchronous },
      byzantine: () => (faults.byzantine ? [{ node: 'sender', messages: [{ type: 'a' }] }] : []),
    }),
  )
}

function countStates(subject: AnyProtocol, symmetry = false): number {
  const search = searchOf(subject, [always<AnyView>('true', () => true)] as never, { reductions: { symmetry } })
  const { distinct, end } = search.run()
  search.release()
  expect(end).toBe('complete')
  return distinct
}

const SETTINGS: readonly Setting[] = [
  { maxDelay: 2 },
  { faults: { duplication: 1 }, maxDelay: 2 },
  { faults: { crash: 1, restart: 1, loss: 1 } },
  { faults: { crash: 1 } },
  { faults: { crash: 1, restart: 1, unsent: 1 }, maxDelay: 2 },
  { faults: { partition: 1, duplication: 1 } },
  { faults: { partition: 1 }, maxDelay: 0 },
  { faults: { partition: 1 }, synchronous: true },
  { faults: { pause: 1 } },
  { faults: { slow: 1 } },
  { faults: { byzantine: 1 } },
]

describe.each(
  SETTINGS.flatMap((each) => [each, { ...each, network: { order: 'fifo' } } as const]).map(
    (each) => [written(each), each] as const,
  ),
)('%s', (_, setting) => {
  const subject = resend(setting)
  const nameOf = (state: ReferenceState): string => canonical(state, setting.network !== undefined)

  test('the kernel and the engine have the states, steps and leaps of the reference', () => {
    const [system, reference] = [new System(subject), new Reference(subject)]
    const states = new Map<string, State>()
    const nameInKernel = (state: State): string => {
      states.set(state.join(), state)
      return nameOf(decoded(system, state))
    }
    const actual = breadthFirst(sorted(system, system.initial), (state) => successorsOf(system, state), nameInKernel)
    const expected = breadthFirst(reference.initial, (state) => reference.successors(state), nameOf)
    expect(actual.successors).toEqual(expected.successors)
    expect([states.size, countStates(subject)]).toEqual([expected.distinct, expected.distinct])
    for (const state of states.values())
      for (const ticks of [2, 3]) {
        const leapt = isEnabled(system, state, tickEvent(ticks))
          ? decoded(system, system.successor(state, tickEvent(ticks)))
          : undefined
        const ticked = reference.leap(decoded(system, state), ticks)
        expect(leapt && nameOf(leapt)).toBe(ticked && nameOf(ticked))
      }
  })
})

test.each([{}, { order: 'fifo' }] as const)('the limit removes steps and adds none: %j', (network) => {
  const setting = { network, faults: { partition: 1, duplication: 1 } }
  const [limited, free] = [1, Infinity].map((maxDelay) => new Reference(resend({ ...setting, maxDelay }))) as [
    Reference,
    Reference,
  ]
  const isFifo = 'order' in network
  const ageless = (state: ReferenceState): ReferenceState => ({
    ...state,
    flight: state.flight.map((each) => ({ ...each, age: 0 })),
  })
  let removed = 0
  const successorsWithinFree = (state: ReferenceState): ReferenceState[] => {
    const allowed = new Set(free.successors(ageless(state)).map((each) => canonical(each, isFifo)))
    const successors = limited.successors(state)
    const taken = new Set(successors.map((each) => canonical(ageless(each), isFifo)))
    expect([...taken.difference(allowed)]).toEqual([])
    removed += allowed.size - taken.size
    return successors
  }
  breadthFirst(limited.initial, successorsWithinFree, (state) => canonical(state, isFifo))
  expect(removed).toBeGreaterThan(0)
})

test.each([{}, { order: 'fifo' }] as const)('no message expires without a crash or a partition: %j', (network) => {
  const reference = new Reference(resend({ network, faults: { duplication: 1, pause: 1 } }))
  const nameOf = (state: ReferenceState): string => {
    expect(state.flight.filter(({ age }) => age > 1)).toEqual([])
    return canonical(state, 'order' in network)
  }
  expect(breadthFirst(reference.initial, (state) => reference.successors(state), nameOf).isComplete).toBe(true)
})

test('a horizon of at most maxDelay has the states that it has without the option', () => {
  const faults = { crash: 1, restart: 1 }
  expect(countStates(resend({ faults, maxDelay: 3 }))).toBe(countStates(resend({ faults, maxDelay: Infinity })))
})

test('symmetry renames the ages with their messages', () => {
  const subject = resend({ senders: 2, faults: { crash: 1, restart: 1 } })
  const reference = new Reference(subject)
  const swapped = (state: ReferenceState): ReferenceState => ({
    ...state,
    nodes: { ...state.nodes, sender1: state.nodes.sender2!, sender2: state.nodes.sender1! },
    flight: state.flight.map((each) => ({ ...each, from: each.from === 'sender1' ? 'sender2' : 'sender1' })),
  })
  const orbitOf = (state: ReferenceState): string =>
    [state, swapped(state)].map((each) => canonical(each, false)).sort()[0]!
  expect(countStates(subject, true)).toBe(
    breadthFirst(reference.initial, (state) => reference.successors(state), orbitOf).distinct,
  )
})

test('a search resumes from a checkpoint, unless the limit has changed', () => {
  const setting = { network: { order: 'fifo' }, faults: { partition: 1, duplication: 1 } } as const
  const searchWith = (maxDelay: number, checkpoints: Checkpoints) =>
    searchOf(resend({ ...setting, maxDelay }), [always<AnyView>('true', () => true)] as never, { checkpoints }).run()
  const taken: Checkpoint[] = []
  const { distinct, generated } = searchWith(1, { offer: (take) => void taken.push(copyCheckpoint(take())) })
  const resuming = { offer: () => {}, last: taken[Math.floor(taken.length / 2)] }
  const resumed = searchWith(1, resuming)
  expect(resumed.resumed!.states).toBeGreaterThan(1)
  expect(resumed).toMatchObject({ distinct, generated, end: 'complete' })
  expect(() => searchWith(2, resuming)).toThrow(ModelMismatch)
})

test('the longest delay of a run is a limit that allows it, and without outages the least one', () => {
  const setting = { network: { order: 'fifo' }, faults: { duplication: 1, pause: 1 }, horizon: 5 } as const
  const free = new System(resend({ ...setting, maxDelay: Infinity }))
  const delays = drawValues(new Schedules(() => free, 14), { seed: 1, count: 60 }).map((run) => {
    const isAllowed = (maxDelay: number): boolean =>
      replayExactly(new System(resend({ ...setting, maxDelay })), run.schedule()).stuckAt === undefined
    const ticks = longestDelayOf(run)?.ticks ?? 0
    expect([isAllowed(ticks), ticks > 0 && isAllowed(ticks - 1)]).toEqual([true, false])
    return ticks
  })
  expect(new Set(delays).size).toBeGreaterThan(3)
})

test.each([
  [{ maxDelay: 1.5 }, "expected the clock's maxDelay to be a whole number of ticks, got 1.5"],
  [{ maxDelay: -1 }, "expected the clock's maxDelay to be a whole number of ticks, got -1"],
  [{ network: { delivery: 'repeated' } }, "for the clock's maxDelay, got delivery 'repeated'"],
  [{ network: { ignored: 'kept' } }, "for the clock's maxDelay, got ignored 'kept'"],
] as const)('%j is refused', (setting, message) => {
  expect(() => new System(resend(setting))).toThrow(message)
})
