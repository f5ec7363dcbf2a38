import { describe, expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { announce, xaCommit } from '../../../models/xa-commit/index.js'
import { runAndRelease } from '../../../test/searches/release.js'
import { describeSuite } from '../../../test/suites/sampling.js'
import { propertiesFor } from '../../kinds/index.js'
import { xaCommitSuite } from './suite.js'

describe('random runs', { tags: ['long'] }, () => describeSuite(xaCommitSuite, 1000))

const { variant, next, send, setTimer, complete } = vocabularyOf(xaCommit)

/** The properties that a complete search refutes. By default there is one error per node, and no other fault. */
function refuted(protocol: { readonly name: string }, fields: object = {}): string[] {
  const config = { ...xaCommit.definition.configs.willing, faults: {}, timeouts: 1, ...fields }
  const properties = propertiesFor(xaCommitSuite, config)
  const options = { system: { config }, untilDecided: true }
  const report = runAndRelease(searchOf(protocol as AnyProtocol, properties, options))
  return properties
    .filter((property) => exhaustVerdictOf(property, report, 'holds', undefined).verdict !== 'valid')
    .map(({ name }) => name)
}

const withCrash = { faults: { crash: 1, restart: 1 } }

test.each([
  {},
  { readOnly: ['participant1', 'participant2'] },
  { readOnly: ['participant1'], unwilling: ['participant2'] },
  { recovery: 'scan', coordinators: 2, errors: 0, faults: { duplication: 1 } },
])('the model keeps every property with %j', (fields) => {
  expect(refuted(xaCommit, fields)).toEqual([])
})

test('refuses a budget of errors that no call can use', () => {
  expect(() => refuted(xaCommit, { failingCalls: [] })).toThrow('expected errors: 0 if no call may fail')
  expect(refuted(xaCommit, { failingCalls: [], errors: 0 })).toEqual([])
})

test('a handler that drops its error does not pass', () => {
  const infallible = variant(xaCommit, 'infallible', ({ participant }) => ({
    participant: {
      receive: {
        decide: (state, message, context) =>
          participant.receive.decide(state, message, { ...context, config: { ...context.config, errors: 0 } }),
      },
    },
  }))
  expect(refuted(infallible)).toEqual(['a commit returns an error', 'a rollback returns an error'])
})

test('a design that meets the veto before any other branch prepares passes', () => {
  const vetoFirst = variant(xaCommit, 'veto-first', ({ coordinator }) => ({
    coordinator: {
      invoke: {
        commit(state, operation, context) {
          const begun = coordinator.invoke.commit(state, operation, context)
          return next(begun.state, send('participant2', { type: 'prepare' }), setTimer('votes'))
        },
      },
    },
  }))
  expect(refuted(vetoFirst, { unwilling: ['participant2'] })).toEqual([])
})

test('a sole branch that commits although it is unwilling does not pass', () => {
  const unasked = variant(xaCommit, 'unasked', ({ participant }) => ({
    participant: {
      receive: {
        prepare: (state, message, context) =>
          participant.receive.prepare(state, message, { ...context, config: { ...context.config, unwilling: [] } }),
      },
    },
  }))
  expect(refuted(unasked, xaCommit.definition.configs['sole-unwilling'])).toContain(
    'nothing commits if a participant is unwilling',
  )
})

test('ignoring an error of the log breaks atomicity, but only if the log can fail', () => {
  const ignoring = variant(xaCommit, 'ignores-log-error', { rules: { afterLogError: 'commit' } })
  expect(refuted(ignoring, { ...withCrash, failingCalls: ['log write'] })).toEqual(
    expect.arrayContaining([
      'no branch commits while another aborts',
      'the commit record is kept while a branch needs it',
    ]),
  )
  expect(refuted(ignoring, { failingCalls: ['commit'] })).toEqual([])
})

test('scans repair a prepare that follows its rollback, and are needed without a begin record', () => {
  const late = xaCommitSuite.variants.find(({ protocol }) => protocol.variant === 'prepares-after-rollback')!
  expect(refuted(late.protocol, { errors: 0 })).toEqual(['no branch stays prepared'])
  expect(refuted(late.protocol, { errors: 0, recovery: 'scan' })).toEqual([])
  const idle = variant(xaCommit, 'never-recovers', { rules: { isOrphan: () => false } })
  expect(refuted(idle, { ...withCrash, errors: 0, recovery: 'scan' })).toContain('no branch stays prepared')
})

test('the contract rejects a wrong response, an ignored veto and a reversed outcome', () => {
  const boastful = variant(xaCommit, 'boastful', {
    coordinator: {
      timeout: {
        votes(state) {
          const aborted = announce(state.set('op', null), 'abort')
          return next(aborted.state, ...aborted.effects, complete(state.op!, 'commit'))
        },
      },
    },
  })
  expect(refuted(boastful, { errors: 0 })).toContain('the response matches the outcome of the branches')

  const deaf = variant(xaCommit, 'deaf', { rules: { isVeto: () => false } })
  expect(refuted(deaf, { errors: 0, unwilling: ['participant2'] })).toEqual(
    expect.arrayContaining([
      'nothing commits if a participant is unwilling',
      'a commit record exists only if every branch that wrote is prepared or committed',
    ]),
  )

  const reviving = variant(xaCommit, 'reviving', {
    participant: {
      receive: {
        prepare: (state, { from }) => next(state.set('status', 'prepared'), send(from, { type: 'vote', vote: 'yes' })),
      },
    },
  })
  expect(refuted(reviving, { errors: 0 })).toContain('a finished branch keeps its outcome')
})

test('a branch that is left to an operator blocks, but no scan rolls it back', () => {
  const callsOperator = variant(xaCommit, 'calls-operator', {
    rules: { afterReply: (code) => (code === 'unavailable' ? 'hazard' : 'done') },
  })
  const broken = refuted(callsOperator, { ...withCrash, recovery: 'scan', failingCalls: ['commit'] })
  expect(broken).not.toContain('no branch commits while another aborts')
  expect(broken).not.toContain('the commit record is kept while a branch needs it')
  expect(refuted(callsOperator, { failingCalls: ['commit'] })).toEqual([
    'no branch stays prepared',
    'a hazard is reported only if a branch needs repair',
  ])
})

test('a coordinator that keeps its record gives up only a lemma', () => {
  const keeping = variant(xaCommit, 'keeps-record', ({ coordinator }) => ({
    coordinator: {
      receive: {
        finished(before, ...rest) {
          const { state, effects } = coordinator.receive.finished(before, ...rest)
          return next(state.set('log', before.log), ...effects)
        },
      },
    },
  }))
  expect(refuted(keeping, { errors: 0 })).toEqual(['the coordinator forgets the transaction'])
})

test('the contract rejects a branch that wrote, and votes read-only', () => {
  const lying = variant(xaCommit, 'votes-read-only', ({ participant }) => ({
    participant: {
      receive: {
        prepare: (state, message, context) =>
          context.self === 'participant2' && state.status === 'active'
            ? next(state.set('status', 'released'), send(message.from, { type: 'vote', vote: 'read-only' }))
            : participant.receive.prepare(state, message, context),
      },
    },
  }))
  expect(refuted(lying, { errors: 0 })).toContain('a commit leaves out no branch that wrote')
})

test('the contract rejects a report of abort after a commit, although the client is not misled', () => {
  const unlogged = variant(xaCommit, 'sole-writer-unlogged', ({ coordinator }) => ({
    coordinator: {
      receive: {
        vote: (state, message, context) =>
          message.vote === 'yes' && state.awaitedVotes.has(message.from) && state.unfinished.size === 1
            ? announce(state, 'commit')
            : coordinator.receive.vote(state, message, context),
      },
    },
  }))
  const fields = { errors: 0, readOnly: ['participant2'] }
  expect(refuted(unlogged, { ...fields, ...withCrash })).toEqual([
    'the report to the operator matches the outcome of the branches',
  ])
  expect(refuted(unlogged, fields)).toEqual([])
})
