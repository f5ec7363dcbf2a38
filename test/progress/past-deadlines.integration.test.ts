/** A violation beyond the horizon counts, and a proof says what its bounds on time and timeouts kept from happening. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { assert } from '../../kernel/vocabulary/assertions/index.js'
import { always, finallyHolds, suite } from '../../properties/kinds/index.js'
import { formatTrace, parseTrace, type Trace } from '../../traces/index.js'
import { lastLineOf } from '../api/last-line.js'

const { role, next, send, setTimer, cancelTimer, protocol, variant } = vocabulary<{
  role: 'queue' | 'worker'
  message: { type: 'job' } | { type: 'ack' }
  timer: 'lease'
}>()
const Queue = Record({ isDone: false, until: 0 })
const Worker = Record({ charges: 0 })

/** A queue sends its job again when its lease expires. Time ends at tick 3. */
function jobs({
  ticks = 5,
  chargesMax = 1,
  deduplicates = false,
  onRepeat = () => {},
  settings = {},
  options = {},
} = {}) {
  const dispatch = [send('worker', { type: 'job' }), setTimer('lease')]
  const queue = role({
    init: () => next(Queue({ until: ticks }), ...dispatch),
    receive: { ack: (state) => next(state.set('isDone', true), cancelTimer('lease')) },
    timeout: {
      lease: (state, { now }) =>
        now < state.until ? next(state, setTimer('lease')) : next(state.set('until', now + ticks), ...dispatch),
    },
  })
  const worker = role({
    init: () => Worker(),
    receive: {
      job(state, { from }) {
        if (state.charges > 0) onRepeat()
        return next(state.set('charges', deduplicates ? 1 : state.charges + 1), send(from, { type: 'ack' }))
      },
    },
  })
  const model = protocol({
    name: 'jobs',
    roles: { queue, worker },
    cluster: () => ({ queue: 1, worker: 1 }),
    configs: { only: {} },
    workload: () => [],
    clock: { horizon: 3 },
    faults: { loss: 1 },
    ...settings,
  })
  return suite(model, [
    always<ViewOf<typeof model>>('few charges', ({ nodes }) => nodes.worker[0]!.charges <= chargesMax, options),
    finallyHolds<ViewOf<typeof model>>('done', ({ nodes }) => nodes.queue[0]!.isDone),
  ])
}

const searched = (subject: ReturnType<typeof jobs>, options = {}) => exhaust(subject, { workers: 1, ...options })

describe('a bug beyond the horizon', () => {
  test('is a violation in check, with a trace that replays', async () => {
    const subject = jobs()
    const { targets, traces } = await check(subject)
    expect(targets[0]!.properties.map(({ verdict }) => verdict)).toEqual(['invalid', 'valid'])
    expect(targets[0]!.assumptions).toContainEqual({ kind: 'raised-horizon', of: ['6'] })
    const trace = parseTrace(formatTrace(traces[0] as never), 'jobs.json')
    expect(trace.steps.at(-1)!.time).toBe(5)
    expect((await replay(trace, { suite: subject })).verdict).toBe('invalid')
  })

  test.each(['breadth-first', 'depth-first', 'symbolic'])('is a violation after a %s search', async (search) => {
    expect(await searched(jobs(), { search })).toMatchObject({ verdict: 'invalid', proved: false, distinct: 20 })
  })

  test.each([600, 30_000, 86_400_000, 604_800_000])('is found %i ticks away, in one leap', async (ticks) => {
    const { traces } = await check(jobs({ ticks }), { workers: 1, runs: 20 })
    const events = (traces[0] as Trace).steps.map(({ event }) => event)
    expect(events.filter(({ type }) => type === 'tick')).toEqual([{ type: 'tick', by: ticks }])
    expect((await searched(jobs({ ticks }))).verdict).toBe('invalid')
  })

  test('is found after several deadlines', async () => {
    expect((await searched(jobs({ ticks: 2, chargesMax: 4 }))).verdict).toBe('invalid')
  })

  test('is found by random runs if the states are too many', async () => {
    const { targets } = await check(jobs({ ticks: 30 }), { states: 60, runs: 50 })
    expect(targets[0]).toMatchObject({ verdict: 'invalid', search: { settings: [{ complete: true }] } })
  })

  test('may be a failed assertion', async () => {
    const { protocol: model, properties } = jobs({ deduplicates: true, onRepeat: () => assert(false, 'one job') })
    // A `finally` would add the probes of a run that cannot finish, which are slow.
    const subject = suite(model as never, [properties[0]] as never)
    const failed = { name: 'assertions hold', verdict: 'invalid' }
    expect((await searched(subject)).properties[0]).toMatchObject(failed)
    expect((await check(subject)).targets[0]!.properties[0]).toMatchObject(failed)
  })

  test('may be an exception of a handler', async () => {
    const onRepeat = (): void => {
      throw new Error('no second job')
    }
    const { verdict, traces } = await searched(jobs({ onRepeat }))
    expect([verdict, traces[0]!.why]).toEqual(['invalid', [expect.stringContaining('no second job')]])
  })

  test.each([() => ({ type: 'holds' }), (_config: object) => ({ type: 'holds' })])(
    'counts whatever parameters its expectation has: %s',
    async (expectation) => {
      expect(await searched(jobs({ options: { expectation } }))).toMatchObject({ verdict: 'invalid' })
    },
  )
})

