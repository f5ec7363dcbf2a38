/** The etcd specification against a naive store, run in every order of the operations. */
import { expect, test } from 'vitest'
import { type HistoryEvent, type Operation, pairOperations, sameValue, type Value } from '../../history/index.js'
import { TestRandom } from '../../testing/random.js'
import { linearizable } from '../linearizable.js'
import { etcdSpecification } from './etcd.js'
import type { EtcdRange, EtcdStep } from './etcd-store.js'

/** A log of changes; a null value is a deletion. */
interface NaiveStore {
  log: { key: string; value: Value; revision: number; isLeased?: boolean }[]
  compacted: number
  hasLease: boolean
}

const KEYS = ['a', 'b']
const emptyStore = (): NaiveStore => ({ log: [], compacted: -1, hasLease: false })
const copy = (store: NaiveStore): NaiveStore => ({ ...store, log: [...store.log] })

function read({ log }: NaiveStore, { key, end, limit, revision = Number.POSITIVE_INFINITY }: EtcdRange) {
  const kvs = (end ? KEYS : [key]).flatMap((each) => {
    const changes = log.filter((change) => change.key === each && change.revision <= revision)
    const version = changes.length - 1 - changes.findLastIndex(({ value }) => value === null)
    return version === 0
      ? []
      : [{ key: each, value: changes.at(-1)!.value, modified: changes.at(-1)!.revision, version }]
  })
  return { kvs: kvs.slice(0, limit), count: kvs.length }
}

/** Mutates the store and returns the reply, or `undefined` for an error. */
function execute(store: NaiveStore, f: string, input: Value): Value | undefined {
  const current = () => store.log.at(-1)?.revision ?? 1
  const revision = current() + 1
  if (f === 'range') {
    const range = input as unknown as EtcdRange
    const at = range.revision ?? current()
    return at > current() || at < store.compacted ? undefined : { revision: current(), ...read(store, range) }
  }
  if (f === 'compact') {
    if (Number(input) <= store.compacted) return 'compacted'
    if (Number(input) > current()) return 'future'
    store.compacted = Number(input)
    return 'ok'
  }
  if (f !== 'txn') {
    store.hasLease = f === 'leaseGrant'
    for (const key of store.hasLease ? [] : KEYS)
      if (store.log.findLast((change) => change.key === key)?.isLeased) store.log.push({ key, value: null, revision })
    return { revision: current() }
  }
  const txn = input as unknown as {
    compare: { key: string; modified: number }[]
    success: EtcdStep[]
    failure: EtcdStep[]
  }
  const succeeded = txn.compare.every(({ key, modified }) => (read(store, { key }).kvs[0]?.modified ?? 0) === modified)
  const steps = succeeded ? txn.success : txn.failure
  if (!store.hasLease && steps.some((step) => 'lease' in step)) return undefined
  const results = steps.map((step): Value => {
    const [{ key }, found] = [step, read(store, step)]
    if (step.op === 'range') return found
    if (step.op === 'put') store.log.push({ key, value: step.value, revision, isLeased: 'lease' in step })
    else if (found.count > 0) store.log.push({ key, value: null, revision })
    return step.op === 'put' ? {} : { deleted: found.count }
  })
  return { revision: current(), succeeded, results }
}

function hasOrder(store: NaiveStore, left: readonly Operation[]): boolean {
  const required = left.filter(({ status }) => status === 'ok')
  return (
    required.length === 0 ||
    left.some((operation) => {
      if (required.some(({ completed }) => completed! < operation.invoked)) return false
      const next = copy(store)
      const reply = execute(next, operation.f, operation.input) ?? null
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
  const key = rng.pick(KEYS)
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
    ['txn', { compare: [], success: KEYS.map(step), failure: [] }],
    ['txn', { compare: [{ key, modified: rng.pick([0, 2]) }], success: [step(key)], failure: [step(key)] }],
    [rng.pick(['leaseGrant', 'leaseRevoke']), '7'],
    ['compact', 1 + rng.below(3)],
  ])
}

/** Records a store that sometimes loses a request's effect or its reply. */
function randomHistory(rng: TestRandom): HistoryEvent[] {
  const store = emptyStore()
  const lossRate = rng.pick([0.1, 0.4])
  const events = Array.from({ length: 7 }, (_, process): HistoryEvent[] => {
    const [f, value] = process === 0 ? ['leaseGrant', '7'] : randomRequest(rng)
    const reply = execute(rng.chance(0.25) ? copy(store) : store, f, value)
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
    expect(verdict, JSON.stringify(history)).toBe(hasOrder(emptyStore(), pairOperations(history)) ? 'valid' : 'invalid')
    counts[verdict] += 1
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(200)
})
