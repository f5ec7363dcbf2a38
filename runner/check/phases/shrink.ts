/**
 * Turns the runs that other phases found into short traces, unless the report will not show them.
 *
 * It reads the witnesses and stalls in the ledger that have no trace yet, and the verdicts, which decide what a report
 * shows. It adds each of those facts again, now with its trace, or the error that shrinking met.
 *
 * It runs beside the bounded search, and again after each later group of searches. `reportViolations` follows each
 * time, so that a counterexample is printed without waiting for the more expensive searches. It also runs after an
 * error, since what was found before is still reported.
 *
 * If the user is waiting for a counterexample, its searches for a shorter run get only a small budget. If that was too little,
 * `shortenReported` gives them the whole one, once the counterexample is printed.
 */

import { errorFact, type StallFact, type WitnessFact } from '../../../explore/verdicts/ledger/index.js'
import {
  isLiveness,
  isReachability,
  isSafety,
  type JudgedOn,
  PROPERTY_KINDS,
} from '../../../kernel/base/property-kinds/index.js'
import { levelsAmong } from '../../../properties/oracles/lattices/index.js'
import { partsToProse, sentencesOf } from '../../../traces/explanation/index.js'
import { findTitle, propertyTitle, type Trace } from '../../../traces/index.js'
import { count } from '../../../traces/render/index.js'
import { configName } from '../../loading/targets.js'
import { announceFinding } from '../../platform/activity/index.js'
import { optionalPart } from '../../platform/optional-part.js'
import { contractFirst } from '../../summary/index.js'
import { awaitJob, SHRINK_GRACE } from '../../workers/deadline.js'
import type { SharedPhase, SharedState } from '../check-state.js'
import { urgentViolations } from '../early-violations.js'
import { hasUnexpectedViolation } from '../goal.js'
import type { CheckedProperty } from '../result.js'
import { phaseMemory } from './memory.js'

/**
 * The state limit of the search for a shorter run, for a finding of the first search. That finding is what the user is waiting for,
 * and it has already been compared with those of the smaller configurations.
 */
const FIRST_PROOF_STATES = 20_000

/** The shrinking that has started, by property and run. `report.ts` starts some while the runs continue, and none is done twice. */
const shrinkingOf = phaseMemory(() => new Map<string, Promise<void>>())

/** The counterexamples whose searches were cut short, each with the function that continues them. */
const postponedOf = phaseMemory((): (() => Promise<void>)[] => [])

/** Adds the shorter traces to the ledger, where they take the place of the reported ones. */
export async function shortenReported(state: SharedState): Promise<void> {
  for (const shorten of postponedOf(state).splice(0)) await shorten()
}

export const shrinkFindings = (isShrunk = (_property: string): boolean => true): SharedPhase => ({
  isMandatory: true,
  async run(state) {
    const due = unshrunkFindings(state).filter(({ name }) => isShrunk(name))
    if (due.length > 0) state.announce(`shrinking of ${count(due.length, 'counterexample')}`)
    // Workers that have nothing to shrink help with the proofs of minimality.
    const workers = Math.max(1, Math.floor(state.plan.window / due.length))
    await Promise.all(due.map((property) => shrinkFinding(state, property, workers)))
  },
})

export function unshrunkFindings(state: SharedState): CheckedProperty[] {
  const { target, plan, ledger } = state
  const verdicts = state.verdicts()
  const found = verdicts.filter((each) => ledger.finding(each) !== undefined)
  // Expected violations are shrunk only at the end, because `--bail` may end the check before they are reported.
  const isFinal = state.round.isLast || (state.isClosing && !state.isAnswered)
  const urgent = urgentViolations(target, plan.goal, verdicts)
  // A run that refutes a level of isolation or consistency also refutes the stronger ones, so an overview shows only
  // one.
  const implied = levelsAmong(verdicts)
    .filter((level) => found.includes(level) && level.run !== undefined && level.expected === 'refuted')
    .slice(1)
  const isShown = (each: CheckedProperty): boolean => {
    if (each.expected === 'holds' || urgent.includes(each)) return true
    if (!plan.goal.drawsExpected || !isFinal) return false
    if (!plan.goal.isSurvey) return true
    return target.caughtBy === null ? !implied.some(({ name }) => name === each.name) : each.name === target.caughtBy
  }
  return found.filter((each) => isShown(each) && ledger.finding(each)!.trace === undefined)
}

/**
 * The properties that can fail earlier in a run come first: their counterexamples are shorter, and closer to the cause.
 */
const SHORTEST_FIRST: readonly JudgedOn[] = ['steps', 'states', 'histories', 'quiescent-states']

