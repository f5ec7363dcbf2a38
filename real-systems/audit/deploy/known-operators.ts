/** The Kubernetes operators whose rules are known. */

/** `sections` are the parts of `spec` with settings. `count` is the path of the number of servers. */
type Operator = readonly [name: string, kind: RegExp, sections: RegExp, count?: string, defaultCount?: number]

export const OPERATORS = [
  ['strimzi', /^(kafka\.strimzi\.io)?\/Kafka$/, /^kafka\.config\./, 'kafka.replicas'],
  ['cloudnative-pg', /^postgresql\.cnpg\.io\/Cluster$/, /^postgresql\./, 'instances', 1],
  ['zalando', /^acid\.zalan\.do\/postgresql$/, /^(patroni|postgresql)\./, 'numberOfInstances'],
  ['crunchy', /^postgres-operator\.crunchydata\.com\/PostgresCluster$/, /^(patroni|config)\./, 'instances'],
  ['mariadb-operator', /^k8s\.mariadb\.com\/MariaDB$/, /^$/, 'replicas', 1],
  ['redis-operator', /\/RedisFailover$/, /^$/, 'redis.replicas', 3],
  ['mongodb-operator', /\/MongoDBCommunity$/, /^additional/, 'members'],
  ['cass-operator', /\/CassandraDatacenter$/, /^config\.cassandra-yaml\./, 'size'],
  ['flink-operator', /\/FlinkDeployment$/, /^flinkConfiguration\./],
] as const satisfies readonly Operator[]
