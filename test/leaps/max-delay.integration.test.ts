/** The verdicts on a design that waits out its longest delay, and on its twin that is one tick short. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { check, exhaust, replay } from '../../api/index.js'
import { settingOfTrace, stepperOf } from '../../explore/analyses/stepper/index.js'
import {
  type AnyProtocol,
  type AnyView,
  type Faults,
  type ScheduledEvent,
  System,
  vocabulary,
} from '../../kernel/index.js'
import { withMaxDelay } from '../../kernel/protocol/assumed/index.js'
import { always, eventually, finallyHolds, script, suite } from '../../properties/kinds/index.js'
import { erased } from '../protocols/minimal.js'

const { role, next, send, setTimer, protocol, variant } = vocabulary<{
  role: 'client' | 'bank'
  message: { type: 'book' } | { type: 'booked' }
  timer: 'begin' | 'giveUp'
  rules: { wait: number }
}>()
const Client = Record({ status: 'new' as 'new' | 'sent' | 'confirmed' | 'failed', sentAt: 0 })
const Bank = Record({ isBooked: false })

interface Setting {
  readonly maxDelay: number
  readonly horizon?: number
  readonly faults?: Faults
}

/** A client that has no reply after a round trip concludes that nothing was booked. */
function booking({ maxDelay, horizon = 2, faults = {} }: Setting) {
  const client = role({
    reliable: true,
    init: () => next(Client(), setTimer('begin')),
    receive: { booked: (state) => next(state.status === 'sent' ? state.set('status', 'confirmed') : state) },
    timeout: {
      begin: (_, { now }) =>
        next(Client({ status: 'sent', sentAt: now }), send('bank', { type: 'book' }), setTimer('giveUp')),
      giveUp(state, { now, rules }) {
        if (state.status !== 'sent') return next(state)
        return now < state.sentAt + rules.wait ? next(state, setTimer('giveUp')) : next(state.set('status', 'failed'))
      },
    },
  })
  const bank = role({
    durable: ['isBooked'],
    durableSends: true,
    init: () => Bank(),
    receive: { book: (_, { from }) => next(Bank({ isBooked: true }), send(from, { type: 'booked' })) },
  })
  const correct = protocol({
    name: 'booking',
    roles: { client, bank },
    rules: { wait: 2 * maxDelay + 1 },
    cluster: () => ({ client: 1, bank: 1 }),
    configs: { only: {} },
    workload: () => [],
    clock: { horizon, maxDelay },
    faults,
  })
  return { correct: erased(correct), short: erased(variant(correct, 'short', { rules: { wait: 2 * maxDelay } })) }
}

const statusIn = ({ nodes }: AnyView) => (nodes.client![0] as ReturnType<typeof Client>).status
const isBooked = ({ nodes }: AnyView) => (nodes.bank![0] as ReturnType<typeof Bank>).isBooked
const honest = always<AnyView>('honest', (view) => statusIn(view) !== 'failed' || !isBooked(view))
const suiteOf = (subject: AnyProtocol, ...properties: object[]) => suite(subject as never, properties as never)
const RESTART = { crash: 1, restart: 1 }

async function verdictsOf(subject: AnyProtocol, ...properties: object[]): Promise<string[]> {
  const result = await exhaust(suiteOf(subject, ...properties), { all: true, workers: 1 })
  return result.properties.map(({ verdict }) => verdict)
}

describe.each([
  { maxDelay: 2, horizon: 7, faults: RESTART },
  { maxDelay: 5_000, faults: RESTART },
])('%j', (setting) => {
  const { correct, short } = booking(setting)

  test('the design passes, and the result states both assumptions', async () => {
    const { verdict, assumptions } = await exhaust(suiteOf(correct, honest), { workers: 1 })
    expect(verdict).toBe('valid')
    expect(assumptions).toContainEqual({ kind: 'max-delay', of: [String(setting.maxDelay)] })
    expect(assumptions).toContainEqual({ kind: 'durable-senders', of: ['bank'] })
  })

  test('its twin fails after two longest delays, and replays only under that limit', async () => {
    const { traces } = await exhaust(suiteOf(short, honest), { workers: 1 })
    expect(traces[0]!.steps.at(-1)!.time).toBe(2 * setting.maxDelay)
    const replayed = (subject: AnyProtocol) => replay(structuredClone(traces[0]!), { suite: suiteOf(subject, honest) })
    expect((await replayed(short)).verdict).toBe('invalid')
    await expect(replayed(withMaxDelay(short, setting.maxDelay - 1))).rejects.toThrow(
      "the clock's maxDelay makes the message book to bank arrive by tick",
    )
  })
})

