/** A naive etcd with two keys and one lease. It shares only the types of requests with the specification. */
import type { Value } from '../../history/index.js'
import type { EtcdRange, EtcdStep } from '../specifications/etcd-store.js'
import type { TestCall } from './objects.js'

/** A log of changes; a null value is a deletion. */
export interface NaiveStore {
  log: { key: string; value: Value; revision: number; isLeased?: boolean }[]
  compacted: number
  hasLease: boolean
}

export const ETCD_KEYS = ['a', 'b']

export const etcdReference = {
  name: 'etcd',
  initial: { log: [], compacted: -1, hasLease: false } as NaiveStore,
  wrongResults: [],
  /** Returns `undefined` for an error. */
  answer(store: NaiveStore, { f, input }: Pick<TestCall, 'f' | 'input'>): readonly [Value, NaiveStore] | undefined {
    const next = { ...store, log: [...store.log] }
    const reply = execute(next, f, input)
    return reply === undefined ? undefined : [reply, next]
  },
}

function read({ log }: NaiveStore, { key, end, limit, revision = Number.POSITIVE_INFINITY }: EtcdRange) {
  const kvs = (end ? ETCD_KEYS : [key]).flatMap((each) => {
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
    for (const key of store.hasLease ? [] : ETCD_KEYS)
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
