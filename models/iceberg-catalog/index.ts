/** Iceberg's catalog commit, and its planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type IcebergCatalog, icebergCatalog } from './model.js'
export { cleansUpUnknownCommit, unconditionalSwap } from './variants.js'
