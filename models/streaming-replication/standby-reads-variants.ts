/** Variants of standby reads, each with one planted bug. */
import { vocabularyOf } from '../../kernel/index.js'
import { standbyReads } from './standby-reads.js'

const { variant } = vocabularyOf(standbyReads)

/** A standby serves a session without waiting for its token. */
export const answersAtOnce = variant(standbyReads, 'answers-at-once', { rules: { hasReached: () => true } })

/** A session's token covers its writes but not its reads. */
export const forgetsReads = variant(standbyReads, 'forgets-reads', {
  rules: { remembered: (newest, place, f) => (f === 'write' ? place : newest) },
})
