import { expect, it } from 'vitest'
import { setupOf } from '../index.js'
import { kafka } from '../registry.js'

const read = (files: Record<string, string>, version = '4.1') =>
  setupOf(
    kafka,
    version,
    Object.entries(files).map(([file, text]) => ({ file, text })),
  )

const described = (topic: string, factor: number, configs: string) =>
  `Topic: ${topic}\tTopicId: Dz\tPartitionCount: 1\tReplicationFactor: ${factor}\tConfigs: ${configs}\n` +
  `\tTopic: ${topic}\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\tElr: \tLastKnownElr: \n`

const TOPICS = {
  'orders.properties': 'min.insync.replicas=2\nretention.ms=3600000',
  'topic.properties': 'min.insync.replicas=2\nlog.retention.hours=1',
  'a.txt':
    described('orders', 3, 'min.insync.replicas=2,cleanup.policy=compact,delete,retention.ms=3600000') +
    described('__consumer_offsets', 1, ''),
  'b.txt': `Dynamic configs for topic orders are:
  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}
  retention.ms=3600000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=3600000}`,
  'c.txt': "Configs for topic 'orders' are retention.ms=3600000,min.insync.replicas=2",
  'strimzi.yaml':
    'kind: KafkaTopic\nspec:\n  replicas: 3\n  config:\n    min.insync.replicas: 2\n    retention.ms: 3600000',
  'rest.json': '{"data":[{"name":"min.insync.replicas","value":"2"},{"name":"retention.ms","value":"3600000"}]}',
}
const BROKERS = {
  'windows.properties':
    '! comment\r\nmin.insync.replicas : "2"  # two\r\nlog.retention.minutes=60\r\nlog.retention.hours=9',
  'all.txt': `All configs for broker 1 are:
  log.retention.hours=1 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.hours=1}
  log.retention.ms=null sensitive=false synonyms={}
  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:min.insync.replicas=2}`,
  '.env': "export KAFKA_MIN_INSYNC_REPLICAS='2'\nKAFKA_CFG_LOG_RETENTION_HOURS=1 # short",
  'compose.yaml': `x-common: &common
  KAFKA_MIN_INSYNC_REPLICAS: 3
  KAFKA_LOG_RETENTION_HOURS: \${HOURS:-1}
services:
  kafka:
    healthcheck: { retries: 0 }
    environment:
      KAFKA_MIN_INSYNC_REPLICAS: 2
      <<: *common`,
  'list.yml':
    'services:\n  k:\n    environment:\n      - KAFKA_MIN_INSYNC_REPLICAS=2\n      - KAFKA_LOG_RETENTION_MS=3600000',
  'pod.yaml': `spec:
  containers:
    - name: kafka
      env: [{ name: KAFKA_MIN_INSYNC_REPLICAS, value: "2" }]
      volumeMounts: [{ name: files, mountPath: /mnt/config }]
  volumes: [{ name: files, configMap: { name: broker } }]
---
kind: ConfigMap
metadata: { name: broker }
data:
  server.properties: |
    log.retention.hours=1`,
  'flat.json': '// orders\n{\n\t"min.insync.replicas": 2,\n\t"log.retention.hours": "1"\n}',
  'app.toml': '[kafka]\n"min.insync.replicas" = 2 # two\n"log.retention.hours" = "1"',
}
const EXPECTED = { 'min.insync.replicas': 2, 'retention.ms': 3_600_000, retries: 2_147_483_647 }

it.each(Object.entries(BROKERS))('reads %s', (file, text) => {
  expect(read({ [file]: text }).values).toMatchObject(EXPECTED)
})

it.each(Object.entries(TOPICS))("the topic in %s overrides the broker's values in either order", (file, text) => {
  const broker = { 'server.properties': 'node.id=1\nmin.insync.replicas=1\nlog.retention.ms=5' }
  expect(read({ [file]: text, ...broker }).values).toMatchObject(EXPECTED)
  expect(read({ ...broker, [file]: text }).values).toMatchObject(EXPECTED)
})

it('reads features, and the settings of clients behind the prefixes of frameworks', () => {
  const { values } = read({
    features:
      'Feature: transaction.version\tSupportedMinVersion: 0\tSupportedMaxVersion: 2\tFinalizedVersionLevel: 0\tEpoch: 5',
    'streams.properties': 'consumer.auto.offset.reset=none\nproducer.retries=7\nprocessing.guarantee=exactly_once_v2',
  })
  expect(values).toMatchObject({
    'transaction.version': '0',
    'auto.offset.reset': 'none',
    retries: 7,
    'isolation.level': 'read_committed',
  })
})

it.each([
  ['node.id=1\nreplication.factor=3', /replication.factor is a setting of topics/],
  ['node.id=1\ntransaction.version=2', /set it with kafka-features/],
  ['acks="all"', /Kafka takes quotes and trailing comments for part of the value/],
  ['KAFKA_NODE_ID=1\nKAFKA_MIN_INSYNC_REPLICA=2', /did you mean min.insync.replicas/],
  ['node.id=1\nlog.retention.hour=2', /did you mean log.retention.hours/],
])('remarks on %j', (text, remark) => {
  expect(read({ 'a.properties': text }).remarks).toEqual([expect.stringMatching(remark)])
})

it.each([
  ['a', 'retention.ms=7d', /without a unit.*got '7d' \(a:1\)/],
  ['a', '\nlog.retention.hours=1h', /retention.ms to be a whole number.*\(a:2\)/],
  ['a', 'transactional.id=t\nenable.idempotence=false', /transactional.id needs idempotence/],
  ['a', 'enable.idempotence=true\nretries=0', /needs retries above 0/],
  ['a', 'max.in.flight.requests.per.connection=6', /at most 5/],
  ['a.toml', 'kafka = { acks = "1" }', /got none that can be read in a.toml/],
  ['a.yaml', 'a: &a\n  b: *a', /levels of nesting, got more or a cycle/],
  ['a.yaml', 'acks: *none', /expected an anchor for the alias/],
])('refuses %s with %j', (file, text, message) => {
  expect(() => read({ [file]: text })).toThrow(message)
})

it('requiring more replicas than there are is a contradiction before 3.7 only', () => {
  expect(() => read({ a: 'min.insync.replicas=2' }, '3.6')).toThrow(/needs as many replicas, got 1/)
  expect(read({ a: 'min.insync.replicas=2' }, '3.7').values['min.insync.replicas']).toBe(2)
})
