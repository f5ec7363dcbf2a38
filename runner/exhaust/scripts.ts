/**
 * Adds the scripts of a configuration to its exhaustive search. They serve two purposes. Each script gets a verdict of
 * its own, which says whether some run follows it. And if the search stops at a limit, the run of a script may lead to
 * states that it never reached, so guided search continues from there, and may find further violations.
 */

import type { ExhaustVerdict } from '../../explore/exhaustive/index.js'
import { toModel } from '../../explore/exhaustive/model/index.js'
import { DEPTH_DEFAULT, PROOF_STATES, verdictSubject } from '../../explore/index.js'
import type { ScriptFinding } from '../../explore/scripts/index.js'
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import { type AnyScript, scriptsFor } from '../../properties/internal.js'
import type { Trace } from '../../traces/index.js'
import { breaksContract } from '../check/bail.js'
import { summariseTarget } from '../check/target-outcome.js'
import { settleExpectation } from '../counterexamples/inherited.js'
import { applicableScripts, expected, type Target } from '../loading/targets.js'
import { wireTarget } from '../loading/wire-target.js'
import { continueInPool, type FollowedScript, followInPool, type ScriptContext } from '../scripts/index.js'
import { awaitJob, SHRINK_GRACE } from '../workers/deadline.js'
import type { SearchPlan } from './plan.js'
import type { ExhaustOutcome } from './search.js'

/** `exhaust` has no seed, and must give the same result each time. */
const SEED = 1

/**
 * Follows the scripts, calls `search`, and merges the results. The scripts go first, because the search may use up the
 * time limit. They can add violations to its outcome, but never proofs.
 */
export async function withScripts(
  workers: Pick<ScriptContext, 'pool' | 'stop'>,
  plan: SearchPlan,
  search: () => Promise<ExhaustOutcome>,
): Promise<ExhaustOutcome> {
  const { target, faults, scripts: budgets } = plan
  const context = { ...workers, wire: wireTarget(target, faults) }
  const followed = new Map<AnyScript, FollowedScript>()
  for (const script of target.scripts ?? []) followed.set(script, await followInPool(context, script, budgets.states))
  let outcome = await search()
  for (const script of applicableScripts(target)) {
    if (openProperties(outcome).length === 0) break
    const result = followed.get(script) ?? (await followInPool(context, script, budgets.states))
    outcome = await withFindings(context, plan, outcome, script, result)
  }
  return followed.size === 0 ? outcome : withVerdicts(plan, outcome, followed)
}

/**
 * A declared search may be a smaller version of a named configuration. Returns the scripts of that configuration which
 * do not apply to the smaller one, so that the report can name them. Those in `without` were left out on purpose.
 */
export function omittedScripts(target: Target): AnyScript[] {
  const { suite, exhaustive } = target
  const applicable = applicableScripts(target)
  const declared = exhaustive === undefined ? [] : scriptsFor(suite, exhaustive.config)
  return declared.filter((script) => !applicable.includes(script) && !exhaustive?.without?.includes(script.name))
}

/**
 * The safety properties for which it is worth continuing from a script: those that should hold, or the one that must
 * catch a planted bug, if they are not violated yet. There are none unless the search ended at its limit of states or
 * depth, with the contract intact.
 */
function openProperties({ target, report, properties }: ExhaustOutcome): string[] {
  if ((report?.end !== 'states' && report?.end !== 'depth') || breaksContract(properties)) return []
  return properties.flatMap((each) => {
    const isPromised = target.caughtBy === null ? each.expected === 'holds' : each.name === target.caughtBy
    return isSafety(each) && isPromised && each.verdict !== 'invalid' ? each.name : []
  })
}

/** Continues from the run of a script, and adds the violations that this finds to the outcome, with shrunk traces. */
async function withFindings(
  context: ScriptContext,
  { scripts: budgets }: SearchPlan,
  outcome: ExhaustOutcome,
  script: AnyScript,
  { path, verdict }: FollowedScript,
): Promise<ExhaustOutcome> {
  if (path === undefined) return outcome
  const { pool, stop, wire } = context
  const steps = verdict.verdict === 'valid' ? budgets.steps.first : 0
  const common = { seed: SEED, depth: DEPTH_DEFAULT }
  let findings: readonly ScriptFinding[] = []
  await continueInPool(context, openProperties(outcome), { ...common, path, steps, until: [] }, (found) => {
    findings = found
  })
  const counterexamples = new Map(outcome.counterexamples)
  for (const { property, path: run } of findings) {
    const request = { ...common, property, run, proofStates: PROOF_STATES, workers: 1 }
    const keep = (trace: Trace): void => void counterexamples.set(property, trace)
    const job = pool.run({ type: 'counterexample', target: wire, request }, keep)
    const result = await awaitJob(pool, job, stop, SHRINK_GRACE)
    if ('answer' in result) keep(result.answer)
  }
  const properties = outcome.properties.map((each): ExhaustVerdict => {
    const finding = findings.find(({ property }) => property === each.name)
    if (finding === undefined) return each
    const length = counterexamples.get(each.name)?.steps.length ?? finding.path.length
    const found = { length, fromScript: script.name, ...(finding.threw !== undefined && { reason: finding.threw }) }
    return { ...verdictSubject(each), expected: each.expected, verdict: 'invalid', ...found }
  })
  return { ...outcome, ...summariseTarget(outcome.target, properties), properties, counterexamples }
}

/** Adds the scripts' own verdicts. The run of a script that was followed is shown only for `--show`. */
function withVerdicts(
  { target, request }: SearchPlan,
  outcome: ExhaustOutcome,
  followed: ReadonlyMap<AnyScript, FollowedScript>,
): ExhaustOutcome {
  const [properties, counterexamples] = [[...outcome.properties], new Map(outcome.counterexamples)]
  for (const [script, { verdict, trace }] of followed) {
    const expectation = expected(target, script) ?? toModel(target.protocol).defaultExpectation
    const length = verdict.verdict === 'valid' && { length: trace!.steps.length }
    properties.push(
      settleExpectation(target, { ...verdictSubject(script), expected: expectation, ...verdict, ...length }),
    )
    if (trace !== undefined && (!length || request.showsReached)) counterexamples.set(script.name, trace)
  }
  return { ...outcome, ...summariseTarget(target, properties), properties, counterexamples }
}
