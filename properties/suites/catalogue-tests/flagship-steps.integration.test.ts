/** Each refinement, step property and auxiliary invariant of these suites is right when it is the only property. */
import { describe, expect, test } from 'vitest'
import { exhaustVerdictOf } from '../../../explore/exhaustive/explicit/conclude.js'
import { protocolChecker } from '../../../explore/exhaustive/model/protocol-instance.js'
import { symbolicSearchOf } from '../../../explore/exhaustive/sound-search.js'
import { type AnyProtocol, type SystemOptions, vocabularyOf } from '../../../kernel/index.js'
import * as sink from '../../../models/idempotent-sink/index.js'
import { writeAt } from '../../../models/index.js'
import * as paxos from '../../../models/multi-paxos/index.js'
import * as raft from '../../../models/raft/index.js'
import * as commit from '../../../models/two-phase-commit/index.js'
import { sample } from '../../../test/suites/sampling.js'
import type { Suite } from '../../kinds/suite-types.js'
import { idempotentSinkSuite } from '../idempotent-sink/suite.js'
import { multiPaxosSuite } from '../multi-paxos/suite.js'
import { raftSuite } from '../raft/suite.js'
import { twoPhaseCommitSuite } from '../two-phase-commit/suite.js'

const AGREED_LOG = 'refines specs/agreed-log'

const propertyOf = ({ properties }: Suite, name: string) => properties.find((each) => each.name === name)!

function verdictOf(suite: Suite, name: string, protocol: AnyProtocol, system: SystemOptions) {
  const property = propertyOf(suite, name)
  const checker = protocolChecker(protocol, [property], { system, untilDecided: true, reductions: { obsolete: true } })
  const report = checker.run()
  checker.release()
  return exhaustVerdictOf(property, report, null, undefined).verdict
}

type Case = readonly [property: string, bug: AnyProtocol, config: string]

function testAlone(suite: Suite, cases: readonly Case[]): void {
  for (const [property, bug, config] of cases)
    test(`${property}: holds in ${config}, and catches ${bug.variant}`, () => {
      expect(verdictOf(suite, property, suite.protocol, { config })).toBe('valid')
      expect(verdictOf(suite, property, bug, { config })).toBe('invalid')
    })
}

describe('two-phase commit', () => {
  const { variant, next } = vocabularyOf(commit.twoPhaseCommit)
  const voteInMemory = variant(commit.twoPhaseCommit, 'vote-in-memory', { participant: { durable: ['decision'] } })
  const obeysLatest = variant(commit.impatientParticipant, 'obeys-latest', {
    participant: {
      obsolete: () => false,
      receive: { decide: (state, { decision }) => next(state.set('decision', decision)) },
    },
  })
  const reopensAbort = variant(commit.twoPhaseCommit, 'reopens-abort', (original) => ({
    participant: {
      receive: {
        prepare: (state, message, context) =>
          original.participant.receive.prepare(state.vote ? state : state.delete('decision'), message, context),
      },
    },
  }))

  testAlone(twoPhaseCommitSuite, [
    ['a vote is never changed', voteInMemory, 'coordinator-lost'],
    ["a participant's decision is never changed", reopensAbort, 'coordinator-lost'],
    ['no participant reverses its decision', obeysLatest, 'coordinator-lost'],
    ["the coordinator's decision is never changed", commit.decisionNotLogged, 'coordinator-lost'],
    ['refines specs/transaction-commit', reopensAbort, 'coordinator-lost'],
    ...twoPhaseCommitSuite.variants.map(
      ({ protocol, config }): Case => ['refines specs/transaction-commit', protocol, config],
    ),
  ])
})

describe('the idempotent sink', () => {
  testAlone(idempotentSinkSuite, [
    ['refines specs/effect-once', sink.incrementOnReplay, 'daily-count'],
    ['refines specs/effect-once', sink.insertWithoutKey, 'orders'],
    ['refines specs/effect-once', sink.guardedByRunId, 'two-runs'],
    ['refines specs/effect-once', sink.expiryForgetsOrders, 'expiring-keys'],
    ["the rows, the daily count and the report's run only grow", sink.guardedByRunId, 'two-runs'],
  ])
})

