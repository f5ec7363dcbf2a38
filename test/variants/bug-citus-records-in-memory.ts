/**
 * A bug. The commit record is not durable, so after a crash of the coordinator, recovery rolls back on one worker what
 * another has committed. No client was told of success.
 */
import { suite, vocabularyOf } from 'faultline'
import { citus } from 'faultline/models/citus'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(citus)

const recordsInMemory = variant(citus, 'records-in-memory', { coordinator: { durable: [] } })

export const checks = suite(recordsInMemory, propertiesOf(citus))
