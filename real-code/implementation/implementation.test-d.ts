import { expectTypeOf, test } from 'vitest'
import { type TwoPhaseCommit, twoPhaseCommit } from '../../models/two-phase-commit/index.js'
import { compared, implemented, jsonLines } from './index.js'

const adapter = jsonLines<{ voted: boolean }, { type: 'yes' | 'no' }>('./adapter')

test('a mapping is typed by its adapter and by the model', () => {
  const hosted = implemented(twoPhaseCommit, {
    participant: {
      adapter,
      state: (real, { config }) => {
        expectTypeOf(real).toEqualTypeOf<{ voted: boolean }>()
        expectTypeOf(config).toEqualTypeOf<TwoPhaseCommit['config']>()
        return { vote: real.voted ? 'yes' : null }
      },
      messages: { toModel: ({ type }) => ({ type: 'vote', vote: type }) },
    },
  })
  expectTypeOf(hosted).toEqualTypeOf(twoPhaseCommit)
})

test('mistakes do not compile', () => {
  // @ts-expect-error: not a role
  implemented(twoPhaseCommit, { server: { adapter } })
  // @ts-expect-error: not a vote
  implemented(twoPhaseCommit, { participant: { adapter, state: () => ({ vote: 'maybe' }) } })
  // @ts-expect-error: not a message of the model
  implemented(twoPhaseCommit, { participant: { adapter, messages: { toModel: () => ({ type: 'vote' }) } } })
  // @ts-expect-error: not a configuration of the model
  implemented(twoPhaseCommit, { participant: { adapter } }, { configs: { small: { participants: 1 } } })
  // @ts-expect-error: not a field of the model
  compared(twoPhaseCommit, { participant: { adapter, value: ({ voted }) => voted } })
})
