/**
 * Checks the outbox. A customer places one order, while any node may crash and the queue may deliver a message again.
 *
 *     npx faultline check outbox.check.ts --config buggy
 *     npx faultline exhaust outbox.check.ts --config fixed
 */
import { always, finallyHolds, sometimes, suite, type ViewOf } from 'faultline'
import { messageQueue, type ProgramFile, simulation, transactionalStore } from 'faultline/simulation'
import type { LoyaltyTables, Order, ShopTables } from './outbox.js'

const file: ProgramFile<typeof import('./outbox.js')> = new URL('outbox.ts', import.meta.url)
const TOTAL = 10

const outbox = simulation({
  name: 'outbox',
  file,
  configs: { buggy: { deduplicateBy: 'message-id' }, fixed: { deduplicateBy: 'order-id' } },
  cluster: { shop: 1, relay: 1, consumer: 1 },
  roles: {
    db: transactionalStore<ShopTables>(),
    queue: messageQueue<Order>(),
    ledger: transactionalStore<LoyaltyTables>(),
  },
  workload: [[{ f: 'place', key: 'o1', value: TOTAL }]],
  faults: { crash: 1, restart: 1 },
  // The relay's polls and the queue's redeliveries share this bound.
  bounds: { timeout: 2 },
})

type View = ViewOf<typeof outbox>
const published = ({ nodes }: View) => nodes.queue[0]!.published
const earned = ({ nodes }: View) => (nodes.db[0]!.disk.get('orders')?.size ?? 0) * TOTAL
const awarded = ({ nodes }: View) => nodes.ledger[0]!.disk.get('points')?.get('alice') ?? 0

const atMostOnce = always<View>('no points are awarded twice', (view) => awarded(view) <= earned(view), {
  explain: (view, past) => {
    const publications = Array.from({ length: published(view) }, (_, i) => past.since((then) => published(then) > i))
    return [
      `Alice has ${awarded(view)} points, but earned ${earned(view)}.`,
      `The order is published ${publications.map((step) => past.at(step)).join(' and ')}, each time under a new message id.`,
    ]
  },
  remedies: [{ deduplicateBy: 'order-id' }],
})
const atLeastOnce = finallyHolds<View>('every order earns its points', (view) => awarded(view) >= earned(view))

const republished = sometimes<View>('an order is published twice', (view) => published(view) > 1)
const skipped = sometimes<View>('a duplicate is skipped', ({ nodes }) => nodes.consumer[0]!.show.has('skipped'))

export const outboxSuite = suite(outbox, [atMostOnce, atLeastOnce, republished, skipped])
