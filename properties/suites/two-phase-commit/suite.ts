/** Properties of atomic commitment. Source: Gray & Lamport, "Consensus on Transaction Commit" (2006), section 2. */
import type { NodeId, ViewOf } from '../../../kernel/index.js'
import { mayStayCutOff } from '../../../models/index.js'
import { transactionCommitSpec } from '../../../models/specs/index.js'
import * as model from '../../../models/two-phase-commit/index.js'
import { type Decision, twoPhaseCommit } from '../../../models/two-phase-commit/index.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { leadsTo } from '../../kinds/liveness.js'
import { forEachNodeStep, writtenOnce } from '../../kinds/node-steps.js'
import { always, finallyHolds, none, sometimes } from '../../kinds/property.js'
import { refines } from '../../kinds/refinement.js'
import { everyStep } from '../../kinds/step.js'
import { everyClientGetsResponse } from '../../oracles/client-responses.js'
import { lemma } from '../../oracles/lemma.js'

type View = ViewOf<typeof twoPhaseCommit>
type Config = View['config']

const BLOCKING =
  'two-phase commit blocks while the coordinator is down; avoiding that takes a replicated decision, as in Paxos Commit'

const allVoteYes = ({ unwilling }: Config): boolean => unwilling.length === 0
/** Whether any participant may vote yes and then wait. */
const mayPrepare = ({ participants, unwilling }: Config): boolean => unwilling.length < participants
const mayBlockForever = (config: Config): boolean => config.crash === 'is final' && mayPrepare(config)

/** Names of the participants that took a decision. */
const participantsThatDecided = ({ nodes, ids }: View, decision: Decision) =>
  ids.participant.filter((_, i) => nodes.participant[i]!.decision === decision)

/** The outcomes reported to clients. */
const reportedOutcomes = ({ history }: View) => history.flatMap(({ type, value }) => (type === 'ok' ? [value] : []))

const isDecision = (value: unknown): boolean => value === 'commit' || value === 'abort'

/** Live participants that voted yes and have not learned the decision. */
const blockedParticipants = ({ nodes, ids, isUp }: View) =>
  ids.participant.filter((id, i) => {
    const { vote, decision } = nodes.participant[i]!
    return vote === 'yes' && decision === null && isUp(id)
  })

const atomic = always<View>(
  'no participant commits while another aborts',
  (view) => participantsThatDecided(view, 'commit').length === 0 || participantsThatDecided(view, 'abort').length === 0,
  {
    explain: (view) =>
      `${participantsThatDecided(view, 'commit').join(', ')} committed and ${participantsThatDecided(view, 'abort').join(', ')} aborted the same transaction.`,
  },
)

const valid = always<View>(
  'a commit needs the yes of every participant',
  (view) =>
    participantsThatDecided(view, 'commit').length === 0 || view.nodes.participant.every(({ vote }) => vote === 'yes'),
  {
    title: 'a commit requires a yes vote from every participant',
    explain: (view) => {
      const without = view.ids.participant.filter((_, i) => view.nodes.participant[i]!.vote !== 'yes')
      return `${participantsThatDecided(view, 'commit').join(' and ')} committed without a yes vote from ${without.join(' and ')}.`
    },
  },
)

/** The participants that committed, and the clients if they were told so. */
const committers = (view: View): string[] => [
  ...participantsThatDecided(view, 'commit').map((id) => `${id} committed`),
  ...(reportedOutcomes(view).includes('commit') ? ['the client was told commit'] : []),
]

/** Validity, stated without votes: a design may add kinds of vote, or forget one. */
const vetoIsRespected = always<View>(
  'nothing commits if a participant is unwilling',
  (view) => allVoteYes(view.config) || committers(view).length === 0,
  {
    only: (config) => !allVoteYes(config),
    explain: (view) => `${view.config.unwilling.join(' and ')} cannot commit, but ${committers(view).join(', and ')}.`,
  },
)

const invalidVoters = ({ nodes, ids, config }: View) =>
  ids.participant.filter((id, i) => config.unwilling.includes(id) && nodes.participant[i]!.vote === 'yes')

const votesAreValid = always<View>('an unwilling participant never votes yes', none(invalidVoters), {
  only: (config) => !allVoteYes(config),
  explain: (view) => `${invalidVoters(view).join(' and ')} cannot commit the transaction, but voted yes.`,
})

const undecidedNoVoters = ({ nodes, ids, isUp }: View) =>
  ids.participant.filter((id, i) => {
    const { vote, decision } = nodes.participant[i]!
    return vote === 'no' && decision !== 'abort' && isUp(id)
  })

const noVotersAbort = finallyHolds<View>('every participant that voted no aborts', none(undecidedNoVoters), {
  explain: (view) => `${undecidedNoVoters(view).join(' and ')} voted no, but ends without an abort on record.`,
})

