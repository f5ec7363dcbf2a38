/** A generated world counts only for the properties that it decided, and a design that is merely slow is not blamed. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { finallyHolds, suite } from '../../properties/kinds/index.js'
import { failedWorldText, undecidedInWorldsTexts, unknownWorldTexts } from '../../runner/check/wording/index.js'
import { WorkerLost } from '../../runner/workers/executor.js'
import { checkInProcess, type JobWatch } from '../api/check-in-process.js'

const { role, next, setTimer, protocol } = vocabulary<{
  role: 'operator' | 'host'
  timer: 'poll'
  config: { hosts: number }
}>()
const Operator = Record({ polls: 0, isDone: false })

/** With four hosts or more, it polls this often before it is done. */
function rollout(polls: number) {
  const operator = role({
    init: () => next(Operator(), setTimer('poll')),
    timeout: {
      poll: (state, { nodes }) =>
        nodes.host.length < 4 || state.polls >= polls
          ? next(state.set('isDone', true))
          : next(state.set('polls', state.polls + 1), setTimer('poll')),
    },
  })
  const model = protocol({
    name: 'rollout',
    roles: { operator, host: role({ init: () => Record({})() }) },
    cluster: ({ hosts }) => ({ operator: 1, host: hosts }),
    configs: { default: { hosts: 1 } },
    fields: { hosts: { about: 'the number of hosts', least: 1 } },
    workload: () => [],
    bounds: { timeout: 1 },
  })
  return suite(model, [finallyHolds<ViewOf<typeof model>>('it is done', ({ nodes }) => nodes.operator[0]!.isDone)])
}

const check = (polls: number, watch?: JobWatch) =>
  checkInProcess(rollout(polls), { quick: true, runs: 30, workers: 1 }, watch)

test('worlds that all finish leave nothing undecided', async () => {
  const { outcomes, summary } = await check(10)
  expect([summary.status, outcomes[0]!.worlds!.undecided]).toEqual(['passed', {}])
})

test('a slow design passes after one suspicion, and that world is named as not checked', async () => {
  const { outcomes, summary } = await check(1_500)
  const { target, worlds } = outcomes[0]!
  expect(summary.status).toBe('passed')
  expect(worlds!.count).toBeGreaterThan(1)
  expect(undecidedInWorldsTexts(target.suite.properties, worlds)).toEqual([
    `'it is done' in 1 of ${worlds!.count} generated worlds, where no run was seen to finish`,
  ])
})

const TOO_SLOW = { reason: 'operator.timeout.poll is slow', world: { fields: { hosts: 5 }, config: { hosts: 5 } } }
const loseWorker = (): never => {
  throw new WorkerLost('memory limit reached')
}

test.each([
  ['meets the watchdog', () => ({ unfinished: TOO_SLOW }), ' with 5 hosts', TOO_SLOW.reason],
  ['loses its worker', loseWorker, '', 'memory limit reached'],
])('a world that %s is unknown', async (_, answerOf, size, reason) => {
  const { outcomes, summary } = await check(10, { onAnswer: (job) => (job.type === 'world' ? answerOf() : undefined) })
  expect([summary.status, ...outcomes.map(({ verdict }) => verdict)]).toEqual(['undecided', 'valid', 'unknown'])
  expect([failedWorldText(outcomes[1]!), ...unknownWorldTexts(outcomes[1]!)]).toEqual([
    `The check of rollout did not end in a generated world${size}.`,
    `Unknown: ${reason}.`,
  ])
})

test('the worlds before an unfinished one are still reported', async () => {
  const { outcomes } = await check(10, {
    onAnswer: (job) => (job.type === 'world' && job.request.index === 2 ? { unfinished: TOO_SLOW } : undefined),
  })
  expect(outcomes).toMatchObject([{ verdict: 'valid', worlds: { generated: 2 } }, { verdict: 'unknown' }])
})
