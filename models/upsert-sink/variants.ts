/** The upsert sink with bugs planted, one rule replaced in each. */
import { vocabularyOf } from '../../kernel/index.js'
import { upsertSink } from './model.js'

const { variant } = vocabularyOf(upsertSink)

/** A delete wins whatever its version is, as in apache/hudi#4858. */
export const unversionedDeletes = variant(upsertSink, 'unversioned-deletes', ({ rules }) => ({
  rules: {
    supersedes: (change, earlier, config) => change.value === null || rules.supersedes(change, earlier, config),
  },
}))

/** A batch runs its upserts first and its deletes last, so a row that is deleted and created again is lost. */
export const deletesLast = variant(upsertSink, 'deletes-last', ({ rules }) => ({
  rules: {
    reduce: (changes, supersedes) =>
      rules.reduce(
        changes.sortBy(({ value }) => Number(value === null)),
        supersedes,
      ),
  },
}))

/** A failed batch is committed together with the next, without being reduced again, as in apache/iceberg#11008. */
export const joinsFailedBatch = variant(upsertSink, 'joins-failed-batch', {
  rules: {
    afterError(pending) {
      const [failed, later] = pending
      if (failed === undefined || later === undefined) return pending
      return pending.skip(2).unshift(failed.merge({ end: later.end, changes: failed.changes.concat(later.changes) }))
    },
  },
})

/** An error is only logged, and the writer goes on with the next batch. */
export const dropsFailedBatch = variant(upsertSink, 'drops-failed-batch', {
  rules: { afterError: (pending) => pending.shift() },
})

/** The writer commits how far it has read, although some of those changes are only in its memory. */
export const commitsReadPosition = variant(upsertSink, 'commits-read-position', {
  rules: { offsetToCommit: ({ position }) => position },
})

/** The table recognises a replayed batch by its first offset, although the replay may be longer than the original. */
export const skipsOverlap = variant(upsertSink, 'skips-overlap', {
  rules: { isApplied: ({ start }, storedOffset) => start < storedOffset },
})
