/** An inherited planted bug counts as harmless only if it keeps the contract, and the check could still have caught it. */
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { propertiesFor } from '../../../properties/index.js'
import { expectationAt } from '../../loading/targets.js'
import { isHarmlessBug } from '../../summary/index.js'
import { awaitJob } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'

export const examineUncaughtBug: CheckPhase = {
  async run(state) {
    const { target, wire, ledger, inputs } = state
    const { caughtBy } = target
    if (caughtBy === null || !isHarmlessBug(state.outcome())) return
    const properties = propertiesFor(target.suite, target.config)
      .filter((each) => each.name !== caughtBy && !each.lemma && isSafety(each))
      .filter((each) => expectationAt(target, each).type === 'holds')
      .map(({ name }) => name)
    const { seed, depth } = state.plan
    const job = inputs.pool.run({ type: 'uncaughtBug', target: { ...wire, properties }, caughtBy, seed, depth })
    const result = await awaitJob(inputs.pool, job, inputs.stop)
    const stopped = 'lost' in result ? result.lost : inputs.stop.reason()
    if ('answer' in result && result.answer !== null)
      ledger.add({ type: 'unexercised', property: caughtBy, gap: { cause: 'vacuous', reason: result.answer } })
    else if (stopped !== undefined) ledger.add({ type: 'stop', property: caughtBy, by: 'limit', reason: stopped })
  },
}