/**
 * A failed request has not taken effect, and never will. One of several may fail while another commits the transaction,
 * so only the failure of all of them means abort.
 */
function haveAllRequestsFailed({ history }: View): boolean {
  const [invoked, failed] = (['invoke', 'fail'] as const).map(
    (wanted) => history.filter(({ type }) => type === wanted).length,
  )
  return failed! > 0 && failed === invoked
}

/** Responses are also compared with each other, because participants may have forgotten their decision by the time of a retry. */
function responseMismatch(view: View): string | undefined {
  const answers = reportedOutcomes(view)
  const someDecided = (decision: Decision) => participantsThatDecided(view, decision).length > 0
  if (!answers.every(isDecision)) return 'The response to the client says neither commit nor abort.'
  const contradicted = answers.find((answer) => someDecided(answer === 'commit' ? 'abort' : 'commit'))
  if (contradicted !== undefined) return `The client was told ${contradicted}, and a participant did the opposite.`
  if (answers.includes('commit') && answers.includes('abort'))
    return 'One request for the transaction was answered with commit, and another with abort.'
  if (haveAllRequestsFailed(view) && someDecided('commit'))
    return 'Every request failed, which says that it took no effect, but a participant committed.'
  return undefined
}

const responseMatchesDecision = always<View>(
  'the client is told what the participants do',
  (view) => responseMismatch(view) === undefined,
  { title: 'the response matches the decision of the participants', explain: (view) => responseMismatch(view) ?? [] },
)

/**
 * A participant may forget its decision and learn it again, as in presumed commit, or discard the record of a finished
 * transaction. But if a crash erases a commit, it must leave the participant prepared, or nothing would complete that commit.
 */
const neverReversed = everyStep<View>(
  'no participant reverses its decision',
  forEachNodeStep<View, 'participant'>('participant', (before, after, event) => {
    if (before.decision === null) return true
    if (after.decision !== null) return after.decision === before.decision
    return event.type !== 'crash' || before.decision === 'abort' || after.vote === 'yes'
  }),
  { title: 'no participant reverses its decision, or loses a commit in a crash' },
)

function resourceManagerState({ vote, decision }: View['nodes']['participant'][number]) {
  if (decision !== null) return decision === 'commit' ? 'committed' : 'aborted'
  return vote === 'yes' ? 'prepared' : 'working'
}

const implementsTransactionCommit = refines(
  transactionCommitSpec,
  // Participant i is the resource manager `rm${i}`.
  ({ nodes }: View) => ({
    rmState: (rm: string) => resourceManagerState(nodes.participant[Number(rm.slice('rm'.length)) - 1]!),
  }),
  {
    config: ({ participants }) => ({ rms: participants }),
    searchedIn: ({ participants, crash }) => participants < 3 || crash === 'is final',
  },
)

const unblocked = finallyHolds<View>(
  'every participant that voted yes learns the decision',
  none(blockedParticipants),
  {
    limitation: BLOCKING,
    refuted: (config) =>
      mayBlockForever(config)
        ? 'a prepared participant cannot decide on its own, and no live node knows the decision'
        : undefined,
    explain: (view) => [
      `${blockedParticipants(view).join(' and ')} voted yes and can neither commit nor abort alone.`,
      ...(view.isUp('coordinator') ? [] : ['The coordinator crashed permanently, so the locks are held forever.']),
    ],
  },
)

const isBlocked = (view: View) => blockedParticipants(view).length > 0
const explainBlocked = (view: View) => [
  `${blockedParticipants(view).join(' and ')} voted yes and can neither commit nor abort alone.`,
  ...(view.isUp('coordinator') ? [] : ['The coordinator is down; the locks are held until it restarts.']),
]

const blocksOnlyWithoutCoordinator = finallyHolds<View>(
  'a participant blocks only while the coordinator is down',
  (view) => !isBlocked(view) || !view.isUp('coordinator'),
  { only: mayBlockForever, explain: (view) => [...explainBlocked(view), 'The coordinator is up.'] },
)

const isAbortKnown = (view: View): boolean =>
  view.nodes.coordinator[0]!.decision === 'abort' ||
  participantsThatDecided(view, 'abort').length > 0 ||
  reportedOutcomes(view).includes('abort')

/** Whether a participant owes no decision any more. If the transaction has aborted, it may just erase its record. */
function isReleased(view: View, id: NodeId): boolean {
  const { vote, decision } = view.nodes.participant[view.ids.participant.indexOf(id)]!
  if (decision !== null || (view.config.crash === 'is final' && !view.isUp(id))) return true
  return vote !== 'yes' && isAbortKnown(view)
}

/**
 * The obligation belongs to one participant. If it ended whenever no participant is blocked, a design could meet it by
 * forgetting a yes vote in a crash, and lose its part of a committed transaction.
 *
 * Crashes are faults, so recovery is not implicit. Restarts need an explicit fairness assumption.
 */
