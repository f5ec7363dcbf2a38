import { describe, expect, it } from 'vitest'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { guardedByRunId, idempotentSink } from '../../../models/idempotent-sink/index.js'
import { describeSuite, sample } from '../../../test/suites/sampling.js'
import { idempotentSinkSuite } from './suite.js'

describeSuite(idempotentSinkSuite, 1000)

describe('an upsert guarded by the id of the run', () => {
  it('prevents a single run from writing twice', () => {
    const { found, reached } = sample(
      idempotentSinkSuite,
      { config: 'one-run' },
      guardedByRunId as unknown as AnyProtocol,
    )
    expect([...found.keys()]).toEqual([])
    expect(reached).toContain('something is handed to the sink twice')
  })
})

it('bookkeeping that a duplicate changes is not an effect', () => {
  const { variant } = vocabularyOf(idempotentSink, { state: { sink: { deliveries: 0 } } })
  const counting = variant(idempotentSink, 'counting', (original) => ({
    sink: {
      receive: {
        insert: (state, write, context) =>
          original.sink.receive.insert(state.set('deliveries', state.deliveries + 1), write, context),
      },
    },
  }))
  const { found, reached } = sample(idempotentSinkSuite, { config: 'orders' }, counting as unknown as AnyProtocol)
  expect([...found.keys()]).toEqual([])
  expect(reached).toContain('something is handed to the sink twice')
})
