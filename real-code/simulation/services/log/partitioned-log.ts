/**
 * A partitioned log with consumer groups, which stands for a Kafka cluster and its client library.
 *
 * Source: the behaviour of Kafka 4.2, with which `real-systems/test/servers/kafka-log.integration.test.ts` compares it.
 * Left out: see `docs/real-code/pipelines.md`, and the guarantees below.
 */
import { List, type RecordOf } from 'immutable'
import { describeArgument, isRecord } from '../../../../kernel/base/index.js'
import { ModelError } from '../../../../kernel/index.js'
import { EncodingError, encodeValue } from '../../guest/environment/codec.js'
import { expectKnownOptions } from '../../http/options.js'
import type { ServiceRole } from '../../types.js'
import { serviceGuarantees } from '../service.js'
import { declaredLogs, logRoleOf } from './role.js'
import { appendEntry, LogState, partitionNameOf } from './state.js'
import type { LogFields, LogMethods } from './types.js'

/** `Topics` maps each topic to the type of its values: `PartitionedLog<{ orders: Order }>`. */
export type PartitionedLog<Topics = Record<string, unknown>> = ServiceRole<
  LogMethods<Topics>,
  RecordOf<LogFields<Topics>>
>

interface PartitionedLogOptions {
  /** Groups start without committed offsets, so that `reset` decides. By default they have committed offset 0. */
  readonly newGroups?: boolean
}

const NAME = 'partitionedLog'

function withTopic(start: LogState, [topic, partitions]: [string, unknown]): LogState {
  if (!Array.isArray(partitions) || partitions.length === 0 || !partitions.every(Array.isArray))
    throw new ModelError(NAME, `expected ${topic} to have an array for each partition, as in [['a', 'b']] or [[]]`)
  let log = start.setIn(['disk', topic], List(partitions.map(() => List())))
  for (const [partition, values] of partitions.entries()) {
    const name = partitionNameOf({ topic, partition })
    log = log.setIn(['contents', name], List())
    for (const [offset, value] of values.entries())
      log = appendEntry(
        log,
        name,
        value === undefined ? value : encodeValue(value, `${topic}[${partition}][${offset}]`),
      )
  }
  return log
}

function initialLogOf(topics: unknown): LogState {
  if (!isRecord(topics) || Object.keys(topics).length === 0)
    throw new ModelError(NAME, `expected topics, as in { orders: [['a', 'b']] }, got ${describeArgument(topics)}`)
  try {
    return Object.entries(topics).reduce(withTopic, LogState())
  } catch (error) {
    throw error instanceof EncodingError ? new ModelError(NAME, error.message, { cause: error }) : error
  }
}

function guaranteesOf({ contents }: LogState, newGroups: boolean) {
  const hasGaps = contents.some((partition) => partition.includes(null))
  return [
    { text: 'keeps every record', methods: ['poll', 'produce'] },
    { text: 'hides aborted ones (read_committed)', methods: ['poll'] },
    ...(hasGaps ? [] : [{ text: 'has no offset gaps in its input', methods: ['poll'] }]),
    { text: newGroups ? 'applies reset at the assignment' : 'starts groups at offset 0', methods: ['poll'] },
    ...(contents.size > 1 ? [{ text: 'sorts each batch by partition', methods: ['poll'] }] : []),
    { text: 'times out only polls with wait: false', methods: ['poll'] },
    { text: 'has no revocation callbacks or commits on close', methods: ['poll'] },
    { text: 'commits a transaction in one step', methods: ['commit'] },
    { text: 'refuses every commit or transaction of an evicted consumer', methods: ['commit'] },
    {
      text: 'ends an eviction or a rebalance by the second poll that follows a refused commit or a seek back',
      methods: ['commit', 'seek'],
    },
  ]
}

/**
 * Creates the role of a log with consumer groups, in the manner of Kafka. Each topic lists the initial values of its
 * partitions, where `undefined` is an offset without a record. The simulation gets `faults: { eviction: 1 }` by default.
 *
 *     roles: { kafka: partitionedLog({ orders: [['a', 'b'], ['c']] }) }
 */
export function partitionedLog<Topics = Record<string, unknown>>(
  topics: { readonly [Topic in keyof Topics]: readonly (readonly (Topics[Topic] | undefined)[])[] },
  options: PartitionedLogOptions = {},
): PartitionedLog<Topics> {
  expectKnownOptions(NAME, options, ['newGroups'])
  const { newGroups = false } = options
  if (typeof newGroups !== 'boolean')
    throw new ModelError(NAME, `expected newGroups to be true or false, got ${describeArgument(newGroups)}`)
  const initial = initialLogOf(topics)
  const declared = { initial, newGroups, partitionCounts: new Map(initial.disk.map(({ size }) => size)) }
  const definition = logRoleOf(declared, [])
  declaredLogs.set(definition, declared)
  serviceGuarantees.set(definition, guaranteesOf(initial, newGroups))
  return { definition } as never
}
