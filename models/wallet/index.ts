/** A wallet whose user retries a top-up after seeing a stale balance, and its variants with planted bugs. */
export { type Config, configs, fields, type Request } from './configs.js'
export { type Replica, type Wallet, wallet } from './model.js'
export { keyIgnored, keyPerTry } from './variants.js'
