/** express-idempotency with its Redis adapter: the check. */
import { suite } from 'faultline'
import { httpService, redis, request, retriesAreIdempotent, simulation } from 'faultline/simulation'

const pay = request('POST /charge', { headers: { 'idempotency-key': 'k1' }, body: { n: 10 } })
const payments = simulation({
  name: 'express-idempotency',
  roles: {
    api: httpService({ entry: 'express-idempotency.cjs', env: { REDIS_URL: 'redis://cache:6379' } }),
    cache: redis(),
  },
  workload: [[pay, pay], [pay]],
})
export const checks = suite(payments, [retriesAreIdempotent()])
