/** What waits in the runs of `delays`, and what must not wait for ever. */
import { describe, expect, test } from 'vitest'
import { type AnyProtocol, EVENT, kindOf, type Run, System, type SystemOptions } from '../../../kernel/index.js'
import { tickEvent } from '../../../kernel/system/time/index.js'
import {
  counters,
  erased,
  pingPong,
  type ToyOptions,
  ToyState,
  toy,
  toyWords,
} from '../../../test/protocols/minimal.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { walk } from '../walk.js'
import { delays } from './delays.js'
import { type Scheduler, schedulerNamed } from './index.js'
import { uniform } from './uniform.js'

const { next, send, setTimer, complete } = toyWords
const RUNS = 200
const DEPTH = 200
const go = { f: 'go' } as const

function runsOf(protocol: AnyProtocol, scheduler: Scheduler = delays, options: SystemOptions = {}): Run[] {
  const system = new System(protocol, options)
  return Array.from({ length: RUNS }, (_, seed) => walk(system, randomSource(seed), DEPTH, scheduler))
}

const shareOf = (runs: readonly Run[], holds: (run: Run) => boolean): number => runs.filter(holds).length / runs.length

/** The number of steps of the kind `counted` before the first of `kind`; `Infinity` if the run has none of `kind`. */
function countBefore({ choices }: Run, kind: number, counted: number): number {
  const kinds = choices.map(({ event }) => kindOf(event))
  return kinds.includes(kind) ? kinds.slice(0, kinds.indexOf(kind)).filter((each) => each === counted).length : Infinity
}

/** A node that works in the background by sending itself this many messages in turn, and answers clients at once. */
const worker = (messages: number, options: ToyOptions): AnyProtocol =>
  erased(
    toy(
      {
        init: () => (messages > 0 ? next(ToyState(), send('node', { type: 'ping', n: 1 })) : ToyState()),
        receive: {
          ping: (state, { n }) => (n < messages ? next(state, send('node', { type: 'ping', n: n + 1 })) : next(state)),
        },
        invoke: { go: (state, { id }) => next(state, complete(id)) },
      },
      { workload: [[go]], ...options },
    ),
  )

describe('what waits', () => {
  test('a client often outwaits twelve steps of background work, which uniform runs almost never do', () => {
    const isLast = (run: Run): boolean => countBefore(run, EVENT.invoke, EVENT.deliver) === 12
    expect(shareOf(runsOf(worker(12, {})), isLast)).toBeGreaterThan(0.1)
    expect(shareOf(runsOf(worker(12, {}), uniform), isLast)).toBeLessThan(0.01)
  })

  test('a client begins at every tick of the first three quarters of the horizon', () => {
    const ticks = runsOf(worker(0, { clock: { horizon: 8 } })).map((run) => countBefore(run, EVENT.invoke, EVENT.tick))
    expect([...new Set(ticks)].sort()).toEqual([0, 1, 2, 3, 4, 5, 6])
  })

  test('the budget of faults often lasts into the second half of the horizon', () => {
    const protocol = worker(0, { clock: { horizon: 20 }, faults: { crash: 1 } })
    const crashesLate = (run: Run): boolean => {
      const ticks = countBefore(run, EVENT.crash, EVENT.tick)
      return ticks >= 10 && ticks < Infinity
    }
    expect(shareOf(runsOf(protocol), crashesLate)).toBeGreaterThan(2 * shareOf(runsOf(protocol, uniform), crashesLate))
  })

  test('a message is mostly prompt, but sometimes late by the whole horizon, while no timer is late', () => {
    const heartbeats = toy(
      {
        init: () => next(ToyState(), setTimer('tick')),
        timeout: { tick: (state) => next(state, send('node', { type: 'ping', n: 0 })) },
        receive: { ping: (state) => next(state) },
      },
      { clock: { horizon: 8 } },
    )
    const runs = runsOf(erased(heartbeats))
    expect(shareOf(runs, (run) => countBefore(run, EVENT.timeout, EVENT.tick) === 0)).toBe(1)
    expect(shareOf(runs, (run) => countBefore(run, EVENT.deliver, EVENT.tick) === 0)).toBeGreaterThan(0.5)
    expect(shareOf(runs, (run) => countBefore(run, EVENT.deliver, EVENT.tick) === 8)).toBeGreaterThan(0.02)
  })

  test('a client keeps waiting while a synchronous clock waits for a slow message', () => {
    const protocol = worker(12, { clock: { horizon: 8, synchronous: true } })
    const runs = runsOf(protocol).filter((run) => countBefore(run, EVENT.invoke, EVENT.tick) === 0)
    // A client that does not wait competes with the first messages, whereas one that was hurried would follow several.
    expect(shareOf(runs, (run) => countBefore(run, EVENT.invoke, EVENT.deliver) === 0)).toBeGreaterThan(0.5)
    expect(runs.length / RUNS).toBeLessThan(0.68)
  })
})

