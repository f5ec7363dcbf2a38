/** Faults after which the leaders still converge. */
import { test } from 'vitest'
import { isLater } from '../../../models/multi-leader/conflicts.js'
import { arrivalWins, multiLeader, variant } from '../../../models/multi-leader/index.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { multiLeaderSuite } from './suite.js'

test('an older timestamp that wins drops the wrong write', () => {
  const mutant = variant(multiLeader, 'older-wins', {
    rules: { isLater: (a, b) => (a.clock === b.clock ? isLater(a, b) : a.clock < b.clock) },
  })
  expectCaught(multiLeaderSuite, mutant, 'last-write-wins', 'a leader drops a write only for one that supersedes it')
})

test('a change that waits for only one of its dependencies is applied early', () => {
  const mutant = variant(multiLeader, 'waits-for-one', {
    rules: { isReady: ({ after }, applied) => after.isEmpty() || after.some((n, id) => applied.get(id, 0) >= n) },
  })
  expectCaught(multiLeaderSuite, mutant, 'dependencies-four', 'a change is applied only after its dependencies')
})

test('a change that overwrites a later one lowers the timestamp', () =>
  expectCaught(multiLeaderSuite, arrivalWins, 'last-write-wins', 'the timestamp of a key on a leader never decreases'))

test('a version vector in memory is lost in a crash', () => {
  const mutant = variant(multiLeader, 'vector-in-memory', { leader: { durable: ['rows', 'number', 'waiting'] } })
  expectCaught(multiLeaderSuite, mutant, 'restart', "a leader's version vector never decreases")
})

test('a number is reused, although the two writes are never held together', () => {
  const mutant = variant(multiLeader, 'reuses-number', ({ leader }) => ({
    leader: {
      invoke: { write: (state, write, context) => leader.invoke.write(state.set('number', 0), write, context) },
    },
  }))
  expectCaught(multiLeaderSuite, mutant, 'one-writer', 'no two writes of a leader have the same number')
})
