/**
 * Looks for a place in which the change of a variant or an edited copy takes effect, after a search in which it did not. That
 * search has tested only the base, so it is a proof of the change only if no step differs anywhere else either.
 */

import { PROOF_STATES } from '../../explore/index.js'
import type { BudgetName } from '../../kernel/base/events/index.js'
import { propertiesFor } from '../../properties/kinds/index.js'
import { allowsWorlds, BEYOND } from '../check/beyond/policy.js'
import { differsInRuns, differsInWorlds, type Sampling } from '../check/change/index.js'
import { FAR, RaisableBounds } from '../check/worlds/raised-target.js'
import { changedBaseOf, previousModelOf } from '../loading/changed-base.js'
import { configName, exhaustiveScopesOf, expectationAt, type Target } from '../loading/targets.js'
import { reportPhase } from '../platform/activity/index.js'
import { UsageError } from '../platform/errors.js'
import type { UntestedChange } from '../summary/change-result.js'
import type { WorkerPool } from '../workers/pool.js'
import type { Stop } from '../workers/stop.js'
import type { ExhaustFlags } from './options.js'
import type { ExhaustOutcome } from './outcome.js'
import { type NamedSearchPlan, searchPlan } from './plan.js'

export interface ChangedScope {
  readonly place: UntestedChange
  /** Present if a search of that place would judge the change, and is short. */
  readonly plan?: NamedSearchPlan
  /** Set if the place is not known to be small, so that the plan has a limit on states which the user did not ask for. */
  readonly isTrial?: boolean
  readonly comparedBase?: Sampling['comparedBase']
}

interface Search {
  readonly pool: WorkerPool
  readonly stop: Stop
  readonly flags: ExhaustFlags
  readonly searched: NamedSearchPlan
}

export const hasTestedOnlyBase = ({ changeEffect }: ExhaustOutcome): boolean =>
  changeEffect?.difference === 'none' || changeEffect?.difference === 'settings'

/**
 * Returns `undefined` if the change took effect in the search that had this outcome, or if no step was seen to differ in any
 * scope, named configuration or generated world, nor with raised bounds.
 */
export async function findChangedScope(search: Search, outcome: ExhaustOutcome): Promise<ChangedScope | undefined> {
  const { pool, stop, searched } = search
  const { target, faults } = searched
  if (outcome.changeEffect === undefined || outcome.changeEffect.difference === 'steps') return undefined
  // A refactoring of a variant still has that variant's change, which the search may have missed too.
  const isLayered = previousModelOf(target.suite) !== changedBaseOf(target.suite)
  for (const comparedBase of isLayered ? (['previous', 'root'] as const) : (['previous'] as const)) {
    const sampling = { pool, stop, comparedBase }
    // Where the search has not compared all its steps with this base, runs of its own scope may show a difference.
    const isCompared = comparedBase === 'previous' && hasTestedOnlyBase(outcome)
    if (!isCompared && (await differsInRuns(sampling, target, faults))) return undefined
    const found = await findElsewhere(search, sampling)
    if (found !== undefined) return { ...found, comparedBase }
  }
  return stop.reason() === undefined ? undefined : { place: { type: 'interrupted' } }
}

async function findElsewhere(search: Search, sampling: Sampling): Promise<ChangedScope | undefined> {
  const {
    flags,
    searched: { target },
  } = search
  const scopes = await otherScopes(search)
  const found = await firstDiffering(sampling, scopes)
  // Worlds and raised bounds have budgets of their own, so they say nothing about those that the user has asked for.
  if (found !== undefined || Object.keys(flags.faults ?? {}).length > 0) return found
  const properties = flags.property === undefined ? propertiesFor(target.suite, null) : target.properties
  if (allowsWorlds(target.suite) && (await differsInWorlds(sampling, { ...target, properties })))
    return { place: { type: 'world' } }
  for (const each of [target, ...scopes.map(({ sampled }) => sampled.target)])
    if (await differsWithRaisedBounds(sampling, each)) return { place: { type: 'raised-bounds' } }
  return undefined
}

