/**
 * Turns the arguments of `exhaust` into a plan: the target, the properties to search for, and the request that a worker
 * executes. Where the suite declares a search of the configuration, its budgets and reductions are the defaults.
 */

import { resolve } from 'node:path'
import { isReachability } from '../../kernel/base/property-kinds/index.js'
import { isShipped, predicateOf } from '../../kernel/index.js'
import { isSearchedIn } from '../../properties/internal.js'
import { isDeadlockProperty } from '../../properties/kinds/deadlock/index.js'
import { requiresProof } from '../check/proofs/index.js'
import { type ScriptPlan, scriptPlan } from '../check/scripts/index.js'
import { isAcceptedAt } from '../loading/accepted.js'
import { expectApplicableFaults } from '../loading/fault-budgets.js'
import { isSelectedByName } from '../loading/property-selection.js'
import { hasShippedExpectation } from '../loading/shipped-expectations.js'
import { expectedViolationReason, namedTarget, type Target } from '../loading/targets.js'
import { inapplicableOptions } from '../options/modes.js'
import { UsageError } from '../platform/errors.js'
import { type CheckpointRequest, defaultSearchOf, type TargetSearch } from '../search/request.js'
import { EXHAUST_MODES } from './modes.js'
import type { ExhaustFlags } from './options.js'

export interface SearchPlan extends TargetSearch {
  /** Whether this is the search that the suite declares, without overriding flags. */
  readonly isDeclared: boolean
  readonly scripts: ScriptPlan
  /** Properties of the suite that are left out, because the resumed checkpoint was written without them. */
  readonly notInCheckpoint?: Target['properties']
  /** Properties that apply, but whose `searchedIn` excludes the configuration. */
  readonly leftToCheck?: Target['properties']
}

/** `word` is the argument that names the target, from which the searches of its other scopes can be planned. */
export interface NamedSearchPlan extends SearchPlan {
  readonly word: string
}

/** The default limit for following a script. That search keeps its states on the heap, so it is not unlimited. */
const SCRIPT_STATES = 1_000_000

/** Flags that make a search differ from the declared one. */
const OVERRIDING_FLAGS = ['property', 'depth', 'states', 'faults', 'all', 'reductions', 'checkReductions'] as const

/** Whether some option rules out symbolic search, so that `--search auto` must be breadth-first. */
const needsExplicit = (flags: ExhaustFlags): boolean => inapplicableOptions(EXHAUST_MODES, 'symbolic', flags).length > 0

export async function searchPlan(word: string, given: ExhaustFlags): Promise<NamedSearchPlan> {
  const flags = given.show === undefined ? given : { ...given, property: given.show }
  const target = await searchedTarget(word, flags)
  const shown = flags.show === undefined ? undefined : (target.properties[0] ?? target.scripts?.[0])
  if (shown !== undefined && !isReachability(shown))
    throw new UsageError(
      `expected a sometimes property with --show, got ${shown.kind} '${shown.name}', whose violation is drawn without it`,
    )
  expectApplicableFaults([target], flags.faults)
  // A required proof leaves no property out.
  const leftToCheck = requiresProof(target) ? [] : propertiesLeftToCheck(target, flags)
  const searched = target.properties.filter((property) => !leftToCheck.includes(property))
  const added = await propertiesAddedSinceCheckpoint({ ...target, properties: searched }, flags)
  const properties = searched.filter((property) => !added.includes(property))
  const plan = planTargetSearch({ ...target, properties }, flags, shown?.name)
  const past = target.caughtBy === null && !flags.bail && { searchesPast: await toleratedViolations(plan.target) }
  return { ...plan, word, request: { ...plan.request, ...past }, notInCheckpoint: added, leftToCheck }
}

/**
 * Names the properties whose violation does not end the search, because the user still needs to know whether the rest
 * of the contract holds. They are the lemmas, the accepted anomalies, and the violations that the user's own suite
 * expects.
 *
 * Two kinds of expected violation do end it. A search with recorded counts must stop where it stopped when they were
 * recorded. And where a shipped suite expects the violation, the configuration may be too large to search beyond it.
 */
async function toleratedViolations(target: Target): Promise<string[]> {
  const { suite, exhaustive } = target
  const names: string[] = []
  for (const property of target.properties) {
    const isDeclared = exhaustive?.found === undefined && expectedViolationReason(target, property) !== undefined
    const isOwn = isDeclared && !(await hasShippedExpectation(suite, property))
    if (property.lemma || isOwn || isAcceptedAt(target, property.name)) names.push(property.name)
  }
  return names
}

