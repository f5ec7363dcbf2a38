/** Operations, fields and helpers that the models of database products share. */
export { deliverLocally } from './local.js'
export { type RegisterClients, type RegisterRequest, readAt, Write, writeAt } from './registers.js'
export { Append, appendTo, type PinnedTransactions, readList, Step, stepsOf, type TransactionRequest, transactionAt, withResults } from './transactions.js'
export { type Warehouse, warehouseRoles } from './warehouse.js'
