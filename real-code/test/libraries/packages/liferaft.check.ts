/** liferaft's election and replication: the check. */
import { always, sometimes, suite } from 'faultline'
import { simulation } from 'faultline/simulation'

const raft = simulation({
  name: 'liferaft',
  file: 'liferaft.ts',
  cluster: { server: 3 },
  bounds: { timeout: 6 },
  checks: { hangs: false },
})
const lists = ({ nodes }, field: string): unknown[][] => nodes.server.map(({ show }) => [...(show.get(field) ?? [])])
export const liferaft = suite(raft, [
  always(
    'one leader for each term',
    (view) => new Set(lists(view, 'led').flat()).size === lists(view, 'led').flat().length,
  ),
  always('servers apply the same commands', (view) =>
    lists(view, 'applied').every((a) =>
      lists(view, 'applied').every((b) => a.every((one, i) => i >= b.length || one === b[i])),
    ),
  ),
  sometimes('a command is applied', (view) => lists(view, 'applied').flat().length > 0),
])