describe('Multi-Paxos', () => {
  const { next, variant } = vocabularyOf(paxos.multiPaxos)
  const votesInMemory = variant(paxos.multiPaxos, 'votes-in-memory', {
    server: { durable: ['promised', 'chosen', 'role'] },
  })
  const votesForNoOp = variant(paxos.multiPaxos, 'votes-for-no-op', (original) => ({
    server: {
      receive: {
        accept: (state, message, context) =>
          original.server.receive.accept(state, { ...message, command: message.command.clear() }, context),
      },
    },
  }))
  const rewritesChosen = variant(paxos.multiPaxos, 'rewrites-chosen', {
    server: {
      recover: (state) =>
        next(
          state.set(
            'chosen',
            state.chosen.map((command) => command.set('value', 2)),
          ),
        ),
    },
  })

  testAlone(multiPaxosSuite, [
    ['no vote is above the promised ballot', paxos.promiseInMemory, 'restart'],
    ['a ballot has one command per slot', votesForNoOp, 'restart'],
    ['no earlier ballot can choose against a vote', paxos.ignoresReportedVotes, 'failover'],
    ['the promised ballot never decreases', paxos.promiseInMemory, 'restart'],
    ["the ballot of a slot's vote never decreases", votesInMemory, 'restart'],
    ['the chosen commands only grow', rewritesChosen, 'restart'],
    [AGREED_LOG, paxos.ignoresReportedVotes, 'failover'],
    [AGREED_LOG, rewritesChosen, 'restart'],
  ])

  test('a counted vote of an earlier ballot shows with three servers, where it loses no write', () => {
    const countsEarlierVotes = variant(paxos.multiPaxos, 'counts-earlier-votes', ({ server }) => ({
      server: {
        receive: {
          accepted: (state, message, context) =>
            server.receive.accepted(state, { ...message, ballot: state.promised }, context),
        },
      },
    }))
    const name = 'a counted promise or vote was given in that ballot'
    // A count is visible only while an earlier slot is still open.
    const system = { config: { clients: [[writeAt('server1', 1)], [writeAt('server1', 2)]], faults: {}, timeouts: 2 } }
    expect(verdictOf(multiPaxosSuite, name, paxos.multiPaxos, { config: 'restart' })).toBe('valid')
    expect(verdictOf(multiPaxosSuite, name, countsEarlierVotes, system)).toBe('invalid')
  })

  test('the refinement allows values that only a scenario writes', () => {
    const workload = [[writeAt('server1', 7)], [writeAt('server2', 8)]]
    expect(verdictOf(multiPaxosSuite, AGREED_LOG, paxos.multiPaxos, { config: 'failover', workload })).toBe('valid')
  })
})

describe('Raft', () => {
  const alone = { ...raftSuite, properties: [propertyOf(raftSuite, AGREED_LOG)] }

  test('the refinement finds figure 8', () => {
    const options = { config: 'figure-8-b', runs: 1000, until: AGREED_LOG }
    expect([...sample(alone, options, raft.commitsEarlierTerms).found.keys()]).toEqual([AGREED_LOG])
    expect([...sample(alone, options).found.keys()]).toEqual([])
  })

  test('the refinement tells apart two writes of one term', () => {
    const { next, variant } = vocabularyOf(raft.raft)
    const commitsAlone = variant(raft.raft, 'commits-alone', {
      server: {
        invoke: {
          write: (state, { id, value }) =>
            next(state.merge({ log: state.log.push(raft.Write({ value, op: id })), commitIndex: state.log.size + 1 })),
        },
      },
    })
    const clients = [raft.at('server1', raft.write(1)), raft.at('server2', raft.write(2))]
    expect(verdictOf(raftSuite, AGREED_LOG, commitsAlone, { config: { clients, timeouts: 0 } })).toBe('invalid')
    expect(verdictOf(raftSuite, AGREED_LOG, commitsAlone, { config: { clients: clients.slice(1), timeouts: 0 } })).toBe(
      'valid',
    )
  })

  test('symbolic search proves the refinement, where one step commits several entries', () => {
    const property = propertyOf(raftSuite, AGREED_LOG)
    const report = symbolicSearchOf(raft.raft, [property], { system: { config: 'catch-up' } }).run()
    expect(exhaustVerdictOf(property, report, null, undefined).verdict).toBe('valid')
  })

  test('the refinement limits neither terms nor values', () => {
    const workload = [raft.at('server1', raft.write(99))]
    const late = { ...raft.configs['divergent-logs'], logs: [[1, 70], [1]] }
    expect(verdictOf(raftSuite, AGREED_LOG, raft.raft, { config: late, workload })).toBe('valid')
  })
})
