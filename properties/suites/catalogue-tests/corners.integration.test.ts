/** Each family's suite catches a shortcut that is wrong only for a repeated value, for a sole node, or where two features meet. */
import { expect, test } from 'vitest'
import { type AnyProtocol, vocabularyOf } from '../../../kernel/index.js'
import { crdtState, stateBased } from '../../../models/crdts/index.js'
import { idempotentSink } from '../../../models/idempotent-sink/index.js'
import { multiLeader } from '../../../models/multi-leader/index.js'
import { quorumStore } from '../../../models/quorum-store/index.js'
import { raft } from '../../../models/raft/index.js'
import { decide, twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { sample } from '../../../test/suites/sampling.js'
import { catalogue } from '../../index.js'
import { expectationIn } from '../../internal.js'

const { next, send } = vocabularyOf(quorumStore)

const skipsEqualCopy = vocabularyOf(quorumStore).variant(quorumStore, 'skips-equal-copy', ({ replica }) => ({
  replica: {
    receive: {
      store: (state, store, context) =>
        state.copies.get(store.key)?.value === store.copy.value
          ? next(state, send(store.from, { type: 'stored', op: store.op }))
          : replica.receive.store(state, store, context),
    },
  },
}))

const ofRaft = vocabularyOf(raft)
const answersEqualWrite = ofRaft.variant(raft, 'answers-equal-write', ({ server }) => ({
  server: {
    invoke: {
      write: (state, write, context) =>
        state.role === 'leader' && state.log.some((entry) => entry.type === 'write' && entry.value === write.value)
          ? ofRaft.next(state, ofRaft.complete(write.id, write.value))
          : server.invoke.write(state, write, context),
    },
  },
}))

const ofLeaders = vocabularyOf(multiLeader)
const skipsEqualChange = ofLeaders.variant(multiLeader, 'skips-equal-change', ({ leader }) => ({
  leader: {
    receive: {
      change: (state, change, context) =>
        state.rows
          .get(change.key)
          ?.some(({ value, by }) => value === change.revision.value && by !== change.revision.by)
          ? ofLeaders.next(state)
          : leader.receive.change(state, change, context),
    },
  },
}))

const keepsEqualValue = vocabularyOf(crdtState).variant(crdtState, 'keeps-equal-value', ({ rules }) => ({
  rules: {
    merge(type, own, received) {
      const [mine, theirs] = [own, received].map((content) => JSON.stringify(stateBased[type].value(content)))
      return mine === theirs ? own : rules.merge(type, own, received)
    },
  },
}))

const ofSink = vocabularyOf(idempotentSink)
const skipsEqualCount = ofSink.variant(idempotentSink, 'skips-equal-count', ({ sink }) => ({
  sink: {
    receive: {
      upsert: (state, upsert, context) =>
        state.orderCount === upsert.orderCount
          ? ofSink.next(state, ofSink.send(upsert.from, { type: 'upserted', run: upsert.run }))
          : sink.receive.upsert(state, upsert, context),
    },
  },
}))

const skipsSoleVote = vocabularyOf(twoPhaseCommit).variant(twoPhaseCommit, 'skips-sole-vote', ({ coordinator }) => ({
  coordinator: {
    invoke: {
      commit: (state, request, context) =>
        context.nodes.participant.length === 1 && state.op === null
          ? decide(state.set('op', request.id), 'commit', context.nodes.participant)
          : coordinator.invoke.commit(state, request, context),
    },
  },
}))

/** A repeated vote counts for a server that has not voted. Among three servers, its first copy has already decided. */
const countsVoteTwice = ofRaft.variant(raft, 'counts-vote-twice', ({ server }) => ({
  server: {
    receive: {
      vote(state, vote, context) {
        const silent = context.nodes.server.find((id) => !state.votes.has(id)) ?? vote.from
        return server.receive.vote(state, state.votes.has(vote.from) ? { ...vote, from: silent } : vote, context)
      },
    },
  },
}))

const comparesAcrossKeys = ofLeaders.variant(multiLeader, 'compares-across-keys', ({ leader }) => ({
  leader: {
    receive: {
      change(state, change, context) {
        const step = leader.receive.change(state, change, context)
        const isOld = state.rows.some((kept) => kept.some(({ clock }) => clock > change.revision.clock))
        return isOld ? ofLeaders.next(step.state.set('rows', state.rows), ...step.effects) : step
      },
    },
  },
}))

const CASES = [
  [skipsEqualCopy, 'general-repeated-values', 'linearizable'],
  [answersEqualWrite, 'general-repeated-values', 'linearizable'],
  [skipsEqualChange, 'general-repeated-values', 'all leaders that are up hold the same'],
  [skipsEqualChange, 'general-equal-siblings', 'no acknowledged write is lost silently'],
  [keepsEqualValue, 'lww-register-repeated', 'all replicas hold the same in the end'],
  [keepsEqualValue, 'lww-map-repeated', 'all replicas hold the same in the end'],
  [skipsEqualCount, 'equal-recounts', 'the report ends with the result of the last run'],
  [skipsSoleVote, 'sole-unwilling', 'nothing commits if a participant is unwilling'],
  [countsVoteTwice, 'general-four', 'a leader has the votes of a majority'],
  [comparesAcrossKeys, 'general-two-keys', 'all leaders that are up hold the same'],
] as const

test.each(CASES.map(([bug, config, property]) => ({ name: bug.variant, bug, config, property })))(
  '$name violates $property in $config',
  ({ bug, config, property }) => {
    const suite = catalogue.find(({ protocol }) => protocol.name === bug.name)!
    const properties = suite.properties.filter(({ name }) => name === property)
    expect(expectationIn(suite, properties[0]!, config).type).toBe('holds')
    const { found } = sample({ ...suite, properties }, { config, runs: 300, until: property }, bug as AnyProtocol)
    expect([...found.keys()]).toEqual([property])
  },
)