describe('a property that is vacuous within the horizon', () => {
  const Node = Record({ isActive: false, last: -1 })

  /** The queue acts until tick 6. Until the worker takes over, the property reads only the worker. */
  function handover(takeover: number, options = {}) {
    const start = () => next(Node(), setTimer('lease'))
    const queue = role({
      init: start,
      timeout: { lease: (state, { now }) => (now < 6 ? next(state.set('last', now), setTimer('lease')) : next(state)) },
    })
    const worker = role({
      init: start,
      timeout: {
        lease: (state, { now }) =>
          now < takeover ? next(state, setTimer('lease')) : next(state.merge({ isActive: true, last: now })),
      },
    })
    const model = protocol({
      name: 'handover',
      roles: { queue, worker },
      cluster: () => ({ queue: 1, worker: 1 }),
      configs: { only: {} },
      workload: () => [],
      clock: { horizon: 2 },
      bounds: { timeout: 3 },
    })
    const isApart = ({ nodes }: ViewOf<typeof model>): boolean =>
      !nodes.worker[0]!.isActive || nodes.queue[0]!.last < nodes.worker[0]!.last
    return suite(model, [always<ViewOf<typeof model>>('apart', isApart, options)])
  }

  describe.each([
    ['check', async (subject: never) => (await check(subject, { workers: 1, runs: 20 })).targets[0]!],
    ['exhaust', (subject: never) => exhaust(subject, { workers: 1 })],
  ] as const)('in %s', (_, run) => {
    test('is proved, or violated, past the deadline', async () => {
      expect(await run(handover(6) as never)).toMatchObject({ verdict: 'valid', proved: true })
      expect(await run(handover(4) as never)).toMatchObject({ verdict: 'invalid' })
      const options = { refuted: { only: 'too early' } }
      expect(await run(handover(4, options) as never)).toMatchObject({ verdict: 'invalid', asExpected: true })
    })

    test('stays unknown if no later state tests it', async () => {
      const { properties } = await run(handover(Infinity) as never)
      expect(properties[0]).toMatchObject({ verdict: 'unknown', cause: 'vacuous' })
    })
  })

  test('has a warning that names each role which shares the Record class', async () => {
    const { warnings } = await check(handover(Infinity), { workers: 1, runs: 20 })
    expect(warnings![0]!.message).toContain('reads queue.isActive or worker.isActive, which never changed')
  })
})

