/** A checkpoint of a simulation that release 87eb26f wrote. Today's bundle of the same program has another digest. */
import { expect, test } from 'vitest'
import { folder, quickly } from '../cli/run.js'
import { unpack } from './calls.js'
import { checkpointFiles, resumeCommand } from './checkpoints.js'

/** Uses each thing that is now bundled differently: the locations of modules, a peer dependency and a computed path. */
const PROJECT = {
  'visits.mjs': `import located from 'located'

export const home = import.meta.url
export const app = ({ call }) => ({
  async visit() {
    await call('kv', 'set', 'home', located.next((await call('kv', 'get', 'home')) ?? 0))
  },
})`,
  'visits.check.mjs': `import { always, finallyHolds, suite } from 'faultline'
import { keyValueStore, simulation } from 'faultline/simulation'

const visits = simulation({
  name: 'visits',
  file: new URL('visits.mjs', import.meta.url),
  cluster: { app: 2 },
  roles: { kv: keyValueStore() },
  workload: [[{ f: 'visit' }, { f: 'visit' }], [{ f: 'visit' }]],
})
const count = ({ nodes }) => nodes.kv[0].disk.get('home') ?? 0

export const visitsSuite = suite(visits, [
  always('no visit counts twice', (view) => count(view) <= 3),
  finallyHolds('every visit counts', (view) => count(view) === 3),
])`,
  'node_modules/located/package.json': `{ "peerDependencies": { "driver": "*" } }`,
  'node_modules/located/index.js': `exports.folder = __dirname + '/sql'
exports.load = (name) => require(name)
exports.locale = (name) => require('./locale/' + name + '.js')
exports.next = (count) => count + 1`,
  'node_modules/located/locale/de.js': `exports.day = 'Montag'`,
  'node_modules/driver/index.js': `exports.name = 'driver'`,
}

const resume = (edits = {}) =>
  quickly(resumeCommand('visits.check.mjs --all'), {
    cwd: unpack(folder(), { ...checkpointFiles('simulation'), ...PROJECT, ...edits }),
  })

test('resumes it, and ends with the counts of an uninterrupted search', async () => {
  const result = JSON.parse((await resume()).stdout)
  expect(result).toMatchObject({ verdict: 'invalid', distinct: 4_778, generated: 6_271, resumed: { states: 1_710 } })
})

test('refuses it after a package has changed', async () => {
  const file = 'node_modules/located/index.js'
  const { stderr } = await resume({ [file]: PROJECT[file].replace('count + 1', 'count + 2') })
  expect(stderr).toContain('its code has changed')
})
