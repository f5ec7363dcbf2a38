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
import { isRepaired } from '../../../properties/kinds/origin/index.js'
import type { Trace } from '../../../traces/index.js'
import type { Statements } from '../../loading/statements.js'
import type { Target } from '../../loading/targets.js'
import { type Need, type TrialAnswer, tryStatements } from '../assuming/law.js'
import { needsOfDeadlock, needsOfRun } from '../assuming/needs.js'
import { asTraceOfModel } from '../assuming/trial-targets.js'
import { adviceToState } from '../assuming/wording.js'
import { mayHaveBug } from '../beyond/policy.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { isInheritedGuarantee, isLeftOpen } from '../counterexamples/inherited.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { CheckedProperty } from '../result.js'
import { allProperties, type TargetOutcome } from '../target-outcome.js'
import { phaseMemory } from './memory.js'

/** The properties whose findings have been tried: with assumptions about the system, and by giving them up. */
const triedOf = phaseMemory(() => ({ assumed: new Set<string>(), accepted: new Set<string>() }))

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
  const { target, checkAssuming, isVerbose } = state.inputs
  if (checkAssuming === undefined || !mayHaveBug(target)) return
  const { assumed, accepted } = triedOf(state)
  for (const property of properties) {
    const { name, inherited } = property
    const fact = state.ledger.finding(property)
    if (fact?.trace === undefined || isReachability(property)) continue
    const isUnexpected = property.expected === 'holds' || fact.source === 'comparison'
    if (isUnexpected && !assumed.has(name)) {
      assumed.add(name)
      await tryNeeds(state, property, (trace) => [...needsOfRun(target, trace), ...needsOfDeadlock(target, trace)])
    }
    // A failure is far more often a bug than a guarantee that is given up on purpose, so an ordinary report spares that trial.
    const asksToAccept = isLeftOpen(inherited) || (isUnexpected && isVerbose && mayBeGivenUp(target, property))
    if (asksToAccept && !accepted.has(name) && !state.outcome().assumptionAdvice?.has(name)) {
      accepted.add(name)
      const need: Need = { key: 'acceptedAnomalies', isExcuse: true, deny: () => ({ accepted: name }) }
      await tryNeeds(state, property, () => [need])
    }
  }
}

const mayBeGivenUp = (target: Target, { name, inherited }: CheckedProperty): boolean =>
  !isRepaired(target.suite, name) && (inherited?.status === 'lapsed' || isInheritedGuarantee(target, name))

async function tryNeeds(
  state: SharedState,
  property: CheckedProperty,
  needsOf: (trace: Trace) => Need[],
): Promise<void> {
  const { inputs, ledger } = state
  const { target, checkAssuming } = inputs
  const { name } = property
  const fact = ledger.finding(property)!
  let work = 0
  const search = async (statements: Statements): Promise<TrialAnswer<Trace>> => {
    if (inputs.stop.reason() !== undefined) return 'undecided'
    state.announce('trial of an assumption')
    const outcome = await checkAssuming!(statements, name)
    work += workOf(outcome) * (target.protocol.definition.runtime?.stepCost ?? 1)
    return failureOf(outcome, name)
  }
  const mayRefine = (): boolean => work < REFINING_WORK_MAX
  const { statements, survivor } = await tryStatements(fact.trace!, { needsOf, search, mayRefine })
  if (statements !== undefined) state.noteAssumptionAdvice(name, adviceToState(target, statements))
  if (survivor === undefined || survivor.verdict !== undefined) return
  const survivorName = survivor.property.name
  // The user keeps seeing a saved failure until it no longer fails.
  const keepsRun = fact.source === 'saved' && survivorName === name
  // A weaker property, which only the trial has, gets no verdict in this report.
  if (keepsRun || !allProperties(target).some((each) => each.name === survivorName)) return
  triedOf(state).assumed.add(survivorName)
  ledger.add(witnessOf(survivor))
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
