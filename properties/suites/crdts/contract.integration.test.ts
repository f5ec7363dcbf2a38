/** The shared contract rejects bugs without any lemma, and accepts correct designs with other internals. */
import { describe, expect, test } from 'vitest'
import { vocabularyOf } from '../../../kernel/index.js'
import {
  add,
  crdtDelta,
  crdtOperations,
  crdtState,
  deltaVariants,
  insert,
  operationsVariants,
  remove,
  write,
} from '../../../models/crdts/index.js'
import type { Rga, Vertex } from '../../../models/crdts/types/list.js'
import type { Timestamp } from '../../../models/crdts/types/timestamp.js'
import { brokenPromises } from '../../../test/suites/contract-alone.js'
import { expectationIn } from '../../internal.js'
import type { Suite } from '../../kinds/suite-types.js'
import { crdtDeltaSuite } from '../crdt-delta/suite.js'
import { crdtOperationsSuite } from '../crdt-operations/suite.js'
import { crdtStateSuite } from '../crdt-state/suite.js'

const CONVERGES = 'all live replicas eventually show the same value'
const SHOWS_ALL = 'the final value reflects the updates of every live replica'
const IN_PLACE = 'an insertion appears where its client put it'
const KEEPS_ORDER = 'the elements of a list keep their order'

const pair = { replicas: 2, faults: {} }
const twoInsertions = { ...pair, dataType: 'list', clients: [[insert('a')], [insert('b')]] }
const byAge = (list: Rga): Rga => list.sortBy(({ time }) => `${time.count} ${time.replica}`)

const expectationFor = (suite: Suite, name: string, config: object): string =>
  expectationIn(suite, suite.properties.find((each) => each.name === name)!, config).type

describe('crdt-operations', () => {
  const { variant } = vocabularyOf(crdtOperations)
  const inserting = (place: (list: Rga, vertex: Vertex) => Rga) =>
    variant(crdtOperations, 'other-list', ({ rules }) => ({
      rules: {
        effect: (type, content, update, prepared) =>
          update.f === 'insert'
            ? place(content as Rga, prepared as Vertex)
            : rules.effect(type, content, update, prepared),
      },
    }))

  test.each([
    ['removesUnseenAdditions', { ...pair, clients: [[add('milk'), remove('milk')], [add('milk')]] }],
    ['deliversTwice', { ...pair, clients: [[add('milk')], [remove('milk')]] }],
    ['inOrderOfSource', { faults: {}, clients: [[add('milk')], [remove('milk')]] }],
    ['lastArrivalFirst', twoInsertions],
    ['sendsOnce', 'counter'],
  ] as const)('rejects %s', (bug, config) => {
    expect(brokenPromises(crdtOperationsSuite, operationsVariants[bug], config)).toContain(CONVERGES)
  })

  test('rejects a list that converges, but ignores positions', () => {
    const appends = inserting((list, vertex) => byAge(list.push(vertex)))
    expect(brokenPromises(crdtOperationsSuite, appends, twoInsertions)).toEqual([IN_PLACE])
  })

  test('rejects a write that loses to the value which its replica showed', () => {
    const ownClock = variant(crdtOperations, 'own-clock', ({ replica }) => ({
      replica: {
        invoke: {
          write: (state, request, context) =>
            replica.invoke.write(state, request, {
              ...context,
              rules: {
                ...context.rules,
                effect: (type, content, update, time) =>
                  context.rules.effect(type, content, update, (time as Timestamp).set('count', 1)),
              },
            }),
        },
      },
    }))
    const config = { ...pair, dataType: 'lww-register', clients: [[write(1)], [write(2)]] }
    expect(brokenPromises(crdtOperationsSuite, ownClock, config)).toContain(
      'an update of the lww-register replaces what its replica showed',
    )
    expect(brokenPromises(crdtOperationsSuite, crdtOperations, config)).toEqual([])
  })

  test('accepts a list with another tie-break', () => {
    const isFirst = (a: Timestamp, b: Timestamp) => (a.count === b.count ? a.replica < b.replica : a.count > b.count)
    const lowerIdFirst = inserting((list, vertex) => {
      const start = list.findIndex(({ time }) => time.equals(vertex.follows)) + 1
      const skipped = list.skip(start).takeWhile(({ time }) => isFirst(time, vertex.time))
      return list.insert(start + skipped.size, vertex)
    })
    expect(brokenPromises(crdtOperationsSuite, lowerIdFirst, 'list-wide')).toEqual([])
  })

  test.each([CONVERGES, SHOWS_ALL])("does not promise '%s' if nobody can resend a lost update", (name) => {
    expect(expectationFor(crdtOperationsSuite, name, { faults: { crash: 1, loss: 1 } })).not.toBe('holds')
    expect(expectationFor(crdtOperationsSuite, name, { faults: { crash: 1 } })).toBe('holds')
  })
})

describe('crdt-delta', () => {
  test.each(['sendsNewestDelta', 'countInMemory'] as const)('rejects %s', (bug) => {
    expect(brokenPromises(crdtDeltaSuite, deltaVariants[bug], 'one-writer')).toEqual([SHOWS_ALL, CONVERGES])
  })

  test('expects a lost delta to show only where nothing can hide it', () => {
    const lossy = crdtDelta.definition.configs['basic-lossy']!
    const expected = (fields: object) => expectationFor(crdtDeltaSuite, CONVERGES, { ...lossy, ...fields })
    expect(expected({})).toBe('violated')
    expect(expected({ faults: {} })).toBe('holds')
    for (const hidden of [{ replicas: 3 }, { clients: [[add('milk')], [add('milk')]] }])
      expect(['violated', 'holds']).not.toContain(expected(hidden))
  })
})

test('crdt-state rejects a merge that sorts a list by age', () => {
  const sorting = vocabularyOf(crdtState).variant(crdtState, 'sorts-by-age', ({ rules }) => ({
    rules: { merge: (...given) => byAge(rules.merge(...given) as Rga) },
  }))
  expect(brokenPromises(crdtStateSuite, sorting, twoInsertions)).toEqual([KEEPS_ORDER])
})
