/** Faults after which the leaders still converge. */
import { test } from 'vitest'
import { isLater, multiLeader, variant } from '../../models/multi-leader/index.js'
import { expectCaught } from '../../test/caught.js'
import { multiLeaderSuite } from './suite.js'

test('a tie that the lower leader id wins drops the wrong write', () => {
  const mutant = variant(multiLeader, 'lower-id-wins', {
    rules: { isLater: (a, b) => (a.clock === b.clock && a.by !== b.by ? a.by < b.by : isLater(a, b)) },
  })
  expectCaught(multiLeaderSuite, mutant, 'last-write-wins', 'a leader drops a write only for one that supersedes it')
})

test('a change that waits for only one of its dependencies is applied early', () => {
  const mutant = variant(multiLeader, 'waits-for-one', {
    rules: { isReady: ({ after }, applied) => after.isEmpty() || after.some((n, id) => applied.get(id, 0) >= n) },
  })
  expectCaught(multiLeaderSuite, mutant, 'dependencies-four', 'a change is applied only after its dependencies')
})
