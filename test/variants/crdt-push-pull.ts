/** Push-pull anti-entropy (Demers et al., 1987): a replica that knows more than the sender answers with its state. */
import { suite, vocabularyOf } from 'faultline'
import { crdtState } from 'faultline/models/crdts'
import { propertiesOf } from 'faultline/properties'
import { is } from 'immutable'

const { variant, next, send } = vocabularyOf(crdtState)

const pushPull = variant(crdtState, 'push-pull', (original) => ({
  replica: {
    receive: {
      gossip(state, message, context) {
        const merged = original.replica.receive.gossip(state, message, context).state
        if (is(merged.content, message.content)) return next(merged)
        return next(merged, send(message.from, { type: 'gossip', content: merged.content }))
      },
    },
  },
}))

export const checks = suite(pushPull, propertiesOf(crdtState))
