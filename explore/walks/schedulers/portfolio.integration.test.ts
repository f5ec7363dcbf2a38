/** Which runs of a check `delays` makes. */
import { expect, test } from 'vitest'
import { type AnyProtocol, System } from '../../../kernel/index.js'
import { simulateSource } from '../../../real-code/test/simulation/inline-program.js'
import { counters, erased, toy } from '../../../test/protocols/minimal.js'
import { randomSource } from '../../../test/protocols/runs.js'
import { walk } from '../walk.js'
import {
  FIRST_LATE_RUN,
  locateRun,
  locateRunWithoutDelays,
  rolloutScheduler,
  type Scheduler,
  schedulerDefault,
  schedulerNamed,
} from './index.js'

function schedulesOf(protocol: AnyProtocol, scheduler: Scheduler | undefined, count: number): string[] {
  const system = new System(protocol)
  return Array.from({ length: count }, (_, seed) =>
    JSON.stringify(walk(system, randomSource(seed), 50, scheduler).schedule()),
  )
}

test('about one run in seven of the portfolio differs from a run without delays', () => {
  const protocol = counters({ loss: 1, crash: 1, restart: 1 })
  const without = schedulesOf(protocol, rolloutScheduler, 700)
  const changed = schedulesOf(protocol, schedulerDefault, 700).filter((each, i) => each !== without[i])
  expect(changed.length).toBeGreaterThan(70)
  expect(changed.length).toBeLessThan(130)
})

const clock = { tickMs: 1_000, horizon: 4 }
const simulated = (options: object): AnyProtocol =>
  simulateSource('export const app = () => ({ run: async () => 1 })', {
    cluster: { app: 1 },
    workload: [[{ f: 'run' }], [{ f: 'run' }]],
    ...options,
  })
const timedHandlers = (): AnyProtocol => erased(toy({}, { clock: { horizon: 4 }, faults: { crash: 1, restart: 1 } }))

test.each([
  ['a simulation with a clock', 'delays', () => simulated({ clock })],
  ['a simulation without a clock', 'late', () => simulated({})],
  ['handlers with a clock', 'late', timedHandlers],
])('the late runs of %s are those of %s', (_, name, create) => {
  const protocol = create()
  const runsOf = (scheduler: Scheduler | undefined): string[] => schedulesOf(protocol, scheduler, 20)
  expect(runsOf(schedulerNamed('late'))).not.toEqual(runsOf(schedulerNamed('delays')))
  expect(runsOf(locateRun(FIRST_LATE_RUN, undefined).scheduler)).toEqual(runsOf(schedulerNamed(name)))
  expect(runsOf(locateRunWithoutDelays(FIRST_LATE_RUN).scheduler)).toEqual(runsOf(schedulerNamed('late')))
})
