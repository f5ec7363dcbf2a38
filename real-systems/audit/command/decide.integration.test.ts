/** Monotonicity of audit verdicts, and the soundness of the shortcuts in Kafka's searches. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { searchOf } from '../../../explore/exhaustive/index.js'
import { shippedSuite } from '../../../runner/loading/index.js'
import { splitCases } from '../../../test/harness/long-cases.js'
import { tries } from '../../../test/harness/thorough.js'
import { replayTrace, systemOf } from '../../../traces/index.js'
import { type Question, setupOf, systems } from '../index.js'
import { type DecideOptions, decideQuestion } from './decide.js'

function questionFor(target: string, promise: string, assumed: Record<string, string> = {}): Question {
  const [name, version] = target.split('@') as [string, string]
  const system = systems.find((each) => each.name === name)!
  const { values } = setupOf(system, version, [], assumed)
  return system.promises.find((each) => each.name === promise)!.question(values, version) as Question
}

const decide = async (question: Question, options?: DecideOptions) =>
  decideQuestion((await shippedSuite(question.protocol))!, question, options)
const DURABLE = { 'replication.factor': '3', 'min.insync.replicas': '2' }

test('a violation within a budget is a violation within every larger one, wherever the search is truncated', {
  tags: ['long'],
}, async () => {
  const questions = fc.constantFrom(
    questionFor('kafka@4.1', 'no-loss', { ...DURABLE, 'replication.factor': '2' }),
    questionFor('kafka@4.1', 'no-skips', { 'retention.ms': '1000' }),
    questionFor('postgresql@16', 'survives-restart', { fsync: 'off' }),
    questionFor('mysql@8.4', 'survives-restart', { sync_binlog: '0' }),
    questionFor('redis@8.0', 'survives-restart'),
    questionFor('cassandra@5.0', 'survives-one', { replication: '3', 'consistency.write': 'QUORUM' }),
  )
  const budgets = (limit: fc.Arbitrary<number>) => fc.record({ crash: limit, restart: limit, unsynced: limit })
  let violations = 0
  const isMonotonic = fc.property(
    questions,
    budgets(fc.constantFrom(0, 1, 1, 2, 2)),
    budgets(fc.nat(1)),
    fc.constantFrom(20, 300, 5_000),
    async (question, faults, extra, states) => {
      if ((await decide(question, { faults, states })).verdict !== 'invalid') return
      violations++
      const larger = {
        crash: faults.crash + extra.crash,
        restart: faults.restart + extra.restart,
        unsynced: faults.unsynced + extra.unsynced,
      }
      expect((await decide(question, { faults: larger, states })).verdict).toBe('invalid')
    },
  )
  await fc.assert(isMonotonic, { seed: 1, numRuns: tries(60, 600) })
  expect(violations).toBeGreaterThan(15)
})

test.each([
  ['4.1', 2],
  ['4.1', 3],
  ['3.9', 3],
])(
  'Kafka %s loses a record with %i power losses, in a trace that replays',
  { tags: ['long'] },
  async (version, limit) => {
    const question = questionFor(`kafka@${version}`, 'no-loss', DURABLE)
    const { verdict, trace } = await decide(question, { faults: { crash: limit, restart: limit, unsynced: limit } })
    expect(verdict).toBe('invalid')
    expect(trace!.config.value).toMatchObject({ brokers: 3 })
    const { protocol } = (await shippedSuite(question.protocol))!
    expect(replayTrace(trace!, systemOf(trace!, protocol)).length).toBe(trace!.steps.length)
  },
)

test('a truncated pass is bounded, and undecided if more faults make it shallower', async () => {
  const question = questionFor('mongodb@8.0', 'no-loss')
  expect(await decide(question, { states: 5_000 })).toMatchObject({
    verdict: 'valid',
    isComplete: false,
    randomRuns: 500,
  })
  expect(await decide(question, { states: 5_000, faults: { crash: 3, restart: 3 } })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('lower --faults'),
  })
})

test('a wiped disk defeats flushing', async () => {
  for (const question of [
    questionFor('kafka@4.1', 'no-loss', { 'flush.messages': '1' }),
    questionFor('redis@8.0', 'survives-restart', { appendonly: 'yes', appendfsync: 'always' }),
  ]) {
    expect((await decide(question)).verdict).toBe('valid')
    expect((await decide(question, { faults: { wipe: 1 } })).verdict).toBe('invalid')
  }
})

const durability = [1, 2, 3].flatMap((minInsync) =>
  [false, true].flatMap((isUnclean) =>
    [0, 1].flatMap((eligible) => [1, 1000].map((flush) => ({ minInsync, isUnclean, eligible, flush }))),
  ),
)
// A record that all three replicas have flushed survives any election; an unflushed one needs all of KIP-966.
const lossy = durability.filter(({ minInsync, isUnclean, eligible, flush }) =>
  flush === 1 ? isUnclean && minInsync < 3 : isUnclean || eligible === 0 || minInsync === 1,
)
const deepest = lossy.filter(({ minInsync, eligible }) => minInsync === 3 && eligible === 1)

splitCases(
  lossy,
  (given) => deepest.includes(given),
  (cases) => {
    test.each(cases)('the reduced search finds as short a loss as the full model with %j', async (given) => {
      const question = questionFor('kafka@4.1', 'no-loss', {
        'replication.factor': '3',
        'min.insync.replicas': `${given.minInsync}`,
        'unclean.leader.election.enable': `${given.isUnclean}`,
        'eligible.leader.replicas.version': `${given.eligible}`,
        'flush.messages': `${given.flush}`,
      })
      const { protocol, properties } = (await shippedSuite(question.protocol))!
      const system = { config: { ...question.config, sharesHighWatermark: true, failsWhenDeposed: false } }
      const full = searchOf(
        protocol,
        properties.filter(({ name }) => name === question.property),
        { system, limits: { states: 2_000_000 } },
      ).run()
      expect(await decide(question)).toMatchObject({
        verdict: 'invalid',
        randomRuns: 0,
        steps: full.findings[0]!.length,
      })
    })
  },
)
