/** A suite that gives up a promise of a main family still rejects a far worse bug, and accepts the shipped model. */
import { describe, expect, test } from 'vitest'
import { applyMutant, type Mutant } from '../../../explore/analyses/mutation/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { orchestratedSaga } from '../../../models/orchestrated-saga/index.js'
import { expected, sample } from '../../../test/suites/sampling.js'
import { catalogue, propertiesOf } from '../../index.js'
import { always, type Suite, suite } from '../../kinds/index.js'

const shipped = (name: string): Suite => catalogue.find(({ protocol }) => protocol.name === name)!

function accepting(name: string, ...accepted: string[]): Suite {
  const { protocol, properties } = shipped(name)
  const acceptedAnomalies = Object.fromEntries(accepted.map((each) => [each, 'by design']))
  return suite(protocol as never, properties as never, { acceptedAnomalies })
}

/** The properties of the contract that are violated or never reached, although the suite expects them to hold. */
function failures(checked: Suite, config: string, protocol = checked.protocol): string[] {
  const { found, reached } = sample(checked, { config, runs: 40 }, protocol)
  const declared = expected(checked, config)
  const isPromised = (name: string): boolean =>
    !checked.properties.find((each) => each.name === name)!.lemma && checked.acceptedAnomalies?.[name] === undefined
  return [
    ...[...found.keys()].filter((name) => !declared.refuted.includes(name)),
    ...declared.reached.filter((name) => !reached.has(name)),
  ].filter(isPromised)
}

/** Parses an id of the form `role.handler: operator subject`. */
function mutantOf(id: string): Mutant {
  const [, role, handler, operator, subject] = /^(\w+)\.(.+): (drop|skip|fail instead) ?(.*)$/.exec(id)!
  return { role, handler, operator, effect: subject, field: subject } as Mutant
}

const AT_ONCE = 'every operation is answered at once, from the local value'
const RESPONSE = 'every client gets a response'
const HEARS = 'the customer hears what becomes of the order'
const MONEY = 'money is conserved, and the wallet is never overdrawn'

// biome-ignore format: one row for each case
const CASES = [
  ['quorum-store', 'majority', 'every operation is answered', 'replica.receive.stored: drop complete', 'an operation blocks only while a replica is down'],
  ['multi-leader', 'last-write-wins', AT_ONCE, 'leader.invoke.write: drop complete', RESPONSE],
  ['crdt-state', 'g-counter', AT_ONCE, 'replica.invoke.read: drop complete', RESPONSE],
  ['crdt-state', 'g-counter', AT_ONCE, 'replica.invoke.read: fail instead', 'a read succeeds'],
  ['idempotent-sink', 'one-run', RESPONSE, 'run.receive.upserted: drop complete', 'some client gets a response'],
  ['idempotent-sink', 'one-run', 'a run that has failed never writes the report', 'run.receive.upserted: fail instead', 'the scheduler is told that a run has succeeded'],
  ['idempotent-sink', 'one-run', 'the report has the count of the run that wrote it', 'sink.receive.upsert: skip orderCount', 'the report ends with the count of some run'],
  ['order-saga', 'confirmed-last', RESPONSE, 'order.invoke.place: drop complete', 'some client gets a response'],
  ['order-saga', 'confirmed-last', HEARS, 'order.receive.delivery.assigned: drop send order.confirmed', 'the customer hears that an order is confirmed'],
  ['order-saga', 'confirmed-last', 'the customer is told the true outcome, once', 'order.invoke.place: fail instead', 'the customer is told the true outcome'],
  ['order-saga', 'confirmed-last', MONEY, 'payment.receive.inventory.failed: skip wallet', 'money is conserved'],
  ['order-saga', 'confirmed-last', 'stock is conserved, and never oversold', 'inventory.receive.delivery.failed: skip stock', 'stock is conserved'],
  ['orchestrated-saga', 'calm', MONEY, 'payment.receive.refund: skip wallet', 'money is conserved'],
] as const

test.each(CASES)('%s (%s) without "%s" rejects %s', (name, config, accepted, mutant, weaker) => {
  const checked = accepting(name, accepted)
  expect(failures(checked, config, applyMutant(checked.protocol, mutantOf(mutant)))).toContain(weaker)
  expect(failures(checked, config)).not.toContain(weaker)
})

describe('a weaker property', () => {
  const namesIn = ({ properties }: Suite): string[] => properties.map(({ name }) => name)

  test('is checked only in place of the one that is given up', () => {
    expect(namesIn(shipped('crdt-state'))).not.toContain(RESPONSE)
    expect(namesIn(accepting('crdt-state', 'linearizable'))).not.toContain(RESPONSE)
  })

  test('can be given up in turn, for a still weaker one', () => {
    expect(namesIn(accepting('crdt-state', AT_ONCE))).not.toContain('some client gets a response')
    expect(namesIn(accepting('crdt-state', AT_ONCE, RESPONSE))).toContain('some client gets a response')
  })

  test('must be a property', () => {
    expect(() => always('strong', () => true, { weaker: ['weak'] as never })).toThrow('a list of properties')
  })
})

describe('an orchestrator that confirms an order early', () => {
  const { variant, next, complete } = vocabularyOf(orchestratedSaga)
  const confirmingAt = (entry: 'begin assign' | 'end assign') =>
    variant(orchestratedSaga, 'confirms-early', ({ orchestrator }) => ({
      orchestrator: {
        receive: {
          done(before, reply, context) {
            const { state, effects } = orchestrator.receive.done(before, reply, context)
            if (before.log.includes(entry)) return next(state, ...effects.filter(({ effect }) => effect !== 'ok'))
            return next(state, ...effects, ...(state.log.includes(entry) ? [complete(state.op!, 'CONFIRMED')] : []))
          },
        },
      },
    }))
  const failuresAt = (entry: 'begin assign' | 'end assign', acceptedAnomalies = {}): string[] => {
    const checked = suite(orchestratedSaga, propertiesOf(orchestratedSaga), { acceptedAnomalies })
    return failures(checked, 'calm', confirmingAt(entry) as unknown as AnyProtocol)
  }
  const NEVER_CONTRADICTED = 'a response to the customer is never contradicted'

  test('keeps the contract if the pivot has succeeded', () => expect(failuresAt('end assign')).toEqual([]))

  test('breaks it if the pivot can still be refused, even where a contradiction is accepted', () => {
    expect(failuresAt('begin assign')).toContain(NEVER_CONTRADICTED)
    expect(failuresAt('begin assign', { [NEVER_CONTRADICTED]: 'by design' })).toEqual([
      'a response to the customer comes true while all services are up',
    ])
  })
})
