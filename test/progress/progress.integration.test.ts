/** A protocol that never finishes does not pass, and one that only retries or polls does. */
import { finallyHolds, suite, type ViewOf } from 'faultline'
import { check, drawTrace, exhaust, replay, shrink } from 'faultline/api'
import { eventuallyAlways } from 'faultline/properties'
import { describe, expect, test } from 'vitest'
import { formatTrace, parseTrace } from '../../traces/index.js'
import { type Behaviour, eventuallySettled, finallySettled, isSettled, jobs } from './protocols.js'

type View = ViewOf<ReturnType<typeof jobs>>
type Case = [name: string, behaviour: Partial<Behaviour>, settings: object]

const FEW = { runs: 100, guided: 0 }
const RUNS_ONLY = { ...FEW, states: 0 }
const SEARCHES = ['breadth-first', 'depth-first', 'symbolic'] as const
const LOSS = { faults: { loss: 1 } }
const ENDLESS: Partial<Behaviour> = { closes: true, onTimeout: 'stop' }

/** The verdict, or the cause of an unknown one, by the runs alone, by `check`, and by each search. */
async function outcomesOf(subject: ReturnType<typeof finallySettled>): Promise<string[]> {
  const properties = []
  for (const options of [RUNS_ONLY, FEW]) properties.push((await check(subject, options)).targets[0]!.properties[0]!)
  for (const search of SEARCHES) properties.push((await exhaust(subject, { search })).properties[0]!)
  return properties.map(({ verdict, cause }) => cause ?? verdict)
}

describe('correct protocols pass', () => {
  const cases: readonly Case[] = [
    ['retries', {}, { faults: { loss: 2 } }],
    ['retries with a counter', { counts: true }, { faults: { loss: 4 } }],
    ['exponential backoff', { counts: true, backsOff: true }, { faults: { loss: 4 } }],
    ['a backoff in the data of a timer', { countsInTimer: true }, { faults: { loss: 4 } }],
    ['heartbeats for ever', { beats: true }, { faults: { crash: 1 } }],
    ['numbered heartbeats for ever', { beats: true, counts: true }, { faults: { crash: 1 } }],
    ['500 attempts, all refused', { closes: true, onBusy: 'wait', counts: true, attemptsMax: 500 }, {}],
    ['counted retries to a node that stays crashed', { counts: true }, { faults: { crash: 1, loss: 1 } }],
    ['retries across a partition that heals', { counts: true }, { faults: { partition: 1 } }],
    [
      'polling until a tick beyond the horizon',
      { onBusy: 'wait', opensAt: 30 },
      { clock: { horizon: 1 }, faults: { crash: 1 } },
    ],
  ]

  test.each(cases)('finally: %s', async (_, behaviour, settings) => {
    expect(await outcomesOf(finallySettled(behaviour, settings))).toEqual(Array(5).fill('valid'))
  })

  test.each(cases)('eventually: %s', async (_, behaviour, settings) => {
    expect(await exhaust(eventuallySettled(behaviour, settings))).toMatchObject({ verdict: 'valid' })
  })

  test.each([
    { crash: 2, restart: 1 },
    { partition: 1, heal: 0 },
    { pause: 1, resume: 0 },
  ])('finally: a recovery that the budgets rule out is no stall: %o', async (faults) => {
    expect(await outcomesOf(finallySettled({ counts: true }, { faults }))).toEqual(Array(5).fill('valid'))
  })
})

