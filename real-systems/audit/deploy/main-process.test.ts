import { expect, it } from 'vitest'
import { readTestSubjects, type TestFiles } from '../../test/audit/inputs.js'
import { UNCLASSIFIED_TITLE } from './main-process.js'

const environment = ['POSTGRES_PASSWORD=a', 'MYSQL_ROOT_PASSWORD=a', 'MONGO_INITDB_ROOT_USERNAME=a']
const classify = (files: TestFiles): string[] =>
  readTestSubjects(files, { isFolder: true }).map(({ title }) =>
    title.startsWith(UNCLASSIFIED_TITLE) ? 'unknown' : 'server',
  )
const service = (name: string, image: string, command?: string): TestFiles => ({
  'compose.yml': JSON.stringify({ services: { [name]: { image, command, environment } } }),
})

it.each<[string, string, string?]>([
  ['postgres-exporter', 'prometheuscommunity/postgres-exporter'],
  ['db', 'edoburu/pgbouncer'],
  ['postgres-ui', 'dpage/pgadmin4'],
  ['postgres-api', 'postgrest/postgrest'],
  ['postgres-dumps', 'prodrigestivill/postgres-backup-local'],
  ['redis-commander', 'rediscommander/redis-commander'],
  ['redis', 'redis/redisinsight'],
  ['redis-metrics', 'oliver006/redis_exporter'],
  ['kafka-ui', 'provectuslabs/kafka-ui'],
  ['connect', 'confluentinc/cp-kafka-connect:7.6.0'],
  ['topics', 'confluentinc/cp-kafka:7.6.0', 'bash -c "cub kafka-ready -b kafka:9092 1 30 && kafka-topics --list"'],
  ['mongo-express', 'mongo-express'],
  ['setup', 'mongo:7', 'bash -c "sleep 5; mongosh --host mongo --eval 1"'],
  ['mysql-metrics', 'prom/mysqld-exporter'],
  ['dump', 'postgres:16', 'sh -c "until pg_isready -h postgres; do sleep 1; done; pg_dump -U postgres > /b/a.sql"'],
  ['shell', 'postgres:16', 'gosu postgres psql'],
  ['dev', 'mysql:8.4', 'sleep infinity'],
  ['schema', 'cassandra:5', 'cqlsh cassandra -f /a.cql'],
  ['web', 'example/web', './wait-for.sh postgres'],
])('%s (%s) is no server', (name, image, command) => {
  expect(classify(service(name, image, command))).toEqual([])
})

it.each([
  ['postgres:16', 'sh -c "chown postgres /a && exec gosu postgres postgres"', 'server'],
  ['postgres:16', 'docker-entrypoint.sh -c fsync=on', 'server'],
  ['example/a', '/usr/bin/redis-server', 'server'],
  ['cassandra:5', 'cassandra -f', 'server'],
  ['confluentinc/cp-kafka:7.6.0', 'bash -c "sleep 5; /etc/confluent/docker/run"', 'server'],
  ['example/postgres-tuned', '-c fsync=on', 'unknown'],
  ['apache/kafka:4.1.0', './run-tests.sh', 'unknown'],
  ['postgres:16', 'sh -c "pg_ctl start; psql"', 'unknown'],
  ['redis:7', 'sh -c "sleep 1; supervisord"', 'unknown'],
])('%s with %s: %s', (image, command, expected) => {
  expect(classify(service('a', image, command))).toEqual([expected])
})

it.each([
  [
    'application.yml',
    'spring:\n  datasource:\n    url: jdbc:postgresql://db/a\n  data:\n    redis:\n      host: redis',
  ],
  ['config.json', '{"redis":{"host":"a","appendonly":"yes"},"storage":{"dbPath":"a"},"net":{"port":1}}'],
  ['config/database.yml', 'production:\n  adapter: postgresql\n  variables:\n    statement_timeout: 5000'],
  ['config/redis.yml', 'production:\n  url: redis://a:6379/0\n  timeout: 5'],
  [
    'config/mongoid.yml',
    'production:\n  clients:\n    default:\n      hosts: [a]\n      options:\n        write: { w: 1 }',
  ],
  ['migrations/1.sql', 'CREATE TABLE a (id int) ENGINE=InnoDB;\nCREATE UNLOGGED TABLE b (id int);'],
  ['app.conf', 'port 8080\nmaxmemory 100mb'],
  ['config.yaml', 'cluster_name: prod\nnum_tokens: 4'],
  ['.env', 'KAFKA_BROKER_ID=1'],
  ['app.properties', 'node.id=1\nlog.dirs=/var/log/app'],
  ['mongos.conf', 'net:\n  port: 27017\nsharding:\n  configDB: a/b:1'],
  ['my.cnf', '[client]\nuser=a\n[mysqldump]\nquick'],
  ['pgbouncer.ini', '[pgbouncer]\npool_mode = transaction'],
  ['README.md', '```\nappendonly yes\nfsync = off\n```'],
  ['.devcontainer/devcontainer.json', '{"image":"example/dev","forwardPorts":[5432]}'],
])('%s is no server', (file, text) => {
  expect(classify({ [file]: text })).toEqual([])
})
