/** Derives a server's timers from its state. A timer is set only while it has work, so that runs can end. */
import { mayCampaign } from './election.js'
import { type Context, cancelTimer, type Effect, lastIndexOf, type Peer, type RaftCombined, setTimer } from './state.js'

export type Timer = RaftCombined['timer']

export function timersOf(state: Peer, context: Context): Timer[] {
  const { heartbeats, checkQuorum, snapshotCount } = context.config
  const leads = state.role === 'leader'
  const hasNews =
    state.announcedCommit < state.commitIndex || state.matchIndex.some((index) => index < lastIndexOf(state))
  const conditions: [Timer, boolean][] = [
    ['election', !leads && (state.hearsLeader || mayCampaign(state, context))],
    ['heartbeat', leads && heartbeats && hasNews],
    ['checkQuorum', leads && checkQuorum],
    ['abortTransfer', state.transferee !== null],
    ['snapshot', snapshotCount > 0 && state.lastApplied - state.compacted.index >= snapshotCount],
    ['sync', state.isDirty],
  ]
  return conditions.flatMap(([timer, isSet]) => (isSet ? [timer] : []))
}

/** The effects that replace one set of timers with another. */
export const timerChanges = (current: readonly Timer[], wanted: readonly Timer[]): Effect[] => [
  ...current.filter((timer) => !wanted.includes(timer)).map(cancelTimer),
  ...wanted.filter((timer) => !current.includes(timer)).map(setTimer),
]
