/** A failure that a generated world or raised bounds saw is never dropped, and a check says which constants it stayed below. */
import { List, Record } from 'immutable'
import { describe, expect, test } from 'vitest'
import { SuiteChecks } from '../../api/vitest-checks.js'
import { closingLines } from '../../api/vitest-warnings.js'
import type { WorldFailure, WorldResult } from '../../explore/vary/index.js'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { always, type Suite, suite } from '../../properties/kinds/index.js'
import { CHECK_OPTIONS } from '../../runner/check/index.js'
import { withDefaults } from '../../runner/options/index.js'
import { unreachedConstantsTexts } from '../../runner/summary/index.js'
import { checkInProcess, type JobWatch } from '../api/check-in-process.js'

const { role, next, setTimer, complete, protocol } = vocabulary<{
  role: 'log'
  timer: 'tick'
  operation: { f: 'add' }
  config: { requests: number }
}>()
const Log = Record({ items: List<number>(), ticks: 0 })
const KEPT = 20

const log = role({
  init: () => next(Log(), setTimer('tick')),
  invoke: { add: (state, { id }) => next(state.set('items', state.items.push(1).takeLast(KEPT)), complete(id)) },
  timeout: { tick: (state) => next(state.set('ticks', state.ticks + 1), setTimer('tick')) },
})
const FIELDS = { fields: { requests: { about: 'the number of requests', least: 1 } } }
const logging = (requests: number, more = {}) =>
  protocol({
    name: 'logging',
    roles: { log },
    cluster: () => ({ log: 1 }),
    configs: { default: { requests } },
    workload: ({ requests }) => [Array.from({ length: requests }, () => ({ f: 'add' as const }))],
    bounds: { timeout: 1 },
    ...more,
  })
type View = ViewOf<ReturnType<typeof logging>>
type LogState = ReturnType<typeof Log>

const holds = (test: (state: LogState) => boolean) => always<View>('holds', ({ nodes }) => test(nodes.log[0]!))
const hasOnlyOnes = () => holds(({ items }) => items.every((item) => item === 1))

async function checkWith(checked: object, watch?: JobWatch) {
  const { outcomes, summary } = await checkInProcess(checked, { quick: true, runs: 20, workers: 1 }, watch)
  return { status: summary.status, outcomes, further: outcomes[1] }
}

/** Stands for state that a property keeps where the direct runs of a small configuration cannot see it. */
function poisonedBy(isPoison: (state: LogState) => boolean) {
  const seen = new Set<boolean>()
  return holds((state) => !seen.add(isPoison(state)).has(true))
}

describe('a property that fails from some point on, even where it held', () => {
  test.each([
    ['a world', suite(logging(2, FIELDS), [poisonedBy(({ items }) => items.size > 4)]), false],
    ['raised bounds', suite(logging(2), [poisonedBy(({ ticks }) => ticks > 4)]), true],
  ])('is unknown if %s showed that', async (_, checked, isRaised) => {
    const { status, outcomes, further } = await checkWith(checked, withoutDirectRuns)
    expect([status, ...outcomes.map(({ verdict }) => verdict)]).toEqual(['undecided', 'valid', 'unknown'])
    expect(further!.target.raised !== undefined).toBe(isRaised)
    expect(further!.properties[0]!.reason).toContain('its answer for a state changed')
  })
})

/** The direct runs read the source too, and would find these simple cases before any search. */
const withoutDirectRuns: JobWatch = {
  onAnswer: (job) => (job.type === 'direct' ? { doubts: [], divergent: [], warnings: [] } : undefined),
}

describe('a failure that does not recur', () => {
  /** Makes the first world report a failure that the model does not have. */
  const reporting = (failure: Partial<WorldFailure>): JobWatch => ({
    onAnswer(job, answer) {
      const invented = { config: { requests: 5 }, seed: 1, path: 0, property: 'holds', ...failure }
      return job.type === 'world' && job.request.index === 0
        ? { ...(answer as WorldResult), failure: invented }
        : answer
    },
  })

  test('in a world is unknown', async () => {
    const { status, further } = await checkWith(suite(logging(2, FIELDS), [hasOnlyOnes()]), reporting({}))
    expect(status).toBe('undecided')
    expect(further!.properties[0]!.reason).toContain('not when it was repeated')
  })

  test('with raised bounds is unknown', async () => {
    let isOver = false
    const checked = suite(logging(2), [holds(({ ticks }) => isOver || ticks < 2)])
    const { status, further } = await checkWith(checked, {
      onAnswer(job, answer) {
        // Only the check that confirms a failure with raised bounds makes direct runs there.
        isOver ||= job.type === 'direct' && job.target.isWorld === true
        // The cached answers of the search would otherwise show the failure again.
        if (isOver && job.type === 'batch') return { ...(answer as object), findings: [] }
        return withoutDirectRuns.onAnswer!(job, answer)
      },
    })
    expect([status, further!.world!.isUnconfirmed]).toEqual(['undecided', true])
  })

  test('is no failure if it was only a stall that the full probe clears', async () => {
    const { status } = await checkWith(suite(logging(2, FIELDS), [hasOnlyOnes()]), reporting({ symptom: 'stall' }))
    expect(status).toBe('passed')
  })

  test('after shrinking is confirmed in the world that first showed it', async () => {
    const { status } = await checkWith(suite(logging(2, FIELDS), [holds(({ items }) => items.size < 5)]), {
      onAnswer: (job, answer) =>
        job.type === 'shrinkWorld' ? { ...(answer as object), config: { requests: 3 }, symptom: 'stall' } : answer,
    })
    expect(status).toBe('failed')
  })
})

test.each([
  ['a model without fields', suite(logging(2), [hasOnlyOnes()]), true],
  [
    'a suite whose limits leave no world',
    suite(logging(2, FIELDS), [hasOnlyOnes()], { worlds: { requests: 2 } }),
    true,
  ],
  ['a model whose runs reach it', suite(logging(KEPT), [hasOnlyOnes()]), false],
  ['a suite that turns worlds off', suite(logging(2), [hasOnlyOnes()], { worlds: false }), false],
])('whether a limit is named for %s', async (_, checked, isNamed) => {
  const { status, outcomes } = await checkWith(checked)
  expect(status).toBe('passed')
  expect(unreachedConstantsTexts(outcomes).some((text) => text.includes('KEPT = 20'))).toBe(isNamed)
})

test('Vitest notes the limit after a check of the whole suite', async () => {
  const settings = withDefaults(CHECK_OPTIONS, { database: false, quick: true, runs: 20, workers: 1 })
  const checks = new SuiteChecks(suite(logging(2), [hasOnlyOnes()]) as unknown as Suite, settings)
  await checks.begin(() => true)
  expect(closingLines(checks)).toContainEqual(expect.stringMatching(/^note: not checked: the limit KEPT = 20 /))
})
