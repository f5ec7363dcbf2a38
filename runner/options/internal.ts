/** Lower-level names, for the leaves that repeat or divide the work of a command. */

export type { GivenOf } from './declare.js'
export { filterOptions, pickOptions } from './declare.js'
export { appliesInMode } from './modes.js'
export { parseShard, SHARDS_MAX, shardName } from './shard.js'
