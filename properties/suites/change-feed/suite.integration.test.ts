import { Map, Set } from 'immutable'
import { describe, expect, test } from 'vitest'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, System, vocabularyOf } from '../../../kernel/index.js'
import { type Config, changeFeed, idOf, type Request } from '../../../models/change-feed/index.js'
import { Revision } from '../../../models/change-feed/revisions.js'
import { describeSuite, sample } from '../../../test/suites/sampling.js'
import { propertiesFor } from '../../kinds/index.js'
import { writesSurvive } from './contract.js'
import { changeFeedSuite } from './suite.js'

const { variant, next, complete } = vocabularyOf(changeFeed)

const CONVERGED = 'all leaders end with the same values'
const VANISH = 'an overwritten or deleted value does not survive'
const SURVIVE = 'a write is lost only to a later update, or to a concurrent one under last-write-wins'
const COUNTED = 'every increment is counted once'
const INVENTED = 'a leader never invents a value'

const write = (at: number, value: number): Request => ({ f: 'write', key: 'x', value, at: `leader${at}` })
const remove = (at: number): Request => ({ f: 'delete', key: 'x', at: `leader${at}` })
const increment = (at: number): Request => ({ f: 'increment', value: 1, at: `leader${at}` })
const configWith = (fields: Partial<Config>): Config => ({
  ...changeFeed.definition.configs.pair!,
  timeouts: 0,
  ...fields,
})

/** The promises of the contract that some reachable state breaks. */
function violated(protocol: AnyProtocol, fields: Partial<Config>): string[] {
  const config = configWith(fields)
  const contract = propertiesFor(changeFeedSuite, config).filter((each) => !each.lemma && !isReachability(each))
  const search = protocolChecker(protocol, contract, { system: { config }, untilDecided: true })
  const { findings } = search.run()
  search.release()
  expect(findings.flatMap(({ undecided }) => undecided ?? [])).toEqual([])
  return findings.flatMap(({ property, length }) => (length === undefined ? [] : [property]))
}

const createdAgain = [[write(1, 1), remove(1), write(1, 2)], [write(2, 3)]]

describe('the contract of change-feed', () => {
  test.each<[string, AnyProtocol, Partial<Config>, string[]]>([
    [
      'a tie that each leader breaks in its own favour',
      variant(changeFeed, 'no-tie-break', { rules: { isLater: (a, b) => a.generation > b.generation } }),
      { clients: [[write(1, 1)], [write(2, 2)]] },
      [CONVERGED],
    ],
    [
      'a comparison that prefers the older revision',
      variant(changeFeed, 'oldest-wins', { rules: { isLater: (a, b) => idOf(a) < idOf(b) } }),
      { clients: [[write(1, 1), write(1, 2)]] },
      [CONVERGED, VANISH, SURVIVE],
    ],
    [
      'a deletion that is only acknowledged',
      variant(changeFeed, 'no-deletion', {
        leader: { invoke: { delete: (state, { id }) => next(state, complete(id)) } },
      }),
      { clients: [[write(1, 1), remove(1)]] },
      [VANISH],
    ],
    [
      "a new key that loses to another leader's deletion, which its own leader had seen",
      variant(changeFeed, 'foreign-tombstone-wins', ({ rules }) => ({
        rules: {
          isLater: (a, b) =>
            a.by !== b.by && (a.value === null || b.value === null) ? a.value === null : rules.isLater(a, b),
        },
      })),
      { clients: [[write(1, 1), remove(1)], [write(2, 2)]] },
      [CONVERGED, SURVIVE],
    ],
    [
      'leaders that agree on one of two siblings',
      variant(changeFeed, 'drops-sibling', ({ leader }) => ({
        leader: {
          receive: {
            changes: (state, batch, context) =>
              leader.receive.changes(state, batch, {
                ...context,
                config: { ...context.config, conflicts: 'last-write-wins' },
              }),
          },
        },
      })),
      { conflicts: 'siblings', clients: [[write(1, 1)], [write(2, 2)]] },
      [SURVIVE],
    ],
    [
      'an increment that is applied twice',
      variant(changeFeed, 'doubles', ({ leader }) => ({
        leader: {
          invoke: {
            increment: (state, request, context) => leader.invoke.increment(state, { ...request, value: 2 }, context),
          },
        },
      })),
      { clients: [[increment(1)]] },
      [COUNTED, INVENTED],
    ],
  ])('rejects %s', (_, bug, fields, expected) => {
    expect(violated(bug, fields).sort()).toEqual(expected.sort())
    expect(violated(changeFeed, fields)).toEqual([])
  })

  test.each<[string, AnyProtocol]>([
    [
      'another tie-break',
      variant(changeFeed, 'first-leader-wins', {
        rules: { isLater: (a, b) => (a.generation === b.generation ? a.by < b.by : a.generation > b.generation) },
      }),
    ],
    [
      'a validation that refuses to create a key again, at every leader alike',
      variant(changeFeed, 'deletion-is-final', {
        rules: {
          isValid: (revision, stored) =>
            revision.value === null || !stored.some((old) => old.value === null && revision.replaces.has(idOf(old))),
        },
      }),
    ],
    [
      'batches without the revisions that their receiver made',
      variant(changeFeed, 'no-echo', {
        rules: { served: (stored, { peer }) => stored.filter(({ by }) => by !== peer) },
      }),
    ],
  ])('accepts %s', (_, design) => {
    for (const conflicts of ['last-write-wins', 'siblings'] as const)
      expect(violated(design, { conflicts, clients: createdAgain })).toEqual([])
  })
})

