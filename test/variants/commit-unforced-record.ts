/**
 * Correct. A participant does not force the decision to disk, as for a commit in presumed commit (Mohan et al. 1986).
 * After a crash it is prepared again, and asks the coordinator, which gives the same decision.
 */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant } = vocabularyOf(twoPhaseCommit)

const unforced = variant(twoPhaseCommit, 'unforced-record', (original) => ({
  participant: {
    obsolete: () => false,
    recover: (state, context) =>
      original.participant.recover(state.decision === 'commit' ? state.set('decision', null) : state, context),
  },
}))

export const checks = suite(unforced, propertiesOf(twoPhaseCommit))
