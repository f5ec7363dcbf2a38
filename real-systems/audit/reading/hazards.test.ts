import { expect, it } from 'vitest'
import { composeService, summarizeSubjects, type TestFiles } from '../../test/audit/inputs.js'

const pod = (volumes: string, mounts = '[{ name: data, mountPath: /var/lib/mysql }]'): TestFiles => ({
  'db.yaml': `kind: Pod\nspec:\n  containers: [{ image: mysql, volumeMounts: ${mounts} }]\n  volumes: ${volumes}`,
})

it.each<[string, TestFiles]>([
  ['tmpfs', composeService('postgres', 'tmpfs: /var/lib/postgresql/18/docker')],
  ['PGDATA on tmpfs', composeService('postgres', 'tmpfs: /fast', 'environment: { PGDATA: /fast/pg }')],
  ['an option that names shared memory', composeService('mysql', 'command: --datadir /dev/shm/mysql')],
  ['a setting that names shared memory', { 'redis.conf': 'appendonly yes\ndir /dev/shm' }],
  ['emptyDir', pod('[{ name: data, emptyDir: {} }]')],
  ['a pod without volumes', pod('[]', '[]')],
  ['skip-innodb-doublewrite', { 'my.cnf': '[mysqld]\nskip-innodb-doublewrite' }],
  ['innodb_doublewrite=OFF', { 'my.cnf': '[mysqld]\ninnodb_doublewrite=OFF' }],
])('%s rules out a pass on durability', (_, files) => {
  expect(summarizeSubjects(files)[0]!.hazards).toContain('survives-restart')
})

it.each<[string, TestFiles]>([
  ['tmpfs elsewhere', composeService('postgres', 'tmpfs: /fast', 'environment: { PGDATA: /faster }')],
  ['a claim', pod('[{ name: data, persistentVolumeClaim: { claimName: a } }]')],
  ['a claim template', pod('[]')],
  ['innodb_doublewrite=ON', { 'my.cnf': '[mysqld]\ninnodb_doublewrite=0\ninnodb_doublewrite=ON' }],
])('%s is no hazard', (_, files) => {
  expect(summarizeSubjects(files)).toMatchObject([{ hazards: [] }])
})

it.each<TestFiles>([
  { 'postgresql.conf': 'fsync=on', 'a.sql': 'CREATE TABLE a (x int);\nCREATE UNLOGGED TABLE cache (x int);' },
  { 'postgresql.conf': 'fsync=on', 'a.sql': 'ALTER TABLE ONLY cache SET UNLOGGED;' },
  {
    'my.cnf': '[mysqld]',
    'a.sql': 'CREATE TABLE a (x int) ENGINE=InnoDB;\nCREATE TABLE `cache` (x int) ENGINE=MyISAM;',
  },
])('a table that opts out of durability is a subject of its own: %j', (files) => {
  expect(summarizeSubjects(files, { isFolder: true })).toMatchObject([
    { hazards: [] },
    { label: 'table cache', hazards: expect.arrayContaining(['survives-restart']) },
  ])
})
