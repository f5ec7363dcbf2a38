/** Maps late requests to the Kafka transaction guarantees that they violate, with sources. */

import { bumpsEpoch, mayBeLate } from '../../../models/kafka-transactions/configs.js'
import type { Config, Outcome, Plan } from '../../../models/kafka-transactions/index.js'

type Reason = string | null | undefined

const lateEndTxn = (config: Config): boolean => !bumpsEpoch(config) && mayBeLate(config, 'endTxn')
const lateRecord = (config: Config): boolean => !bumpsEpoch(config) && mayBeLate(config, 'produce')
const lateMarker = (config: Config): boolean =>
  !(bumpsEpoch(config) && config.strictMarkers) && mayBeLate(config, 'marker')

/** Whether any two consecutive transactions satisfy `related`. */
const hasPair = ({ transactions }: Config, related: (first: Plan, second: Plan) => boolean): boolean =>
  transactions.slice(1).some((second, i) => related(transactions[i]!, second))
const overlap = (first: Plan, second: Plan): boolean => first.writes.some((each) => second.writes.includes(each))

/**
 * Explains why one transaction's outcome may be applied to the next, which has the opposite outcome and at least
 * `records` records.
 */
function misappliedBecause(config: Config, outcome: Outcome, records: number): Reason {
  const differ = (first: Plan, second: Plan) =>
    first.end === outcome && second.end !== outcome && second.writes.length >= records
  if (lateMarker(config) && hasPair(config, (first, second) => differ(first, second) && overlap(first, second)))
    return `a late ${outcome} marker ends the next transaction in one partition (KIP-1228); Kafka 4.2 with transaction.version=2 prevents it`
  if (lateEndTxn(config) && hasPair(config, (first, second) => differ(first, second) && second.writes.length > 1))
    return `a late ${outcome} request ends the next transaction halfway (Jepsen, Bufstream 0.1.0; KIP-890); transaction.version=2 prevents it`
  // A write that fails turns any transaction into an abort.
  const mayOccur = config.late === 'any' || config.timeouts > 1 || hasPair(config, ({ end }) => end === outcome)
  return (lateEndTxn(config) || lateMarker(config)) && mayOccur ? null : undefined
}

/** Returns the first definite reason, or else `null` (unknown) if any is unknown. */
const anyOf = (...reasons: Reason[]): Reason => reasons.find(Boolean) ?? (reasons.includes(null) ? null : undefined)

function recordMovesBecause(config: Config): Reason {
  if (!lateRecord(config) || config.transactions.length === 1) return undefined
  return hasPair(config, (first, second) => second.end === 'commit' && overlap(first, second))
    ? 'a late record of an aborted transaction is committed with the next one (KIP-890); transaction.version=2 prevents it'
    : null
}

export const aborts = (config: Config): boolean =>
  config.transactions.some(({ end }) => end === 'abort') || mayBeLate(config, 'produce')

export const commitUndoneBecause = (config: Config): Reason => misappliedBecause(config, 'abort', 1)

export const abortedReadBecause = (config: Config): Reason =>
  config.isolationLevel === 'read_uncommitted' && aborts(config)
    ? "consumers get the records of aborted transactions too (Kafka's documentation of isolation.level)"
    : anyOf(misappliedBecause(config, 'commit', 1), recordMovesBecause(config))

export const notAtomicBecause = (config: Config): Reason =>
  config.transactions.some(({ writes }) => writes.length > 1)
    ? anyOf(
        misappliedBecause(config, 'abort', 2),
        misappliedBecause(config, 'commit', 2),
        lateRecord(config) ? null : undefined,
      )
    : undefined

export function hangsBecause(config: Config): Reason {
  if (config.verification) return undefined
  if (lateRecord(config))
    return 'a record arrives after its abort marker, and opens a transaction that is unknown to the coordinator (KIP-890)'
  return lateEndTxn(config) ? null : undefined
}
