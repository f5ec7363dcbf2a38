import { always, suite } from 'faultline'
import { redis, simulation } from 'faultline/simulation'

const counter = simulation({
  name: 'counter',
  file: 'ioredis-resend.mjs',
  configs: { once: { resends: false }, resending: { resends: true } },
  cluster: { app: 1 },
  roles: { cache: redis({ watch: { n: 'GET n' } }) },
  workload: [[{ f: 'count' }]],
  faults: { callFailure: 1 },
})

export const checks = suite(counter, [
  always('counts at most once', ({ nodes }) => nodes.cache[0].data.get('n') !== '2'),
])
