/**
 * Correct. Replicas gossip a digest, and send their state only to one whose digest differs (Akka Distributed Data). The
 * state stands for its own digest, which therefore has no collisions.
 */
import { suite, vocabularyOf } from 'faultline'
import { crdtState } from 'faultline/models/crdts'
import { propertiesOf } from 'faultline/properties'
import { is } from 'immutable'

const { variant, next, send, setTimer } = vocabularyOf(crdtState, { messages: { status: { digest: null as unknown } } })

const digestFirst = variant(crdtState, 'digest-first', {
  replica: {
    timeout: {
      gossip: (state, { nodes, self }) =>
        next(
          state,
          ...nodes.replica.filter((id) => id !== self).map((to) => send(to, { type: 'status', digest: state.content })),
          setTimer('gossip'),
        ),
    },
    receive: {
      status: (state, { from, digest }) =>
        is(digest, state.content) ? next(state) : next(state, send(from, { type: 'gossip', content: state.content })),
    },
  },
})

export const checks = suite(digestFirst, propertiesOf(crdtState))
