/** The work that follows every event: decisions by quorum, applying, waiting requests, the disk and the timers. */
import { sequence } from '../sequence.js'
import { withFields } from './adapters.js'
import { continueChange } from './changes.js'
import { tally } from './election.js'
import { advanceCommit, applyNext } from './replication.js'
import { startNext } from './requests.js'
import { type Context, type Effect, next, type Peer, type Step } from './state.js'
import { persist } from './storage.js'
import { type Timer, timerChanges, timersOf } from './timers.js'

const clearLeaderFields = (state: Peer): Step =>
  next(state.role === 'leader' ? state : state.delete('announcedCommit').delete('active').delete('transferee'))

/** In order of priority: a server applies what is committed before it acts on it. */
const STAGES = [tally, advanceCommit, applyNext, continueChange, startNext, clearLeaderFields]

/** Runs the stages until none changes the state. A stage with nothing to do returns the same record. */
function settle(state: Peer, context: Context): Step {
  for (const stage of STAGES) {
    const step = stage(state, context)
    if (step.state !== state) return sequence(step, (changed) => settle(changed, context))
  }
  return next(state)
}

/** A sync makes the leader's own entries count, which may commit them. */
function settleAndPersist(before: Peer, step: Step, context: Context): Step {
  const settled = sequence(step, (state) => settle(state, context))
  const stored = sequence(settled, (state) => persist(before, state, context))
  return stored.state.unsyncedEntries === settled.state.unsyncedEntries
    ? stored
    : settleAndPersist(stored.state, stored, context)
}

const signed = (effect: Effect, { incarnation }: Peer): Effect =>
  effect.effect === 'send' && incarnation > 0 ? withFields(effect.message.type, { incarnation })(effect) : effect

/** Completes the handling of an event. `timers` are those that are set at this point. */
export function afterEvent(before: Peer, timers: readonly Timer[], step: Step, context: Context): Step {
  const { state, effects } = settleAndPersist(before, step, context)
  return next(state, ...effects.map((each) => signed(each, state)), ...timerChanges(timers, timersOf(state, context)))
}
