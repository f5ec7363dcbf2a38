/** Redis promises, each mapped to a model question. */

import { type Config, quickRestart } from '../../../models/sentinel-failover/index.js'
import type { Question, SystemPromise } from '../promise.js'
import type { RedisValues, redisSettings } from './settings.js'

const PERSISTENCE = ['appendonly', 'appendfsync', 'no-appendfsync-on-rewrite', 'save'] as const
const MIN_REPLICAS = ['min-replicas-to-write', 'min-replicas-max-lag'] as const

const buildQuestion = (property: string, config: Partial<Config>, reached?: string): Question => ({
  protocol: 'sentinel-failover',
  property,
  config: { clients: quickRestart.clients, faults: {}, giveUp: 0, ...config },
  ...(reached === undefined ? {} : { reached }),
})

/** At most three sentinels and two replicas stand for more. A quorum of all sentinels is preserved. */
function cluster(values: RedisValues): Pick<Config, 'instances' | 'sentinels' | 'quorum' | 'minReplicas' | 'maxLag'> {
  const sentinels = Math.min(3, values.sentinels)
  const minReplicas = Math.min(2, values['min-replicas-to-write'])
  return {
    instances: Math.max(1, minReplicas) + 1,
    sentinels,
    quorum: values.quorum === values.sentinels ? sentinels : Math.min(2, values.quorum),
    minReplicas,
    maxLag: values['min-replicas-max-lag'],
  }
}

function afterRestart(property: string, values: RedisValues): Question {
  const { appendonly, save } = values
  const appendfsync = values['no-appendfsync-on-rewrite'] === 'yes' ? 'no' : values.appendfsync
  return buildQuestion(
    property,
    { ...quickRestart, ...cluster(values), appendonly, appendfsync, save },
    'a replica copies a master that has restarted',
  )
}

function inFailover(property: string, values: RedisValues, more: Partial<Config> = {}): Question {
  const config = cluster(values)
  return buildQuestion(property, { ...config, timeouts: config.quorum, ...more })
}

const RESTARTS = 'a master that crashes is restarted automatically, and may be back before the sentinels notice'
const CLIENTS = 'clients do not use WAIT or WAITAOF, no key is evicted, and some replica has a replica-priority above 0'
const SIZE = 'three sentinels and two replicas stand for any larger number'
const DISK = 'the disk survives the power loss, and honours flushes'

export const redisPromises: readonly SystemPromise<typeof redisSettings>[] = [
  {
    name: 'survives-restart',
    text: 'no acknowledged write is lost when the master loses power and restarts',
    assumes: [RESTARTS, DISK, CLIENTS],
    settings: PERSISTENCE,
    question: (values) => ({ ...afterRestart('no acknowledged write is lost', values), optionalFaults: ['wipe'] }),
  },
  {
    name: 'keeps-data-set',
    text: 'a master that restarts does not come back empty and wipe its replicas',
    assumes: [RESTARTS, DISK],
    settings: ['appendonly', 'save'],
    question: (values) => afterRestart('a restart does not wipe the data set', values),
  },
  {
    name: 'survives-failover',
    text: 'no acknowledged write is lost when a replica takes over',
    assumes: [CLIENTS, SIZE],
    mitigation:
      'Redis replicates asynchronously. WAIT after a write narrows the window for a loss but does not close it.',
    settings: MIN_REPLICAS,
    question: (values) => inFailover('no acknowledged write is lost', values),
  },
  {
    name: 'stops-when-isolated',
    text: 'a master that is cut off from its replicas stops accepting writes',
    assumes: [SIZE],
    settings: MIN_REPLICAS,
    question: (values) =>
      buildQuestion('a master without replicas refuses writes', { ...cluster(values), timeouts: 1 }),
  },
  {
    name: 'fails-over',
    text: 'a failover can be authorized while one sentinel is down',
    assumes: [SIZE],
    settings: ['quorum', 'sentinels'],
    question: (values) =>
      values.sentinels === 1
        ? 'a single sentinel cannot fail over while it is down, a case that the model cannot express: run three'
        : inFailover('the remaining sentinels can authorize a failover', values, {
            sentinelsDown: 1,
            clients: [],
            timeouts: 2,
          }),
  },
  {
    name: 'survives-disk-loss',
    text: 'a master that restarts with an empty disk does not wipe its replicas',
    assumes: [RESTARTS, 'a lost disk is modelled as a restart without snapshot or append-only file'],
    settings: [],
    question: (values) =>
      afterRestart('a restart does not wipe the data set', { ...values, appendonly: 'no', save: '' }),
    causePhrases: () => ({ 'no-persistence': 'lost its disk' }),
    mitigation: 'Keep a master with an empty data directory from starting until a replica has been promoted.',
  },
]
