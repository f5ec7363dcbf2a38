/**
 * Digest reads, as in Cassandra: peers send only a version, and the value is fetched if it differs from the local one.
 */
import { type OpId, suite, type VocabularyOf, vocabulary } from 'faultline'
import { Copy, quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

type Base = VocabularyOf<typeof quorumStore>
interface Digests extends Omit<Base, 'message'> {
  message: Base['message'] | { type: 'askDigest'; op: OpId; key: string } | { type: 'digest'; op: OpId; write: OpId }
}
const { extend, handlersOf, next, send, protocol } = vocabulary<Digests>()
const original = handlersOf(quorumStore.definition.roles.replica)

const replica = extend(quorumStore.definition.roles.replica, {
  invoke: {
    read(state, operation, context) {
      const step = original.invoke.read(state, operation, context)
      const effects = step.effects.map((each) =>
        each.effect === 'send' && each.message.type === 'query'
          ? send(each.to, { ...each.message, type: 'askDigest' })
          : each,
      )
      return next(step.state, ...effects)
    },
  },
  receive: {
    askDigest: (state, { from, op, key }) =>
      next(state, send(from, { type: 'digest', op, write: state.copies.get(key, Copy()).write })),
    digest(state, { from, op, write }, context) {
      const task = state.tasks.get(op)
      if (!task || task.phase === 'storing') return next(state)
      const copy = task.reports.get(context.self)!
      if (copy.write === write) return original.receive.report(state, { type: 'report', from, op, copy }, context)
      return next(state, send(from, { type: 'query', op, key: task.key }))
    },
  },
})

const digestRead = protocol({ ...quorumStore.definition, name: 'digest-read', roles: { replica } })

export const checks = suite(digestRead, propertiesOf(quorumStore))
