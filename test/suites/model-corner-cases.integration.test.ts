/** Behaviour of shipped models in configurations that their suites do not name. */
import { expect, test } from 'vitest'
import { exhaust } from '../../api/index.js'
import { orchestratedSaga } from '../../models/orchestrated-saga/index.js'
import { raft } from '../../models/raft/index.js'
import { replicaSet } from '../../models/replica-set/index.js'
import { always, sometimes, suite } from '../../properties/kinds/index.js'
import { quickly } from '../cli/run.js'

const RESTART = { crash: 1, restart: 1 }
const verdictOf = async (...args: Parameters<typeof exhaust>) => (await exhaust(...args)).verdict
const exitCodeOf = async (command: string) => (await quickly(`${command} --workers 1 --no-database`)).code

test('a deposed primary of a replica set can be elected again', async () => {
  const returns = suite(replicaSet, [
    sometimes('member1 leads again', ({ nodes: { member } }) => member[0]!.role === 'primary' && member[0]!.term > 1),
  ])
  expect(await verdictOf(returns, { config: { clients: [] } })).toBe('valid')
})

test('a restarted member of a replica set answers no majority read from before its own write', async () => {
  const clients = [
    [
      { f: 'write', value: 1, at: 'member1' },
      { f: 'read', at: 'member1' },
    ],
  ]
  const config = {
    writeConcern: 'majority',
    readConcern: 'majority',
    elections: 1,
    giveUp: 0,
    faults: RESTART,
    clients,
  }
  expect(await exitCodeOf(`exhaust replica-set --config ${JSON.stringify(config)} --property read-your-writes`)).toBe(0)
})

test('a restarted hot standby can show older data than before', async () => {
  const flags = `--config sticky --faults ${JSON.stringify(RESTART)} --property monotonic-reads`
  expect(await exitCodeOf(`exhaust standby-reads ${flags}`)).toBe(1)
})

test.each([{ reads: 'log' }, { reads: 'read-index', preVote: true }])(
  'one Raft server serves a read with %j',
  async (fields) => {
    const serves = suite(raft, [
      sometimes('a read succeeds', ({ history }) => history.some(({ type }) => type === 'ok')),
    ])
    const config = { ...fields, servers: 1, timeouts: 1, clients: [[{ f: 'read' }]] }
    expect(await verdictOf(serves, { config })).toBe('valid')
  },
)

test('the orchestrated saga refuses a price above the balance', async () => {
  const solvent = suite(orchestratedSaga, [always('no overdraft', ({ nodes }) => nodes.payment[0]!.wallet >= 0)])
  expect(await verdictOf(solvent, { config: { wallet: 100 } })).toBe('valid')
})

// With an empty wallet the customer is never notified, so a property of notifications is vacuous.
test.each([
  ['{"stock":0}', 0],
  ['{"wallet":0}', 2],
])('the order saga expects no failure of a step that %s never reaches', async (config, code) => {
  expect(await exitCodeOf(`check order-saga --config ${config} --runs 100 --expected`)).toBe(code)
})
