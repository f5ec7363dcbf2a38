/** What `exhaust` says about a state space that is too large, and about a set that is too large to show. */
import { expect, test } from 'vitest'
import { projectWith } from '../check-projects.js'
import { quickly } from '../run.js'

const MODELS = `
import { always, suite, vocabulary } from 'faultline'
import { anyValue, each, oneOf, range, subsetOf, variables } from 'faultline/machine'
import { machineSuite } from 'faultline/properties'
import { List, Map, Record, Set } from 'immutable'
const { role, next, send, protocol } = vocabulary()
const common = { configs: { default: {} }, workload: () => [], cluster: () => ({ desk: 1 }) }
const again = () => send('desk', { type: 'go' })

const Desk = Record({ isOpen: false, queue: List(), served: 0 })
const queueing = role({
  init: () => next(Desk(), again()),
  receive: { go: (s) => next(s.merge({ isOpen: !s.isOpen, queue: s.queue.push(0).take(5), served: s.served + 1 }), again()) },
})
export const counting = suite(protocol({ ...common, name: 'counting', roles: { desk: queueing } }), [
  always('served', ({ nodes }) => nodes.desk[0].served >= 0),
])

const machineOf = (name, domains, init, actions, holds) =>
  machineSuite(variables(() => domains).machine({ name, configs: common.configs, init: () => init, actions: () => actions }), [
    always('holds', holds),
  ])
export const declared = machineOf(
  'declared', { unused: oneOf(...range(0, 3000)), level: oneOf(...range(0, 1000)) }, { unused: 0, level: 0 },
  { Fill: ({ level }) => level < 1000 && { level: level + 1 } }, ({ level, unused }) => level >= unused,
)

const Entry = Record({ kind: '', owner: '' })
const lease = (owner) => Entry({ kind: 'lease', owner })
const ENTRIES = [lease('zora'), ...range(1, 10).map((n) => Entry({ kind: 'audit', owner: 'clerk' + n })), lease('yusuf')]
const scans = (entries) => [...entries.filter(({ kind }) => kind === 'lease')].length < 2
const asks = (entries) => !(entries.has(lease('zora')) && entries.has(lease('yusuf')))
const filling = (name, domain, log, add, holds) => machineOf(
  name, { at: oneOf(...range(0, ENTRIES.length)), log: domain }, { at: 0, log },
  { Add: ({ at, log }) => at < ENTRIES.length && { at: at + 1, log: add(log, ENTRIES[at]) } }, ({ log }) => holds(log),
)
const add = (log, entry) => log.add(entry)
export const asked = filling('asked', anyValue(), Set(), add, asks)
export const scanned = filling('scanned', anyValue(), Set(), add, scans)
export const subset = filling('subset', subsetOf(ENTRIES), Set(), add, scans)
export const map = filling('map', anyValue(), Map(), (log, entry) => log.set(entry, 1), asks)
export const nested = filling('nested', each(['a'], anyValue()), Set(), (log, entry) => log.set('a', log.get('a').add(entry)), (log) => scans(log.get('a')))
export const counted = filling('counted', anyValue(), Set(), add, (log) => log.size < ENTRIES.length)
const Log = Record({ log: Set() })
const logging = role({ init: () => next(Log(), again()), receive: { go: (s) => next(s.set('log', Set(ENTRIES))) } })
export const roles = suite(protocol({ ...common, name: 'roles', roles: { desk: logging } }), [
  always('holds', ({ nodes }) => scans(nodes.desk[0].log)),
])
`

async function exhaust(args: string): Promise<string> {
  const { stdout, stderr } = await quickly(`exhaust m.ts/${args} --no-database`, {
    cwd: projectWith({ 'm.ts': MODELS }),
  })
  return stdout.replaceAll(/\n {4,}(?=\D)/g, ' ') + stderr
}

test.each(['--states 300', '--depth 299'])(
  'a search that ends at %s names the fields with the most values',
  async (limit) => {
    const report = await exhaust(`counting ${limit}`)
    expect(report).toMatch(
      /most distinct: desk\.served 30\d \(growing\), desk\.queue 6 \(up to 5 entries\), desk\.isOpen 2\n/,
    )
    expect(report).toContain('fastest: local states of desk')
  },
)

test('a variable counts with the values that it has had, and not with its domain', async () => {
  const report = await exhaust('declared --states 300')
  expect(report).toContain('most distinct: variable level 300 (growing)\n')
  expect(report).toContain('fastest: variable level, from 150 to 300')
  expect(await exhaust('declared')).not.toMatch(/most distinct|growth/)
})

test.each(['asked', 'scanned', 'subset', 'map', 'nested', 'roles'])(
  'the members that a property turns on come first: %s',
  async (name) => {
    const [summary] = (await exhaust(name)).split('\n\n')
    expect(
      summary!
        .match(/zora|yusuf|clerk/g)!
        .slice(0, 2)
        .sort(),
    ).toEqual(['yusuf', 'zora'])
  },
)

test('no member comes first if a property counts them all', async () => {
  expect((await exhaust('counted')).split('\n\n')[0]).not.toContain('more}')
})
