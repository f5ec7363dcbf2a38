/**
 * A quorum store whose reads write back to two of five replicas. A stale read needs `store` to be late at most of them, while queries
 * on the same links are prompt.
 */
import { suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { protocol, variant } = vocabularyOf(quorumStore)
const read = { f: 'read', key: 'x' } as const
const clients = [[{ f: 'write', key: 'x', value: 1 } as const], [read, read]]
const five = { ...quorumStore.definition.configs.abd!, replicas: 5, readQuorum: 3, writeQuorum: 3, clients }

const short = variant(
  protocol({ ...quorumStore.definition, name: 'store', configs: { five } }),
  'short-write-back',
  ({ replica }) => ({
    replica: {
      receive: {
        stored: (state, message, context) => {
          const isRead = state.tasks.get(message.op)?.value === null
          const config = { ...context.config, writeQuorum: isRead ? 2 : 3 }
          return replica.receive.stored(state, message, { ...context, config })
        },
      },
    },
  }),
)

export const checks = suite(short, propertiesOf(quorumStore, 'linearizable'))
