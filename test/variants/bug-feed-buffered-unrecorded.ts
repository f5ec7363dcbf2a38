/**
 * A bug (superfly/corrosion#2). As in feed-buffered-apply.ts, but applying the buffer updates the feed only in memory, and not
 * the bookkeeping table. After a restart, the feed no longer lists those changes.
 */
import { suite, vocabularyOf } from 'faultline'
import { changeFeed, type Leader } from 'faultline/models/change-feed'
import { propertiesOf } from 'faultline/properties'
import { Map } from 'immutable'

const { variant, next, send, setTimer, mapTransitions, filterEffects } = vocabularyOf(changeFeed, {
  state: { leader: { buffer: Map() as Leader['rows'], bookkeeping: Map<string, number>() } },
  timers: { apply: {} },
})

const bufferedUnrecorded = variant(changeFeed, 'buffered-unrecorded', ({ leader }) => {
  type Result = ReturnType<typeof leader.receive.changes>
  const recorded = (result: Result) =>
    mapTransitions(result, ({ state, effects }) => next(state.set('bookkeeping', state.feed), ...effects))
  return {
    leader: {
      durable: [...leader.durable.filter((field: string) => field !== 'feed'), 'buffer', 'bookkeeping'],
      invoke: {
        write: (state, request, context) => recorded(leader.invoke.write(state, request, context)),
        delete: (state, request, context) => recorded(leader.invoke.delete(state, request, context)),
        increment: (state, request, context) => recorded(leader.invoke.increment(state, request, context)),
      },
      receive: {
        changes: (state, batch, context) =>
          mapTransitions(leader.receive.changes(state, batch, context), (step) => {
            if (step.state.errors > state.errors) return step
            const buffer = state.buffer.mergeWith((old, added) => old.union(added), batch.rows)
            const stored = send(batch.from, { type: 'stored', upTo: batch.upTo })
            return next(state.set('buffer', buffer), stored, setTimer('apply'))
          }),
      },
      timeout: {
        apply(state, context) {
          const batch = { type: 'changes', from: context.self, rows: state.buffer, upTo: 0, isFullCopy: false } as const
          const withoutErrors = { ...context, config: { ...context.config, errors: 0 } }
          const applied = leader.receive.changes(state.delete('buffer'), batch, withoutErrors)
          return filterEffects(applied, (each) => !(each.effect === 'send' && each.message.type === 'stored'))
        },
      },
      recover: (state, context) =>
        mapTransitions(leader.recover(state.set('feed', state.bookkeeping), context), (step) =>
          state.buffer.isEmpty() ? step : next(step.state, ...step.effects, setTimer('apply')),
        ),
    },
  }
})

export const checks = suite(bufferedUnrecorded, propertiesOf(changeFeed), {
  waived: { 'a peer has every change up to its checkpoint': 'a change may still be in the buffer' },
})