describe('an expectation concerns only its own configuration', () => {
  const settings = { configs: { repaired: { isNaive: false }, naive: { isNaive: true } } }
  const REPAIRED = { config: 'repaired', runs: 20, database: false }
  const violated = { type: 'violated', because: 'the job is sent again' }
  const resultsOf = async (subject: ReturnType<typeof jobs>) => {
    const { targets } = await check(subject, REPAIRED)
    const results = [targets[0]!, await searched(subject, { config: 'repaired' })]
    return results.map(({ properties, asExpected }) => ({
      verdicts: properties.map(({ verdict }) => verdict),
      asExpected,
    }))
  }
  const inBoth = (asExpected: boolean, ...verdicts: string[]) => Array(2).fill({ verdicts, asExpected })
  const chargesOf = (options: object, more = {}) => {
    const { protocol: model, properties } = jobs({ settings, options, ...more })
    return suite(model as never, [properties[0]] as never)
  }

  test.each([
    { refuted: { naive: violated.because } },
    { refuted: ({ isNaive }: { isNaive: boolean }) => (isNaive ? violated.because : undefined) },
    { expectation: { naive: violated } },
    { expectation: ({ isNaive }: { isNaive: boolean }) => (isNaive ? violated : { type: 'holds' }) },
  ])('so a late bug in another is found: %o', async (options) => {
    expect(await resultsOf(chargesOf(options))).toEqual(inBoth(false, 'invalid'))
  })

  test('also in a variant that inherits it, and a correct repair passes', async () => {
    const options = { refuted: { naive: violated.because } }
    const { protocol: model, properties } = chargesOf(options)
    const changed = variant(model as never, 'changed', { worker: { recover: (state: never) => next(state) } } as never)
    expect(await resultsOf(suite(changed as never, properties as never))).toEqual(inBoth(false, 'invalid'))
    expect(await resultsOf(chargesOf(options, { deduplicates: true }))).toEqual(inBoth(true, 'valid'))
  })

  test.each(['violated', 'may-be-violated'])('a late violation is found where it is declared as %s', async (type) => {
    const subject = chargesOf({ expectation: { repaired: { ...violated, type } } })
    expect(await resultsOf(subject)).toEqual(inBoth(true, 'invalid'))
  })

  test.each([
    ['within', 2],
    ['past', 5],
  ])('a declared violation %s the horizon hides no later one', async (_, ticks) => {
    const known = chargesOf({ refuted: { repaired: violated.because } }, { ticks })
    const later = jobs({ chargesMax: 2 }).properties[0]!
    const subject = suite(known.protocol as never, [...known.properties, { ...later, name: 'at most two' }] as never)
    expect(await resultsOf(subject)).toEqual(inBoth(false, 'invalid', 'invalid'))
  })
})

test('a field that changes only past the horizon is not called constant', async () => {
  const { protocol: model } = jobs({ deduplicates: true })
  const renews = always<{ nodes: { queue: { until: number }[] } }>('renews', ({ nodes }) => nodes.queue[0]!.until >= 5)
  expect((await searched(suite(model as never, [renews] as never))).warnings ?? []).toEqual([])
})

describe('the last line of a proof', () => {
  test('reaches as far as the later searches', async () => {
    expect(await lastLineOf(jobs({ deduplicates: true }))).toMatch(
      /^Passed\. Proved for this scope, up to tick 18 \(a deadline lies at tick 19\): all [\d,]+ states\. Later times were searched in part\.$/,
    )
  })

  test.each([30_000, 30 * 86_400_000])('names a deadline at tick %i, and the run can still finish', async (ticks) => {
    expect(await lastLineOf(jobs({ ticks, deduplicates: true }))).toBe(
      `Passed. Proved for this scope, up to tick 3 (a deadline lies at tick ${ticks}): all 20 states. Later times were searched in part.`,
    )
  })

  test('names a timer that a bound never lets fire, and no other', async () => {
    const lineWith = (timeout: number) =>
      lastLineOf(jobs({ ticks: 1_000, deduplicates: true, settings: { bounds: { timeout }, faults: {} } }))
    expect(await lineWith(0)).toMatch(/^Passed\. Proved for this scope, up to tick 3, if queue\.lease never fires: /)
    expect(await lineWith(1)).toMatch(/\(a deadline lies at tick 1000\): all/)
  })
})
