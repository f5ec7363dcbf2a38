/** RxDB's CRDT plugin: the check. */
import { finallyHolds, suite } from 'faultline'
import { simulation } from 'faultline/simulation'

const add = (value: number, at: string) => ({ f: 'add', value, at })
const rxdb = simulation({
  name: 'rxdb',
  file: 'rxdb.ts',
  cluster: { app: 2, server: 1 },
  services: ['server'],
  workload: [[add(1, 'app1'), add(2, 'app1')], [add(4, 'app2')]],
  faults: { callFailure: 1 },
})
export const checks = suite(rxdb, [
  finallyHolds('every replica counts every addition', ({ nodes }) =>
    nodes.app.every((app) => app.show.get('count') === 7),
  ),
])
