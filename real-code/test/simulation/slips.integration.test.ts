/** Slips in properties that read what a program shows, or what a real server's `watch` returns. */
import type { List, Map } from 'immutable'
import { expect, test } from 'vitest'
import type { AnyView } from '../../../kernel/index.js'
import { always } from '../../../properties/kinds/index.js'
import { postgres, redis } from '../../simulation/index.js'
import { searchSimulation, simulateSource } from './inline-program.js'

type Loose = Map<string, unknown> & { readonly [name: string]: unknown }
const dataOf = (view: AnyView): Loose => (view.nodes.db![0] as { data: Loose }).data
const rowOf = (view: AnyView): Loose => (dataOf(view).get('accounts') as List<Loose>).first()!
const hashOf = (view: AnyView): Loose => dataOf(view).get('account') as Loose

function check(db: object, holds: (view: AnyView) => boolean) {
  const protocol = simulateSource('export const app = () => ({ async ping() { return { pong: 1 } } })', {
    cluster: { app: 1 },
    roles: { db },
    workload: [[{ f: 'ping' }]],
  } as never)
  return searchSimulation(protocol, [always<AnyView>('tested', holds)]).verdicts.tested
}

const database = () =>
  postgres({
    setup: 'create table accounts (balance int, closed date); insert into accounts values (1, null)',
    watch: { accounts: 'select balance, closed from accounts' },
  })
const cache = () => redis({ setup: 'HSET account balance 1', watch: { account: 'HGETALL account' } })

test.each<[string, () => object, (view: AnyView) => boolean]>([
  ["use .get('balance')", database, (view) => !rowOf(view).balance],
  ['did you mean balance?', database, (view) => !rowOf(view).get('balanse')],
  ["the field 'owner' of a row", database, (view) => !dataOf(view).getIn(['accounts', 0, 'owner'])],
  ['did you mean accounts?', database, (view) => !dataOf(view).get('acounts')],
  ["the field 'accounts', which does not exist", database, (view) => !(view.nodes.db![0] as Loose).accounts],
  ["use .get('balance')", cache, (view) => !hashOf(view).balance],
  ['did you mean balance?', cache, (view) => !hashOf(view).get('balence')],
  ['did you mean pong?', cache, ({ history }) => !history.some(({ value }) => (value as unknown as Loose)?.pogn)],
])('refuses a slip: %s (%#)', (fix, role, holds) => {
  expect(() => check(role(), holds)).toThrow(fix)
})

test.each<[string, () => object, (view: AnyView) => boolean]>([
  ['a null column', database, (view) => rowOf(view).get('closed') === null && !rowOf(view).has('holder')],
  ['a hash field that is not set yet', cache, (view) => !hashOf(view).get('overdraft')],
])('accepts %s', (_, role, holds) => {
  expect(check(role(), (view) => holds(view) && view.history.length < 9)).toBe('valid')
})
