/**
 * The writer collects what it reads during a write in a single batch, which it reduces again. It commits its offset only
 * when it has nothing left to write, so a crash replays more.
 */
import { suite, vocabularyOf } from 'faultline'
import { Batch, upsertSink } from 'faultline/models/upsert-sink'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(upsertSink)

const coalescing = variant(upsertSink, 'coalesces', ({ writer }) => ({
  rules: { offsetToCommit: ({ pending, position, committed }) => (pending.isEmpty() ? position : committed) },
  writer: {
    receive: {
      events(state, message, context) {
        const { state: queued, effects } = writer.receive.events(state, message, context)
        const [writing, waiting, latest] = queued.pending
        if (writing === undefined || waiting === undefined || latest === undefined) return next(queued, ...effects)
        const { rules, config } = context
        const changes = rules.reduce(waiting.changes.concat(latest.changes), (change, earlier) =>
          rules.supersedes(change, earlier, config),
        )
        const joined = Batch({ start: waiting.start, end: latest.end, changes })
        return next(queued.set('pending', queued.pending.take(1).push(joined)), ...effects)
      },
    },
  },
}))

export const checks = suite(coalescing, propertiesOf(upsertSink))