const terminates = leadsTo<View>(
  'whoever is prepared decides in the end, if what crashed is restarted',
  (view, id: NodeId) => blockedParticipants(view).includes(id),
  isReleased,
  {
    forEach: ({ ids }) => ids.participant,
    title: 'every prepared participant eventually decides, if crashed nodes restart',
    only: (config) => mayPrepare(config) && !mayStayCutOff(config.faults ?? {}),
    searchedIn: ({ participants }) => participants < 3,
    fairness: { weak: ['deliver', 'timeout', 'invoke', 'restart', 'heal', 'resume'] },
    limitation: BLOCKING,
    refuted: (config) =>
      mayBlockForever(config)
        ? 'the coordinator crashes permanently while participants wait for its decision'
        : undefined,
    explain: (view) =>
      isBlocked(view)
        ? explainBlocked(view)
        : 'A participant has forgotten that it voted yes, and never records the decision.',
  },
)

export const twoPhaseCommitSuite = catalogueSuite(
  twoPhaseCommit,
  [
    atomic,
    vetoIsRespected,
    lemma(valid),
    lemma(votesAreValid),
    responseMatchesDecision,
    lemma(everyStep<View>('a vote is never changed', writtenOnce('participant', 'vote'))),
    neverReversed,
    lemma(everyStep<View>("a participant's decision is never changed", writtenOnce('participant', 'decision'))),
    lemma(everyStep<View>("the coordinator's decision is never changed", writtenOnce('coordinator', 'decision'))),
    lemma(implementsTransactionCommit),
    unblocked,
    blocksOnlyWithoutCoordinator,
    lemma(noVotersAbort),
    everyClientGetsResponse<View>(),
    terminates,
    lemma(
      sometimes('every participant commits', ({ nodes }) => nodes.participant.every((p) => p.decision === 'commit'), {
        only: allVoteYes,
      }),
    ),
    lemma(sometimes('every participant aborts', ({ nodes }) => nodes.participant.every((p) => p.decision === 'abort'))),
    sometimes('the client is told to have committed', (view) => reportedOutcomes(view).includes('commit'), {
      title: 'the client receives a commit response',
      only: allVoteYes,
    }),
    lemma(
      sometimes(
        'a participant is prepared while the coordinator is down',
        (view) => blockedParticipants(view).length > 0 && !view.isUp('coordinator'),
        { only: (config) => mayPrepare(config) && (config.faults?.crash ?? (config.faults ? 0 : 1)) > 0 },
      ),
    ),
  ],
  {
    summary: 'atomic commitment, and how the loss of the coordinator blocks every participant',
    exhaustive: {
      willing: {},
      'one-unwilling': {},
      'coordinator-lost': {},
      'two-unwilling': {},
      'three-willing-reliable': {
        config: 'three-willing',
        faults: { loss: 0, duplication: 0 },
        symmetry: true,
        // The mapping of the refinement names the participants, so it is not symmetric.
        without: [implementsTransactionCommit.name, terminates.name],
      },
      // With three participants that recover, liveness has too many transitions.
      'three-willing': { without: [terminates.name], large: true },
    },
    variants: [
      {
        variant: model.impatientParticipant,
        caughtBy: atomic.name,
        about: 'a participant that voted yes aborts unilaterally on a timeout',
        fix: 'after voting yes, wait for the decision or ask for it, and never decide alone',
        exhaustive: { willing: {} },
      },
      {
        variant: model.decisionNotLogged,
        caughtBy: atomic.name,
        about: 'the coordinator announces its decision before it is on disk, and decides again after a crash',
        fix: 'write the decision to disk before sending it',
        exhaustive: { willing: {} },
      },
      {
        variant: model.silenceIsConsent,
        caughtBy: valid.name,
        config: 'one-unwilling',
        about: 'the coordinator treats a vote that times out as yes',
        fix: 'abort when a vote is missing',
        exhaustive: { 'one-unwilling': {} },
      },
    ],
    accepted: [
      {
        mutants: ['coordinator.recover: drop send decide', 'coordinator.timeout.votes: drop send decide'],
        differs: ['participant.decision', 'fewer outcomes'],
        because:
          'a prepared participant asks for the decision, one that voted no has aborted, and one that has not voted holds nothing',
      },
      {
        mutants: ['coordinator.recover: drop complete', 'coordinator.recover: fail instead'],
        because: "the crash has already ended the client's operation as indeterminate",
      },
      {
        mutants: ['coordinator.timeout.votes: fail instead'],
        differs: ['responses'],
        because: 'the timeout aborts the transaction, so the request has indeed had no effect',
      },
      {
        mutants: ['coordinator.invoke.commit: fail instead'],
        differs: ['responses'],
        because:
          'only a request that repeats a decided transaction is answered at once, and it has no effect of its own',
      },
    ],
  },
)
