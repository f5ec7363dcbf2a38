/** The catalogue's observers and properties do not pass on `undefined` when a variant removes a field that they read. */
import { Record } from 'immutable'
import { expect, test } from 'vitest'
import { exhaust } from '../../api/exhaust.js'
import { markShipped, predicateOf, System, type ViewOf, vocabulary } from '../../kernel/index.js'
import { raft } from '../../models/raft/index.js'
import { always, suite } from '../../properties/kinds/index.js'

const { role, next, complete, protocol, variant } = vocabulary<{ role: 'server'; operation: { f: 'add' } }>()
const Server = Record({ total: 0, note: '' })
type Server = ReturnType<typeof Server>

const observe = (isHigh: boolean, { after }: { readonly after: Server }): boolean => isHigh || after.total > 2
const counter = protocol({
  name: 'counter',
  roles: {
    server: role({
      init: () => Server(),
      invoke: { add: (state, { id }) => next(state.set('total', state.total + 1), complete(id)) },
    }),
  },
  configs: { default: {} },
  cluster: () => ({ server: 1 }),
  workload: () => [[{ f: 'add' }, { f: 'add' }]],
  observers: { isHigh: { init: () => false, observe } },
})
type View = ViewOf<typeof counter>

const observed = always<View>('was never high', ({ observers }) => !observers.isHigh)
const direct = always<View>('is low', ({ nodes }) => !(nodes.server[0]!.total > 2))
markShipped(counter, observe, predicateOf(observed), predicateOf(direct))

function countingIn(field: string, amount: number) {
  const Changed = Record({ [field]: 0 })
  const add = (state: Server, id: string) =>
    next(
      state.update(field as 'total', (count) => count + amount),
      complete(id as never),
    )
  return variant(counter, 'changed', {
    server: { init: () => Changed() as never, invoke: { add: (state, { id }) => add(state, id) } },
  })
}

test('an observer or a property that reads the removed field is refused', async () => {
  for (const property of [observed, direct])
    await expect(exhaust(suite(countingIn('sum', 2), [property]))).rejects.toThrow(
      "it reads the field 'total', which the changed state no longer has",
    )
})

test('the removal of a field that they do not read changes no verdict', async () => {
  expect((await exhaust(suite(countingIn('total', 1), [observed, direct]))).verdict).toBe('valid')
  expect((await exhaust(suite(countingIn('total', 2), [observed]))).verdict).toBe('invalid')
})

test('a variant watches its own observers for slips, and not those that it inherits', () => {
  const { definition } = raft
  const own = { init: () => 0, observe: () => 0 }
  const changed = {
    ...raft,
    variant: 'own',
    definition: { ...definition, observers: { ...definition.observers, own } },
  }
  const { guards } = new System(changed).cluster
  const isWatched = (name: string): boolean => guards.scopeOf(`raft/own: observers.${name}.observe`).slips !== undefined
  expect(['elected', 'own'].map(isWatched)).toEqual([false, true])
})
