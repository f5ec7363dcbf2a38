/**
 * Withdraws the pass of a promised repair that the search could not have refuted. A search that hit its limit may have ended
 * before the base's violation, and would then pass a design that repairs nothing. So a repaired property passes only if the
 * search has finished, or if the same search finds the violation in the base.
 */
import { coveredSteps, type SearchLimits, type SearchReport } from '../../explore/exhaustive/index.js'
import { BaseModel, isRefutedBySearch } from '../../explore/verdicts/inherited/index.js'
import { isPass } from '../../explore/verdicts/unexercised/index.js'
import { catchModelError, System } from '../../kernel/index.js'
import { sourceOfProperty } from '../../properties/kinds/origin/index.js'
import type { SharedState } from '../check/check-state.js'
import { changedBaseOf } from '../loading/changed-base.js'
import type { Target } from '../loading/targets.js'
import { loadWireTarget, type WireTarget, wireTarget } from '../loading/wire-target.js'
import { answerTo } from '../workers/deadline.js'

interface RepairJob {
  readonly type: 'repairs'
  /** Its properties are the repaired ones. */
  readonly target: WireTarget
  readonly order: 'breadth-first' | 'depth-first'
  readonly limits: SearchLimits
}

declare module '../workers/messages.js' {
  interface CommandJobs {
    repairs: RepairJob
  }
  interface Answers {
    /** The names of the properties that the base violates. */
    repairs: readonly string[]
  }
}

/** In a named configuration in which the base keeps the property too, it is one like any other. */
function testsRepair({ suite, config, exhaustive, caughtBy }: Target, name: string): boolean {
  const [configs, named] = [suite.repairedIn?.[name], exhaustive?.config ?? config]
  return caughtBy === null && configs !== undefined && (typeof named !== 'string' || configs.includes(named))
}

export async function withdrawUntestedRepairs(state: SharedState, report: SearchReport): Promise<void> {
  const { target, ledger, plan, inputs } = state
  const names = state.verdicts().flatMap((each) => (isPass(each) && testsRepair(target, each.name) ? each.name : []))
  if (names.length === 0) return
  state.announce('comparison with the base')
  const properties = target.properties.filter(({ name }) => names.includes(name))
  const job = {
    type: 'repairs',
    target: wireTarget({ ...target, properties }, plan.faults),
    ...sameSearchAs(report, plan.searchStates),
  } as const
  const refuted = (await answerTo(inputs, job)) ?? []
  const flag = report.end === 'depth' ? '--depth' : '--states'
  const reason = `the repair is untested, since a search of this size does not find the violation of the base either; give a higher ${flag}`
  for (const property of names.filter((name) => !refuted.includes(name)))
    ledger.add({ type: 'unexercised', property, gap: { cause: 'limit', reason } })
}

/** A change that adds states makes a search shallower. So the base gets no more steps than were covered, as well as no more states. */
function sameSearchAs(report: SearchReport, statesMax: number): Pick<RepairJob, 'order' | 'limits'> {
  const depth = coveredSteps(report)
  const states = Math.min(report.distinct, statesMax)
  return depth === 0 && report.order === 'depth-first'
    ? { order: 'depth-first', limits: { states } }
    : { order: 'breadth-first', limits: { states, depth } }
}

/** A base that cannot run in the changed configuration refutes nothing. */
export async function answerRepairs(
  { target, order, limits }: RepairJob,
  shouldStop: () => boolean,
): Promise<string[]> {
  const { suite, protocol, properties, options } = await loadWireTarget(target)
  const system = new System(protocol, options)
  return properties.flatMap((own) => {
    const { protocol: base = changedBaseOf(suite), property = own } = sourceOfProperty(suite, own) ?? {}
    const isRefuted = () =>
      isRefutedBySearch(new BaseModel(base!, system), system, property, { order, limits }, shouldStop)
    return base !== undefined && catchModelError(isRefuted) === true ? own.name : []
  })
}
