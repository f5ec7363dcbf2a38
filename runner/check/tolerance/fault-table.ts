/**
 * Checks a design that has passed with each kind of fault, once and twice. Every row is an ordinary check with other budgets, so its
 * verdicts have the conditions that a report of `check` would state.
 */
import { mergeActivities } from '../../../explore/judging/coverage/index.js'
import { findObstacle } from '../../../explore/verdicts/unexercised/index.js'
import type { BudgetName } from '../../../kernel/base/events/index.js'
import { isReachability, isScript } from '../../../kernel/base/property-kinds/index.js'
import { type Budgets, catchModelError, ModelError } from '../../../kernel/index.js'
import { budgetsJson, buildCluster } from '../../../kernel/system/index.js'
import { propertyTitle } from '../../../traces/index.js'
import type { Target } from '../../loading/targets.js'
import { currentEnvironment } from '../../platform/environment.js'
import type { JobRunner } from '../../workers/deadline.js'
import { largestPlan } from '../group-plans.js'
import type { CheckFlags } from '../options.js'
import { checkPhases } from '../phases/index.js'
import { checkEvidence } from '../summary.js'
import { TargetCheck } from '../target-check.js'
import { allProperties, keepProperties, type TargetOutcome } from '../target-outcome.js'
import { commandInSetting } from '../wording/target-commands.js'
import { FAULT_BUDGETS, type FaultKind, faultKinds, oneOfEach, type RowBudgets } from './fault-kinds.js'
import type { FaultRowOutput, FaultTableOutput } from './result.js'
import { isPassingRow } from './wording.js'

export interface RowEffort {
  readonly runs: number
  readonly states: number
}

/** Returns `undefined` if no property is expected to hold. */
export async function faultTableOf(
  runner: JobRunner,
  outcome: TargetOutcome,
  flags: CheckFlags,
  effort: RowEffort,
): Promise<FaultTableOutput | undefined> {
  // A property that the check left unknown stays in, so that no row passes without it.
  const promises = outcome.properties.filter(
    (each) => each.verdict !== 'invalid' && each.expected !== 'refuted' && !isReachability(each) && !isScript(each),
  )
  // A lemma describes how the design works under its declared faults, and promises nothing beyond them.
  const judged = promises.some(({ lemma }) => !lemma) ? promises.filter(({ lemma }) => !lemma) : promises
  if (judged.length === 0) return undefined
  const target = keepProperties({ ...outcome.target, scripts: [] }, ({ name }) =>
    judged.some((each) => each.name === name),
  )
  const checker = new RowChecker(runner, target, outcome.budgets!, flags, effort)
  const kinds = faultKinds().filter((kind) => checker.canDeclare(kind.faults(1)))
  const rowsOf = async (kind: FaultKind): Promise<FaultRowOutput[]> => {
    const once = await checker.check(kind.label(1), kind.faults(1), kind.name)
    return once.runs + once.states === 0 && once.result === 'not exercised'
      ? [once]
      : [once, await checker.check(kind.label(2), kind.faults(2), kind.name, once)]
  }
  const [none, byKind] = await Promise.all([checker.check('no fault', {}), Promise.all(kinds.map(rowsOf))])
  const passed = kinds.filter((kind, i) => !kind.isPermanent && isPassingRow(byKind[i]![0]!))
  const label = `1 of each that passed${kinds.some((kind, i) => kind.isPermanent && isPassingRow(byKind[i]![0]!)) ? ', none permanent' : ''}`
  const together = passed.length > 1 ? [await checker.check(label, oneOfEach(passed))] : []
  const omitted = outcome.properties.filter(
    (each) => !promises.includes(each) && !each.lemma && !isReachability(each) && !isScript(each),
  )
  return {
    properties: judged.map(propertyTitle),
    omitted: omitted.map(propertyTitle),
    rows: [none, ...byKind.flat(), ...together],
  }
}

class RowChecker {
  constructor(
    private readonly runner: JobRunner,
    private readonly target: Target,
    private readonly declared: Budgets,
    private readonly flags: CheckFlags,
    private readonly effort: RowEffort,
  ) {}