test.each<[string, number]>([
  [INVENTED, 1],
  ['a feed has no more changes than clients have made', 0],
])("a change that echoes forever violates '%s' if it grows by %i", (property, growth) => {
  const echo = variant(changeFeed, 'echo', ({ leader }) => ({
    leader: {
      receive: {
        changes(state, batch, context) {
          const asOwn = (old: Revision): Revision =>
            old.merge({ by: context.self, generation: old.generation + 1, value: old.value! + growth })
          return leader.receive.changes(state, { ...batch, rows: batch.rows.map((row) => row.map(asOwn)) }, context)
        },
      },
    },
  }))
  expect([...sample(changeFeedSuite, { config: 'pair', runs: 1 }, echo).found.keys()]).toContain(property)
})

test.each<[Partial<Config>, string]>([
  [{ faults: { crash: 1 } }, 'expected a budget for restarts'],
  [{ clients: [[write(1, 1)], [write(2, 1)]] }, 'to have different values, got x = 1 twice'],
  [{ clients: [[{ f: 'delete', key: 'counter', at: 'leader1' }]] }, 'expected only increments of the key counter'],
  [{ clients: [[write(3, 1)]] }, 'got leader3'],
])('refuses the configuration %j', (fields, message) => {
  expect(() => new System(changeFeed, { config: configWith(fields) })).toThrow(message)
})

describe('the explanation of a lost write', () => {
  /** Clients wrote 1 and 2, and the only leader shows 2. */
  function explained(isReplaced: boolean, ...deletions: object[]) {
    const updates = [{ key: 'x', value: 1 }, { key: 'x', value: 2, isReplaced }, ...deletions]
    const view = {
      config: configWith({ conflicts: 'siblings' }),
      ids: { leader: ['leader1'] },
      nodes: { leader: [{ rows: Map({ x: Set([Revision({ value: 2 })]) }) }] },
      observers: { updates: Map(updates.entries()) },
    }
    return String(writesSurvive.explain!(view as never, undefined as never))
  }

  test('says that a replaced value took its place', () => {
    expect(explained(true, { key: 'x', value: null })).toContain(
      'x = 2 was deleted or overwritten, but survives in its place.',
    )
    expect(explained(true)).toContain('x = 2 was overwritten, but survives in its place.')
  })

  test('does not say so of a concurrent write', () => {
    expect(explained(false)).toBe(
      'x = 1 was acknowledged and is lost, although no update replaced it. For x, leader1 shows 2.',
    )
  })
})

describeSuite(changeFeedSuite, 60, { bounds: { 'copy-replaces-rows': 18 } })
