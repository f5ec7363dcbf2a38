/** No failure in a generated world is lost on its way to the report, and no world costs more than it must. */
import { Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { ScenarioSpace, WorldChecker, type WorldResult } from '../../explore/vary/index.js'
import { isQuiescenceProperty } from '../../kernel/base/property-kinds/index.js'
import { type ViewOf, vocabulary, vocabularyOf } from '../../kernel/index.js'
import { twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { propertiesOf } from '../../properties/index.js'
import { always, type Suite, suite } from '../../properties/kinds/index.js'
import type { WithComparedSteps } from '../../runner/check/change/compared-steps.js'
import { checkInProcess, type JobWatch } from '../api/check-in-process.js'

const { role, next, choose, complete, protocol, variant } = vocabulary<{
  role: 'counter'
  message: never
  operation: { f: 'add' }
  config: { requests: number }
}>()
const Counter = Record({ total: 0, misses: 0 })

const counting = protocol({
  name: 'counting',
  roles: {
    counter: role({
      init: () => Counter(),
      invoke: {
        add(state, { id }) {
          const added = state.set('total', state.total + 1)
          const hit = next(added, complete(id))
          const miss = next(added.set('misses', state.misses + 1), complete(id))
          return state.total < 3 ? choose({ first: hit, second: hit, third: hit, miss }) : hit
        },
      },
    }),
  },
  cluster: () => ({ counter: 1 }),
  configs: { default: { requests: 2 } },
  fields: { requests: { about: 'the number of requests', least: 1 } },
  workload: ({ requests }) => [Array.from({ length: requests }, () => ({ f: 'add' as const }))],
})
type View = ViewOf<typeof counting>

const staysSmall = (options = {}) => always<View>('stays small', ({ nodes }) => nodes.counter[0]!.total < 3, options)
const missesFewerThan = (limit: number) =>
  always<View>('seldom misses', ({ nodes }) => nodes.counter[0]!.misses < limit)

async function checkWith(checked: object, watch?: JobWatch) {
  const { outcomes, summary } = await checkInProcess(checked, { quick: true, runs: 20, workers: 1 }, watch)
  const [named, world] = outcomes
  return { status: summary.status, named: named!, world, violated: [...(world?.counterexamples.keys() ?? [])] }
}

test('a stop before the failure of a world is confirmed leaves no pass', async () => {
  const { status, named, world } = await checkWith(suite(counting, [staysSmall()]), { stopAfter: 'shrinkWorld' })
  expect([named.verdict, world?.verdict]).toEqual(['valid', 'unknown'])
  expect(status).not.toBe('passed')
})

test('a model that throws only in a world has failed there, and no further world is tried', async () => {
  const throwing = variant(counting, 'throwing', {
    counter: {
      invoke: {
        add(state, { id }) {
          if (state.total >= 3) throw new Error('overflow')
          return next(state.set('total', state.total + 1), complete(id))
        },
      },
    },
  })
  const isNatural = always<View>('is natural', ({ nodes }) => nodes.counter[0]!.total >= 0)
  const { named, world } = await checkWith(suite(throwing, [isNatural]))
  expect([named.verdict, named.worlds]).toEqual(['valid', undefined])
  expect(world!.counterexamples.get('no exceptions')!.why[0]).toContain('overflow')
  expect(world!.world).not.toHaveProperty('isUnconfirmed')
})

describe('a lemma that only a world violates', () => {
  test('fails the check', async () => {
    const { status, violated } = await checkWith(suite(counting, [staysSmall({ lemma: true }), missesFewerThan(4)]))
    expect([status, violated]).toEqual(['failed', ['stays small']])
  })

  test('gives way to a rare violation of the contract in that very world', async () => {
    const failing: number[] = []
    const hideOtherWorlds: JobWatch['onAnswer'] = (job, answer) => {
      if (job.type !== 'world') return answer
      const { failure, ...passed } = answer as WorldResult
      if (failure === undefined || job.request.index !== (failing[0] ?? job.request.index)) return passed
      failing.push(job.request.index)
      return answer
    }
    const checked = suite(counting, [staysSmall({ lemma: true }), missesFewerThan(3)])
    expect((await checkWith(checked, { onAnswer: hideOtherWorlds })).violated).toEqual(['seldom misses'])
    expect(failing).toHaveLength(2)
  })
})

test('worlds are compared with the base only up to the first that differs', async () => {
  const capped = variant(counting, 'capped', (original) => ({
    counter: {
      invoke: {
        add: (state, operation, context) =>
          state.total < 3
            ? original.counter.invoke.add(state, operation, context)
            : next(state, complete(operation.id)),
      },
    },
  }))
  const differences: (number | undefined)[] = []
  const { named } = await checkWith(suite(capped, [missesFewerThan(4)]), {
    onAnswer(job, answer) {
      if (job.type === 'world') differences.push((answer as WithComparedSteps).comparedSteps?.differing.length)
    },
  })
  expect(named.worlds).toMatchObject({ hasDiffered: true })
  expect(new Set(differences.slice(differences.indexOf(1) + 1))).toEqual(new Set([undefined]))
})

test('a world fails if its protocol can never finish', () => {
  const commits = vocabularyOf(twoPhaseCommit)
  // From the fourth participant on, each ignores the decision, and so asks for it for ever.
  const deaf = commits.variant(twoPhaseCommit, 'deaf', (original) => ({
    participant: {
      receive: {
        decide: (state, message, context) =>
          context.nodes.participant.indexOf(context.self) < 3
            ? original.participant.receive.decide(state, message, context)
            : commits.next(state),
      },
    },
  }))
  const checked = suite(deaf, propertiesOf(twoPhaseCommit)) as unknown as Suite
  const awaited = checked.properties.filter(isQuiescenceProperty)
  const checker = new WorldChecker(new ScenarioSpace(checked, checked.protocol, awaited))
  const hasStall = (index: number): boolean =>
    checker.check({ seed: 1, index, depth: 1_000 }).failure?.property !== undefined
  expect(Array.from({ length: 40 }, (_, index) => index).some(hasStall)).toBe(true)
})
