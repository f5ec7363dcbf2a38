/** A client repeats its payment. */
import { suite } from 'faultline'
import { httpService, postgres, request, retriesAreIdempotent, simulation } from 'faultline/simulation'

const pay = request('POST /pay', { headers: { 'idempotency-key': 'k1' } })
const shop = simulation({
  name: 'shop',
  roles: {
    api: httpService({ entry: 'shop.js', env: { FIXED: process.env.FIXED } }),
    mock: httpService({ entry: 'mock.js' }),
    db: postgres({ setup: 'create table charges (key text unique, amount int)' }),
  },
  services: ['mock'],
  hosts: { 'api.stripe.com': 'mock', 'prices.example.com': 'mock' },
  workload: [[pay, pay]],
  bounds: { timeout: 0 },
})
export const checks = suite(shop, [retriesAreIdempotent()])
