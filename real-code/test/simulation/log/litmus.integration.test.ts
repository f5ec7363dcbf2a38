/** Consumers whose right verdict follows from what a real broker does. A kinder log proves the first four. */
import { expect, test } from 'vitest'
import { exactlyOnce } from '../../../../examples/pipelines/exactly-once.js'
import { type AnyProtocol, type AnyView, System } from '../../../../kernel/index.js'
import { runSymbolic } from '../../../../test/searches/symbolic.js'
import { partitionedLog, simulation } from '../../../simulation/index.js'
import { fieldIn, reachableStates, searchSimulation } from '../inline-program.js'

interface Litmus {
  readonly handler: string
  readonly poll?: object
  readonly tasks?: number
  readonly faults?: object
  readonly input?: string[][]
}

const protocolOf = ({ handler, poll = {}, tasks = 1, faults = {}, input = [['a', 'b']] }: Litmus) =>
  simulation({
    name: 'litmus',
    file: new URL('consumers.mjs', import.meta.url),
    config: { handler, poll },
    cluster: { task: tasks, sink: 1 },
    services: ['sink'],
    roles: { kafka: partitionedLog({ input, output: [[]] }) },
    faults,
  }) as unknown as AnyProtocol

const PROPERTIES = exactlyOnce<AnyView>(['a', 'b'], (view) => [
  ...fieldIn<{ rows: string[] }>(view, 'sink', 'disk').rows,
  ...fieldIn<{ output: string[][] }>(view, 'kafka', 'disk').output.flat(),
])
const RESTART = { crash: 1, restart: 1 }

test.each<[string, Litmus, string[]]>([
  ['lone', { handler: 'append' }, ['no duplicates']],
  ['unaware', { handler: 'expectRejoin', poll: { max: 1 }, tasks: 2 }, ['no loss', 'no error is uncaught']],
  ['librdkafka', { handler: 'upsertOnly', poll: { autoCommit: 'on-delivery' }, faults: RESTART }, ['no loss']],
  ['mixed', { handler: 'keyByOffset', input: [['a'], ['b']], faults: { eviction: 0 } }, ['no loss']],
  ['java', { handler: 'upsertOnly', poll: { autoCommit: 'next-poll' }, faults: RESTART }, []],
  ['transact', { handler: 'transact', poll: { max: 1 }, tasks: 2 }, []],
  ['reading on after a refusal', { handler: 'ignoreRefusal', poll: { max: 1 } }, ['no loss']],
  ['sending a refused transaction again', { handler: 'retryRefusal', poll: { max: 1 } }, ['no loss']],
  ['taking a second refusal for an eviction', { handler: 'rewindOnce', poll: { max: 1 } }, ['no loss']],
  ['forgetting a refusal after an accepted commit', { handler: 'rewindToLastRefusal' }, ['no loss']],
  ['reading on, without an eviction', { handler: 'ignoreRefusal', poll: { max: 1 }, faults: { eviction: 0 } }, []],
  ['gone', { handler: 'upsert', tasks: 2, faults: { crash: 1 } }, []],
  ['flaky', { handler: 'upsert', faults: { callFailure: 1 } }, []],
  ['repeated', { handler: 'transact', poll: { max: 1 }, faults: { duplication: 1 } }, []],
  ['a rebalance inside a poll', { handler: 'upsertPairs', poll: { autoCommit: 'next-poll' } }, ['no loss']],
  ['a flush after a timeout', { handler: 'transactOnTimeout' }, []],
  ['a loop that never waits', { handler: 'upsertPairs', poll: { wait: false }, input: [['a']] }, ['no loss']],
  ['lone, without an eviction', { handler: 'append', faults: { eviction: 0 } }, []],
  ['gone, without an eviction', { handler: 'upsert', tasks: 2, faults: { crash: 1, eviction: 0 } }, []],
])('%s', (_, litmus, violated) => {
  const { verdicts, isComplete } = searchSimulation(protocolOf(litmus), PROPERTIES, 500_000)
  expect(isComplete).toBe(true)
  expect(Object.entries(verdicts).filter(([, verdict]) => verdict !== 'valid')).toEqual(
    violated.map((name) => [name, 'invalid']),
  )
})

test('the kernel and both searches exempt the same messages from faults', () => {
  const protocol = protocolOf({ handler: 'upsert', input: [['a']], faults: { loss: 1, duplication: 1 } })
  const { length } = reachableStates(new System(protocol))
  expect(searchSimulation(protocol).states).toBe(length)
  expect(runSymbolic(protocol, PROPERTIES, { untilDecided: true }).report.distinct).toBe(length)
})
