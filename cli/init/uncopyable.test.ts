import { expect, test } from 'vitest'
import { uncopyableError } from './uncopyable.js'

test.each([
  ['specs/paxos', /^cannot copy specs\/paxos: it is a specification.*exhaust specs\/paxos.*faultline\/models\/specs/s],
  ['specs/ping-pong', /it is a specification/],
  ['raft/forgotten-vote', /it is a planted bug.*Use --from raft:/s],
  ['commit-before-effect', /--from idempotent-sink or --from consumer-group/],
  ['Kafka', /Kafka is a real system.*--from kafka-replication/s],
  ['split brain', /--from sentinel-failover.*list split-brain/s],
  ['specs/nothing', /^no protocol 'specs\/nothing'/],
  ['rfat', /did you mean raft/],
])('%s is refused with its reason', (name, reason) => {
  expect(uncopyableError(name).message).toMatch(reason)
})
