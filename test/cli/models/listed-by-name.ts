/** Suites that list their expected violations by the names of some of two-phase commit's configurations. */
import { always, suite, type ViewOf, vocabularyOf } from 'faultline'
import { twoPhaseCommit } from 'faultline/models/two-phase-commit'

const neverAborts = (...configs: string[]) =>
  always<ViewOf<typeof twoPhaseCommit>>('never aborts', ({ nodes }) => nodes.coordinator[0]!.decision !== 'abort', {
    refuted: Object.fromEntries(configs.map((name) => [name, 'a vote can time out'])),
  })

export const incomplete = suite(twoPhaseCommit, [
  neverAborts('willing', 'one-unwilling', 'three-willing', 'coordinator-lost', 'two-unwilling'),
])
export const unaware = suite(twoPhaseCommit, [neverAborts()])

const willing = twoPhaseCommit.definition.configs.willing!
const configs = { willing, general: { ...willing, participants: 1 } }
export const own = suite(
  vocabularyOf(twoPhaseCommit).protocol({ ...twoPhaseCommit.definition, name: 'own', configs }),
  [neverAborts('willing')],
)
