import { expect, it } from 'vitest'
import { splitCases } from '../../../test/harness/long-cases.js'
import { audited } from '../../test/audit/audited.js'
import { setupOf } from '../index.js'
import { flink } from '../registry.js'

const read = (files: Record<string, string>, version = '1.20') =>
  setupOf(
    flink,
    version,
    Object.entries(files).map(([file, text]) => ({ file, text })),
  )

const INTERVAL = 'execution.checkpointing.interval'
const DIRECTORY = 'execution.checkpointing.dir'
const EXACTLY = 'sink.delivery-guarantee=exactly-once'

it.each([
  ['config.yaml', 'execution:\n  checkpointing:\n    interval: 3 min', 3],
  ['flink-conf.yaml', `env.java.opts: "a" -Db: c\n${INTERVAL}: 3 min # comment`, 2],
  ['job.yaml', `kind: FlinkDeployment\nspec:\n  flinkConfiguration:\n    ${INTERVAL}: "3 min"`, 4],
  ['compose.yml', `services:\n j:\n  environment:\n   - |\n    FLINK_PROPERTIES=\n    ${INTERVAL}: 3 min`, 6],
  ['compose.yml', `services:\n j:\n  environment:\n   FLINK_PROPERTIES: |\n    ${INTERVAL}: 3 min`, 5],
  ['rest.json', `[{"key":"${INTERVAL}","value":"3 min"}]`, 1],
  ['job.sql', `-- it's; a comment\nSET '${INTERVAL}' = '3 min';`, 2],
])('reads %s', (file, text, line) => {
  const { values, origins } = read({ [file]: text })
  expect([values[INTERVAL], origins[INTERVAL]]).toEqual(['3 min', { file, line }])
})

it('uses the option name of the given version', () => {
  const files = { 'flink-conf.yaml': `${DIRECTORY}: s3://new\nstate.checkpoints.dir: s3://old` }
  expect(read(files, '1.20').values[DIRECTORY]).toBe('s3://new')
  expect(read(files, '1.19').values[DIRECTORY]).toBe('s3://old')
  expect(read(files, '1.19').remarks).toEqual([expect.stringMatching(/has no effect before 1.20/)])
  expect(read(files, '2.0').remarks).toContainEqual(expect.stringMatching(/reads config.yaml only/))
})

it("takes the sink's options and not the source's, and the job's settings over the cluster's", () => {
  const { values } = read({
    'job.sql': `SET '${INTERVAL}' = '1s';
      CREATE TABLE \`totals\` (city STRING, PRIMARY KEY (city) NOT ENFORCED) WITH ('connector' = 'jdbc', 'url' = 'a;b--c');
      CREATE TABLE orders (city STRING) WITH ('connector' = 'kafka');
      /* INSERT INTO orders */ insert into db.totals SELECT city FROM orders`,
    'config.yaml': `${INTERVAL}: 9s`,
  })
  expect(values).toMatchObject({ connector: 'jdbc', 'sink.primary-key': true, [INTERVAL]: '1s' })
})

it.each([
  ['a', `${INTERVAL}=3 weeks`, /to be a duration/],
  ['a', `${DIRECTORY}=/checkpoints`, /a URL with its scheme/],
  ['a', 'state.checkpoint-storage=filesystem', /needs execution.checkpointing.dir/],
  ['a', `${EXACTLY}\ntransaction.max.timeout.ms=900000`, /3600000 exceeds transaction.max.timeout.ms/],
  ['a', `${EXACTLY}\n${INTERVAL}=2h`, /would expire before their checkpoint/],
])('refuses %s with %j', (file, text, message) => {
  expect(() => read({ [file]: text })).toThrow(message)
})

it('has no delivery guarantee for upsert-kafka before 1.17', () => {
  const files = { a: `connector=upsert-kafka\n${EXACTLY}` }
  expect(() => read(files, '1.16')).toThrow(/always at-least-once/)
  expect(() => read(files, '1.17')).not.toThrow()
})

type Case = [promise: string, settings: string, expected: string]

const LARGER: Case[] = [
  ['exact-state', '', 'holds'],
  ['exact-state', 'execution.checkpointing.mode=AT_LEAST_ONCE', 'broken'],
  ['exact-state', `${DIRECTORY}=file:///a`, 'broken'],
  ['exact-state', `${DIRECTORY}=file:///a job.shared-mount=true`, 'holds'],
  ['no-loss', '', 'holds'],
  ['no-duplicates', `${EXACTLY} isolation.level=read_committed`, 'holds'],
  ['no-duplicates', 'connector=jdbc sink.primary-key=true', 'holds'],
  ['no-duplicates', 'connector=filesystem execution.checkpointing.mode=AT_LEAST_ONCE', 'broken'],
]

const SMALLER: Case[] = [
  ['exact-state', `${INTERVAL}=0`, 'broken'],
  ['no-loss', 'sink.delivery-guarantee=NONE', 'broken'],
  ['no-loss', EXACTLY, 'holds'],
  ['no-loss', `${EXACTLY} transaction.timeout.ms=900000`, 'broken'],
  ['no-loss', `connector=filesystem ${INTERVAL}=0`, 'broken'],
  ['no-loss', 'connector=hbase', 'hbase sink is not modelled'],
  ['no-duplicates', EXACTLY, 'broken'],
  ['never-back', 'connector=upsert-kafka', 'broken'],
]

splitCases(
  [...SMALLER, ...LARGER],
  (each) => SMALLER.includes(each),
  (cases) => {
    it.each(cases)('%s with "%s": %s', (promise, settings, expected) => {
      const promises = flink.promises.filter(({ name }) => name === promise)
      const answer = audited({ ...flink, promises }, { a: `${INTERVAL}=1min\n${settings.replaceAll(' ', '\n')}` })[
        promise
      ]
      expect(typeof answer === 'number' ? 'broken' : answer).toContain(expected)
    })
  },
)
