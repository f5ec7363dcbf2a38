/** Traces that were recorded before their models gained state fields for lost disks and for errors. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { type AnyProtocol, vocabularyOf } from '../../kernel/index.js'
import { noGrace } from '../../models/cassandra-store/index.js'
import { dynamoStore, nodeCounters } from '../../models/dynamo-store/index.js'
import { replayTrace, systemOf, type Trace } from '../../traces/index.js'

const read = (name: string): Trace =>
  JSON.parse(gunzipSync(readFileSync(new URL(`./traces/${name}.json.gz`, import.meta.url))).toString())

test.each<[string, AnyProtocol]>([
  ['dynamo-node-counters', nodeCounters],
  ['cassandra-no-grace', noGrace],
])('%s still replays', (name, protocol) => {
  const trace = read(name)
  expect(replayTrace(trace, systemOf(trace, protocol)).length).toBe(trace.steps.length)
})

test('a trace is refused if one of its steps changes an added field', () => {
  const { variant } = vocabularyOf(dynamoStore)
  const withEpoch = variant(dynamoStore, 'with-epoch', ({ node }) => ({
    node: { receive: { get: (state, ...rest) => node.receive.get(state.set('epoch', 'first'), ...rest) } },
  }))
  const trace = read('dynamo-node-counters')
  expect(() => replayTrace(trace, systemOf(trace, withEpoch))).toThrow(/does something else: .*"epoch"/)
})
