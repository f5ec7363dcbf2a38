/**
 * A leap of n ticks is n ticks. Each reader of a run is a row of a table, and must say the same about a run with a leap as about the run
 * with those ticks one by one. A new reader needs only a new row.
 */
import { describe, expect, test } from 'vitest'
import { check, replay } from '../../api/index.js'
import { buildWitness, Judge, shrunkTrace } from '../../explore/index.js'
import { checkedTrace, explain } from '../../explore/judging/recorded.js'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { catchModelError, type ModelError, type Run, replayEnabled, type ScheduledEvent } from '../../kernel/index.js'
import { type AnyProperty, script, suite } from '../../properties/kinds/index.js'
import { type ExportName, exportNames, exportTrace } from '../../traces/export/index.js'
import {
  describeModelError,
  formatTrace,
  parseTrace,
  recordTrace,
  type Trace,
  traceProperty,
} from '../../traces/index.js'
import { LEAPING, type LeaseView, leaseServer, runOf, TICKING, TIMED_PROPERTIES, TTL } from './models.js'

type Schedule = readonly ScheduledEvent[]

const ORIGIN = { seed: null, run: null, steps: 0 }
const CONTEXT = { modelFile: null, minimality: 'unshrunk', origin: ORIGIN } as const

/** The run up to the step that violates the property, or reaches it. */
function decidingRun(schedule: Schedule, property: AnyProperty): Run | undefined {
  const run = runOf(schedule)
  const judge = new Judge(run.system)
  const length = isReachability(property) ? judge.reachedAt(run, property) : judge.failsAt(run, property)
  return length === undefined ? undefined : run.prefix(length)
}

const lastTimeOf = ({ steps }: Trace): number | undefined => steps.at(-1)!.time
/** The two forms of a run number their steps differently. */
const withoutStepNumbers = (sentences: unknown): string => JSON.stringify(sentences).replace(/@\d+/g, '@')

interface PropertyReader {
  readonly name: string
  /** `run` ends with the step that decides the property. */
  read(run: Run, property: AnyProperty, judge: Judge): unknown
  readonly takesSometimes?: boolean
  /** What it must give for a property that is decided at this time. Default: anything, if it is the same for both runs. */
  expected?(time: number): unknown
}

const PROPERTY_READERS: readonly PropertyReader[] = [
  {
    name: 'the end of the recorded counterexample',
    read: (run, property, judge) => lastTimeOf(checkedTrace(run, property, judge, CONTEXT)),
    expected: (time) => time,
  },
  { name: 'the explanation', read: (run, property, judge) => withoutStepNumbers(explain(run, property, judge).why) },
  {
    name: 'shrinking',
    takesSometimes: true,
    read(run, property, judge) {
      const options = { seed: null, run: null, origin: ORIGIN, modelFile: null }
      const trace = (isReachability(property) ? buildWitness : shrunkTrace)(run, property, judge, options)
      return trace.steps.map(({ event }) => event)
    },
  },
  {
    name: 'the replay of a stored trace',
    async read(run, property, judge) {
      const stored = parseTrace(formatTrace(checkedTrace(run, property, judge, CONTEXT)), 'lease.json')
      return (await replay(stored, { suite: suite(run.system.cluster.protocol as never, [property] as never) })).verdict
    },
    expected: () => 'invalid',
  },
]

describe.each(TIMED_PROPERTIES)('$title', ({ property, decidedAt }) => {
  test('is decided by both runs, or by neither', () => {
    const isDecided = decidedAt !== undefined
    expect([LEAPING, TICKING].map((each) => decidingRun(each, property) !== undefined)).toEqual([isDecided, isDecided])
  })

  const readers = PROPERTY_READERS.filter(({ takesSometimes }) => takesSometimes || !isReachability(property))
  test.each(decidedAt === undefined ? [] : readers)('is the same to $name', async ({ read, expected }) => {
    const [leaping, ticking] = [LEAPING, TICKING].map((each) => decidingRun(each, property)!)
    const result = await read(leaping!, property, new Judge(leaping!.system))
    expect(result).toEqual(await read(ticking!, property, new Judge(ticking!.system)))
    if (expected !== undefined) expect(result).toEqual(expected(decidedAt!))
  })
})

function exported(schedule: Schedule, format: ExportName): string {
  const property = traceProperty(TIMED_PROPERTIES[0]!.property)
  return exportTrace(recordTrace(runOf(schedule), { ...CONTEXT, property, why: [] }), format).text
}

/** The ticks that an export shows as passing, in phrases such as `time 0→20`. */
const ticksShownIn = (text: string): number[] => [
  ...new Set(
    [...text.matchAll(/time (\d+)→(\d+)/g)].flatMap(([, from, to]) =>
      Array.from({ length: Number(to) - Number(from) }, (_, i) => Number(from) + i + 1),
    ),
  ),
]

interface RunReader {
  readonly name: string
  read(schedule: Schedule): unknown
  readonly expected: unknown
}

const RUN_READERS: readonly RunReader[] = [
  {
    name: 'the last state and its observers',
    read(schedule) {
      const { time, nodes, observers } = runOf(schedule).view as LeaseView
      return [time, nodes.server[0]!.until, observers.steps]
    },
    expected: [TTL, 2 * TTL, 2],
  },
  {
    name: 'a replay with a clock that ends within the leap',
    read: (schedule) => (replayEnabled(runOf([], leaseServer(), 5).system, schedule).view as LeaseView).time,
    expected: 5,
  },
  {
    name: 'the message of an error',
    read: (schedule) =>
      describeModelError(catchModelError(() => runOf(schedule, leaseServer({ throws: true }))) as ModelError),
    expected: expect.stringMatching(/ 1 {2}client1 invokes.*\n +2 {2}20 ticks pass\n +3 {2}client2 invokes/),
  },
  ...exportNames.map((format): RunReader => {
    const name = `the export as ${format}`
    // A history has no clock, so it shows the time only by the second grant.
    if (format.startsWith('jepsen'))
      return { name, read: (schedule) => exported(schedule, format).match(/\bok\b/g), expected: ['ok', 'ok'] }
    const expected = Array.from({ length: TTL }, (_, i) => i + 1)
    return { name, read: (schedule) => ticksShownIn(exported(schedule, format)), expected }
  }),
]

test.each(RUN_READERS)('both runs are the same to $name', ({ read, expected }) => {
  expect([read(LEAPING), read(TICKING)]).toEqual([expected, expected])
})

test('a script with the leap violates the properties that the single ticks violate', async () => {
  const rules = TIMED_PROPERTIES.filter(({ property }) => !isReachability(property))
  const lines = LEAPING.map((event) => (event.type === 'invoke' ? { type: 'invoke', client: event.client } : event))
  const named = rules.map(({ property, title }) => ({ ...property, name: title }))
  const subject = suite(leaseServer() as never, [...named, script('two leases', lines as never)] as never)
  const { targets } = await check(subject, { workers: 1, runs: 20, database: false })
  const violated = targets[0]!.properties.flatMap(({ name, fromScript }) => (fromScript === undefined ? [] : name))
  expect(violated).toEqual(rules.flatMap(({ title, property }) => (decidingRun(TICKING, property) ? title : [])))
})
