/** Bracha's reliable broadcast, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type ReliableBroadcast, reliableBroadcast } from './model.js'
export { deliversOnEchoes, trustsOneReady } from './variants.js'
