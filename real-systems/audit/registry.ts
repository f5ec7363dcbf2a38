/** The audited systems, each with its reader and its adviser. */

import type { Adviser } from './advice/steps.js'
import { deltaAdviser, icebergAdviser } from './advice/table-formats.js'
import { cassandraAdviser } from './cassandra/advice.js'
import { cassandraPromises } from './cassandra/promises.js'
import { cassandraReader } from './cassandra/reader.js'
import { cassandraSettings } from './cassandra/settings.js'
import { deltaPromises } from './delta/promises.js'
import { deltaReader } from './delta/reader.js'
import { deltaSettings } from './delta/settings.js'
import { flinkAdviser } from './flink/advice.js'
import { flinkConflict } from './flink/job.js'
import { flinkPromises } from './flink/promises.js'
import { flinkReader } from './flink/reader.js'
import { flinkSettings } from './flink/settings.js'
import { icebergPromises } from './iceberg/promises.js'
import { icebergReader } from './iceberg/reader.js'
import { icebergSettings } from './iceberg/settings.js'
import { kafkaAdviser } from './kafka/advice.js'
import { producerConflict } from './kafka/producer.js'
import { kafkaReader } from './kafka/reader.js'
import { readPromises } from './kafka/reading.js'
import { kafkaSettings } from './kafka/settings.js'
import { transactionPromises } from './kafka/transactions.js'
import { kafkaDiskLoss, replicasConflict, writePromises } from './kafka/writing.js'
import { mongodbAdviser } from './mongodb/advice.js'
import { mongodbPromises } from './mongodb/promises.js'
import { mongodbReader } from './mongodb/reader.js'
import { mongodbSettings } from './mongodb/settings.js'
import { mysqlAdviser } from './mysql/advice.js'
import { mysqlPromises } from './mysql/promises.js'
import { mysqlReader } from './mysql/reader.js'
import { mysqlSettings } from './mysql/settings.js'
import { postgresqlAdviser } from './postgresql/advice.js'
import { postgresqlPromises } from './postgresql/promises.js'
import { postgresqlReader } from './postgresql/reader.js'
import { postgresqlConflict, postgresqlSettings } from './postgresql/settings.js'
import type { SystemReader } from './reading/reader.js'
import { redisAdviser } from './redis/advice.js'
import { redisPromises } from './redis/promises.js'
import { redisReader } from './redis/reader.js'
import { redisSettings } from './redis/settings.js'
import { type AnySystem, system } from './system.js'

export const kafka = system({
  name: 'kafka',
  title: 'Apache Kafka',
  versions: { oldest: '0.11', newest: '4.2', changes: ['3.7', '4.2'] },
  settings: kafkaSettings,
  files:
    'properties of brokers, one topic, producers and consumers, also as JSON, YAML or TOML; what kafka-topics, kafka-configs ' +
    'and kafka-features describe; KAFKA_* variables in compose files, Kubernetes manifests and .env; Strimzi resources',
  example: { 'group.id': 'billing', 'transactional.id': 'billing-1' },
  conflict: (values, isSet, version) => producerConflict(values, isSet, version) ?? replicasConflict(values, version),
  promises: [...writePromises, ...readPromises, ...transactionPromises, kafkaDiskLoss],
})

export const flink = system({
  name: 'flink',
  title: 'Apache Flink',
  versions: { oldest: '1.14', newest: '2.3', changes: ['1.17', '1.20', '2.0'] },
  settings: flinkSettings,
  files:
    'config.yaml or flink-conf.yaml, also inside a compose file, ConfigMap or FlinkDeployment; ' +
    "the job's SQL script, or its sink's options as properties",
  example: {
    'execution.checkpointing.interval': '1min',
    'sink.delivery-guarantee': 'exactly-once',
    'properties.transaction.timeout.ms': '900000',
  },
  conflict: flinkConflict,
  promises: flinkPromises,
})

export const postgresql = system({
  name: 'postgresql',
  title: 'PostgreSQL',
  versions: { oldest: '9.6', newest: '18', changes: ['18'] },
  settings: postgresqlSettings,
  files:
    'postgresql.conf and postgresql.auto.conf of primary and standby, what SHOW ALL prints, a file of connection URIs',
  conflict: postgresqlConflict,
  promises: postgresqlPromises,
})

export const cassandra = system({
  name: 'cassandra',
  title: 'Apache Cassandra',
  versions: { oldest: '3.11', newest: '5.0' },
  settings: cassandraSettings,
  files: "cassandra.yaml, the output of DESCRIBE KEYSPACE or nodetool describecluster, a driver's application.conf",
  example: { replication: '3' },
  promises: cassandraPromises,
})

export const mysql = system({
  name: 'mysql',
  title: 'MySQL',
  versions: { oldest: '5.7', newest: '9.5', changes: ['8.0.26'] },
  settings: mysqlSettings,
  files: 'my.cnf or my.ini of the source, or what SHOW VARIABLES prints',
  promises: mysqlPromises,
})

export const mongodb = system({
  name: 'mongodb',
  title: 'MongoDB',
  versions: { oldest: '4.4', newest: '8.0' },
  settings: mongodbSettings,
  files: 'mongod.conf, and files with the connection string of a client',
  promises: mongodbPromises,
})

export const redisSystem = system({
  name: 'redis',
  title: 'Redis',
  versions: { oldest: '3.0', newest: '8.4' },
  settings: redisSettings,
  files: 'redis.conf of master and replicas, sentinel.conf, or what CONFIG GET * prints',
  conflict: ({ quorum, sentinels }, isSet) =>
    quorum > sentinels
      ? `expected a quorum of at most ${sentinels}, the number of sentinels, got ${quorum}: ${isSet('sentinels') ? 'no failover could ever start' : 'say how many there are with --assume sentinels=<number>'}`
      : undefined,
  promises: redisPromises,
})

export const delta = system({
  name: 'delta',
  title: 'Delta Lake',
  versions: { oldest: '1.2', newest: '4.4' },
  settings: deltaSettings,
  files: 'spark-defaults.conf or other Spark properties, and the properties of tables',
  promises: deltaPromises,
})

export const iceberg = system({
  name: 'iceberg',
  title: 'Apache Iceberg',
  versions: { oldest: '1.0', newest: '1.11' },
  settings: icebergSettings,
  files: 'the properties of a catalog, also as spark-defaults.conf has them, and those of tables',
  promises: icebergPromises,
})

const REGISTRY: readonly (readonly [AnySystem, SystemReader, Adviser])[] = [
  [kafka, kafkaReader, kafkaAdviser],
  [flink, flinkReader, flinkAdviser],
  [postgresql, postgresqlReader, postgresqlAdviser],
  [cassandra, cassandraReader, cassandraAdviser],
  [mysql, mysqlReader, mysqlAdviser],
  [mongodb, mongodbReader, mongodbAdviser],
  [redisSystem, redisReader, redisAdviser],
  [delta, deltaReader, deltaAdviser],
  [iceberg, icebergReader, icebergAdviser],
]

export const systems: readonly AnySystem[] = REGISTRY.map(([each]) => each)
export const readerOf = ({ name }: AnySystem): SystemReader => REGISTRY.find(([each]) => each.name === name)![1]
export const adviserOf = ({ name }: AnySystem): Adviser => REGISTRY.find(([each]) => each.name === name)![2]