/**
 * Whether the violation needs no trace. With `--bail`, a report that shows each property once draws only one
 * counterexample, and merely names the other violated properties.
 */
function isLeftOutByBail(state: SharedState, { name }: CheckedProperty): boolean {
  if (state.plan.goal.stopsAt !== 'violation' || !state.inputs.showsPropertyOnce) return false
  const violated = state.verdicts().filter((each) => isSafety(each) && hasUnexpectedViolation([each]))
  const [, ...others] = SHORTEST_FIRST.flatMap((judgedOn) =>
    violated.filter(({ kind }) => PROPERTY_KINDS[kind].judgedOn === judgedOn),
  ).sort(contractFirst)
  return others.some((each) => each.name === name)
}

/**
 * Shrinks the run that decided the property, unless that has already begun. The fact gets no trace if the job runs out
 * of memory or time before its first result.
 */
export function shrinkFinding(state: SharedState, property: CheckedProperty, workers: number): Promise<void> {
  const fact = state.ledger.finding(property)!
  if (isLeftOutByBail(state, property)) return Promise.resolve()
  const key = JSON.stringify([fact.property, fact.type, fact.source, fact.origin])
  const shrinking = shrinkingOf(state)
  if (fact.trace === undefined && !shrinking.has(key)) shrinking.set(key, shrink(state, fact, property, workers))
  return shrinking.get(key) ?? Promise.resolve()
}

async function shrink(
  state: SharedState,
  fact: WitnessFact | StallFact,
  verdict: CheckedProperty,
  workers: number,
): Promise<void> {
  const { target: checked, wire, plan, ledger } = state
  const { pool, stop, isFoundElsewhere, showsPropertyOnce, onViolations } = state.inputs
  const { property, origin, path } = fact
  const run = path ?? origin.run
  if (run === undefined) return
  const isRepeated = verdict.expected === 'holds' && (await isFoundElsewhere?.(property)) === true
  if (isRepeated && showsPropertyOnce) return
  // The search for a shorter run costs far more than shrinking, and one short run is enough to understand a bug.
  const isUrgent = fact.source === 'first' && !plan.hasGivenStates
  const proofStates = isRepeated ? 0 : Math.min(plan.proofStates, isUrgent ? FIRST_PROOF_STATES : Infinity)
  const request = { property, seed: origin.guided?.seed ?? plan.seed, run, depth: plan.depth, proofStates, workers }
  const target = isLiveness(verdict) ? { ...wire, properties: [property] } : wire
  let trace: Trace | undefined
  const isUnexpected = verdict.verdict === 'invalid' && !isReachability(verdict) && verdict.expected === 'holds'
  const title = findTitle(checked.suite.properties, property)
  const found = `found: ${checked.name} (${configName(checked)}) violates '${title}'. Shrinking it; Ctrl-C prints it as it is`
  const announcements = isUnexpected ? [announceFinding(found)] : []
  const isPrompt = isUnexpected && onViolations !== undefined
  let mayBeShortened: boolean | undefined
  const first = isPrompt ? { ...request, isPrompt } : request
  const job = pool.run({ type: 'counterexample', target, request: first }, (unproved) => {
    if (isUnexpected && trace === undefined) announcements.push(announceFinding(announcementOf(unproved)))
    trace = unproved
  })
  try {
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    if ('answer' in result) ({ mayBeShortened, ...trace } = result.answer)
  } catch (error) {
    ledger.add(errorFact(error))
  }
  for (const withdraw of announcements) withdraw()
  const shown = trace && withFirstOrigin(trace, fact)
  ledger.add({ ...fact, trace: shown })
  if (!mayBeShortened) return
  postponedOf(state).push(async () => {
    // A trial of assumptions may have replaced the counterexample.
    if (ledger.finding(verdict)?.trace !== shown || stop.reason() !== undefined) return
    state.announce('search for a shorter counterexample')
    const job = pool.run({ type: 'counterexample', target, request })
    const result = await optionalPart('the search for a shorter counterexample', awaitJob(pool, job, stop))
    if (result !== undefined && 'answer' in result && result.answer.steps.length < shown!.steps.length)
      ledger.add({ ...fact, trace: withFirstOrigin(result.answer, fact) })
  })
}

const withFirstOrigin = (trace: Trace, { firstFound }: WitnessFact | StallFact): Trace =>
  firstFound ? { ...trace, origin: { ...trace.origin, ...firstFound } } : trace

export const announcementOf = (trace: Trace): string =>
  [
    `found: '${propertyTitle(trace.property)}' fails after ${trace.steps.length} steps`,
    ...sentencesOf(trace).map(({ parts }) => `  ${partsToProse(parts)}`),
  ].join('\n')