/**
 * Resolves the target. Without `--config`, earlier releases searched the first configuration of a variant, whereas this
 * one chooses among the scopes of its base. If the checkpoint to resume is of the first configuration, that is
 * searched, so that the same command still resumes it.
 */
async function searchedTarget(word: string, flags: ExhaustFlags): Promise<Target> {
  const target = await namedTarget(word, 'exhaust', { ...flags, exhaustive: true })
  const { resume, checkpoint, config } = flags
  if (!resume || checkpoint === undefined || config !== undefined || target.inheritedScopes === undefined) return target
  const saved = (await import('../search/checkpoints.js')).savedSearchIn(checkpoint)?.config
  const [first] = Object.keys(target.protocol.definition.configs)
  if (first === undefined || saved !== first || target.config === first) return target
  return namedTarget(word, 'exhaust', { ...flags, config: first, exhaustive: true })
}

/**
 * The properties whose `searchedIn` excludes this configuration, because they would make its search much more
 * expensive. One that is selected by name, or must catch a planted bug, is searched anyway. So are all of them if no
 * other is left.
 */
function propertiesLeftToCheck(
  { suite, config, exhaustive, properties, caughtBy }: Target,
  flags: ExhaustFlags,
): Target['properties'] {
  // A declared search is known to finish with its properties, but not with another engine or reduction.
  if (exhaustive !== undefined && flags.search !== 'symbolic' && !flags.reductions?.symmetry) return []
  const isWanted = (name: string): boolean => name === caughtBy || isSelectedByName(suite, flags.property, name)
  const left = properties.filter((property) => !isWanted(property.name) && !isSearchedIn(suite, property, config))
  return left.length < properties.length ? left : []
}

/**
 * An upgrade may add properties to a shipped suite. The states of a checkpoint were not checked against them, so its
 * search continues without them. A deadlock needs only the stored states of a machine, which are judged again.
 */
async function propertiesAddedSinceCheckpoint(target: Target, flags: ExhaustFlags): Promise<Target['properties']> {
  if (!flags.resume || flags.checkpoint === undefined || requiresProof(target)) return []
  const { savedSearchIn } = await import('../search/checkpoints.js')
  const saved = savedSearchIn(flags.checkpoint)?.properties ?? []
  // A checkpoint with a single property was probably written with `--property`. The others are then not new, and the
  // user has to repeat that option.
  const isSubset = saved.length > 1 && saved.every((name) => target.properties.some((each) => each.name === name))
  const added = target.properties.filter((each) => !saved.includes(each.name) && !isDeadlockProperty(each))
  const isUpgrade = target.reference.file === null || added.every((each) => isShipped(predicateOf(each)))
  return isSubset && isUpgrade ? added : []
}

function planTargetSearch(target: Target, flags: ExhaustFlags, shown?: string): SearchPlan {
  const { depth, states = requiresProof(target) ? undefined : flags.defaultStates, faults, property } = flags
  const cost = target.protocol.definition.runtime?.stepCost ?? 1
  const search = defaultSearchOf(target, faults)
  const defaults = search.request
  return {
    ...search,
    isDeclared: flags.search === 'breadth-first' && OVERRIDING_FLAGS.every((flag) => flags[flag] === undefined),
    scripts: scriptPlan({ states: flags.states ?? Math.ceil(SCRIPT_STATES / cost), cost }),
    request: {
      ...defaults,
      reductions: flags.reductions ?? defaults.reductions,
      until: shown ?? (property === undefined ? defaults.until : undefined),
      limits: { ...(depth === undefined ? {} : { depth }), ...(states === undefined ? {} : { states }) },
      order: flags.search === 'auto' && needsExplicit(flags) ? 'breadth-first' : flags.search,
      untilDecided: flags.all === true,
      checkReductions: flags.checkReductions === true,
      memoryLimitBytes: flags.memoryLimit ?? defaults.memoryLimitBytes,
      showsReached: flags.show !== undefined,
      outline: flags.html !== undefined,
      workers: flags.workers,
      checkpoint: checkpointRequest(flags),
      disk: flags.disk && resolve(flags.disk),
    },
  }
}

function checkpointRequest({ checkpoint, resume = false }: ExhaustFlags): CheckpointRequest | undefined {
  if (checkpoint === undefined) {
    if (resume)
      throw new UsageError('expected --resume with the folder of the checkpoint (--checkpoint <dir>), got none')
    return undefined
  }
  return { folder: resolve(checkpoint), isResumed: resume }
}
