/** Faults that majorities of three replicas hide, because one response completes a quorum, and R equals W. */
import { test } from 'vitest'
import { vocabularyOf } from '../../../kernel/index.js'
import { minorityQuorum, noQuery, noWriteBack, quorumStore } from '../../../models/quorum-store/index.js'
import { expectCaught } from '../../../test/suites/caught.js'
import { quorumStoreSuite } from './suite.js'

const { variant, next } = vocabularyOf(quorumStore)

test('a duplicated acknowledgement that counts twice leaves a write short of its quorum', () => {
  const mutant = variant(quorumStore, 'counts-acknowledgements', (original) => ({
    replica: {
      receive: {
        stored: (state, message, context) => {
          const from = `${message.from}/${state.tasks.get(message.op)?.stored.size}`
          return original.replica.receive.stored(state, { ...message, from }, context)
        },
      },
    },
  }))
  expectCaught(quorumStoreSuite, mutant, 'write-all', 'an acknowledged write is stored on a write quorum')
})

test('a duplicated report that counts twice gives a stale read', () => {
  const mutant = variant(quorumStore, 'counts-reports', (original) => ({
    replica: {
      receive: {
        report: (state, message, context) => {
          const from = `${message.from}/${state.tasks.get(message.op)?.reports.size}`
          return original.replica.receive.report(state, { ...message, from }, context)
        },
      },
    },
  }))
  expectCaught(quorumStoreSuite, mutant, 'read-all', 'linearizable')
})

test('a write that queries only W replicas gets too low a version', () => {
  const mutant = variant(quorumStore, 'queries-write-quorum', (original) => ({
    replica: {
      invoke: {
        write: (state, operation, context) =>
          original.replica.invoke.write(state, operation, {
            ...context,
            rules: { ...context.rules, readQuorum: context.rules.writeQuorum },
          }),
      },
    },
  }))
  expectCaught(quorumStoreSuite, mutant, 'read-all-two-writers', 'linearizable')
})

test('a write-back that waits for only R replicas lets a later read go back', () => {
  const mutant = variant(quorumStore, 'writes-back-to-read-quorum', (original) => ({
    replica: {
      invoke: {
        read: (state, operation, context) =>
          original.replica.invoke.read(state, operation, {
            ...context,
            rules: { ...context.rules, writeQuorum: context.rules.readQuorum },
          }),
      },
    },
  }))
  expectCaught(quorumStoreSuite, mutant, 'abd-write-all', 'linearizable')
})

test.each([
  ['an acknowledged write is stored on a write quorum', minorityQuorum, 'abd'],
  ['a value that a read returned is stored on a write quorum', noWriteBack, 'abd'],
  ['a later write gets a newer version', noQuery, 'read-all-two-writers'],
])("'%s' alone catches a planted bug", (property, bug, config) => expectCaught(quorumStoreSuite, bug, config, property))

test('a replica that overwrites a value under its version is caught, although no other replica holds it', () => {
  const mutant = variant(quorumStore, 'overwrites-value', {
    replica: {
      invoke: { read: (state) => next(state.update('copies', (copies) => copies.map((copy) => copy.set('value', 9)))) },
    },
  })
  expectCaught(quorumStoreSuite, mutant, 'weak', 'a replica never changes the value of a version')
})
