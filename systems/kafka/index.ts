/** Apache Kafka: what its settings promise. */
import { system } from '../system.js'
import { kafkaIn } from './files.js'
import { producerConflict } from './producer.js'
import { reading } from './reading.js'
import { kafkaSettings } from './settings.js'
import { transactionPromises } from './transactions.js'
import { replicasConflict, writing } from './writing.js'

export const kafka = system({
  name: 'kafka',
  title: 'Apache Kafka',
  versions: { oldest: '0.11', newest: '4.2' },
  settings: kafkaSettings,
  files:
    'properties of brokers, one topic, producers and consumers, also as JSON, YAML or TOML; what kafka-topics, kafka-configs ' +
    'and kafka-features describe; KAFKA_* variables in compose files, Kubernetes manifests and .env; Strimzi resources',
  typical:
    /^(bootstrap\.servers|broker\.id|node\.id|process\.roles|(advertised\.)?listeners|log\.dirs|zookeeper\.connect|num\.partitions)$/,
  read: kafkaIn,
  example: { 'group.id': 'billing', 'transactional.id': 'billing-1' },
  conflict: (values, isSet, version) => producerConflict(values, isSet, version) ?? replicasConflict(values, version),
  assumes: [
    'the cluster was created with this version (an upgraded one keeps its features: add the output of kafka-features describe)',
    'clients have the defaults of the Java client of this version, which librdkafka and frameworks change, and all consumers have the same settings',
    'one broker may lose power, and with it what it had not flushed',
    'more than three replicas are judged as three, and __consumer_offsets as needing one in sync',
    'processing a record twice has its effect twice',
  ],
  promises: [...writing, ...reading, ...transactionPromises],
})
