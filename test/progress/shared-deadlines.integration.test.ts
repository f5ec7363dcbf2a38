/** Which configurations of a suite are searched past their deadlines, and where the clock stops in that search. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { searchPastDeadlines } from '../../explore/bounded/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { type AnyProperty, always, type Property, type Suite, sometimes, suite } from '../../properties/kinds/index.js'
import { CHECK_OPTIONS, type CheckFlags, checkPlan } from '../../runner/check/index.js'
import { plannedTargets } from '../../runner/check/planned-targets.js'
import { TargetCheck } from '../../runner/check/target-check.js'
import { createModelPool } from '../../runner/model-worker/index.js'
import { withDefaults } from '../../runner/options/index.js'
import { withEnvironment } from '../../runner/platform/index.js'
import { skippedDeadlinesTexts } from '../../runner/summary/index.js'
import { checkInProcess } from '../api/check-in-process.js'
import { erased } from '../protocols/minimal.js'

interface Config {
  /** The number of coins that are tossed. With twelve, the states are too many for a quick check. */
  tosses: number
  deadline: number
  isWrong: boolean
}

const { role, next, choose, send, setTimer, protocol } = vocabulary<{
  role: 'holder' | 'coin'
  message: { type: 'toss' }
  timer: 'expire'
  config: Config
}>()
const [Holder, Coin] = [Record({ hasExpired: false }), Record({ faces: '' })]
const toss = send('coin', { type: 'toss' })

const lease = (configs: { readonly [name: string]: Config }, settings = {}) =>
  protocol({
    name: 'lease',
    roles: {
      holder: role({
        init: () => next(Holder(), setTimer('expire')),
        timeout: {
          expire: (state, { now, config }) =>
            now < config.deadline ? next(state, setTimer('expire')) : next(state.set('hasExpired', true)),
        },
      }),
      coin: role({
        init: () => next(Coin(), toss),
        receive: {
          toss(state, _, { config }) {
            const shows = (face: string) => next(state.set('faces', state.faces + face), toss)
            return state.faces.length === config.tosses ? next(state) : choose({ a: shows('a'), b: shows('b') })
          },
        },
      }),
    },
    cluster: () => ({ holder: 1, coin: 1 }),
    configs,
    workload: () => [],
    clock: { horizon: 2 },
    ...settings,
  })
type View = ViewOf<ReturnType<typeof lease>>

const hasExpired = ({ nodes }: View): boolean => nodes.holder[0]!.hasExpired
const isSafe = always<View>(
  'is safe',
  (view) => view.nodes.coin[0]!.faces.length <= view.config.tosses && !(hasExpired(view) && view.config.isWrong),
)
const small = { tosses: 0, deadline: 9, isWrong: false }
const large = { ...small, tosses: 12 }

async function check(configs: { readonly [name: string]: Config }, flags: Partial<CheckFlags>) {
  const { outcomes } = await checkInProcess(suite(lease(configs), [isSafe]), { guided: 0, ...flags })
  return { outcomes, verdicts: outcomes.map(({ verdict }) => verdict) }
}

describe('a quick check', () => {
  const quick = true

  test('searches the first general configuration and the proved ones, and names the rest', async () => {
    const { outcomes } = await check({ wide: large, general: small, 'general-more': large, small }, { quick })
    expect(outcomes.map(({ laterSearches }) => laterSearches !== undefined)).toEqual([false, true, false, true])
    expect(skippedDeadlinesTexts(outcomes)).toEqual([expect.stringContaining('deadlines in wide and general-more')])
  })

  test('searches a general configuration that it cannot prove', async () => {
    expect((await check({ general: { ...large, isWrong: true }, small }, { quick })).verdicts[0]).toBe('invalid')
  })

  /** A quick check that lacks a result takes all rounds first, so this makes the first round of `wide` its last. */
  function checkWide(property: Property<View>) {
    const checked = suite(lease({ general: small, wide: large }), [isSafe, property]) as unknown as Suite
    return withEnvironment({ inProcess: true, inMemory: { suite: checked, file: null } }, async () => {
      const flags = withDefaults(CHECK_OPTIONS, { quick, guided: 0, database: false })
      const { target, plan } = plannedTargets(await checkPlan(['lease'], flags))[1]!
      const oneRound = { ...plan, firstRound: undefined, runs: 20, searchStates: 200, restrictionStates: 0 }
      const stop = { reason: () => undefined, promise: new Promise<string>(() => {}) }
      return createModelPool(1).use((pool) => new TargetCheck({ pool, stop, target, plan: oneRound }).run())
    })
  }

  test.each([
    ['a `sometimes` that it has not reached', sometimes<View>('expires', hasExpired)],
    ['an expected violation', always<View>('never expires', (view) => !hasExpired(view), { refuted: () => 'it does' })],
  ])('searches any other for %s', async (_, property) => {
    expect(await checkWide(property)).toMatchObject({
      asExpected: true,
      searched: { requested: { isComplete: false } },
    })
  })

  test('skips that search once the `sometimes` is reached', async () => {
    const tosses = sometimes<View>('tosses', ({ nodes }) => nodes.coin[0]!.faces !== '')
    expect(await checkWide(tosses)).toMatchObject({ asExpected: true, skipsDeadlines: true })
  })

  test('searches any other if a flag gives its work', async () => {
    const configs = { general: small, wide: { ...large, isWrong: true } }
    expect((await check(configs, { quick, runs: 100 })).verdicts).toEqual(['valid', 'invalid'])
  })
})

test('a configuration that the failure of another cuts short is not proved without its deadlines', async () => {
  const configs = { early: { ...small, deadline: 1, isWrong: true }, late: { ...small, isWrong: true } }
  const { outcomes } = await check(configs, { runs: 1_001 })
  expect(outcomes[1]).toMatchObject({ isCutByOtherConfig: true, verdict: 'invalid' })
})

test('the clock stops as far before a deadline as a skewed clock may read it', () => {
  const deadline = 100_000
  const skewed = lease({ only: { ...small, deadline } }, { clock: { horizon: 2, skew: 2 }, faults: { clock: 2 } })
  const isNotEarly = always<View>('is not early', (view) => !hasExpired(view) || view.time >= deadline - 1)
  const options = { states: 10_000, steps: 100, seed: 1, until: [], modelFile: null, shouldStop: () => false }
  const { witnesses } = searchPastDeadlines(erased(skewed), [isNotEarly as AnyProperty], { config: 'only' }, options)
  expect(witnesses.map(({ trace }) => trace.steps.at(-1)!.time)).toEqual([deadline - 2])
})