  /** False for a fault that needs something which the model lacks, such as a clock. */
  canDeclare(faults: RowBudgets): boolean {
    return !(this.#clusterWith(faults) instanceof ModelError)
  }

  /** `exercised` is the budget that the row is about. The runs of the row `fewer` are runs of this one too. */
  async check(
    label: string,
    faults: RowBudgets,
    exercised?: BudgetName,
    fewer?: FaultRowOutput,
  ): Promise<FaultRowOutput> {
    const overrides = this.#overridesFor(faults)
    const subject = { label, faults: budgetsJson(faults as Budgets), properties: [] }
    const cluster = this.#clusterWith(faults)
    const obstacle = exercised && !(cluster instanceof ModelError) ? findObstacle(cluster, exercised) : undefined
    if (obstacle !== undefined)
      return { ...subject, result: 'not exercised', reason: obstacle.reason, runs: 0, states: 0 }
    const command = currentEnvironment().inMemory === undefined && commandInSetting('check', this.target, overrides)
    const row = { ...subject, runs: 0, states: 0, ...(command && { command }) }
    const violated = new Set(fewer?.result === 'violated' ? fewer.properties : [])
    // A violation ends the searches of a check, so the other properties get another.
    for (;;) {
      const open = keepProperties(this.target, (each) => !violated.has(propertyTitle(each)))
      const outcome = allProperties(open).length === 0 ? undefined : await this.#run(open, overrides)
      const found = outcome?.properties.filter(({ verdict }) => verdict === 'invalid').map(propertyTitle) ?? []
      const isNew = found.some((title) => !violated.has(title))
      for (const title of found) violated.add(title)
      if (outcome !== undefined)
        Object.assign(row, { runs: outcome.runs, states: outcome.searched?.requested.states ?? 0 })
      if (violated.size === 0) return { ...row, ...resultOf(outcome!, exercised) }
      if (isNew) continue
      const titles = allProperties(this.target).map(propertyTitle)
      return {
        ...row,
        result: 'violated',
        properties: [...violated].sort((a, b) => titles.indexOf(a) - titles.indexOf(b)),
      }
    }
  }

  /** Only the budgets that would otherwise be above 0 are named, which keeps the command short. */
  #overridesFor(faults: RowBudgets): Record<string, number> {
    const zeros = FAULT_BUDGETS.filter((name) => this.declared[name] > 0 || (name === 'unsent' && faults.crash))
    return { ...this.flags.faults, ...Object.fromEntries(zeros.map((name) => [name, 0])), ...faults }
  }

  #clusterWith(faults: RowBudgets) {
    const { protocol, config } = this.target
    return catchModelError(() => buildCluster(protocol, { config, faults: this.#overridesFor(faults) }))
  }

  #run(target: Target, faults: Record<string, number>): Promise<TargetOutcome> {
    const { flags, effort } = this
    const { seed, depth, workers } = flags
    const plan = largestPlan({ seed, depth, ...effort, workers, database: false } as CheckFlags, [], false)
    const goal = { ...plan.goal, makesAllRuns: false }
    const limits = { ...plan, faults, goal, window: 1, proofStates: 0, restrictionStates: 0, scopeStates: 0 }
    // A proof is required of the declared faults only. `assuming` keeps these jobs out of the coverage of the configuration.
    const row = { ...target, suite: { ...target.suite, proved: [] }, reference: { ...target.reference, assuming: {} } }
    const { pool, stop } = this.runner
    return new TargetCheck(
      { pool, stop, target: row, plan: limits },
      checkPhases(() => false),
    ).run()
  }
}

type RowResult = Pick<FaultRowOutput, 'result'> & Partial<FaultRowOutput>

/** For a check that has found no violation. */
function resultOf(outcome: TargetOutcome, exercised: BudgetName | undefined): RowResult {
  const { properties, error, searched } = outcome
  if (error !== undefined) return { result: 'error', reason: error.message.split('\n')[0]! }
  const unknown = properties.filter(({ verdict }) => verdict === 'unknown')
  if (unknown.length > 0)
    return { result: 'unknown', properties: unknown.map(propertyTitle), reason: unknown[0]!.reason! }
  const activity = mergeActivities([outcome.activity, outcome.livenessActivity, searched?.requested.activity])
  const isMissed = outcome.unexercised?.some(({ kind, names }) => kind === 'fault' && names.includes(exercised!))
  if (exercised !== undefined && (isMissed || !activity?.budgets.includes(exercised)))
    return { result: 'not exercised', reason: searched?.requested.isComplete ? 'it cannot occur' : 'it did not occur' }
  const { passes, proofs, limits, condition } = checkEvidence(outcome)
  if (proofs === 0) return { result: 'passed' }
  const conditions = { ...(limits && { proofLimits: limits }), ...(condition && { condition }) }
  return proofs < passes ? { result: 'passed', proofs, ...conditions } : { result: 'proved', ...conditions }
}
