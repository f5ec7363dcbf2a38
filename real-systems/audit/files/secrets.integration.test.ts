import { expect, it } from 'vitest'
import { composeService, readTestSubjects, type TestFiles } from '../../test/audit/inputs.js'
import { catchSettingsError, SettingsError } from './limits.js'

/** `§` marks the secret. */
const FORMS: TestFiles[] = [
  { 'a.properties': 'node.id=1\nssl.key.password=§\nsasl.jaas.config=Module \\\n password="§";' },
  { 'a.properties': 'node.id=1\nssl.keystore.key=-----BEGIN KEY-----\n§\n§==\n-----END KEY-----' },
  { 'a.properties': 'node.id=1\nssl.keystore.key=\n§\n§==' },
  { '.env': 'KAFKA_NODE_ID=1\nKAFKA_SSL_KEY="first\n§\n§=x\nlast"' },
  { 'a.toml': '[kafka]\nacks = "1"\nkey = """\n§=x\n"""' },
  { 'a.txt': 'All configs for broker 1 are:\n  ssl.key.password=§ sensitive=true synonyms={}' },
  { 'application.yml': 'spring.kafka:\n  producer.acks: 1\n  ssl.key-password: §' },
  { 'my.cnf': '[client]\npassword=§\n[mysqld]\nwsrep_sst_auth=a:§' },
  { 'mysqld-auto.cnf': '{"Version":2,"mysql_server":{"report_password":{"Value":"§"}}}' },
  { 'postgresql.conf': "primary_conninfo = 'password=§'" },
  { 'a.txt': 'fsync | on | A.\nprimary_conninfo | password=§ | B.' },
  { 'a.sql': "ALTER SYSTEM SET primary_conninfo = 'password=§';\nALTER ROLE a PASSWORD '§';" },
  { '.env': 'URL=postgres://a:x?§=1@h/db?password=§&target_session_attrs=any' },
  { '.env': 'URL=mongodb://a:x?w=§@h/db?w=1&tlsCertificateKeyFilePassword=§' },
  { 'mongod.conf': 'net:\n  port: 1\n  tls: { certificateKeyFilePassword: § }' },
  { 'redis.conf': 'requirepass §\nuser a on >§' },
  { 'sentinel.conf': 'sentinel monitor a h 1 2\nsentinel auth-pass a §' },
  { 'a.conf': 'datastax-java-driver.advanced.auth-provider { password = "§" }' },
  { 'a.cql': "CREATE ROLE a WITH PASSWORD = '§';\nCREATE TABLE k.a (b int);" },
  {
    'a.conf':
      'spark.delta.a 1\nspark.sql.warehouse.dir s3a://§:x/§@lake/a\nspark.sql.warehouse.dir wasbs://lake/a?sig=§@§',
  },
  { 'a.sql': 'CREATE TABLE delta.`s3a://a:§@lake/a` (b int) USING delta;' },
  { 'a.sh': 'spark-sql --conf spark.sql.catalog.a.type=hadoop --conf spark.sql.catalog.a.warehouse=s3://a:§@lake' },
  { 'flink-conf.yaml': 'state.checkpoints.dir: s3://a:§@lake\n§\ns3.secret-key: §' },
  { 'a.sql': "CREATE TABLE a (b INT) WITH ('connector'='jdbc', 'url'='jdbc:x://h?password=§');" },
  composeService('redis', 'command: redis-server --requirepass § --appendonly yes', 'environment: [KEY=§]'),
  { Dockerfile: 'FROM mysql\nENV MYSQL_ROOT_PASSWORD=§\nCMD mysqld --report-password §' },
  { 'a.yaml': 'kind: Secret\nmetadata: { name: a }\nstringData:\n  redis.conf: requirepass §' },
  { 'values.yaml': 'auth: { postgresPassword: § }' },
  { 'a.yaml': 'kind: Kafka\nspec:\n  kafka:\n    config: { ssl.key.password: § }' },
  { 'a.yaml': 'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nspec:\n  env: [{ name: KEY, value: § }]' },
  { 'patroni.yml': 'restapi: { listen: a, authentication: { password: § } }' },
  { 'a.tf': 'resource "aws_db_instance" "a" {\n engine = "mysql"\n password = "§"\n}' },
]
const INVALID: TestFiles[] = [
  { 'a.yaml': 'password: *§' },
  { 'a.yaml': 'password: |§\n a' },
  { 'a.json': '{"password": "a" §}' },
  { 'a.tf': 'password = "§' },
  { 'a.properties': 'acks=all \\\nkey=§' },
  { 'redis.conf': 'appendonly yes requirepass §' },
  { 'sentinel.conf': 'sentinel monitor a h 1 2 §' },
  { 'postgresql.conf': "primary_conninfo = 'password=§" },
  { 'config.yaml': 'state.checkpoints.dir: a:§@lake' },
]
const CANARIES = ['canary', 'Canary9xQ+z/7', 'my_canary-1']

function report(files: TestFiles, canary: string, edit = (text: string): string => text): string {
  const result = catchSettingsError(() =>
    readTestSubjects(
      Object.fromEntries(Object.entries(files).map(([name, text]) => [name, edit(text).replaceAll('§', canary)])),
    ),
  )
  return result instanceof SettingsError
    ? `error: ${result.message}`
    : JSON.stringify(result, (key, value) => (key === 'system' ? undefined : value))
}

it.each(FORMS)('reads %j without revealing the secret', (files) => {
  for (const canary of CANARIES) expect(report(files, canary)).not.toMatch(/canary|^error/i)
})

it('reveals no secret that a Secret holds in base64', () => {
  const data = `{ redis.conf: ${btoa('appendonly yes\nrequirepass canary')}, KEY: ${btoa('canary')} }`
  expect(report({ 'a.yaml': `kind: Secret\nmetadata: { name: a }\ndata: ${data}` }, '')).toMatch(
    /^(?!.*canary).*"appendonly":"yes"/,
  )
})

it.each(INVALID)('refuses %j without revealing the secret', (files) => {
  for (const canary of CANARIES) expect(report(files, canary)).toMatch(/^error(?![\s\S]*canary)/i)
})

it.each(FORMS)('reveals no secret if the lines of %j are joined', (files) => {
  expect(report(files, 'canary', (text) => text.replaceAll('\n', ' '))).not.toMatch(/canary/i)
})