/** A change to the fifth retry takes effect in no scope that allows two timeouts. */
async function differsWithRaisedBounds(sampling: Sampling, target: Target): Promise<boolean> {
  if (!BEYOND.raisedBounds.appliesTo(target)) return false
  const bounds = new RaisableBounds(target)
  const raised = bounds.raise(bounds.above(Object.keys(bounds.declared) as BudgetName[], FAR), target.properties)
  if (raised === undefined) return false
  // The steps of a target that is marked as a world are not compared with the base.
  const { isWorld: _isWorld, raised: _raised, ...plain } = raised
  return differsInRuns(sampling, plain, raised.replacedBudgets ?? {})
}

/**
 * Returns a search for each repaired property that the base keeps in the searched scope, where a proof says nothing about the
 * repair. It has only that property, since the configuration may have other expected violations.
 */
export async function findRepairSearches({ flags, searched }: Search): Promise<NamedSearchPlan[]> {
  const { target, word } = searched
  const { checkpoint: _checkpoint, resume: _resume, disk: _disk, ...shortFlags } = flags
  const plans: NamedSearchPlan[] = []
  for (const [property, configs] of Object.entries(target.suite.repairedIn ?? {})) {
    const isSelected = flags.property === undefined || target.properties.some(({ name }) => name === property)
    if (!isSelected || configs.length === 0 || configs.includes(configName(target))) continue
    const config = configs.find((each) => smallScopesOf(searched).includes(each)) ?? configs[0]!
    const limits = { search: 'breadth-first', defaultStates: PROOF_STATES } as const
    const plan = await applicablePlan(word, { ...shortFlags, ...limits, config, property: [property] })
    if (plan !== undefined) plans.push(plan)
  }
  return plans
}

/** Returns the name of a small scope in which the change takes effect, for a report to suggest. */
export async function suggestChangedScope(search: Search): Promise<string | undefined> {
  const small = smallScopesOf(search.searched)
  const scopes = (await otherScopes(search)).filter(({ place }) => small.includes(place.config))
  return (await firstDiffering({ ...search, comparedBase: 'previous' }, scopes))?.place.config
}

interface OtherScope extends ChangedScope {
  readonly place: Extract<UntestedChange, { type: 'config' }>
  /** The configuration and the budgets of its random runs. */
  readonly sampled: NamedSearchPlan
}

async function firstDiffering(sampling: Sampling, scopes: readonly OtherScope[]): Promise<OtherScope | undefined> {
  reportPhase({ name: 'runs in other configurations' })
  for (const scope of scopes) {
    const { target, faults } = scope.sampled
    if (await differsInRuns(sampling, target, faults)) return scope
  }
  return undefined
}

const smallScopesOf = ({ target }: NamedSearchPlan): string[] =>
  exhaustiveScopesOf(target).flatMap(({ name, large }) => (large ? [] : name))

/** Those that can be searched come first, and among them those that are known to be small. */
async function otherScopes({ flags, searched }: Search): Promise<OtherScope[]> {
  const { target, word } = searched
  const small = smallScopesOf(searched)
  const declared = exhaustiveScopesOf(target).map(({ name }) => name)
  const names = new Set([...small, ...Object.keys(target.protocol.definition.configs), ...declared])
  names.delete(configName(target))
  // The checkpoint belongs to the first search, and a short search needs neither that nor a disk.
  const { checkpoint: _checkpoint, resume: _resume, disk: _disk, ...shortFlags } = flags
  const scopes: OtherScope[] = []
  for (const config of names) {
    const isTrial = !small.includes(config)
    const limits = isTrial && ({ search: 'breadth-first', defaultStates: PROOF_STATES } as const)
    const plan = await applicablePlan(word, { ...shortFlags, ...limits, config })
    if (plan === undefined) continue
    const isLarge = isTrial && declared.includes(config)
    const isSearchable = !isLarge && !expectsViolation(plan)
    scopes.push({ place: { type: 'config', config }, sampled: plan, ...(isSearchable && { plan, isTrial }) })
  }
  return scopes.toSorted((a, b) => Number(a.plan === undefined) - Number(b.plan === undefined))
}

/** Returns `undefined` if the selected properties or the given budgets do not apply to the configuration. */
export const applicablePlan = (word: string, flags: ExhaustFlags): Promise<NamedSearchPlan | undefined> =>
  searchPlan(word, flags).catch((error: unknown) => {
    if (error instanceof UsageError) return undefined
    throw error
  })

/** Such a violation would fail the search, whatever the change does. */
const expectsViolation = ({ target }: NamedSearchPlan): boolean =>
  [...target.properties, ...(target.scripts ?? [])].some((each) => expectationAt(target, each).type !== 'holds')
