/** The scenario and its properties: two customers want the last lamp, each at another server. */
import { always, sometimes, suite, type ViewOf } from 'faultline'
import { type ProgramPath, postgres, simulation } from 'faultline/simulation'

const file: ProgramPath<typeof import('./shop.js')> = 'shop.ts'

const shop = simulation({
  name: 'shop',
  file,
  cluster: { server: 2 },
  roles: {
    db: postgres<{ orders: { customer: string } }>({
      setup: new URL('schema.sql', import.meta.url),
      watch: { orders: 'select customer from orders order by id' },
    }),
  },
  // One list for each client. These call buy('lamp', 'ann') and buy('lamp', 'bob').
  workload: [
    [{ f: 'buy', key: 'lamp', value: 'ann', at: 'server1' }],
    [{ f: 'buy', key: 'lamp', value: 'bob', at: 'server2' }],
  ],
})

type View = ViewOf<typeof shop>
const buyers = ({ nodes }: View) => nodes.db[0]!.data.get('orders').map((order) => order.get('customer'))

export const shopSuite = suite(shop, [
  always<View>('the last lamp is sold once', (view) => buyers(view).size <= 1, {
    explain: (view) => [`There was one lamp, but ${buyers(view).join(' and ')} have each bought it.`],
  }),
  sometimes<View>('the lamp is sold', (view) => buyers(view).size === 1),
])
