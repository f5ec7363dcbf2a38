/** Buggy variants of two-phase commit, and correct ones that differ from them in one detail. Their suites have no lemmas. */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next, send, fail, complete } = vocabularyOf(twoPhaseCommit)
const contract = propertiesOf(
  twoPhaseCommit,
  'the client is told what the participants do',
  'no participant reverses its decision',
)

/** It refuses a request while another is being decided. With `failsFirst`, it also fails the first one, and commits all the same. */
const refusing = (name: string, failsFirst: boolean) =>
  variant(twoPhaseCommit, name, ({ coordinator }) => ({
    coordinator: {
      invoke: {
        commit(state, request, context) {
          if (state.op !== null && state.decision === null) return next(state, fail(request.id))
          if (!failsFirst) return coordinator.invoke.commit(state, request, context)
          return next(state, fail(request.id), ...context.nodes.participant.map((to) => send(to, { type: 'prepare' })))
        },
      },
    },
  }))
export const refusesSecond = suite(refusing('refuses-second', false), contract)
export const failsAll = suite(refusing('fails-all', true), contract)

/** Participants keep no decision, so only the responses show that a retry is answered with the presumption. */
const presuming = (name: string, presumption: 'abort' | 'logged') =>
  variant(twoPhaseCommit, name, ({ coordinator }) => ({
    participant: { receive: { decide: (state) => next(state) } },
    coordinator: {
      invoke: {
        commit: (state, request, context) =>
          state.decision !== null && presumption === 'abort'
            ? next(state, complete(request.id, 'abort'))
            : coordinator.invoke.commit(state, request, context),
      },
    },
  }))
const responses = propertiesOf(twoPhaseCommit, 'the client is told what the participants do')
export const repeatsDecision = suite(presuming('repeats-decision', 'logged'), responses)
export const presumesAbort = suite(presuming('presumes-abort', 'abort'), responses)

/**
 * A participant does not log its decision. That is safe if its vote stays on disk, because it then asks again after a crash.
 * If the vote is erased, the crash loses the commit.
 */
const unlogged = (name: string, erasesVote: boolean) =>
  variant(twoPhaseCommit, name, {
    participant: {
      durable: ['vote'],
      obsolete: () => false,
      receive: {
        decide: (state, { decision }) =>
          next(state.decision ? state : state.merge({ decision, vote: erasesVote ? null : state.vote })),
      },
    },
  })
export const keepsVote = suite(unlogged('keeps-vote', false), contract)
export const erasesVote = suite(unlogged('erases-vote', true), contract)

/** The coordinator never aborts for a missing vote. That 'every participant aborts' is only a lemma must not let it pass. */
export const neverTimesOut = suite(
  variant(twoPhaseCommit, 'never-times-out', { coordinator: { timeout: { votes: (state) => next(state) } } }),
  propertiesOf(twoPhaseCommit).filter(({ lemma }) => !lemma),
)
