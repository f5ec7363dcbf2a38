/** The consistency levels and convergence in workloads that delete. */
import { expect, test } from 'vitest'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { cassandraStore } from '../../../models/cassandra-store/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { expectationIn } from '../../internal.js'
import { propertiesFor } from '../../kinds/index.js'
import { cassandraStoreSuite as suite } from './suite.js'

const { variant } = vocabularyOf(cassandraStore)

/** The properties that must hold, and that a complete search violates. */
function brokenPromises(protocol: AnyProtocol, config: string | object, names: readonly string[]): string[] {
  const promised = propertiesFor(suite, config).filter(
    (each) => names.includes(each.name) && expectationIn(suite, each, config).type === 'holds',
  )
  const { findings } = runAndRelease(protocolChecker(protocol, promised, { system: { config }, untilDecided: true }))
  return findings.flatMap(({ property, length }) => (length === undefined ? [] : property))
}

const [LINEARIZABLE, CONVERGED] = ['linearizable', 'all replicas hold the same']

const repairsByTimestamp = variant(cassandraStore, 'repairs-by-timestamp', ({ replica }) => ({
  replica: {
    receive: {
      // A copy with the winner's timestamp is taken for the winner, and so is not repaired.
      got(state, message, context) {
        const own = state.tasks.get(message.op)?.got.get(context.self)
        const isTied = own?.timestamp === message.cell.timestamp && context.rules.wins(own, message.cell)
        return replica.receive.got(state, isTied ? { ...message, cell: own } : message, context)
      },
    },
  },
}))

const tombstoneAlwaysWins = variant(cassandraStore, 'tombstone-always-wins', ({ rules }) => ({
  rules: { wins: (a, b) => (b.kind === 'tombstone' ? false : a.kind === 'tombstone' || rules.wins(a, b)) },
}))

const firstOfTieWins = variant(cassandraStore, 'first-of-tie-wins', ({ rules }) => ({
  rules: { wins: (a, b) => (b.kind === 'nothing' || a.timestamp !== b.timestamp) && rules.wins(a, b) },
}))

test.each<[string, string, AnyProtocol]>([
  ['quorum-deletion', LINEARIZABLE, repairsByTimestamp],
  ['quorum-deletion', CONVERGED, firstOfTieWins],
  ['quorum-created-again', LINEARIZABLE, tombstoneAlwaysWins],
])("%s judges '%s'", (config, property, bug) => {
  expect(brokenPromises(bug, config, [property])).toEqual([property])
})

test('the model keeps both', () => {
  expect(brokenPromises(cassandraStore, 'quorum-deletion', [LINEARIZABLE, CONVERGED])).toEqual([])
})

test('the levels are not promised where a tombstone may expire too early', () => {
  const level = suite.properties.find(({ name }) => name === LINEARIZABLE)!
  const { clients } = cassandraStore.definition.configs['quorum-deletion']!
  expect(propertiesFor(suite, 'deletion-outage')).not.toContain(level)
  // The grace period ends after the horizon.
  expect(expectationIn(suite, level, { clients, grace: 1 })).toEqual({ type: 'undeclared' })
})

test.each([
  { purge: 'after-grace', faults: { clock: 1 } },
  { purge: 'after-repair', faults: { clock: 1 } },
  { purge: 'after-repair', faults: { crash: 1, restart: 1 } },
])('a prompt message that expires at its receiver breaks no promise, with %j', (fields) => {
  const config = {
    ...cassandraStore.definition.configs.deletion,
    clock: { horizon: 1, skew: 1, prompt: true },
    clients: [
      [
        { f: 'write', value: 1, at: 'replica2' },
        { f: 'delete', at: 'replica2' },
        { f: 'read', at: 'replica1' },
      ],
    ],
    timeouts: 0,
    ...fields,
  }
  expect(brokenPromises(cassandraStore, config, [LINEARIZABLE, CONVERGED, 'what was deleted stays deleted'])).toEqual(
    [],
  )
})