describe('a finally property in a system that never becomes quiescent', () => {
  test.each<Case>([
    ['an exchange of messages', ENDLESS, {}],
    ['an exchange that only a loss ends', ENDLESS, LOSS],
    ['an exchange beside a clock', ENDLESS, { clock: { horizon: 2 } }],
    ['a timer that resends, so that copies pile up', { closes: true, onBusy: 'wait' }, {}],
  ])('is violated by %s', async (_, behaviour, settings) => {
    expect(await outcomesOf(finallySettled(behaviour, settings))).toEqual(Array(5).fill('invalid'))
  })

  test('is unknown if a counter makes the states infinite', async () => {
    const counting = finallySettled({ onTimeout: 'wait', counts: true }, LOSS)
    expect(await outcomesOf(counting)).toEqual(Array(5).fill('no-progress'))
    const bounded = await exhaust(finallySettled({ ...ENDLESS, counts: true }), { states: 100 })
    expect(bounded.properties).toMatchObject([{ verdict: 'unknown', cause: 'no-progress' }])
  })

  test('is unknown if the counter is in the data of a timer', async () => {
    const counting = finallySettled({ onTimeout: 'wait', countsInTimer: true }, LOSS)
    expect(await outcomesOf(counting)).toEqual(Array(5).fill('no-progress'))
  })

  test('is unknown if it holds during an endless exchange of messages', async () => {
    const harmless = finallyHolds<View>(
      'no ack without the job',
      ({ nodes }) => !nodes.client[0]!.isAcked || nodes.server[0]!.hasJob,
    )
    expect(await outcomesOf(suite(jobs(ENDLESS), [harmless]))).toEqual(Array(5).fill('no-progress'))
  })

  test('is found by the runs in a configuration that is too large to search, and shrunk', async () => {
    const { targets, traces } = await check(finallySettled({ ...ENDLESS, bystanders: 6 }), FEW)
    expect(targets[0]!.properties).toMatchObject([{ verdict: 'invalid', run: expect.any(Number) }])
    expect(traces[0]!.steps.length - traces[0]!.lasso!.start).toBe(2)
  })

  test('has a lasso that saves and replays', async () => {
    const subject = finallySettled(ENDLESS)
    const { traces } = await exhaust(subject)
    expect(traces[0]).toMatchObject({ lasso: { start: 1 }, steps: { length: 3 } })
    expect(drawTrace(traces[0]!)).toContain('steps 2 to 3 repeat forever')
    const saved = parseTrace(formatTrace(traces[0]!), 'saved.json')
    expect(await replay(saved, { suite: subject })).toMatchObject({ verdict: 'invalid', lasso: { stem: 1, cycle: 2 } })
    const weaker = suite(jobs(ENDLESS), [finallyHolds<View>('settled', ({ nodes }) => nodes.server[0]!.isClosed)])
    expect(await replay(saved, { suite: weaker })).toMatchObject({ verdict: 'valid' })
  })
})

describe('a liveness goal that stays out of reach', () => {
  test('is unknown with a counter, and has a trace that saves and replays', async () => {
    const subject = eventuallySettled({ onTimeout: 'wait', counts: true }, LOSS)
    const { targets, traces } = await check(subject, FEW)
    expect(targets[0]!.properties).toMatchObject([{ verdict: 'unknown', cause: 'no-progress' }])
    expect(traces[0]!.steps[0]!.event.type).toBe('lose')
    expect(drawTrace(traces[0]!)).toContain('NO PROGRESS: settled')
    const saved = parseTrace(formatTrace(traces[0]!), 'saved.json')
    expect(await replay(saved, { suite: subject })).toMatchObject({ verdict: 'unknown', failsAt: null })
    await expect(shrink(saved, { suite: subject })).rejects.toThrow('expected a counterexample')
  })

  test('is violated if the cycle lies beyond the bound on timeouts', async () => {
    const { properties, traces } = await exhaust(
      eventuallySettled({ closes: true, onBusy: 'wait' }, { bounds: { timeout: 0 } }),
    )
    expect(properties).toMatchObject([{ verdict: 'invalid' }])
    expect(await replay(traces[0]!)).toMatchObject({ verdict: 'invalid' })
  })

  test('a search that is too shallow to test it reports its limit', async () => {
    const open = eventuallyAlways<View>(
      'no job',
      ({ nodes }) => nodes.client[0]!.attempts < 2 || nodes.client[0]!.isAcked,
    )
    const { properties } = await exhaust(suite(jobs({ counts: true }), [open]), { depth: 1 })
    expect(properties).toMatchObject([
      { cause: 'limit', reason: 'the search reached its limit before any run tested it: up to 1 step' },
    ])
  })
})

test.each([false, true])('a remedy that turns a hang into a loop is no fix (counter: %s)', async (counts) => {
  const remedies = [{ onBusy: 'resend' as const, counts }, { onBusy: 'stop' as const }]
  const hanging = suite(jobs({ ...ENDLESS, onBusy: 'wait' }), [finallyHolds<View>('settled', isSettled, { remedies })])
  const { properties } = await exhaust(hanging)
  expect(properties[0]!.advice).toMatchObject({
    status: 'fix',
    remedy: { patch: { onBusy: 'stop' } },
    rejected: [{ outcome: counts ? 'inconclusive' : 'violated' }],
  })
})
