/** The built-in specifications and their options, each with its reference object and the calls that are enumerated. */
import type { History, HistoryEvent, Value } from '../../history/index.js'
import type { SequentialSpecification } from '../../history/specification.js'
import { specificationNamed, specifications } from '../specifications/named.js'
import { etcdReference } from './etcd-reference.js'
import { leastFirstQueue, type ObjectDefinition, referenceObjects } from './objects.js'
import type { SmallCall } from './small-histories.js'
import { specificationFor } from './specification-for.js'

export interface SmallScope {
  readonly title: string
  readonly specification: SequentialSpecification<unknown>
  readonly reference: ObjectDefinition
  readonly calls: readonly SmallCall[]
  /** The fast algorithm, which must both accept and refute some of the histories. */
  readonly algorithm?: string
  /** Translates what an option gives a special meaning into the terms of the reference. */
  readonly meaning?: (history: History) => History
}

const call = (f: string, input: Value = null, key?: string): SmallCall =>
  key === undefined ? { f, input } : { f, input, key }
const withBothValues = (f: string): SmallCall[] => [call(f, 1), call(f, 2)]

function scope(name: string, calls: readonly SmallCall[], more: Partial<SmallScope> = {}): SmallScope {
  const reference = referenceObjects.find((each) => each.name === name)!
  return { title: name, specification: specificationFor(name), reference, calls, ...more }
}

function startingAt(base: SmallScope, initial: Value, state: unknown = initial): SmallScope {
  const { title, specification, reference, calls } = base
  return {
    title: `${title} that starts at ${JSON.stringify(initial)}`,
    specification: specificationNamed(specification.name, { initial })!,
    reference: { ...reference, initial: state },
    calls,
  }
}

const register = scope('register', [...withBothValues('write'), call('read')], { algorithm: 'zones' })
const casCalls = [call('write', 1), call('read'), call('cas', [0, 1]), call('cas', [1, 2])]
const lockCalls = [call('acquire'), call('release')]
const queue = scope('queue', [...withBothValues('enqueue'), call('dequeue'), call('peek')], {
  algorithm: 'queue order',
})
const stack = scope('stack', [...withBothValues('push'), call('pop'), call('peek')], { algorithm: 'stack layers' })
const greatestFirst = scope('priority-queue', [...withBothValues('insert'), call('poll'), call('peek')], {
  algorithm: 'priority order',
})
const leastFirst: SmallScope = {
  ...greatestFirst,
  title: 'priority-queue, least first',
  specification: specifications.priorityQueue({ first: 'least' }),
  reference: leastFirstQueue,
}
const growingSet = scope('growing set', [...withBothValues('add'), call('read')], { algorithm: 'growth' })
const log = scope('log', [...withBothValues('append'), call('read')], { algorithm: 'growth' })
const twoKeys = scope(
  'kv',
  ['x', 'y'].flatMap((key) => [call('put', '1', key), call('get', null, key)]),
  {
    title: 'kv with two keys',
  },
)

const readThenWrite = (from: string, to: string): SmallCall =>
  call('txn', [
    ['read', from, null],
    ['write', to, '1'],
  ])
const etcdTxn = (step: Value, compare: readonly Value[] = []): SmallCall =>
  call('txn', { compare, success: [step], failure: [] })
const etcd = (title: string, calls: readonly SmallCall[]): SmallScope => ({
  title,
  specification: specificationNamed('etcd')!,
  reference: etcdReference,
  calls,
})
const put = { op: 'put', key: 'a', value: 'x' }

const replacing =
  (isSpecial: (event: HistoryEvent) => boolean, fields: Partial<HistoryEvent>) =>
  (history: History): History =>
    history.map((event) => (isSpecial(event) ? { ...event, ...fields } : event))

export const smallScopes: readonly SmallScope[] = [
  register,
  startingAt(register, 1),
  {
    ...register,
    title: 'register whose nil reads are wildcards',
    specification: specifications.register({ nil: 'wildcard' }),
    meaning: replacing(({ type, f, value }) => type === 'ok' && f === 'read' && value === null, { type: 'fail' }),
  },
  scope('cas-register', casCalls),
  scope('cas-register', casCalls, {
    title: 'cas-register whose failures constrain',
    specification: specifications.casRegister({ initial: 0, failedCas: 'constrains' }),
    meaning: replacing(({ type, f }) => type === 'fail' && f === 'cas', { type: 'ok', value: false }),
  }),
  scope('kv', [call('put', '1', 'x'), call('append', '2', 'x'), call('get', null, 'x')]),
  twoKeys,
  scope('multi-register', [
    readThenWrite('x', 'y'),
    readThenWrite('y', 'x'),
    call('put', '2', 'x'),
    call('get', null, 'y'),
  ]),
  scope('counter', [call('add', 1), call('add', -2), call('read')]),
  scope('set', [call('add', 1), call('remove', 1), call('contains', 1), call('add', 2)], { algorithm: 'presence' }),
  growingSet,
  scope('whole set', [...withBothValues('add'), call('remove', 1), call('read')]),
  startingAt(growingSet, [1]),
  log,
  startingAt(log, [1]),
  queue,
  startingAt(queue, [2, 1]),
  stack,
  startingAt(stack, [2, 1], [1, 2]),
  greatestFirst,
  leastFirst,
  scope('mutex', lockCalls),
  scope('owned mutex', lockCalls),
  scope('reentrant mutex', lockCalls),
  scope('semaphore', [...lockCalls, call('acquire', 2)]),
  etcd('etcd', [
    call('range', { key: 'a' }),
    etcdTxn(put),
    etcdTxn({ op: 'delete', key: 'a' }, [{ key: 'a', modified: 2 }]),
  ]),
  etcd('etcd with compaction', [call('range', { key: 'a', revision: 1 }), etcdTxn(put), ...withBothValues('compact')]),
  etcd('etcd with a lease', [call('leaseGrant', '7'), call('leaseRevoke', '7'), etcdTxn({ ...put, lease: '7' })]),
]

/** The scopes whose first two calls insert distinct values, which the fast algorithms decide at any size. */
export const distinctScopes: readonly SmallScope[] = [
  register,
  growingSet,
  log,
  queue,
  stack,
  greatestFirst,
  leastFirst,
]

/** Sequential consistency is not local, which takes two objects and four operations to show. */
export const twoObjectScope: SmallScope = twoKeys
