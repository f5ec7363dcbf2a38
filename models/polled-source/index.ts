/** An incremental load that polls a table with a cursor, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type PolledSource, polledSource } from './model.js'
export { cursorFromMaxId, waitsForGaps } from './variants.js'
