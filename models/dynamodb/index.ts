/** DynamoDB's replication groups and global tables, and their planted bugs. */
export { type Config, configs, fields } from './configs.js'
export { dynamoDb } from './model.js'
export { lastArrivalWins, overlappingLeases } from './variants.js'
