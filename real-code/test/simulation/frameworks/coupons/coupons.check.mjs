/** Two users ask for one coupon. The benchmark of a repeated check runs this. */
import { suite } from 'faultline'
import { behavesSerially, httpService, postgres, request, simulation } from 'faultline/simulation'

const coupons = simulation({
  name: 'coupons',
  roles: {
    api: httpService({ entry: 'main.ts' }),
    db: postgres({ setup: "create table coupon (code text primary key, owner text); insert into coupon values ('a')" }),
  },
  workload: [[request('POST /a/ann')], [request('POST /a/bob')]],
})
export const checks = suite(coupons, [behavesSerially()])