test('the explorer offers no tick beyond a message that is due', async () => {
  const subject = suiteOf(booking({ maxDelay: 50 }).short, honest)
  const trace = (await exhaust(subject, { workers: 1 })).traces[0]!
  const [stepper, setting] = [stepperOf(subject as never), settingOfTrace(subject as never, trace)]
  const ticksOfferedAfter = async (...path: ScheduledEvent[]) =>
    (await stepper.outcomes(setting, path, path.length)).flatMap(({ event }) =>
      event.type === 'tick' ? (event.by ?? 1) : [],
    )
  const begin = trace.steps[0]!.event
  expect(await ticksOfferedAfter(begin, { type: 'tick', by: 20 })).toEqual([1, 30])
  expect(await ticksOfferedAfter(begin, { type: 'tick', by: 50 })).toEqual([])
})

test('the twin fails where its deadline lies inside a horizon that is too far to prove', async () => {
  const { short } = booking({ maxDelay: 5_000, horizon: 100_000 })
  const { targets } = await check(suiteOf(short, honest), { runs: 20, guided: 0, states: 2_000, workers: 1 })
  expect(targets[0]!.properties[0]!.verdict).toBe('invalid')
})

test.each([{ pause: 1 }, { slow: 1 }, { partition: 1 }])('the limit does not excuse %j', async (faults) => {
  expect(await verdictsOf(booking({ maxDelay: 5_000, faults }).correct, honest)).toEqual(['invalid'])
})

test('a message that expires in an outage is not blamed as a loss, but a real loss is', async () => {
  const fairness = { weak: ['deliver', 'timeout', 'tick', 'restart'] } as const
  const properties = [finallyHolds('booked', isBooked), eventually('booked in time', isBooked, { fairness })]
  const verdictsWith = (faults: Faults) =>
    verdictsOf(booking({ maxDelay: 1, horizon: 4, faults }).correct, ...properties)
  expect(await verdictsWith(RESTART)).toEqual(['valid', 'valid'])
  expect(await verdictsWith({ ...RESTART, loss: 1 })).toEqual(['invalid', 'invalid'])
})

test('symbolic search refuses a horizon above the limit', async () => {
  const subject = suiteOf(booking({ maxDelay: 1, horizon: 2 }).correct, honest)
  const { properties } = await exhaust(subject, { search: 'symbolic', workers: 1 })
  expect(properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('maxDelay') })
})

test('a script is told which of its lines the limit rules out', async () => {
  const [begin, deliver] = [{ type: 'timeout' }, { type: 'deliver' }] as const
  const tick = (by: number) => ({ type: 'tick', by }) as const
  const scripts = [
    script<AnyView>('just in time', [begin, tick(50), deliver]),
    script<AnyView>('late', [begin, tick(51), deliver]),
    script<AnyView>('expired', [begin, { type: 'crash' }, tick(51), { type: 'restart' }, deliver]),
  ]
  const subject = suiteOf(booking({ maxDelay: 50, faults: RESTART }).correct, ...scripts)
  const { targets } = await check(subject, { runs: 10, workers: 1 })
  expect(targets[0]!.properties).toMatchObject([
    { verdict: 'valid' },
    { verdict: 'invalid', reason: expect.stringContaining('makes the message book to bank arrive by tick 50') },
    { verdict: 'invalid', reason: expect.stringContaining('so it never arrives') },
  ])
})

test('a misspelt assumption is an error that names the option', () => {
  const { correct } = booking({ maxDelay: 1 })
  expect(() => role({ init: () => Bank(), durableSend: true } as never)).toThrow('did you mean durableSends?')
  const misspelt = protocol({ ...correct.definition, clock: () => ({ horizon: 2, maxdelay: 1 }) } as never)
  expect(() => new System(erased(misspelt))).toThrow('did you mean maxDelay?')
})
