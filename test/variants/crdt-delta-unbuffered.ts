/**
 * Correct. A replica buffers only the deltas of its own updates. A neighbour that also lacks a received one gets the
 * whole state, as it does after a crash.
 */
import { suite, vocabularyOf } from 'faultline'
import { crdtDelta } from 'faultline/models/crdts'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(crdtDelta)

const unbuffered = variant(crdtDelta, 'buffers-own-deltas', ({ replica }) => ({
  replica: {
    receive: {
      delta(before, message, context) {
        const { state, effects } = replica.receive.delta(before, message, context)
        // The basic algorithm never falls back to the whole state.
        return next(context.config.antiEntropy === 'causal' ? state.set('deltas', before.deltas) : state, ...effects)
      },
    },
  },
}))

export const checks = suite(unbuffered, propertiesOf(crdtDelta))
