/** Two deposits at the service that the environment variable APP names. */
import { suite } from 'faultline'
import { behavesSerially, httpService, postgres, request, simulation } from 'faultline/simulation'

const { APP, FIXED } = process.env
const wallet = simulation({
  name: 'wallet',
  roles: {
    api: httpService({ entry: `${APP}.ts`, env: { DATABASE_URL: 'postgres://db/wallet', FIXED } }),
    db: postgres({ setup: 'create table wallet (balance int); insert into wallet values (0)' }),
  },
  workload: [[request('POST /deposit', { body: { n: 10 } })], [request('POST /deposit', { body: { n: 5 } })]],
})
export const checks = suite(wallet, [behavesSerially()])
