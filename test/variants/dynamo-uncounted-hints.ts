/** Correct. Hints are kept in memory only, and so do not count towards W. A hint is handed off, or lost without harm. */
import { suite, vocabularyOf } from 'faultline'
import { dynamoStore } from 'faultline/models/dynamo-store'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(dynamoStore)

const uncountedHints = variant(dynamoStore, 'uncounted-hints', ({ node }) => ({
  node: {
    durable: ['versions', 'epoch'],
    receive: {
      stored: (state, message, context) =>
        message.instead === null ? node.receive.stored(state, message, context) : next(state),
    },
  },
}))

export const checks = suite(uncountedHints, propertiesOf(dynamoStore))
