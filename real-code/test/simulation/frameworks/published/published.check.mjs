/** Bugs that were reported against published packages. The environment variable CASE selects one, since each takes seconds to load. */
import { createHmac } from 'node:crypto'
import { suite } from 'faultline'
import { behavesSerially, httpService, postgres, redis, request, simulation } from 'faultline/simulation'

const signature = createHmac('sha256', 'test').update('one').digest('base64').replace(/=+$/, '')
const headers = { cookie: `connect.sid=${encodeURIComponent(`s:one.${signature}`)}` }
const session = JSON.stringify({ cookie: { originalMaxAge: null, httpOnly: true, path: '/' }, user: 'ann' })

const sessions = (VERSION, other) => ({
  roles: {
    api: httpService({ entry: 'sessions.js', env: { VERSION } }),
    cache: redis({ setup: [['SET', 'sess:one', session]] }),
  },
  workload: [[request('POST /theme', { headers })], [request(other, { headers })]],
  clock: { horizon: 1 },
})

const twice = (entry, servers, line) => ({
  roles: { api: httpService({ entry }), ...servers },
  workload: [[request(line)], [request(line)]],
})

const CASES = {
  'connect-redis-285': () => sessions('4.0.2', 'GET /me'),
  'connect-redis-285-fixed': () => sessions('4.0.3', 'GET /me'),
  'connect-redis-328': () => sessions('6.0.0', 'POST /logout'),
  'koa2-ratelimit-63': () => ({ ...twice('rate-limit.js', { cache: redis() }, 'GET /'), clock: { horizon: 1 } }),
  'sequelize-3931': () =>
    twice(
      'find-or-create.js',
      { db: postgres({ setup: 'create table tags (id serial, name text)' }) },
      'PUT /tags/new',
    ),
  'typeorm-3608': () => {
    const setup = 'create table post (id int primary key, likes int, version int); insert into post values (1, 0, 1)'
    return twice('version-column.js', { db: postgres({ setup }) }, 'POST /like')
  },
}

export const checks = suite(simulation({ name: 'published', ...CASES[process.env.CASE]() }), [behavesSerially()])
