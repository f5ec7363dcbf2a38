/** Variants whose changes take effect in some configurations, or in none. */
import { script, suite, type ViewOf, type VocabularyOf, vocabulary, vocabularyOf } from 'faultline'
import { quorumStore } from 'faultline/models/quorum-store'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf, sometimes } from 'faultline/properties'
import { Record } from 'immutable'

const ATOMIC = 'no participant commits while another aborts'
const { variant, next, send } = vocabularyOf(twoPhaseCommit, { messages: { reminder: {} } })

const manyParticipants = variant(twoPhaseCommit, 'many-participants', (original) => ({
  participant: {
    receive: {
      prepare: (state, prepare, context) =>
        context.nodes.participant.length > 7
          ? next(state, send(context.self, { type: 'reminder' }))
          : original.participant.receive.prepare(state, prepare, context),
      reminder: (state) => next(state),
    },
  },
}))

export const idle = suite(manyParticipants, propertiesOf(twoPhaseCommit, ATOMIC))

const remembersVotes = variant(twoPhaseCommit, 'remembers-votes', (original) => ({
  coordinator: { durable: [...original.coordinator.durable, 'yes'] },
}))
const onTop = variant(remembersVotes, 'on-top', (original) => ({
  participant: { receive: { decide: (...args) => original.participant.receive.decide(...args) } },
}))

export const layered = suite(onTop, propertiesOf(twoPhaseCommit, ATOMIC))

type Base = VocabularyOf<typeof twoPhaseCommit>
const { role, protocol } = vocabulary<Omit<Base, 'role'> & { role: Base['role'] | 'auditor' }>()
const { roles, cluster } = twoPhaseCommit.definition
const Auditor = Record({ reports: 0 })
const withAuditor = protocol({
  ...twoPhaseCommit.definition,
  name: 'with-auditor',
  roles: { ...roles, auditor: role({ init: () => Auditor() }) },
  cluster: (config) => ({ ...cluster(config), auditor: 1 }),
})

export const unaudited = suite(withAuditor, propertiesOf(twoPhaseCommit, ATOMIC))

const store = vocabularyOf(quorumStore)

/** It differs only if a replica crashes. */
const inMemory = store.variant(quorumStore, 'in-memory', { replica: { durable: [] } })

export const scripted = suite(inMemory, [
  ...propertiesOf(quorumStore, 'a version names one value'),
  script('a replica with a copy crashes', [
    { type: 'invoke', node: 'replica1' },
    {
      among: ['replica1', 'replica2'],
      until: ({ nodes }: ViewOf<typeof quorumStore>) => nodes.replica[0]!.copies.size > 0,
    },
    { type: 'crash', node: 'replica1' },
  ]),
])

export const afterCrashes = suite(inMemory, [
  ...propertiesOf(quorumStore, 'a version names one value'),
  sometimes('a client begins a third operation', ({ history }) => history.length > 4),
])
