/**
 * Checks real code that draws random values on further streams of them. All other phases work on stream 0.
 *
 * It reads from the diagnostics whether the code has drawn, and from the ledger which properties lack a witness. Each
 * stream gets a small check with a state of its own. Its witnesses, stalls and errors are added to the target's ledger,
 * and nothing else is, so a pass still rests on stream 0. The number of streams is noted for the report.
 *
 * It is a closing phase, because any search may be the first to reach a draw, and a target that has failed needs no
 * streams. The phases after it must still compare and report its violations.
 */
import { type LedgerFact, runPhases } from '../../../explore/verdicts/ledger/index.js'
import { ASSERTIONS_HOLD } from '../../../properties/kinds/failures/index.js'
import { type CheckPhase, CheckState, type SharedState } from '../check-state.js'
import { violatedFailureProperties } from '../counterexamples/assertions.js'
import { isSafetySettled } from '../proof.js'
import type { SamplingPlan } from '../sampling-plan.js'
import { mayDependOnStream } from '../streams/facts.js'
import { streamPlans } from '../streams/plan.js'
import { keepProperties } from '../target-outcome.js'
import { traceFailedAssertion } from './assertion.js'
import { searchWithinLimit } from './bounded.js'
import { sampleLiveness } from './lassos.js'
import { searchLiveness } from './liveness.js'
import { sampleRuns } from './runs.js'
import { shrinkFindings } from './shrink.js'

export const checkOtherStreams: CheckPhase = {
  async run(state) {
    const { plan, evidence } = state
    // Another configuration has failed, so the work is worthwhile only if this one would be reported as proved.
    if (evidence.isCutByOtherConfig && !evidence.searched?.requested.isComplete) return
    if (plan.triesStreams && needsStreams(state)) await checkStreams(state, plan)
  },
}

export function needsStreams(state: SharedState): boolean {
  const reports = [state.diagnostics.toReport(), state.evidence.searched?.requested.diagnostics]
  return mayDependOnStream(reports) && !isDecided(state)
}

const isDecided = (state: SharedState): boolean =>
  state.isDecided || state.ledger.error !== undefined || violatedFailureProperties(state.ledger).length > 0

/** `plan` has the limits of a whole check. The streams are tried in their order, up to the first that decides the target. */
export async function checkStreams(state: SharedState, plan: SamplingPlan): Promise<void> {
  const { target, ledger, inputs } = state
  const { pool, stop } = inputs
  const plans = streamPlans(target, plan)
  for (const [i, limits] of plans.entries()) {
    const stream = i + 1
    state.announce('other streams of random values', { done: i, total: plans.length })
    const onStream = { ...keepProperties(target, ({ name }) => !ledger.hasWitness(name)), stream }
    const own = new CheckState({ pool, stop, target: onStream, plan: limits })
    own.isClosing = true
    await runPhases(STREAM_PHASES, own)
    ledger.add(...findingsOf(own, stream))
    const reason = stop.reason()
    // A stream that was not tried might have failed, so a stop leaves no pass.
    if (reason === undefined) state.note({ otherStreams: stream })
    else ledger.add({ type: 'stop', by: 'limit', reason })
    if (reason !== undefined || isDecided(state)) return
  }
}

const sampleUnlessSettled: CheckPhase = {
  async run(state) {
    const isSettled = state.evidence.searched?.requested.isComplete && isSafetySettled(state.assessment())
    if (!isSettled || state.target.notSampled?.length) await sampleRuns.run(state)
  },
}

/** The search comes first, since it completes in many small programs, and then leaves the runs nothing to find. */
const STREAM_PHASES: readonly CheckPhase[] = [
  searchWithinLimit,
  sampleUnlessSettled,
  searchLiveness,
  sampleLiveness,
  shrinkFindings(),
  traceFailedAssertion,
]

/** The index and the path of a run mean another run on stream 0, where later phases would repeat them, so only the trace is kept. */
function findingsOf({ ledger, evidence }: CheckState, stream: number): LedgerFact[] {
  const names = new Set([...evidence.checked.map(({ name }) => name), ...violatedFailureProperties(ledger)])
  const found = [...names].flatMap((name): LedgerFact[] => {
    const { witness, stall } = ledger.about(name)
    const fact = witness ?? stall
    if (fact === undefined) return []
    const { path: _, origin, ...rest } = fact
    return [{ ...rest, origin: origin.reason === undefined ? {} : { reason: origin.reason } }]
  })
  const { stop } = ledger.about(ASSERTIONS_HOLD)
  if (stop?.by === 'assertion') return [...found, stop]
  if (ledger.error === undefined) return found
  const { error } = ledger.error
  error.message += `\nThis happened on stream ${stream} of random values.`
  return [...found, { type: 'error', error }]
}
