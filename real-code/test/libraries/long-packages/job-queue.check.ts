/** Cancelling a job of @platformatic/job-queue: the check. */
import { always, suite } from 'faultline'
import { redis, simulation } from 'faultline/simulation'

const queue = simulation({
  name: 'job-queue',
  file: 'job-queue.ts',
  cluster: { app: 1 },
  roles: { cache: redis() },
  workload: [[{ f: 'sendAndCancel' }]],
  bounds: { timeout: 1 },
})
export const checks = suite(queue, [
  always(
    'a cancelled job does not run',
    ({ history, nodes }) => !(history.some(({ value }) => value === 'cancelled') && nodes.app[0].show.has('hasRun')),
  ),
])
