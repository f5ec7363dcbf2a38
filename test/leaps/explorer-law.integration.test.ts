/** A leap of n ticks is n ticks to the stepper too, which answers for the explorer and for a page's "What if", and saves their branches. */
import { describe, expect, test } from 'vitest'
import { replay } from '../../api/index.js'
import { settingOfTrace, stepperOf } from '../../explore/analyses/stepper/index.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import type { ScheduledEvent } from '../../kernel/index.js'
import { type AnyProperty, type Suite, suite } from '../../properties/kinds/index.js'
import { parseTrace, recordTrace, traceProperty } from '../../traces/index.js'
import { acquire, LEAPING, leaseServer, runOf, TICKING, TIMED_PROPERTIES, TTL } from './models.js'

type Schedule = readonly ScheduledEvent[]

const CONTEXT = {
  modelFile: null,
  minimality: 'unshrunk',
  origin: { seed: null, run: null, steps: 0 },
  why: [],
} as const
const TICK: ScheduledEvent = { type: 'tick' }

/** Opens the trace of a schedule, as the explorer does. */
function explorerOf(path: Schedule, property: AnyProperty, model = leaseServer()) {
  const checks: Suite = suite(model as never, [property] as never)
  const trace = recordTrace(runOf(path, model), { ...CONTEXT, property: traceProperty(property) })
  return { checks, path, stepper: stepperOf(checks), setting: settingOfTrace(checks, trace) }
}

type Explorer = ReturnType<typeof explorerOf>

interface Reader {
  readonly name: string
  read(explorer: Explorer): Promise<unknown>
  expected(isViolated: boolean, decidedAt: number | undefined): unknown
}

const READERS: readonly Reader[] = [
  {
    name: 'the verdict of the run',
    async read({ stepper, setting, path }) {
      const { report, skipped } = await stepper.tell(setting, path)
      return [report.verdict, skipped, report.steps.at(-1)!.time]
    },
    expected: (isViolated) => [isViolated ? 'violated' : 'holds', [], TTL],
  },
  {
    name: 'one more tick at the start',
    async read({ stepper, setting, path }) {
      const outcomes = await stepper.outcomes(setting, path, 0)
      const { outcome, skipped } = outcomes.find(({ event }) => event.type === 'tick' && event.by === undefined)!
      return [outcome === 'violated', skipped]
    },
    expected: (isViolated) => [isViolated, 0],
  },
  {
    name: 'the saved run',
    async read({ checks, stepper, setting, path }) {
      const trace = parseTrace(await stepper.trace(setting, path), 'saved.json')
      const { verdict } = await replay(trace, { suite: checks })
      return [trace.verdict, verdict === 'invalid', trace.steps.at(-1)!.time]
    },
    expected: (isViolated, decidedAt) => (isViolated ? [undefined, true, decidedAt] : ['holds', false, TTL]),
  },
]

describe.each(TIMED_PROPERTIES)('$title', ({ property, decidedAt }) => {
  const isViolated = decidedAt !== undefined && !isReachability(property)
  test.each(READERS)('is the same to $name', async ({ read, expected }) => {
    for (const path of [LEAPING, TICKING])
      expect(await read(explorerOf(path, property))).toEqual(expected(isViolated, decidedAt))
  })
})

describe('a leap', () => {
  const { property } = TIMED_PROPERTIES[0]!

  test('can be taken whole, or one tick and then the rest', async () => {
    const { stepper, setting } = explorerOf(LEAPING, property)
    const ticksAfter = async (path: Schedule) =>
      (await stepper.tell(setting, path)).next.map(({ event }) => event).filter(({ type }) => type === 'tick')
    expect(await ticksAfter([acquire(1)])).toEqual([TICK, { type: 'tick', by: TTL }])
    expect(await ticksAfter([acquire(1), TICK])).toEqual([TICK, { type: 'tick', by: TTL - 1 }])
  })

  test('within the declared horizon ends there when it is resumed later, as single ticks do', async () => {
    const model = { ...leaseServer(), definition: { ...leaseServer().definition, clock: { horizon: TTL } } }
    for (const schedule of [LEAPING, TICKING]) {
      const { stepper, setting } = explorerOf(schedule, property, model)
      const { report } = await stepper.tell(setting, [TICK, ...schedule])
      expect(report.steps.at(-1)).toMatchObject({ type: 'invoke', time: TTL })
    }
  })
})
