/** Correct. A read asks only R replicas, and the others after a timeout (Cassandra's rapid read protection). */
import { type OpId, suite, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, setTimer } = vocabularyOf(quorumStore, { timers: { hedge: { op: '' as OpId } } })

const hedged = variant(quorumStore, 'hedged-read', (original) => ({
  replica: {
    invoke: {
      read(state, read, context) {
        const step = original.replica.invoke.read(state, read, context)
        // Read repair needs every report.
        if (context.config.reads === 'repair') return step
        const nearest = context.nodes.replica
          .filter((id) => id !== context.self)
          .slice(0, context.config.readQuorum - 1)
        const few = step.effects.filter(
          (each) => each.effect !== 'send' || each.message.type !== 'query' || nearest.includes(each.to),
        )
        return next(step.state, ...few, setTimer({ type: 'hedge', op: read.id }))
      },
    },
    timeout: {
      hedge(state, { op }, { nodes }) {
        const task = state.tasks.get(op)
        if (task?.phase !== 'asking') return next(state)
        const silent = nodes.replica.filter((id) => !task.reports.has(id))
        return next(state, ...silent.map((to) => send(to, { type: 'query', op, key: task.key })))
      },
    },
  },
}))

export const checks = suite(hedged, propertiesOf(quorumStore))
