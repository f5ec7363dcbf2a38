/** After CUBRID/cubrid#7919: stopping a participant aborts its prepared transaction. */
import { suite, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'
import { propertiesOf } from 'faultline/properties'

const { variant, next } = vocabularyOf(twoPhaseCommit)

const restartAborts = variant(twoPhaseCommit, 'restart-aborts', {
  participant: { recover: (state) => next(state.set('decision', state.decision ?? 'abort')) },
})

export const checks = suite(restartAborts, propertiesOf(twoPhaseCommit))
