/**
 * Raises the default depth for a workload that is too long for it (see `explore/random/sample/deepen.ts`).
 *
 * It reads which `finally` properties the configuration has. It adds nothing to the ledger. It sets `evidence.depth`, which replaces the
 * depth in the plan of every round, and `evidence.isEndless` if no depth lets a `finally` be judged.
 *
 * It precedes all random runs. A run depends on the depth as well as on its seed and index, so all phases must use the same depth
 * for an index to name the same run in each of them.
 */
import { DEPTH_DEFAULT } from '../../../explore/index.js'
import type { Deepening, DeepeningRequest } from '../../../explore/random/sample/index.js'
import { isQuiescenceProperty } from '../../../kernel/base/property-kinds/index.js'
import { modelKind } from '../../../kernel/index.js'
import { propertiesFor } from '../../../properties/kinds/index.js'
import type { WireTarget } from '../../loading/wire-target.js'
import { tryJob } from '../../workers/deadline.js'
import type { CheckPhase } from '../check-state.js'
import { withDepth } from '../run-length.js'

declare module '../../workers/messages.js' {
  interface CommandJobs {
    deepen: {
      readonly type: 'deepen'
      readonly target: WireTarget
      readonly properties: readonly string[]
      readonly request: DeepeningRequest
    }
  }
  interface Answers {
    deepen: Deepening
  }
}

/**
 * By how much the depth may grow, and the share of the first runs that must be too short for it. With real code, even the trials are
 * costly, so they end at the first run that is long enough.
 */
const LIMITS = { model: { growthMax: 32, shortShare: 1 / 4 }, realCode: { growthMax: 4, shortShare: 1 } }

export const deepenRuns: CheckPhase = {
  async run(state) {
    const { target, plan, evidence, inputs } = state
    // The properties that `--property` left out count too, so that selecting one never changes the runs.
    const properties = propertiesFor(target.suite, target.config)
      .filter(isQuiescenceProperty)
      .map(({ name }) => name)
    if (!plan.mayDeepen || plan.depth !== DEPTH_DEFAULT) return
    // A plain machine has neither clients nor a `finally`.
    if (!modelKind(target.protocol).hasNetwork) return
    const { growthMax, shortShare } = LIMITS[target.protocol.definition.runtime === undefined ? 'model' : 'realCode']
    state.announce('choosing the depth')
    const request = { seed: plan.seed, depth: plan.depth, depthMax: plan.depth * growthMax, shortShare }
    const deepening = await tryJob(inputs, { type: 'deepen', target: state.wire, properties, request })
    if (deepening === undefined) return
    const { depth, isEndless } = deepening
    if (isEndless) evidence.isEndless = true
    if (depth === plan.depth) return
    evidence.depth = depth
    state.plan = withDepth(plan, depth)
    state.round = { ...state.round, depth }
  },
}
