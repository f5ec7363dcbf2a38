/** groupmq's delayed jobs: the check. */
import { always, sometimes, suite } from 'faultline'
import { redis, simulation } from 'faultline/simulation'

const queue = simulation({
  name: 'groupmq',
  file: 'groupmq.ts',
  cluster: { producer: 1, worker: 1 },
  roles: { cache: redis({}) },
  workload: [
    [
      { f: 'add', key: 'now', value: 0 },
      { f: 'add', key: 'in an hour', value: 3_600_000 },
    ],
  ],
  clock: { horizon: 2 },
  bounds: { timeout: 4 },
  checks: { hangs: false },
})
export const groupmq = suite(queue, [
  always('no job runs before its time', ({ nodes }) => !nodes.worker[0].show.has('early')),
  sometimes('a job runs', ({ nodes }) => nodes.worker[0].show.has('ran')),
])
