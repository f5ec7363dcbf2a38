/**
 * Examines a planted bug that an edited copy has inherited, and that the check did not catch. The edit may have made
 * the bug harmless, but that is accepted only if the bug keeps the contract, and the check could still have caught it.
 *
 * It reads the verdict of the property that must catch the bug, and makes further runs of its own. If it finds a reason
 * for doubt, or is stopped, it adds a fact that turns that property's pass into `unknown`.
 *
 * It follows `addDirectDoubts` and `listUnexercised`, because it is needed only if the pass has survived them.
 */
import { DEPTH_DEFAULT } from '../../../explore/index.js'
import { isSafety } from '../../../kernel/base/property-kinds/index.js'
import { propertiesFor } from '../../../properties/kinds/index.js'
import { count } from '../../../traces/render/index.js'
import { expectationAt } from '../../loading/targets.js'
import { isHarmlessBug } from '../../summary/index.js'
import { awaitJob } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'

export const examineUncaughtBug: CheckPhase = {
  async run(state) {
    const { target, wire, ledger, inputs } = state
    const { caughtBy } = target
    if (caughtBy === null || !isHarmlessBug(state.assessment())) return
    const properties = propertiesFor(target.suite, target.config)
      .filter(isSafety)
      .filter((each) => each.name === caughtBy || (!each.lemma && expectationAt(target, each).type === 'holds'))
      .map(({ name }) => name)
    const { seed, depth } = state.plan
    const doubt = (reason: string): void => {
      ledger.add({ type: 'unexercised', property: caughtBy, gap: { cause: 'vacuous', reason } })
    }
    if (depth < DEPTH_DEFAULT && !ledger.holdsEverywhere(caughtBy))
      return doubt(`runs of ${count(depth, 'step')} may be too short for this bug; check it with the default depth`)
    const job = inputs.pool.run({ type: 'uncaughtBug', target: { ...wire, properties }, caughtBy, seed, depth })
    const result = await awaitJob(inputs.pool, job, inputs.stop)
    const stopped = 'lost' in result ? result.lost : inputs.stop.reason()
    if ('answer' in result && result.answer !== null) doubt(result.answer)
    else if (stopped !== undefined) ledger.add({ type: 'stop', property: caughtBy, by: 'limit', reason: stopped })
  },
}
