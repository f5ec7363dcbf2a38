/** Designs that are right within their bound on timeouts. Some have a bug beyond it, and some only seem to. */
import { always, finallyHolds, suite, type ViewOf, vocabulary } from 'faultline'
import { Record, Set } from 'immutable'

interface Config {
  retries: number
  isCareless: boolean
}
const { role, next, send, setTimer, cancelTimer, protocol } = vocabulary<{
  role: 'shop' | 'bank'
  message: { type: 'charge'; key: number } | { type: 'charged' }
  timer: 'retry'
  config: Config
}>()
const Shop = Record({ key: 1, retries: 0, isPaid: false })
const Bank = Record({ keys: Set<number>() })
const LAST_RETRY = 5

interface Design {
  /** What the shop does at its last retry. A new key makes the bank charge again. */
  readonly atLast: 'new key' | 'stop' | 'throw' | 'go on'
  readonly last?: number
  /** Whether the setting `retries` gives the bound. */
  readonly hasSetting?: boolean
}

const charge = (state: ReturnType<typeof Shop>) =>
  next(state, send('bank', { type: 'charge', key: state.key }), setTimer('retry'))

const payments = (name: string, { atLast, last = LAST_RETRY, hasSetting = false }: Design) =>
  protocol({
    name,
    roles: {
      shop: role({
        init: () => charge(Shop()),
        timeout: {
          retry(state) {
            const retried = state.set('retries', state.retries + 1)
            if (retried.retries !== last || atLast === 'go on') return charge(retried)
            if (atLast === 'throw') throw new Error('too many retries')
            return atLast === 'stop' ? next(retried) : charge(retried.set('key', 2))
          },
        },
        receive: {
          charged: (state) =>
            state.retries >= last ? next(state) : next(state.set('isPaid', true), cancelTimer('retry')),
        },
      }),
      bank: role({
        init: () => Bank(),
        receive: {
          charge: (state, { from, key }) => next(Bank({ keys: state.keys.add(key) }), send(from, { type: 'charged' })),
        },
      }),
    },
    cluster: () => ({ shop: 1, bank: 1 }),
    configs: { usual: { retries: 2, isCareless: false }, careless: { retries: 1, isCareless: true } },
    workload: () => [],
    bounds: ({ retries }) => ({ timeout: hasSetting ? retries : 2 }),
  })

type View = ViewOf<ReturnType<typeof payments>>
const isChargedOnce = ({ nodes }: View): boolean => nodes.bank[0]!.keys.size <= 1
const once = always<View>('charged at most once', isChargedOnce)
const paid = finallyHolds<View>('it is paid', ({ nodes }) => nodes.shop[0]!.isPaid)
const notNegative = always<View>('the retries are not negative', ({ nodes }) => nodes.shop[0]!.retries >= 0)

export const fifth = suite(payments('fifth', { atLast: 'new key' }), [once, notNegative])
export const twentieth = suite(payments('twentieth', { atLast: 'new key', last: 20 }), [once])
export const fromSetting = suite(payments('from-setting', { atLast: 'new key', hasSetting: true }), [once])
export const throwing = suite(payments('throwing', { atLast: 'throw' }), [once])
export const stopsAtThird = suite(payments('stops-at-third', { atLast: 'stop', last: 3 }), [once, paid])

export const stopsAtFifth = suite(payments('stops-at-fifth', { atLast: 'stop' }), [once, paid])
export const mayStop = suite(payments('may-stop', { atLast: 'stop' }), [
  once,
  finallyHolds<View>(
    'it is paid or given up',
    ({ nodes }) => nodes.shop[0]!.isPaid || nodes.shop[0]!.retries === LAST_RETRY,
  ),
])
export const limited = suite(payments('limited', { atLast: 'new key' }), [once], { worlds: { bounds: { timeout: 4 } } })
export const unworldly = suite(payments('unworldly', { atLast: 'new key' }), [once], { worlds: false })
export const readsSetting = suite(payments('reads-setting', { atLast: 'go on', hasSetting: true }), [
  always<View>('no more retries than allowed', ({ nodes, config }) => nodes.shop[0]!.retries <= config.retries),
])
export const expecting = suite(payments('expecting', { atLast: 'new key' }), [
  always<View>('charged at most once', isChargedOnce, {
    expectation: ({ bounds }: Config & { bounds?: { timeout?: number } }) =>
      (bounds?.timeout ?? 0) >= LAST_RETRY ? { type: 'violated', because: 'the key changes' } : undefined,
  }),
])

/** A list of names cannot say what must hold once the setting is raised. */
const listed = always<View>('charged at most once', isChargedOnce, { only: ['usual'] })
const fewRetries = always<View>('at most nine retries', ({ nodes }) => nodes.shop[0]!.retries <= 9)
export const unlisted = suite(payments('unlisted', { atLast: 'new key', hasSetting: true }), [listed])
export const unlistedAndWrong = suite(payments('unlisted-and-wrong', { atLast: 'new key', hasSetting: true }), [
  listed,
  fewRetries,
])

/** It gets generated worlds, in which the setting `retries` is raised. */
export const withFields = suite(
  protocol({
    ...payments('with-fields', { atLast: 'new key', hasSetting: true }).definition,
    fields: {
      retries: { about: 'the most retries', least: 1, tried: 2 },
      isCareless: { about: 'whether a double charge is accepted', values: [false, true] },
    },
  }),
  [once],
)
