/**
 * A strictly serializable store of tables. A transaction is one call with its conditions and writes, as in DynamoDB's
 * TransactWriteItems or etcd's Txn. A read-modify-write reads first, and then commits with `expect`.
 */
import { Map as ImmutableMap, is, List, type MapOf, Record, type RecordOf } from 'immutable'
import { Transition } from '../../../kernel/index.js'
import type { FrozenValue, ServiceRole, TableMethod } from '../types.js'
import { defineService, expectArgument, replyTo, type ServiceCall } from './service.js'

/** One statement of a transaction, for tables with these row types. */
export type TransactionStatement<Tables = { [table: string]: unknown }> = {
  [Table in keyof Tables & string]:
    | readonly [verb: 'put' | 'insert', table: Table, key: string, row: Tables[Table]]
    | readonly [verb: 'expect', table: Table, key: string, row: Tables[Table] | undefined]
    | readonly [verb: 'add', table: Table, key: string, amount: number]
    | readonly [verb: 'delete', table: Table, key: string]
}[keyof Tables & string]

interface TransactionalMethods<Tables> {
  /** Returns `undefined` for an absent row. */
  get: TableMethod<{ [Table in keyof Tables]: Tables[Table] | undefined }, [key: string]>
  /** Returns the rows of a table, ordered by key. */
  scan: TableMethod<{ [Table in keyof Tables]: [key: string, row: Tables[Table]][] }, []>
  /** Applies all statements in order, or none if an `insert` finds a row or an `expect` finds another. Returns whether it committed. */
  transact(statements: readonly TransactionStatement<Tables>[]): boolean
}

interface TransactionalFields<Tables> {
  /** The rows by table and key. A table without rows is absent. */
  disk: MapOf<{ [Table in keyof Tables]: ImmutableMap<string, FrozenValue<Tables[Table]>> | undefined }>
}

export type TransactionalStore<Tables = { [table: string]: unknown }> = ServiceRole<
  TransactionalMethods<Tables>,
  RecordOf<TransactionalFields<Tables>>
>

type Disk = ImmutableMap<string, ImmutableMap<string, unknown>>
const Database = Record({ disk: ImmutableMap() as Disk })

const STATEMENT = "a statement ['put' | 'insert' | 'expect' | 'add' | 'delete', table, key, value?]"

/** Returns `undefined` if the statement aborts the transaction. */
function execute(disk: Disk, statement: unknown, call: ServiceCall): Disk | undefined {
  const [verb, table, key, given] = (List.isList(statement) ? statement : []) as Iterable<string> as [
    string,
    string,
    string,
    unknown,
  ]
  const value = ImmutableMap.isMap(given) && given.get('$type') === 'undefined' ? undefined : given
  const isKnown =
    ['expect', 'delete'].includes(verb) || (['put', 'insert', 'add'].includes(verb) && value !== undefined)
  expectArgument(isKnown && typeof table === 'string' && typeof key === 'string', call, STATEMENT, statement)
  const rows = disk.get(table, ImmutableMap<string, unknown>())
  const row = rows.get(key)
  if (verb === 'expect') return is(row, value) ? disk : undefined
  if (verb === 'insert' && row !== undefined) return undefined
  if (verb === 'add')
    expectArgument([row ?? 0, value].every(Number.isFinite), call, 'a number to add to a number', statement)
  const after =
    verb === 'delete' ? rows.delete(key) : rows.set(key, verb === 'add' ? Number(row ?? 0) + Number(value) : value)
  return after.isEmpty() ? disk.delete(table) : disk.set(table, after)
}

/** Creates the role of a transactional store: `roles: { db: transactionalStore() }`. */
export function transactionalStore<Tables = { [table: string]: unknown }>(): TransactionalStore<Tables> {
  return defineService({
    initial: Database(),
    guarantees: [
      { text: 'has no stale reads', methods: ['get', 'scan'] },
      { text: 'scans atomically', methods: ['scan'] },
      { text: 'is serializable', methods: ['transact'] },
    ],
    methods: {
      get: (state, call, table: string, key: string) =>
        new Transition(state, replyTo(call, state.disk.get(table)?.get(key))),
      scan: (state, call, table: string) => {
        const rows = [...(state.disk.get(table) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1))
        return new Transition(state, replyTo(call, rows))
      },
      transact: (state, call, statements: List<unknown>) => {
        expectArgument(List.isList(statements), call, 'an array of statements', statements)
        const disk = statements.reduce<Disk | undefined>(
          (before, each) => before && execute(before, each, call),
          state.disk,
        )
        return new Transition(disk === undefined ? state : Database({ disk }), replyTo(call, disk !== undefined))
      },
    },
  })
}
