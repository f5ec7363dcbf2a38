/**
 * A participant of two-phase commit, written in Python, among the model's coordinator and the model's faults.
 *
 *   npx faultline check commit.check.ts --config buggy
 *   npx faultline exhaust commit.check.ts --config fixed
 */
import { suite } from 'faultline'
import { implemented, jsonLines } from 'faultline/implementation'
import { type Decision, type TwoPhaseCommit, twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

interface Status {
  vote: 'yes' | 'no' | null
  decision: Decision | null
  inDoubt: boolean
}

const cluster = { participants: 2, unwilling: [], crash: 'recovers' } as const

const commit = implemented(
  twoPhaseCommit,
  {
    participant: {
      adapter: jsonLines<Status, TwoPhaseCommit['message']>('python3', ['participant.py']),
      state: ({ vote, decision }) => ({ vote, decision }),
      timers: ({ inDoubt }) => (inDoubt ? ['decision'] : []),
      // The participant's messages happen to have the form of the model's.
      messages: { toModel: (message) => message, fromModel: (message) => message },
    },
  },
  {
    name: 'python-commit',
    configs: { buggy: { ...cluster, logsVote: false }, fixed: { ...cluster, logsVote: true } },
  },
)

export const commitSuite = suite(commit, propertiesOf(twoPhaseCommit))
