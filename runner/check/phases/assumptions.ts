/**
 * Tries whether an assumption that the model leaves unsaid would rule out a counterexample (`../assuming/law.ts`).
 *
 * It reads the shrunk traces of unexpected findings. If the statements silence one, it notes the advice to make them. If a violation
 * survives them, it adds that one to the ledger, where it takes the place of the first as the counterexample.
 *
 * It stands between shrinking and the report, so that the user is shown the bug, and not a run that an assumption would excuse.
 */
import type { WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Statements } from '../../loading/statements.js'
import { type TrialAnswer, tryStatements } from '../assuming/law.js'
import { needsOfRun } from '../assuming/needs.js'
import { asTraceOfModel } from '../assuming/trial-targets.js'
import { adviceToState } from '../assuming/wording.js'
import { mayHaveBug } from '../beyond/policy.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { CheckedProperty } from '../result.js'
import type { TargetOutcome } from '../target-outcome.js'
import { phaseMemory } from './memory.js'

/** The properties whose findings have been tried. */
const triedOf = phaseMemory(() => new Set<string>())

/** Work is counted in steps and states. A small design gets its exact limit within this. */
const REFINING_WORK_MAX = 100_000
const TRIAL_WORK_MIN = 4_000

const workOf = ({ steps, searched, laterSearches = [] }: TargetOutcome): number =>
  laterSearches.reduce((sum, { states }) => sum + states, TRIAL_WORK_MIN + steps + (searched?.requested.states ?? 0))

export const tryAssumptions: SharedPhase = {
  isMandatory: true,
  run: (state) => tryAssumptionsOf(state, state.verdicts()),
}

export async function tryAssumptionsOf(state: SharedState, properties: readonly CheckedProperty[]): Promise<void> {
  const { inputs, ledger } = state
  const { target, checkAssuming } = inputs
  if (checkAssuming === undefined || !mayHaveBug(target)) return
  const tried = triedOf(state)
  for (const property of properties) {
    const { name } = property
    const fact = ledger.finding(property)
    const isUnexpected = property.expected === 'holds' || fact?.source === 'comparison'
    if (fact?.trace === undefined || !isUnexpected || isReachability(property) || tried.has(name)) continue
    tried.add(name)
    let work = 0
    const search = async (statements: Statements): Promise<TrialAnswer<Trace>> => {
      if (inputs.stop.reason() !== undefined) return 'undecided'
      state.announce('trial of an assumption')
      const outcome = await checkAssuming(statements, name)
      work += workOf(outcome) * (target.protocol.definition.runtime?.stepCost ?? 1)
      return failureOf(outcome, name)
    }
    const { statements, survivor } = await tryStatements(fact.trace, {
      needsOf: (trace) => needsOfRun(target, trace),
      search,
      mayRefine: () => work < REFINING_WORK_MAX,
    })
    if (statements !== undefined) state.noteAssumptionAdvice(name, adviceToState(target, statements))
    // The user keeps seeing a saved failure until it no longer fails.
    const keepsRun = fact.source === 'saved' && survivor?.property.name === name
    if (survivor === undefined || survivor.verdict !== undefined || keepsRun) continue
    tried.add(survivor.property.name)
    ledger.add(witnessOf(survivor))
  }
}

/** A violation of the same property is preferred, because the user can then compare the two runs. */
function failureOf(outcome: TargetOutcome, violated: string): TrialAnswer<Trace> {
  const { properties, counterexamples, error, interrupted } = outcome
  const failed = properties.filter((each) => hasUnexpectedViolation([each]) || each.cause === 'no-progress')
  const first = failed.find(({ name }) => name === violated) ?? failed[0]
  if (first !== undefined) return counterexamples.get(first.name) ?? 'undecided'
  return error === undefined && interrupted === undefined ? 'no failure' : 'undecided'
}

const witnessOf = (trace: Trace): WitnessFact => ({
  type: 'witness',
  property: trace.property.name,
  source: 'survivor',
  verdict: 'invalid',
  origin: {},
  trace: asTraceOfModel(trace),
})
