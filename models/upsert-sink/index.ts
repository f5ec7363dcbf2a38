/** A sink that merges change events into a table, and its variants with planted bugs. */
export { upsertSink } from './model.js'
export { Batch, Change, visibleRows } from './state.js'
export {
  commitsReadPosition,
  deletesLast,
  dropsFailedBatch,
  joinsFailedBatch,
  skipsOverlap,
  unversionedDeletes,
} from './variants.js'
