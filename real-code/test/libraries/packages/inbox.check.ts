/** The inbox of pg-transactional-outbox: the check. */
import { always, sometimes, suite } from 'faultline'
import { postgres, simulation } from 'faultline/simulation'
import { setup } from './inbox-setup.js'

const inbox = simulation({
  name: 'inbox',
  file: 'inbox.ts',
  cluster: { service: 1 },
  roles: { db: postgres({ setup, watch: { effects: 'select what from effects order by what' } }) },
  bounds: { timeout: 3 },
})
const effects = ({ nodes }) =>
  nodes.db[0].data
    .get('effects')
    .map((row) => row.get('what'))
    .join()
export const once = suite(inbox, [
  always('a message takes effect wholly and once, or not at all', (view) =>
    ['', 'credit,debit'].includes(effects(view)),
  ),
  sometimes('the message is handled', (view) => effects(view) !== ''),
])
