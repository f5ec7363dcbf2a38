/** A wallet whose top-up writes the whole balance, and variants with planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { type WalletBalance, walletBalance } from './model.js'
export { conflictKeepsBalance, replicatesOutOfOrder } from './variants.js'
