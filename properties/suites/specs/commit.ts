/**
 * Properties of commit protocols, stated on their resource managers. Source: Gray & Lamport (2006), TCommit and
 * TwoPhase.
 */
import type { Func } from '../../../kernel/machine/index.js'
import { transactionCommitSpec, twoPhaseCommitSpec } from '../../../models/specs/index.js'
import { machineSuite } from '../../kinds/machine-suite.js'
import { always, sometimes } from '../../kinds/property.js'
import type { Property } from '../../kinds/property-types.js'

type State = 'working' | 'prepared' | 'committed' | 'aborted'
interface View {
  readonly rmState: Func<string, State>
}

const managersIn = ({ rmState }: View, state: State) => rmState.keys.filter((rm) => rmState.get(rm) === state)

const consistent: Property<View> = always(
  'no resource manager commits while another aborts',
  (view) => managersIn(view, 'committed').length === 0 || managersIn(view, 'aborted').length === 0,
  {
    explain: (view) =>
      `${managersIn(view, 'committed').join(', ')} committed and ${managersIn(view, 'aborted').join(', ')} aborted.`,
  },
)
const allCommit: Property<View> = sometimes(
  'every resource manager commits',
  (view) => managersIn(view, 'committed').length === view.rmState.keys.length,
)
const allAbort: Property<View> = sometimes(
  'every resource manager aborts',
  (view) => managersIn(view, 'aborted').length === view.rmState.keys.length,
)

export const transactionCommitSpecSuite = machineSuite(transactionCommitSpec, [consistent, allCommit, allAbort])

export const twoPhaseCommitSpecSuite = machineSuite(twoPhaseCommitSpec, [
  consistent,
  always(
    'what the transaction manager decided, its resource managers obey',
    (view) => {
      if (view.tmState === 'committed') return managersIn(view, 'aborted').length === 0
      return managersIn(view, 'committed').length === 0
    },
    { title: 'no resource manager contradicts the transaction manager' },
  ),
  allCommit,
  allAbort,
])
