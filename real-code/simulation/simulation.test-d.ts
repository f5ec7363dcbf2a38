/** Calls, operations and views are typed by the exports of the program. */
import type { Map as ImmutableMap } from 'immutable'
import { expectTypeOf } from 'vitest'
import type { ViewOf } from '../../kernel/index.js'
import type { quorumStore } from '../../models/quorum-store/index.js'
import {
  type KeyValueStore,
  keyValueStore,
  type MessageQueue,
  type ProgramFile,
  type ProgramPath,
  type RoleContext,
  simulation,
  type TransactionalStore,
  transactionalStore,
} from './index.js'

type Saga = typeof import('../test/simulation/programs/saga.js')
type Others = {
  kv: KeyValueStore<number>
  queue: MessageQueue<{ order: string }>
  sql: TransactionalStore<{ orders: { total: number }; outbox: string }>
  replica: typeof quorumStore.definition.roles.replica
}

declare const { call, send, nodes }: RoleContext<Saga & Others>

expectTypeOf(call('bank', 'charge', 'o1')).toEqualTypeOf<Promise<'charged' | 'void'>>()
expectTypeOf(call(nodes.shop[0]!, 'checkout', 'o1')).toEqualTypeOf<Promise<'paid' | 'cancelled'>>()
expectTypeOf(call('db2', 'get', 'o1')).toEqualTypeOf<Promise<boolean | undefined>>()
expectTypeOf(call('kv', 'get', 'k')).toEqualTypeOf<Promise<number | undefined>>()
expectTypeOf(call('queue', 'receive')).toEqualTypeOf<Promise<{ id: number; body: { order: string } }>>()
call('sql', 'transact', [
  ['put', 'orders', 'o1', { total: 1 }],
  ['delete', 'outbox', 'o1'],
])
expectTypeOf(call('sql', 'get', 'orders', 'o1')).toEqualTypeOf<Promise<{ total: number } | undefined>>()
expectTypeOf(call('sql', 'scan', 'outbox')).toEqualTypeOf<Promise<[key: string, row: string][]>>()
declare const either: 'orders' | 'outbox'
expectTypeOf(call('sql', 'get', either, 'o1')).toEqualTypeOf<Promise<{ total: number } | string | undefined>>()
declare const schemaless: RoleContext<{ sql: TransactionalStore }>
expectTypeOf(schemaless.call('sql', 'scan', 'any')).toEqualTypeOf<Promise<[key: string, row: unknown][]>>()
// @ts-expect-error: no such table
call('sql', 'get', 'order', 'o1')
// @ts-expect-error: the key is missing
call('sql', 'get', 'orders')
// @ts-expect-error: an unknown option
call('kv', 'set', 'k', 1, { ttlMs: 1, ttl: 1 })
call('replica1', 'write', { key: 'x', value: 1 })
send('replica1', 'query', { op: 'a', key: 'x' })
// @ts-expect-error: no such role
call('bnak', 'charge', 'o1')
// @ts-expect-error: a method of another role
call('db', 'charge', 'o1')
// @ts-expect-error: the key is a string
call('bank', 'charge', 1)
// @ts-expect-error: the store holds numbers
call('kv', 'set', 'k', 'text')
// @ts-expect-error: a row of another table
call('sql', 'transact', [['put', 'orders', 'o1', 'text']])
// @ts-expect-error: `query` is a message, not an operation
call('replica1', 'query', { op: 'a', key: 'x' })

const file: ProgramFile<Saga> = new URL('file:///saga.ts')
const typed = simulation({
  name: 'saga',
  file,
  config: { fixed: true },
  cluster: ({ fixed }) => ({ shop: fixed ? 2 : 1, bank: 1 }),
  roles: { kv: keyValueStore<number>(), sql: transactionalStore<{ points: number; names: string }>() },
  services: ['bank'],
  workload: [[{ f: 'checkout', value: 'o1' }]],
})
interface NamedFile extends ProgramFile<Saga> {
  readonly name: string
}
expectTypeOf<NamedFile['href']>().toEqualTypeOf<string>()
const path: ProgramPath<Saga> = 'saga.ts'
declare const viewByPath: ViewOf<typeof byPath>
const byPath = simulation({ name: 'saga', file: path, cluster: { shop: 1, bank: 1 }, workload: [] })
expectTypeOf(viewByPath.nodes.bank[0]!.disk).toEqualTypeOf<ImmutableMap<string, 'charged' | 'void'>>()
declare const view: ViewOf<typeof typed>
expectTypeOf(view.nodes.bank[0]!.disk).toEqualTypeOf<ImmutableMap<string, 'charged' | 'void'>>()
expectTypeOf(view.nodes.kv[0]!.disk.get('k')).toEqualTypeOf<number | undefined>()
expectTypeOf(view.nodes.sql[0]!.disk.get('points')?.get('k')).toEqualTypeOf<number | undefined>()
expectTypeOf(view.config.fixed).toEqualTypeOf<boolean>()
// @ts-expect-error: hidden from properties
view.nodes.shop[0]!.step

// @ts-expect-error: no such method
simulation({ name: 'saga', file, cluster: { shop: 1 }, workload: [[{ f: 'chekout', value: 'o1' }]] })
// @ts-expect-error: the order is a string
simulation({ name: 'saga', file, cluster: { shop: 1 }, workload: [[{ f: 'checkout', value: 1 }]] })
// @ts-expect-error: not in the cluster
simulation({ name: 'saga', file, cluster: { shop: 1 }, services: ['bank'] })

// Without the type of the program, roles come from the cluster and any operation is accepted.
const checkout = { f: 'checkout', value: 'o1' }
const untyped = simulation({
  name: 'saga',
  file: new URL('file:///saga.ts'),
  cluster: { bank: 1 },
  workload: [[checkout, { f: 'idle' }]],
})
declare const untypedView: ViewOf<typeof untyped>
expectTypeOf(untypedView.nodes.bank[0]!.disk).toEqualTypeOf<ImmutableMap<string, unknown>>()
declare const plain: RoleContext
expectTypeOf(plain.call('any', 'thing', 1, 2)).toEqualTypeOf<Promise<unknown>>()
