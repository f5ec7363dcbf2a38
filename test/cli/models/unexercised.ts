/** Suites that declare faults, properties and operations which never happen. */
import { always, suite, vocabulary, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'
import { Record } from 'immutable'

interface Meter {
  role: 'meter'
  operation: { f: 'count' }
}
const { role, next, complete, protocol } = vocabulary<Meter>()
const Reading = Record({ total: 0 })

/** Acknowledges a reading without `sync()`. */
const meterWith = (name: string, faults: object) =>
  suite(
    protocol({
      name,
      roles: {
        meter: role({
          init: () => Reading(),
          durable: ['total'],
          buffered: true,
          invoke: { count: (state, { id }) => next(state.set('total', state.total + 1), complete(id)) },
        }),
      },
      cluster: () => ({ meter: 1 }),
      configs: { one: {} },
      workload: () => [[{ f: 'count' }, { f: 'count' }]],
      faults,
    }),
    [
      always(
        'no reading is lost',
        ({ nodes, history }) => nodes.meter[0]!.total >= history.filter(({ type }) => type === 'ok').length,
      ),
    ],
  )

export const crashless = meterWith('crashless', { unsynced: 1, restart: 1 })
export const offline = meterWith('offline', { crash: 1, restart: 1, unsynced: 0, loss: 1, duplication: 2 })

const commit = vocabularyOf(twoPhaseCommit)
export const wide = suite(
  commit.protocol({
    ...twoPhaseCommit.definition,
    name: 'wide',
    configs: { three: { participants: 3, unwilling: [], crash: 'recovers', faults: { crash: 1, restart: 1 } } },
    faults: { crash: 1, restart: 1, unsent: 0 },
    bounds: { timeout: 0 },
  }),
  propertiesOf(
    twoPhaseCommit,
    'no participant commits while another aborts',
    'an unwilling participant never votes yes',
  ),
)
