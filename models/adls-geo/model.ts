/**
 * The documented contract of geo-redundant Azure Data Lake Storage, not its implementation: a verdict shows what follows
 * from the manual.
 *
 * Source: Azure Storage documentation, "Disaster recovery and storage account failover" (July 2023).
 * Faithful: only the primary region accepts writes, and copies them to the secondary asynchronously; with RA-GRS the
 *   secondary serves reads; a failover loses what was not copied, but nothing from before the Last Sync Time.
 * For omissions and differences from the source, see `faultline list adls-geo --verbose`.
 * Assumes: each region is linearizable; the secondary has a prefix of the primary's writes; the old primary has stopped
 *   serving before the secondary takes over. The Last Sync Time is a number of writes.
 */
import { List, Record } from 'immutable'
import { type Context, vocabulary } from '../../kernel/index.js'
import { findUnknownNode } from '../shared/requests.js'
import type { RegisterRequest, Write } from '../stores/index.js'
import { latestValue, writeOf } from '../stores/registers.js'
import { type Config, configs, fields } from './configs.js'

export interface AdlsGeo {
  role: 'region'
  message: { type: 'copy'; log: List<Write> } | { type: 'copied'; length: number } | { type: 'fail-over' }
  timer: 'disaster'
  operation: RegisterRequest
  config: Config
}
const { role, next, send, setTimer, complete, fail, protocol } = vocabulary<AdlsGeo>()

const UNAVAILABLE = 'this region does not serve the request'

const Region = Record({ status: 'secondary' as 'primary' | 'secondary' | 'lost', log: List<Write>(), lastSync: 0 })

const disasterTimer = ({ self, config }: Context<AdlsGeo>) =>
  self === 'region1' && config.failover ? [setTimer('disaster')] : []

const region = role({
  init: (context: Context<AdlsGeo>) =>
    next(Region({ status: context.self === 'region1' ? 'primary' : 'secondary' }), ...disasterTimer(context)),
  durable: ['status', 'log', 'lastSync'],
  invoke: {
    read: (state, { id, key }, { config }) => {
      const isReadable = state.status === 'primary' || (state.status === 'secondary' && config.redundancy === 'RA-GRS')
      return next(state, isReadable ? complete(id, latestValue(state.log, key)) : fail(id, UNAVAILABLE))
    },
    write: (state, request, { self }) => {
      if (state.status !== 'primary') return next(state, fail(request.id, UNAVAILABLE))
      const log = state.log.push(writeOf(request))
      // After a failover the account is only locally redundant.
      const copy = self === 'region1' ? [send('region2', { type: 'copy', log })] : []
      return next(state.set('log', log), complete(request.id), ...copy)
    },
  },
  receive: {
    copy: (state, { from, log }) =>
      state.status === 'secondary' && log.size > state.log.size
        ? next(state.set('log', log), send(from, { type: 'copied', length: log.size }))
        : next(state),
    copied: (state, { length }) => next(state.set('lastSync', Math.max(state.lastSync, length))),
    'fail-over': (state) => next(state.set('status', 'primary')),
  },
  timeout: { disaster: (state) => next(state.set('status', 'lost'), send('region2', { type: 'fail-over' })) },
  recover: (state, context) => next(state, ...(state.status === 'lost' ? [] : disasterTimer(context))),
})

export const adlsGeo = protocol({
  name: 'adls-geo',
  source:
    'Azure Storage documentation, "Disaster recovery and storage account failover" (a model of the documented contract, not of the implementation)',
  roles: { region },
  cluster: () => ({ region: 2 }),
  configs,
  fields,
  conflict: ({ clients }) => findUnknownNode(clients, ['region1', 'region2']),
  workload: ({ clients }) => clients,
  // A crash is an outage of a region that loses no data, so geo-replication goes on where it stopped.
  faults: ({ faults }) => ({ unsent: 0, ...faults }),
  simpler: { operations: 'optional', listedOnly: true },
})
