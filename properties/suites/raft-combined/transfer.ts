/** A leadership transfer succeeds unless something interferes. Aborting it would otherwise hide that it never can. Source: thesis, section 3.10. */
import type { NodeId } from '../../../kernel/index.js'
import { everyStep } from '../../kinds/step.js'
import { lemma } from '../../oracles/lemma.js'
import { isStableLeader, leaderTimers, membershipOf, ofEachRunningServer } from './progress.js'
import { asks, type CombinedView, type Config, isSameIncarnation, votersOf } from './safety.js'

/** Whether the server is a follower in this term that is allowed to begin another. */
function mayTakeOver(id: NodeId, term: number, view: CombinedView): boolean {
  const server = view.stateOf(id)
  if (server.role !== 'follower' || server.currentTerm !== term || term >= view.config.terms) return false
  const membership = membershipOf(server, view)
  return view.isUp(id) && votersOf(membership).has(id) && isSameIncarnation(id, membership, view)
}

/** The order is sent once, and a target that is erased or in a pre-vote of its own misses it. */
const ordersArrive = (config: Config): boolean =>
  !config.faults.loss && !asks(config, 'reset') && !(config.preVote && config.candidates?.length !== 0)

const leaderHandsOver = ofEachRunningServer(
  'an undisturbed transfer needs no abort',
  (leader, view, id) =>
    leader.transferee !== null &&
    isStableLeader(leader, view) &&
    mayTakeOver(leader.transferee, leader.currentTerm, view)
      ? `${id} waits for ${leader.transferee} to take over, and that server never campaigns.`
      : undefined,
  (config) => asks(config, 'transfer') && ordersArrive(config),
  { ignoredTimers: (config) => ['abortTransfer', ...leaderTimers(config)] },
)

/** If no other election can begin, an ignored candidate shows at quiescence, and the network need not be read. */
const mayLookLikeDisruption = ({ checkQuorum, candidates }: Config): boolean => checkQuorum && candidates?.length !== 0

function findFailedTakeover(before: CombinedView, after: CombinedView, id: NodeId, term: number): string | undefined {
  if (!mayTakeOver(id, term, before)) return undefined
  if (after.stateOf(id).currentTerm === term) return `${id} was told to take over, but began no election.`
  if (!mayLookLikeDisruption(after.config)) return undefined
  const isIgnorable = after.inFlight.some(
    ({ from, message }) =>
      from === id && message.type === 'requestVote' && message.term === term + 1 && !message.isTransfer,
  )
  return isIgnorable
    ? `${id} was told to take over, but its requestVote does not say so. The leader, and every server that hears it, will ignore it.`
    : undefined
}

/** A transfer to a learner, or to the leader itself, is refused. */
const hasSecondVoter = (config: Config): boolean => config.members > 1 || asks(config, 'add', 'reconfigure')

const targetTakesOver = everyStep<CombinedView>(
  'the target of a transfer begins an election that it can win',
  (before, after, event) =>
    event.type !== 'deliver' ||
    event.message.type !== 'timeoutNow' ||
    findFailedTakeover(before, after, event.node, event.message.term) === undefined,
  {
    only: (config) => asks(config, 'transfer') && hasSecondVoter(config),
    explain: (before, after, event) =>
      event.type === 'deliver'
        ? (findFailedTakeover(before, after, event.node, before.stateOf(event.node).currentTerm) ?? [])
        : [],
  },
)

export const transferProperties = [leaderHandsOver, lemma(targetTakesOver)]
