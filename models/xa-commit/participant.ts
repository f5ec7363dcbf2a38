/** A resource manager with its driver. It holds one branch of the transaction, and never asks for the decision. */
import { List, Record } from 'immutable'
import type { NodeId, Transition } from '../../kernel/index.js'
import { type Call, type Code, mayFail, next, role, send, setTimer, type Vote } from './vocabulary.js'

const Participant = Record({
  /** The last three say what became of the data. A caller cannot tell them apart, since the branch is forgotten. */
  status: 'active' as 'active' | 'prepared' | 'committed' | 'aborted' | 'released',
  /** The coordinator that the id of a prepared branch names. */
  owner: null as NodeId | null,
  failedCalls: List<Call>(),
})
export type ParticipantState = ReturnType<typeof Participant>

export const participant = role({
  init: () => Participant(),
  symmetric: true,
  durable: ['status', 'owner', 'failedCalls'],
  receive: {
    prepare(state, { from }, { self, config }) {
      const reply = (after: ParticipantState, vote: Vote): Transition<ParticipantState> => {
        const isScanned = config.recovery === 'scan' && after.status === 'prepared'
        return next(after, send(from, { type: 'vote', vote }), ...(isScanned ? [setTimer('scan')] : []))
      }
      if (state.status !== 'active') return reply(state, state.status === 'prepared' ? 'yes' : 'no')
      if (config.unwilling.includes(self)) return reply(state.set('status', 'aborted'), 'no')
      if (config.readOnly.includes(self)) return reply(state.set('status', 'released'), 'read-only')
      return mayFail(
        'prepare',
        config,
        { before: state, after: state.merge({ status: 'prepared', owner: from }) },
        { onSuccess: (prepared) => reply(prepared, 'yes'), onError: (failed) => reply(failed, 'error') },
      )
    },
    decide(state, { from, decision }, { config, rules }) {
      const reply = (after: ParticipantState, code: Code): Transition<ParticipantState> =>
        next(after, send(from, { type: 'finished', code }))
      const isEarlyRollback = state.status === 'active' && decision === 'abort' && rules.rollsBackUnprepared
      if (state.status !== 'prepared' && !isEarlyRollback)
        return reply(state, rules.codeFor('no such branch', decision))
      return mayFail(
        decision === 'commit' ? 'commit' : 'rollback',
        config,
        { before: state, after: state.merge({ status: decision === 'commit' ? 'committed' : 'aborted', owner: null }) },
        {
          onSuccess: (finished) => reply(finished, 'ok'),
          onError: (failed) => reply(failed, rules.codeFor('transient error', decision)),
        },
      )
    },
  },
  timeout: {
    // The coordinators poll forever, but only a scan that finds a branch has an effect. This timer stands for those scans.
    scan: (state, { nodes }) =>
      state.status === 'prepared'
        ? next(
            state,
            ...nodes.coordinator.map((to) => send(to, { type: 'in-doubt', owner: state.owner! })),
            setTimer('scan'),
          )
        : next(state),
  },
  recover(state, { config }) {
    // Work that was not prepared does not survive a crash.
    if (state.status === 'active') return next(state.set('status', 'aborted'))
    return state.status === 'prepared' && config.recovery === 'scan' ? next(state, setTimer('scan')) : next(state)
  },
})
