/** The option `before`. */
import { createRequire } from 'node:module'
import { expect, test } from 'vitest'
import { exhaust } from '../../../api/index.js'
import { suite } from '../../../index.js'
import { behavesSerially, httpService, postgres, request, simulation } from '../../simulation/index.js'
import { observedValues, outcomesAfter } from './inline-program.js'
import { useProgramFolders } from './sandbox-driver.js'

const entry = useProgramFolders()({
  'main.cjs': `
    const db = new (require(${JSON.stringify(createRequire(import.meta.url).resolve('pg'))}).Pool)({ host: 'db' })
    db.query('create table if not exists users (name text, role text)')
    const routes = {
      async '/login'(req, res) {
        await new Promise((resolve) => setTimeout(resolve, 50))
        await db.query('insert into users values ($1)', ["o'neil"])
        res.setHeader('set-cookie', 'sid=s1; HttpOnly')
        return { name: "o'neil" }
      },
      '/me': async (req) => [req.headers.cookie, ...(await db.query('table users')).rows],
    }
    require('http').createServer(async (req, res) => {
      const body = await routes[req.url]?.(req, res)
      res.writeHead(body ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify(body ?? 'no route'))
    }).listen(3000)`,
})

const login = request('POST /login', { save: { name: 'body.name', session: 'cookies' } })
const me = request('GET /me', { headers: { cookie: '{{session}}' } })

const simulate = (before: unknown, options = {}) =>
  simulation({
    name: 'users',
    roles: { api: httpService({ entry }), db: postgres() },
    before,
    workload: [[request('GET /me')]],
    ...options,
  } as never)

test('all clients share what its requests save, and its SQL sees the tables that the service creates', () => {
  const model = simulate([login, "update users set role = 'admin' where name = '{{name}}'"], { workload: [[me], [me]] })
  const reply = `ok ${JSON.stringify({ status: 200, body: ['sid=s1', { name: "o'neil", role: 'admin' }] })}`
  expect(observedValues(model as never, outcomesAfter(2))).toEqual([`${reply}, ${reply}`])
})

test.each([
  [[request('POST /signup')], /before\[0\] \(POST \/signup\) fails: .*404.*no route/],
  [[request('POST /login', { save: { id: 'body.id' } })], /cannot save id, since its reply has no body\.id/],
  [[login, 'delete from user_roles'], /before\[1\] \(SQL\) fails: relation "user_roles" does not exist/],
  [['begin; delete from users'], /leaves a transaction open/],
])('a step that fails makes the result unknown: %j', async (before, reason) => {
  const { properties } = await exhaust(suite(simulate(before), [behavesSerially()]), { workers: 1 })
  expect(properties[0]).toMatchObject({ verdict: 'unknown', reason: expect.stringMatching(reason) })
})

test.each([
  [[[login]], 'expected before to be one list of requests and SQL'],
  [[me, login], 'which no earlier request of before saves'],
  [[{ sql: 'select 1', at: 'api' }], 'the SQL of before to be at a database'],
])('%j is refused', (before, message) => expect(() => simulate(before)).toThrow(message))
