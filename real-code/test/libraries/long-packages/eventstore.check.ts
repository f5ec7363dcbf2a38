/** eventstore on Redis: the check. */
import { always, suite } from 'faultline'
import { redis, simulation } from 'faultline/simulation'

const read = { f: 'read', key: 's' }
const store = simulation({
  name: 'eventstore',
  file: 'eventstore.ts',
  cluster: { app: 2 },
  roles: { cache: redis() },
  workload: [
    [{ f: 'append', key: 's', value: 'a' }, read],
    [{ f: 'append', key: 's', value: 'b' }, read],
  ],
})
export const checks = suite(store, [
  always('a stream only grows at its end', ({ history }) => {
    const reads = [...history].filter((e) => e.f === 'read' && e.type === 'ok').map((e) => [...e.value].join())
    return reads.every((a) => reads.every((b) => a.startsWith(b) || b.startsWith(a)))
  }),
])
