/** What Kafka never does, the log must not do either: it would blame a correct design. And the other way round. */
import { expect, test } from 'vitest'
import { findImpossibleObservation } from './log-acceptor.js'

const START = [
  'admin create 1; producer produce 0@0; producer produce 0@1',
  'a subscribe earliest false; b subscribe earliest false',
].join('; ')

test.each([
  ['skip a record', 'a poll +0 0@1'],
  ['deliver without an assignment', 'a poll 0@0'],
  ['rewind without a notice', 'a poll +0 0@0 0@1; a poll 0@1'],
  ['assign a partition twice', 'a poll +0 0@0; a poll +0 0@0 0@1'],
  ['forget a commit', 'a poll +0 0@0; a commit 0@1 accepted; b poll +0 0@0'],
  ['commit by itself', 'a poll +0 0@0; a poll 0@1; b poll +0 0@1'],
  ['accept the commit of a zombie', 'a poll +0 0@0; b poll +0 0@0; a commit 0@1 accepted'],
  [
    'accept a commit from outside a group that has members',
    'a poll +0 0@0; b commit 0@1 accepted; a commit 0@1 accepted',
  ],
  ['commit the batch in hand before the next poll', 'a subscribe earliest true; a poll +0 0@0; a end; b poll +0 0@1'],
])('the log does not %s', (_, observations) => {
  expect(findImpossibleObservation(`${START}; ${observations}`)).toBe(observations.split('; ').at(-1))
})

test.each([
  ['assign a partition before it returns the records', 'a poll +0; a poll 0@0 0@1'],
  ['refuse a member that then reads on', 'a poll +0 0@0; a commit 0@1 refused; a poll 0@1; a commit 0@2 accepted'],
])('the log can %s', (_, observations) => {
  expect(findImpossibleObservation(`${START}; ${observations}`)).toBeUndefined()
})
