/** One forged message breaks Raft's guarantees at the two correct servers. */
import { List } from 'immutable'
import type { ViewOf } from '../../../kernel/index.js'
import { raftByzantine, skipsLogComparison } from '../../../models/raft-byzantine/index.js'
import { LIAR } from '../../../models/raft-byzantine/model.js'
import { catalogueSuite } from '../../catalogue-suite.js'
import { sometimes } from '../../kinds/property.js'
import { catchesUp } from '../../oracles/catch-up.js'
import {
  acknowledgedWritesSurvive,
  committedLogsAgree,
  NO_LOST_WRITE,
  raftReplica,
} from '../../oracles/replicated-log.js'

type View = ViewOf<typeof raftByzantine>
type Config = View['config']

/** Nothing is promised about the liar's own state. */
const correctReplica = (server: View['nodes']['server'][number], id: string) =>
  id === LIAR ? { ...raftReplica(server), leads: false, committed: List<object>() } : raftReplica(server)

const REASONS: Record<Config['lie'], string> = {
  vote: 'the liar votes for a candidate that lacks a committed entry',
  acknowledgement: 'the liar acknowledges an entry that it has not stored, so only the leader has it',
  entry: "a follower takes the liar's entry for the leader's, because both have the same term and index",
}
const limitation =
  'Raft tolerates crashes only; one liar needs a Byzantine protocol and four nodes (see reliable-broadcast)'

export const raftByzantineSuite = catalogueSuite(
  raftByzantine,
  [
    acknowledgedWritesSurvive<View>(correctReplica, {
      limitation,
      refuted: ({ lie, lies, timeouts }) => (lies > 0 && timeouts > 0 ? REASONS[lie] : undefined),
    }),
    committedLogsAgree<View>(correctReplica, {
      limitation,
      refuted: ({ lie, lies, timeouts }) => (lies > 0 && (timeouts > 0 || lie === 'entry') ? REASONS[lie] : undefined),
    }),
    catchesUp<View>({ role: 'server', describe: raftReplica, only: ({ lies }) => lies === 0 }),
    sometimes('the write is acknowledged', ({ history }) => history.some(({ type }) => type === 'ok')),
  ],
  {
    summary: 'Raft with one liar: a false vote, a false acknowledgement or a forged entry breaks its guarantees',
    exhaustive: { honest: {}, 'false-vote': {}, 'false-acknowledgement': {}, 'forged-entry': {} },
    variants: [
      {
        variant: skipsLogComparison,
        caughtBy: NO_LOST_WRITE,
        config: 'honest',
        about: 'correct servers vote as the liar does, without comparing logs',
        fix: "vote only for a candidate whose log is at least as up to date as the voter's",
        exhaustive: { honest: {} },
      },
    ],
  },
)
