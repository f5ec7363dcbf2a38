/** The contracts of the seven families: bugs that an expected violation would excuse, and correct designs. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { crdtState, stateVariants } from '../../../models/crdts/index.js'
import { marks } from '../../../models/crdts/marks.js'
import type { LwwRegister } from '../../../models/crdts/types/lww-register.js'
import type { OrSet } from '../../../models/crdts/types/or-set.js'
import { commitBeforeEffect, idempotentSink } from '../../../models/idempotent-sink/index.js'
import { multiLeader } from '../../../models/multi-leader/index.js'
import { orderSaga } from '../../../models/order-saga/index.js'
import { Copy, noWriteBack, quorumStore } from '../../../models/quorum-store/index.js'
import { silenceIsConsent, twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { catalogue } from '../../index.js'
import { expectationIn } from '../../internal.js'
import { propertiesFor } from '../../kinds/index.js'

/** The safety properties of the contract that the protocol violates, although its base keeps them. */
function broken(protocol: { readonly name: string }, config: string | object, states = 3_000): string[] {
  const suite = catalogue.find((each) => each.protocol.name === protocol.name)!
  const promised = propertiesFor(suite, config).filter(
    (each) => !each.lemma && isSafety(each) && expectationIn(suite, each, config).type === 'holds',
  )
  const options = { system: { config }, untilDecided: true, limits: { states } }
  const { findings } = runAndRelease(protocolChecker(protocol as AnyProtocol, promised, options))
  return findings.flatMap(({ property, length }) => (length === undefined ? [] : property))
}

describe('multi-leader', () => {
  const { variant, next } = vocabularyOf(multiLeader)
  const stamping = (stamp: (now: number, self: string, held: number[]) => number) =>
    variant(multiLeader, 'other-clock', ({ leader }) => ({
      leader: {
        invoke: {
          write(state, write, context) {
            const held = [...(state.rows.get(write.key) ?? [])].map(({ clock }) => clock)
            return leader.invoke.write(state, write, { ...context, now: stamp(context.now, context.self, held) })
          },
        },
      },
    }))

  test.each([100, -100])('rejects one leader whose clock is off by %i', (offset) => {
    const zoned = stamping((now, self) => now + (self === 'leader3' ? offset : 0))
    expect(broken(zoned, 'dependencies-four').join()).toContain('only in a tie')
  })

  test('rejects a clock that is stuck', () => {
    expect(
      broken(
        stamping(() => 0),
        'last-write-wins',
      ),
    ).toEqual(['with correct clocks, a write replaces a value of an earlier tick'])
  })

  test('accepts a common offset and a hybrid clock', () => {
    expect(
      broken(
        stamping((now) => now + 100),
        'last-write-wins',
      ),
    ).toEqual([])
    expect(
      broken(
        stamping((now, _, held) => Math.max(now, ...held.map((clock) => clock + 1))),
        'last-write-wins',
      ),
    ).toEqual([])
  })

  test('rejects a ring that does not forward, even where a crash may break it', () => {
    const mute = variant(multiLeader, 'mute', ({ leader }) => ({
      leader: { receive: { change: (...given) => next(leader.receive.change(...given).state) } },
    }))
    expect(broken(mute, 'ring-broken')).toContain('leaders end with different values only if one is down')
  })

  test('rejects a conflict that drops both writes', () => {
    const dropping = variant(multiLeader, 'drops-both', {
      rules: { resolve: (_, kept, change) => (kept.isEmpty() ? kept.add(change) : kept.clear()) },
    })
    expect(broken(dropping, 'ring')).toContain('a write is lost only to another write of its key')
  })
})

