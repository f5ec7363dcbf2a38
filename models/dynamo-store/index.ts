/** Dynamo (sloppy quorums, hints, siblings, anti-entropy) and its variants with planted bugs. */
export { app } from './app.js'
export { type Config, configs, conflict, fields, type Item, type Request } from './configs.js'
export { dynamoStore } from './model.js'
export { node } from './node.js'
export { epochFromCopy, hintDeletedWhenSent, hintsInMemory, noContext, nodeCounters, noEpochs,
  oneSibling } from './variants.js'
export { accountsFor, type History, historyOf, includes, joined, merge, unionOf, Version,
  type Versions } from './versions.js'
export { App, type Context, complete, type DynamoStore, homes, type Message, Node, next, Put, protocol, role, send,
  setTimer, standIns, variant } from './vocabulary.js'
