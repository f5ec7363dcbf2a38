/** Faults in the data types that only the wide workloads expose. */
import type { Map } from 'immutable'
import { onTestFinished, test, vi } from 'vitest'
import { vocabularyOf } from '../../../kernel/index.js'
import { crdtDelta, crdtOperations, crdtState, deltaVariants } from '../../../models/crdts/index.js'
import { gCounter, sum } from '../../../models/crdts/types/g-counter.js'
import type { StateBased } from '../../../models/crdts/types/index.js'
import { list, type Rga, type Vertex } from '../../../models/crdts/types/list.js'
import { type OrSet, orSet } from '../../../models/crdts/types/or-set.js'
import { isLater, Timestamp } from '../../../models/crdts/types/timestamp.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { crdtDeltaSuite } from '../crdt-delta/suite.js'
import { crdtOperationsSuite } from '../crdt-operations/suite.js'
import { crdtStateSuite } from '../crdt-state/suite.js'

const { next, complete, fail, variant } = vocabularyOf(crdtState)
const MATCHES_UPDATES = 'a replica shows what the updates that reached it mean'

test('an OR-set that reuses a tag after a removal loses the addition', () => {
  const mutant = variant(crdtState, 'reuses-tag', {
    replica: {
      invoke: {
        add: (state, { id, value }, { self }) => {
          const set = state.content as OrSet
          const live = set.additions.removeAll(set.removed).count((_, tag) => tag.startsWith(self))
          return next(state.set('content', set.setIn(['additions', `${self}:${live + 1}`], value)), complete(id))
        },
      },
    },
  })
  expectCaught(crdtStateSuite, mutant, 'or-set-wide', 'every replica shows every accepted update in the end')
})

test('an LWW map that merges by arrival forgets the later write', () => {
  const mutant = variant(crdtState, 'merges-by-arrival', {
    rules: { merge: (_, own, received) => (own as Map<string, unknown>).merge(received as Map<string, unknown>) },
  })
  expectCaught(crdtStateSuite, mutant, 'lww-map-wide', 'no replica forgets what it had')
})

test('a list that skips only one later insertion has the wrong order', () => {
  function join(list: Rga, vertex: Vertex): Rga {
    const known = list.findIndex(({ time }) => time.equals(vertex.time))
    if (known >= 0) return vertex.isRemoved ? list.set(known, vertex) : list
    const at = list.findIndex(({ time }) => time.equals(vertex.follows)) + 1
    return list.insert(at < list.size && isLater(list.get(at)!.time, vertex.time) ? at + 1 : at, vertex)
  }
  const mutant = variant(crdtState, 'skips-one', {
    rules: { merge: (_, own, received) => (received as Rga).reduce(join, own as Rga) },
  })
  expectCaught(crdtStateSuite, mutant, 'list-wide', MATCHES_UPDATES)
})

test('a replica that refuses a possible removal gives a wrong response', () => {
  const mutant = variant(crdtState, 'refuses-removals', {
    replica: { invoke: { remove: (state, { id }) => next(state, fail(id)) } },
  })
  expectCaught(crdtStateSuite, mutant, 'or-set-wide', 'every operation is answered at once, from the local value')
})

/** Changes the deltas of a data type until the test ends. `edit` also gets the state that the update was applied to. */
function editDeltas<S>(type: StateBased<S>, edit: (delta: S, state: S) => S): void {
  const { delta } = type
  const spy = vi.spyOn(type, 'delta').mockImplementation((state, ...rest) => edit(delta(state, ...rest), state))
  onTestFinished(() => spy.mockRestore())
}
const NOTHING_LOST = 'every replica shows every accepted update in the end'

test("a counter's delta that includes the counts of other replicas counts them twice", () => {
  editDeltas(gCounter, (delta, counts) => delta.map((own, replica) => own + sum(counts.delete(replica))))
  expectCaught(crdtDeltaSuite, crdtDelta, 'g-counter', NOTHING_LOST)
})

test("an OR-set's delta that removes only one tag leaves the element", () => {
  editDeltas(orSet, (delta) => delta.set('removed', delta.removed.sort().take(1).toSet()))
  expectCaught(crdtDeltaSuite, crdtDelta, 'or-set', NOTHING_LOST)
})

test("a list's delta without its predecessor inserts at the head", () => {
  editDeltas(list, (delta) => delta.map((vertex) => vertex.set('follows', Timestamp())))
  expectCaught(crdtDeltaSuite, crdtDelta, 'list', NOTHING_LOST)
})

test('a sequence number in memory is lost in a crash', () =>
  expectCaught(
    crdtDeltaSuite,
    deltaVariants.countInMemory,
    'add-wins-set',
    "a replica's sequence number never decreases",
  ))

test('a vector clock in memory is lost in a crash', () => {
  const mutant = vocabularyOf(crdtOperations).variant(crdtOperations, 'clock-in-memory', {
    replica: { durable: ['content', 'sent'] },
  })
  expectCaught(crdtOperationsSuite, mutant, 'or-set', "a replica's vector clock never decreases")
})
