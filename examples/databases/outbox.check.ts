/**
 * Checks the outbox. Two customers place an order at the same time, while the relay polls.
 *
 *     npx faultline check outbox.check.ts --config buggy
 *     npx faultline exhaust outbox.check.ts --config fixed
 */
import { finallyHolds, suite, type ViewOf } from 'faultline'
import { type ProgramFile, postgres, simulation } from 'faultline/simulation'

const file: ProgramFile<typeof import('./outbox.js')> = new URL('outbox.ts', import.meta.url)

const outbox = simulation({
  name: 'sql-outbox',
  file,
  configs: { buggy: { deletesRows: false }, fixed: { deletesRows: true } },
  cluster: { shop: 1, relay: 1 },
  roles: {
    db: postgres<{ orders: { id: string } }>({
      setup: `create table orders (id text primary key);
              create table outbox (id serial primary key, order_id text not null references orders)`,
      watch: { orders: 'select id from orders order by id' },
    }),
  },
  workload: [[{ f: 'place', key: 'o1' }], [{ f: 'place', key: 'o2' }]],
  // The number of the relay's polls.
  bounds: { timeout: 2 },
})

type View = ViewOf<typeof outbox>
const unpublished = ({ nodes }: View) =>
  nodes.db[0]!.data.get('orders')
    .map((order) => order.get('id'))
    .filter((id) => !nodes.relay[0]!.show.get('published').includes(id))

const everyOrderIsPublished = finallyHolds<View>('every order is published', (view) => unpublished(view).isEmpty(), {
  explain: (view) => [`Order ${unpublished(view).join(' and ')} is committed, but the relay never publishes it.`],
})

export const outboxSuite = suite(outbox, [everyOrderIsPublished])