describe('nothing waits for ever', () => {
  const invokes = ({ choices }: Run): boolean => choices.some(({ event }) => kindOf(event) === EVENT.invoke)

  test.each([
    ['an endless exchange of messages', worker(Infinity, {})],
    ['an endless exchange beside a clock', worker(Infinity, { clock: { horizon: 5 } })],
    ['a horizon beyond the depth', worker(0, { clock: { horizon: 10_000 } })],
  ])('%s does not starve a client', (_, protocol) => {
    expect(shareOf(runsOf(protocol), invokes)).toBe(1)
  })

  test.each([1_000, 2 ** 32])('leaps of %i ticks do not leave a client waiting until the horizon', (ticks) => {
    const leaping: Scheduler = {
      name: 'leaping',
      begin(...given) {
        const policy = delays.begin(...given)
        return {
          choose(...offered) {
            const event = policy.choose(...offered)
            return event !== undefined && kindOf(event) === EVENT.tick ? tickEvent(ticks) : event
          },
        }
      },
    }
    const runs = runsOf(worker(0, { clock: { horizon: 1 } }), leaping, { lastTick: 10 * ticks })
    expect(Math.max(...runs.map((run) => countBefore(run, EVENT.invoke, EVENT.tick)))).toBe(8)
  })

  test('a run ends only when no step is left', () => {
    for (const run of runsOf(counters({ loss: 1, crash: 1, restart: 1, partition: 1 }))) {
      const steps: number[] = []
      run.system.enabled(run.last, steps, [])
      expect(steps).toEqual([])
    }
  })

  test('the copies of a repeating network do not crowd out new messages', () => {
    const finishes = (run: Run): boolean => run.system.inFlight(run.last).length === 12
    expect(shareOf(runsOf(pingPong(6, { delivery: 'repeated' })), finishes)).toBe(1)
  })
})

describe('with the rest of a walk', () => {
  test('every fault and recovery occurs, as do drops and both outcomes of a choice', () => {
    const runs = runsOf(counters({ loss: 3, duplication: 3, crash: 3, restart: 3, partition: 2 }))
    const types = new Set(runs.flatMap((run) => run.schedule().map(({ type }) => type)))
    expect([...types].sort().join(' ')).toBe('crash deliver drop duplicate heal invoke lose partition restart')
    expect(new Set(runs.flatMap(({ choices }) => choices.map(({ alternative }) => alternative)))).toEqual(
      new Set([0, 1]),
    )
  })

  test('every option of an open workload is invoked', () => {
    const anyOf = [1, 2, 3].map((value) => ({ ...go, value }))
    const runs = runsOf(worker(0, { workload: [[{ anyOf } as never]] }), schedulerNamed('delays'))
    expect(new Set(runs.map(({ choices }) => choices[0]!.event)).size).toBe(3)
  })
})
