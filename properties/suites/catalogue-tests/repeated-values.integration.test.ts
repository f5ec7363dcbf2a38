/** Where two writes have one value, a property must neither blame a correct design, nor stop noticing a faulty one. */
import { expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { multiLeader } from '../../../models/multi-leader/index.js'
import { minorityQuorum, noQuery, quorumStore } from '../../../models/quorum-store/index.js'
import { raft } from '../../../models/raft/index.js'
import { catalogue } from '../../index.js'
import { expectationIn } from '../../internal.js'
import { propertiesFor } from '../../kinds/index.js'
import { multiLeaderSuite } from '../multi-leader/suite.js'

const read = { f: 'read', key: 'x' }
const write = (value: number) => ({ f: 'write', key: 'x', value })
const at = (node: string, ...operations: object[]): object[] => operations.map((each) => ({ ...each, at: node }))

/** `fields` replace those of the first configuration. */
function isViolated(protocol: AnyProtocol, fields: object, name: string): boolean {
  const suite = catalogue.find((each) => each.protocol.name === protocol.name)!
  const config = { ...Object.values(protocol.definition.configs)[0], ...fields }
  const property = propertiesFor(suite, config).find((each) => each.name === name)
  expect(property, `'${name}' applies`).toBeDefined()
  const search = searchOf(protocol, [property!], { system: { config }, limits: { states: 50_000 } })
  const { findings, end } = search.run()
  search.release()
  expect(['complete', 'violation']).toContain(end)
  return findings[0]!.length !== undefined
}

const ofLeaders = vocabularyOf(multiLeader)
const firstWriteWins = ofLeaders.variant(multiLeader, 'first-write-wins', { rules: { isLater: () => false } })
const keepsSiblings = ofLeaders.variant(multiLeader, 'keeps-siblings', {
  rules: { resolve: (_, kept, change) => kept.add(change) },
})
const skipsEqualWrite = ofLeaders.variant(multiLeader, 'skips-equal-write', ({ leader }) => ({
  leader: {
    invoke: {
      write: (state, operation, context) =>
        state.rows.get(operation.key)?.some(({ value }) => value === operation.value)
          ? ofLeaders.next(state, ofLeaders.complete(operation.id, operation.value))
          : leader.invoke.write(state, operation, context),
    },
  },
}))

const ofStore = vocabularyOf(quorumStore)
const readsLocally = ofStore.variant(quorumStore, 'reads-locally', {
  replica: {
    invoke: {
      read: (state, { id, key }) => ofStore.next(state, ofStore.complete(id, state.copies.get(key)?.value ?? null)),
    },
  },
})

const ofRaft = vocabularyOf(raft)
/** Acknowledges a write at once if `isRedundant` says so of the values in the log. */
const skippingRaft = (isRedundant: (logged: readonly number[], value: number) => boolean) =>
  ofRaft.variant(raft, 'skips-writes', ({ server }) => ({
    server: {
      invoke: {
        write(state, operation, context) {
          const logged = [...state.log].flatMap((entry) => (entry.type === 'write' ? entry.value : []))
          return isRedundant(logged, operation.value)
            ? ofRaft.next(state, ofRaft.complete(operation.id, operation.value))
            : server.invoke.write(state, operation, context)
        },
      },
    },
  }))

const WINS = 'a write prevails over what its client had read'
const soleLeader = (...clients: object[][]) => ({ leaders: 1, clients: clients.map((each) => at('leader', ...each)) })

test.each<[name: string, fields: object, correct: AnyProtocol, faulty: AnyProtocol]>([
  [WINS, soleLeader([write(1), write(1), read, write(2)]), multiLeader, firstWriteWins],
  [WINS, soleLeader([write(1)], [write(1)], [read, write(2)]), multiLeader, firstWriteWins],
  [WINS, soleLeader([write(1), read, write(2), write(1), read, write(2)]), multiLeader, firstWriteWins],
  [
    'a write replaces the siblings that its client has seen',
    { ...soleLeader([write(1), read, write(1)]), conflicts: 'siblings' },
    multiLeader,
    keepsSiblings,
  ],
  [
    'with correct clocks, a write replaces a value of an earlier tick',
    { clients: [at('leader1', write(1)), at('leader2', write(1))] },
    multiLeader,
    skipsEqualWrite,
  ],
  [
    'an acknowledged write is stored on a write quorum',
    { clients: [[write(1), write(1)]] },
    quorumStore,
    minorityQuorum,
  ],
  [
    'a later write gets a newer version',
    { replicas: 2, writeQuorum: 1, clients: [[write(1)], [write(1)]] },
    quorumStore,
    noQuery,
  ],
  [
    'a value that a read returned is stored on a write quorum',
    { replicas: 2, readQuorum: 1, reads: 'write-back', clients: [[write(1), write(1)], [read]] },
    quorumStore,
    readsLocally,
  ],
  [
    'reads never return to a replaced value',
    {
      replicas: 2,
      writeQuorum: 1,
      versions: 'own',
      reads: 'write-back',
      clients: [[write(1), write(1), write(2), read, read]],
    },
    quorumStore,
    readsLocally,
  ],
  [
    'a client sees only committed writes',
    { servers: 1, timeouts: 1, giveUp: 0, clients: [[1, 1, 2, 1].map((value) => ({ f: 'write', value }))] },
    skippingRaft((logged, value) => logged.at(-1) === value),
    skippingRaft((logged, value) => logged.includes(value)),
  ],
])('%#: %s', (name, fields, correct, faulty) => {
  expect([isViolated(correct, fields, name), isViolated(faulty, fields, name)]).toEqual([false, true])
})

test('a value may return by a later write, or by a concurrent one at another leader', () => {
  expect(isViolated(multiLeader, soleLeader([write(1), read, write(2), write(1)]), WINS)).toBe(false)
  const clients = [at('leader1', write(1), read, write(2)), at('leader2', write(1))]
  expect(isViolated(multiLeader, { clients }, WINS)).toBe(false)
})

test('a clock that is set back loses a write to a value that was written twice', () => {
  const clients = [at('leader1', write(1), write(1), read, write(2))]
  expect(isViolated(multiLeader, { clients, faults: { clock: 1 } }, WINS)).toBe(true)
})

test('no loss is expected if every write that can survive has the same value', () => {
  const notLost = multiLeaderSuite.properties.find(({ name }) => name === 'no acknowledged write is lost silently')!
  const expectation = (last: number): string => {
    const clients = [at('leader1', write(2), write(1)), at('leader2', write(2), write(last))]
    return expectationIn(multiLeaderSuite, notLost, { ...multiLeader.definition.configs['last-write-wins'], clients })
      .type
  }
  expect([expectation(1), expectation(3)]).toEqual(['holds', 'violated'])
})
