/** The default explanation names the values that a property read. */
import { Map as ImmutableMap, List, Range, Record } from 'immutable'
import { expect, test } from 'vitest'
import { type AnyView, vocabulary } from '../../../kernel/index.js'
import { always, finallyHolds } from '../../../properties/kinds/property.js'
import { runOf } from '../../random/assert-holds.js'
import { Judge } from '../judge.js'
import { explain } from '../recorded.js'

const { role, next, send, protocol } = vocabulary<{ role: 'shop'; message: { type: 'restock' | 'upgrade' } }>()
const Account = Record({ plan: 'free', seats: 1 })
const Parcel = Record({ customer: 'Alexandra', street: 'Baker Street', city: 'London', zone: 1 })
const Shop = Record({
  account: Account(),
  former: Account(),
  stock: ImmutableMap(Range(0, 500).map((item): [string, number] => [`item${item}`, 0])),
  log: List<string>(),
  parcels: List([1, 1, 1, -7].map((zone) => Parcel({ zone }))),
})
const shops = protocol({
  name: 'shops',
  roles: {
    shop: role({
      init: () => next(Shop(), send('shop', { type: 'restock' })),
      receive: {
        restock: (state) => next(state.setIn(['stock', 'item77'], 5), send('shop', { type: 'upgrade' })),
        upgrade: (state) =>
          next(
            state
              .setIn(['account', 'plan'], 'pro')
              .setIn(['stock', 'item3'], 1)
              .set('log', List(['paid'])),
          ),
      },
    }),
  },
  cluster: () => ({ shop: 1 }),
  configs: { default: {} },
  workload: () => [],
})

function whyOf(read: (shop: ReturnType<typeof Shop>, view: AnyView) => unknown, kind = always, steps = 2) {
  const schedule = ['restock', 'upgrade'].map((type) => ({
    type: 'deliver' as const,
    from: 'shop',
    to: 'shop',
    message: { type },
  }))
  const run = runOf(shops, schedule.slice(0, steps))
  const property = kind<AnyView>('it is fine', (view) => read(view.nodes.shop![0] as never, view) === 'never')
  return explain(run, property, new Judge(run.system)).why
}

test('names the entries that were read, each with the step that set it', () => {
  expect(whyOf(({ account }) => [account.plan, account.seats])).toEqual([
    'shop.account.plan = pro (since @2), shop.account.seats = 1 (from the start).',
  ])
  expect(whyOf(({ stock, log }) => [stock.get('item77'), log.get(0)])).toEqual([
    'shop.stock.item77 = 5 (since @1), shop.log[0] = paid (since @2).',
  ])
  expect(whyOf(({ stock }) => stock.has('pear'))).toEqual(['shop.stock.has(pear) = false (from the start).'])
})

test('shows a value whole if it was used whole', () => {
  expect(whyOf(({ log }) => [log.get(0), log.size])).toEqual(['shop.log = [paid] (since @2).'])
  expect(whyOf(({ account, former }) => account.equals(former)).join(' ')).toMatch(
    /^shop.account = \{plan pro, seats 1\} \(since @2\). shop.former = \{plan free, seats 1\} \(from the start\).$/,
  )
})

test('bounds large values, and many values', () => {
  const [whole, ...rest] = whyOf(({ stock }) => stock.count((amount) => amount > 0))
  expect(rest).toEqual([])
  expect(whole).toMatch(/^shop\.stock = \{.{1,80}\} \(since @2\)\.$/)
  const many = whyOf(({ stock }) => Array.from({ length: 500 }, (_, item) => stock.get(`item${item}`)))
  expect(many).toHaveLength(9)
  expect(many).toContain('shop.stock.item77 = 5 (since @1).')
  expect(many.at(-1)).toBe('The property read 492 more, none of them set later.')
})

test('describes the other members of the view', () => {
  expect(whyOf((_, view) => [view.isUp('shop'), view.inFlight], always, 1)).toEqual([
    'shop is up (from the start), inFlight = [shop→shop upgrade] (since @1).',
  ])
  expect(whyOf((_, { history }) => history, finallyHolds)).toEqual([
    'When nothing is left to do, history = [] (from the start).',
  ])
})

test('states the verdict if nothing was read', () => {
  expect(whyOf(() => 0)).toEqual(["'it is fine' does not hold @2."])
})

test('a collection that does not fit keeps the entry that decides, or else the fields that were read', () => {
  const decisive = ['shop.parcels[3].zone = -7 (from the start).']
  expect(whyOf(({ parcels }) => parcels.every(({ zone }) => zone > 0))).toEqual(decisive)
  expect(whyOf(({ parcels }) => parcels.some(({ zone }) => zone < 0))).toEqual(decisive)
  expect(whyOf(({ parcels }) => parcels.count(({ zone }) => zone < 0))[0]).toContain('zone -7')
})
