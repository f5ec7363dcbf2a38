/** A key range that moves between servers while it is in use, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type Resharding, resharding } from './model.js'
export { noCatchUp, servesDuringImport } from './variants.js'
