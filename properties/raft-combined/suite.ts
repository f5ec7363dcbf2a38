/** The suite of Raft with its extensions combined, and three bugs that were reported in libraries. */
import * as model from '../../models/raft-combined/index.js'
import { catalogueSuite } from '../catalogue-suite.js'
import { harmlessSurvivors } from './accepted.js'
import { finalProperties } from './progress.js'
import { matchIndexIsOfThisIncarnation, membershipIsLatest, safetyProperties } from './safety.js'
import { witnesses } from './witnesses.js'

const provable = Object.keys(model.configs).filter((name) => name !== 'all-features')

export const raftCombinedSuite = catalogueSuite(
  model.raftCombined,
  [...safetyProperties, ...finalProperties, ...witnesses],
  {
    summary:
      'snapshots, joint consensus, learners, leadership transfer, CheckQuorum, pre-vote, unsynced writes and erased servers, in any combination',
    exhaustive: Object.fromEntries(provable.map((name) => [name, {}])),
    accepted: harmlessSurvivors,
    variants: [
      {
        variant: model.keepsPurgedMembership,
        caughtBy: membershipIsLatest.name,
        config: 'snapshot-and-change',
        about:
          "a follower installs a snapshot, but keeps its uncommitted membership because that has a higher index than the snapshot's (openraft issue 1808)",
        fix: "adopt the snapshot's membership whenever the snapshot replaces the entry of the current one",
        exhaustive: { 'snapshot-and-change': {} },
      },
      {
        variant: model.trustsTrailingEntries,
        caughtBy: membershipIsLatest.name,
        config: 'snapshot-and-change',
        about:
          "a follower retains its own entries behind a leader's snapshot, and takes its membership from them (ScyllaDB issue 9551)",
        fix: "never look up the membership in entries that a leader's snapshot covers",
        exhaustive: { 'snapshot-and-change': {} },
      },
      {
        variant: model.acceptsEarlierIncarnation,
        caughtBy: matchIndexIsOfThisIncarnation.name,
        config: 'rejoin',
        about:
          'a server is removed and rejoins empty within one term, and the leader counts a delayed reply from before (raft-rs issue 571)',
        fix: 'give a server a new identity when it rejoins, and ignore replies from its earlier one',
        exhaustive: { rejoin: {} },
      },
    ],
  },
)
