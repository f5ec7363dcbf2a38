/** The etcd specification against a naive store, run in every order of the operations. */
import { expect, test } from 'vitest'
import { type HistoryEvent, type Operation, pairOperations, sameValue, type Value } from '../../history/index.js'
import { TestRandom } from '../../testing/random.js'
import { linearizable } from '../linearizable.js'
import { ETCD_KEYS, etcdReference, type NaiveStore } from '../testing/etcd-reference.js'
import { etcdSpecification } from './etcd.js'

function hasOrder(store: NaiveStore, left: readonly Operation[]): boolean {
  const required = left.filter(({ status }) => status === 'ok')
  return (
    required.length === 0 ||
    left.some((operation) => {
      if (required.some(({ completed }) => completed! < operation.invoked)) return false
      const [reply, next] = etcdReference.answer(store, operation) ?? [null, store]
      return (
        (operation.status !== 'ok' || sameValue(reply, operation.output!)) &&
        hasOrder(
          next,
          left.filter((other) => other !== operation),
        )
      )
    })
  )
}

function randomRequest(rng: TestRandom): [string, Value] {
  const key = rng.pick(ETCD_KEYS)
  const step = (key: string) =>
    rng.pick<Value>([
      { op: 'put', key, value: rng.pick(['x', 'y']) },
      { op: 'put', key, value: 'z', lease: '7' },
      { op: 'delete', key },
      { op: 'range', key },
    ])
  return rng.pick<[string, Value]>([
    ['range', { key }],
    ['range', { key: 'a', end: 'c', limit: 1 + rng.below(2), revision: 1 + rng.below(3) }],
    ['txn', { compare: [], success: [{ op: 'put', key, value: rng.pick(['x', 'y']) }], failure: [] }],
    ['txn', { compare: [], success: ETCD_KEYS.map(step), failure: [] }],
    ['txn', { compare: [{ key, modified: rng.pick([0, 2]) }], success: [step(key)], failure: [step(key)] }],
    [rng.pick(['leaseGrant', 'leaseRevoke']), '7'],
    ['compact', 1 + rng.below(3)],
  ])
}

/** Records a store that sometimes loses a request's effect or its reply. */
function randomHistory(rng: TestRandom): HistoryEvent[] {
  let store = etcdReference.initial
  const lossRate = rng.pick([0.1, 0.4])
  const events = Array.from({ length: 7 }, (_, process): HistoryEvent[] => {
    const [f, value] = process === 0 ? ['leaseGrant', '7'] : randomRequest(rng)
    const [reply, next = store] = etcdReference.answer(store, { f, input: value }) ?? []
    if (!rng.chance(0.25)) store = next
    const type = reply === undefined || rng.chance(lossRate) ? 'info' : 'ok'
    return [
      { process, type: 'invoke', f, value, time: 2 * process - rng.below(4) },
      { process, type, f, value: reply ?? null, time: 2 * process + 1 + rng.below(3) },
    ]
  })
  return events.flat().sort((a, b) => a.time! - b.time!)
}

test('agrees with the naive store on random histories', () => {
  const rng = new TestRandom('etcd')
  const counts = { valid: 0, invalid: 0, unknown: 0 }
  for (let run = 0; run < 1500; run += 1) {
    const history = randomHistory(rng)
    const { verdict } = linearizable(etcdSpecification()).check(history)
    expect(verdict, JSON.stringify(history)).toBe(
      hasOrder(etcdReference.initial, pairOperations(history)) ? 'valid' : 'invalid',
    )
    counts[verdict] += 1
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(200)
})
