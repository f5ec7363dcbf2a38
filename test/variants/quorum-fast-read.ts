/** ABD with one-round reads: if a write quorum reports the same copy, there is nothing to write back. */
import { suite, vocabularyOf } from 'faultline'
import { answer, quorumStore } from 'faultline/models/quorum-store'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(quorumStore)

const fastRead = variant(quorumStore, 'fast-read', (original) => ({
  replica: {
    receive: {
      report(state, report, context) {
        const { reads, readQuorum, writeQuorum } = context.config
        const task = state.tasks.get(report.op)?.setIn(['reports', report.from], report.copy)
        const isRead = reads === 'write-back' && task?.phase === 'asking' && task.value === null
        if (isRead && task.reports.size >= Math.max(readQuorum, writeQuorum) && task.reports.toSet().size === 1)
          return answer(state, task, context)
        return original.replica.receive.report(state, report, context)
      },
    },
  },
}))

export const checks = suite(fastRead, propertiesOf(quorumStore))
