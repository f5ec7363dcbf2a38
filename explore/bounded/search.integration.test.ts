import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { type ViewOf, vocabulary } from '../../kernel/index.js'
import { finallyHolds } from '../../properties/kinds/index.js'
import { suite } from '../../properties/kinds/suite.js'
import { replayTrace, systemOf } from '../../traces/index.js'
import { Judge } from '../judging/judge.js'
import { Ledger } from '../verdicts/ledger/index.js'
import { searchBounded } from './search.js'

const { role, next, send, setTimer, protocol } = vocabulary<{
  role: 'client' | 'bystander'
  message: { type: 'note' }
  timer: 'retry'
}>()

const Counter = Record({ count: 0 })

/** The client gives up at its fifth timeout. The bystanders only multiply the states. */
const givingUp = (timeout: number) =>
  protocol({
    name: 'giving-up',
    roles: {
      client: role({
        init: () => next(Counter(), setTimer('retry')),
        timeout: {
          retry: (state) => next(state.set('count', state.count + 1), ...(state.count < 4 ? [setTimer('retry')] : [])),
        },
      }),
      bystander: role({
        init: ({ self }) => next(Counter(), send(self, { type: 'note' })),
        receive: { note: (state) => next(state.set('count', 1)) },
      }),
    },
    cluster: () => ({ client: 1, bystander: 10 }),
    configs: { only: {} },
    workload: () => [],
    bounds: { timeout },
  })

test.each([2, 5])('a symbolic search reports a client that gives up, with at most %i timeouts', (timeout) => {
  const model = givingUp(timeout)
  const property = finallyHolds<ViewOf<typeof model>>('it retries 6 times', ({ nodes }) => nodes.client[0]!.count > 5)
  const { requested, facts } = searchBounded(
    suite(model, [property]) as never,
    model as never,
    [property] as never,
    { config: 'only' },
    { states: 500, modelFile: null },
  )!
  expect(requested.order).toBe('symbolic')
  const ledger = new Ledger().add(...facts)
  const trace = ledger.finding(property)!.trace!
  expect(ledger.verdict(property, null)).toMatchObject({ verdict: 'invalid', searchedSteps: trace.steps.length })
  const system = systemOf(trace, model as never)
  expect(new Judge(system).failsAt(replayTrace(trace, system), property as never)).toBe(trace.steps.length)
})
