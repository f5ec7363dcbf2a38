/** Verdicts, counterexamples and saved failures are about the requested configuration, not a smaller one. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folder, reloading } from '../run.js'

/** A lock server grants to one client at a time. `quorum` is right for three servers, and too small for two. */
const locks = ({ quorum = '(servers + 1) >> 1', faulty = '' } = {}) => `
import { always, suite, vocabulary } from 'faultline'
import { Record } from 'immutable'

const { role, next, send, protocol } = vocabulary()
const Server = Record({ holder: null })
const Client = Record({ grants: 0 })
const server = role({
  init: () => next(Server()),
  receive: {
    acquire: (state, { from }, { self }) =>
      state.holder === null || self === '${faulty}' ? next(state.set('holder', from), send(from, { type: 'grant' })) : next(state),
  },
})
const client = role({
  init: ({ nodes }) => next(Client(), ...nodes.server.map((to) => send(to, { type: 'acquire' }))),
  receive: { grant: (state) => next(state.update('grants', (grants) => grants + 1)) },
})
const model = protocol({
  name: 'locks',
  roles: { server, client },
  cluster: ({ servers }) => ({ server: servers, client: 2 }),
  configs: { three: { servers: 3 } },
  workload: () => [],
  simpler: { configs: ({ servers }) => (servers > 2 ? [{ servers: 2 }] : []) },
})
const quorum = (servers) => ${quorum}
export const checks = suite(model, [
  always('mutual exclusion', ({ nodes }) => nodes.client.some(({ grants }) => grants < quorum(nodes.server.length))),
])
`

function project(text: string) {
  const cwd = folder()
  writeFileSync(join(cwd, 'locks.mjs'), text)
  return cwd
}
const check = (cwd: string, more = '') => reloading(`check locks.mjs --runs 200 --workers 1 ${more}`, { cwd })
const savedTrace = (cwd: string) => {
  const file = readdirSync(join(cwd, '.faultline')).find((name) => name.endsWith('.json'))
  return JSON.parse(readFileSync(join(cwd, '.faultline', file!), 'utf8'))
}

test('a smaller cluster that violates the property is not searched', async () => {
  const { code, stdout, stderr } = await check(project(locks()))
  expect(stdout, stderr).toMatch(/mutual exclusion +always +proved/)
  expect(stdout + stderr).not.toContain('servers 2')
  expect(code).toBe(0)
})

test('a counterexample does not shrink to a cluster that fails for another reason, and is gone after the fix', async () => {
  const cwd = project(locks({ faulty: 'server3' }))
  expect((await check(cwd)).code).toBe(1)
  expect(savedTrace(cwd).config.value).toEqual({ servers: 3 })
  writeFileSync(join(cwd, 'locks.mjs'), locks())
  const { code, stdout } = await check(cwd, '--json')
  expect(JSON.parse(stdout).targets[0].saved).toMatchObject([{ status: 'mended' }])
  expect(code).toBe(0)
})

test('a saved failure that was shrunk to a smaller cluster counts only while the requested one fails', async () => {
  const cwd = project(locks({ quorum: '1' }))
  expect((await check(cwd)).code).toBe(1)
  expect(savedTrace(cwd).config).toMatchObject({ value: { servers: 2 }, instead: { servers: 3 } })
  expect(JSON.parse((await check(cwd, '--json')).stdout).targets[0].saved).toMatchObject([{ status: 'fails' }])
  writeFileSync(join(cwd, 'locks.mjs'), locks())
  const { code, stdout } = await check(cwd, '--json')
  expect(JSON.parse(stdout).targets[0].saved).toMatchObject([{ status: 'kept' }])
  expect(code).toBe(0)
})
