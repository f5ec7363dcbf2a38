/** Region reassignment in HBase, and its planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type HBase, hbase } from './model.js'
export { rollsAfterSplit } from './variants.js'