describe('quorum-store', () => {
  const { variant, next, send } = vocabularyOf(quorumStore)
  const [write, read] = [
    { f: 'write', key: 'x', value: 1 },
    { f: 'read', key: 'x' },
  ]
  const reporting = (copy: Copy) =>
    variant(quorumStore, 'misreports', {
      replica: { receive: { query: (state, { from, op }) => next(state, send(from, { type: 'report', op, copy })) } },
    })

  test.each([
    ['asked', 'a read returns the last acknowledged write, or a concurrent one'],
    ['own', 'a read after an acknowledged write finds a value'],
  ])('rejects a read that misses an acknowledged write, with %s versions', (versions, property) => {
    expect(broken(reporting(Copy()), { versions, clients: [[write, read]] })).toContain(property)
  })

  test('rejects an invented value', () => {
    expect(broken(reporting(Copy({ counter: 9, value: 9 })), 'majority')).toContain('a read never invents a value')
  })

  test('rejects a missing write-back under last-write-wins', () => {
    const config = { versions: 'own', reads: 'write-back', clients: [[write], [read, read]] }
    expect(broken(noWriteBack, config, 30_000)).toContain('reads never return to a replaced value')
  })

  test('rejects blocking and divergence that no fault explains', () => {
    const deaf = variant(quorumStore, 'deaf', { replica: { receive: { store: (state) => next(state) } } })
    expect(broken(deaf, { clients: [[write]], faults: { crash: 2 } })).toContain(
      'an operation blocks only without a quorum',
    )
    expect(broken(deaf, { clients: [[write]], writeQuorum: 1, faults: { loss: 1 } })).toContain(
      'each lost message leaves at most one replica behind',
    )
  })
})

describe('crdt-state', () => {
  const { variant } = vocabularyOf(crdtState)

  test.each([
    ['sharedName', 'g-counter'],
    ['mergesByMaximum', 'pn-counter'],
    ['noTieBreak', 'lww-register-wide'],
    ['lastStateWins', 'or-set'],
    ['contentInMemory', 'g-counter'],
  ] as const)('rejects %s without any lemma', (bug, config) => {
    expect(broken(stateVariants[bug], config)).not.toEqual([])
  })

  test('rejects a removal that wins against a later addition', () => {
    const removeWins = variant(crdtState, 'remove-wins', ({ rules }) => ({
      rules: {
        merge(...given) {
          const set = rules.merge(...given) as OrSet
          return set.removed.isEmpty() ? set : set.set('removed', set.additions.keySeq().toSet())
        },
      },
    }))
    const [add, remove] = ['add', 'remove'].map((f) => ({ f, value: 'milk' }))
    const config = { dataType: 'or-set', clients: [[add, remove], [add]], faults: {} }
    expect(broken(removeWins, config)).toContain('the final value reflects the updates of every live replica')
  })

  test('accepts another tie-break', () => {
    const firstWins = variant(crdtState, 'first-wins', ({ rules }) => ({
      rules: {
        merge(type, own, received) {
          const [a, b] = [own as LwwRegister, received as LwwRegister]
          if (a.time.count !== b.time.count) return rules.merge(type, a, b)
          return a.time.replica <= b.time.replica ? a : b
        },
      },
    }))
    expect(broken(firstWins, 'lww-register-wide')).toEqual([])
  })

  test('does not need marks that fit the representation', () => {
    vi.spyOn(marks['or-set'], 'markOf').mockImplementation(marks.list.markOf)
    onTestFinished(() => void vi.restoreAllMocks())
    expect(broken(crdtState, 'or-set-wide')).toEqual([])
    expect(broken(stateVariants.lastStateWins, 'or-set')).not.toEqual([])
  })
})

test('two-phase-commit rejects blocking under a live coordinator, and an ignored veto', () => {
  const { variant, next } = vocabularyOf(twoPhaseCommit)
  const forgetful = variant(twoPhaseCommit, 'forgets-abort', {
    participant: { receive: { prepare: (state) => next(state.set('vote', 'yes').set('decision', null)) } },
  })
  expect(broken(forgetful, 'coordinator-lost')).toContain('a participant blocks only while the coordinator is down')
  expect(broken(silenceIsConsent, 'one-unwilling')).toContain('nothing commits if a participant is unwilling')
})

test("order-saga rejects a missing refund in the tutorial's design", () => {
  const { variant, next } = vocabularyOf(orderSaga)
  const keeping = variant(orderSaga, 'keeps', { payment: { receive: { 'inventory.failed': (state) => next(state) } } })
  expect(broken(keeping, 'as-written')).toEqual([
    'an order is left half done only if its delivery fails',
    'the customer is left waiting only if the payment fails',
  ])
})

test('idempotent-sink judges the tables, and not the bookkeeping', () => {
  const { variant, next } = vocabularyOf(idempotentSink)
  const auditing = variant(idempotentSink, 'counts-deliveries', ({ sink }) => ({
    sink: {
      receive: {
        insert(...given) {
          const { state, effects } = sink.receive.insert(...given)
          return next(state.set('dailyOffset', state.dailyOffset + 1), ...effects)
        },
      },
    },
  }))
  expect(broken(auditing, 'orders')).toEqual([])
  expect(broken(commitBeforeEffect, 'orders')).toContain('every order takes effect')
})
