/** An inherited planted bug counts as harmless only if the property that passes could still have caught it. */
import { isHarmlessBug } from '../../summary/index.js'
import { awaitJob } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'

const TOO_WEAK =
  'the property also misses this bug in the original model, so it has become weaker; restore it, or remove the bug from variants'

export const examineUncaughtBug: CheckPhase = {
  async run(state) {
    const { target, wire, ledger, inputs } = state
    const property = target.caughtBy
    if (property === null || !isHarmlessBug(state.outcome())) return
    const job = inputs.pool.run({ type: 'missesOriginalBug', target: { ...wire, properties: [property] } })
    const result = await awaitJob(inputs.pool, job, inputs.stop)
    const reason = 'lost' in result ? result.lost : inputs.stop.reason()
    if ('answer' in result && result.answer)
      ledger.add({ type: 'unexercised', property, gap: { cause: 'vacuous', reason: TOO_WEAK } })
    else if (reason !== undefined) ledger.add({ type: 'stop', property, by: 'limit', reason })
  },
}
