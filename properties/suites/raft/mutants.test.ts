/** Mistakes in conditions, which `faultline mutate` cannot make. Each must be caught in a small configuration. */
import { expect, test } from 'vitest'
import { exhaustVerdictOf, searchOf } from '../../../explore/exhaustive/index.js'
import { vocabularyOf } from '../../../kernel/index.js'
import * as model from '../../../models/raft/index.js'
import { propertiesFor } from '../../kinds/suite.js'
import { raftSuite } from './suite.js'

const { next, complete, variant } = vocabularyOf(model.raft)

type Changes = Exclude<
  Parameters<typeof variant<typeof model.raft.definition.roles, unknown>>[2],
  (...args: never[]) => unknown
>

const mutant = (changes: Changes) => variant(model.raft, 'mutant', changes)
const onServer = (receive: NonNullable<NonNullable<Changes['server']>['receive']>): Changes => ({ server: { receive } })

/** Answers reads with the last value in the log, committed or not. */
const readsTail = onServer({
  appended: (state, reply, context) => {
    const { state: after, effects } = model.appended(state, reply, context)
    const value = after.log.toArray().findLast((entry) => entry.type === 'write')?.value ?? null
    const reads = [...state.reads.keys(), ...state.log.flatMap((entry) => (entry.type === 'read' ? [entry.op] : []))]
    const isAnswered = (op: string) => !after.reads.has(op) && !after.waiting.has(op)
    const early = reads.filter((op) => isAnswered(op) && (state.reads.has(op) || state.waiting.has(op)))
    return early.length === 0 ? next(after, ...effects) : next(after, ...early.map((op) => complete(op, value)))
  },
})

const CONFIRMED = 'a read waits until a majority confirms the leader'
const COMMITTED = 'a client sees only committed writes'

test.each<[string, string, string, Changes]>([
  [
    'any reply confirms a read',
    'read-during-write',
    CONFIRMED,
    onServer({
      appended: (state, reply, context) =>
        model.appended(state, { ...reply, confirms: [...state.reads.keys()] }, context),
    }),
  ],
  [
    'a read needs no majority',
    'read-during-write',
    CONFIRMED,
    onServer({
      appended: (state, reply, context) =>
        model.appended(state, reply, { ...context, rules: { ...context.rules, majority: () => 1 } }),
    }),
  ],
  [
    'a sole server ignores writes',
    'sole-server',
    'a sole server leads, commits and responds',
    { server: { invoke: { write: (state) => next(state) } } },
  ],
  ['one vote is a majority', 'duel', 'election safety', { rules: { majority: () => 1 } }],
  ['ReadIndex reads the uncommitted tail', 'read-during-write', COMMITTED, readsTail],
  ['a logged read sees the uncommitted tail', 'logged-read', COMMITTED, readsTail],
  [
    'a clerk accepts the response to an earlier operation',
    'late-response',
    COMMITTED,
    {
      clerk: {
        receive: {
          response: (state, response) => model.answered(state, { ...response, op: state.pending?.op ?? response.op }),
        },
      },
    },
  ],
  [
    'a non-candidate counts votes',
    'deposed-leader',
    'only a candidate counts votes',
    onServer({
      vote: (state, reply, context) =>
        state.role !== 'candidate' && reply.granted && reply.term === state.currentTerm
          ? next(state.set('votes', state.votes.add(reply.from)))
          : model.vote(state, reply, context),
    }),
  ],
  [
    'preVote is ignored',
    'stale-pre-candidate',
    'with pre-vote, a server that cannot win begins no term',
    {
      server: {
        timeout: {
          election: (state, context) =>
            model.electionTimeout(state, { ...context, config: { ...context.config, preVote: false } }),
        },
      },
    },
  ],
])('%s: caught in %s', (_, config, name, change) => {
  const property = propertiesFor(raftSuite, config).find((each) => each.name === name)!
  const search = searchOf(mutant(change), [property], { system: { config } })
  const report = search.run()
  expect(exhaustVerdictOf(property, report, 'holds', undefined).verdict).toBe('invalid')
  search.release()
})
