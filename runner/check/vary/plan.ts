/**
 * Plans `check --vary`: the targets whose scenarios are generated, and the number of scenarios and runs. What the user
 * gives with `--config` or `--faults` is *pinned*: every generated scenario keeps it.
 */

import type { ScenarioPins } from '../../../explore/vary/index.js'
import { isScript } from '../../../kernel/base/property-kinds/index.js'
import { settingsToFields } from '../../../kernel/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { propertyTitle } from '../../../traces/index.js'
import { applicableFaults } from '../../loading/fault-budgets.js'
import { selectedNames, selectorFor } from '../../loading/property-selection.js'
import type { Target } from '../../loading/targets.js'
import { UsageError, unknownName } from '../../platform/errors.js'
import { THOROUGH_FACTOR } from '../budgets.js'
import { type CheckFlags, RUNS_DEFAULT } from '../options.js'
import { type CheckPlan, checkPlan } from '../plan.js'
import { type PlannedTarget, plannedTargets } from '../planned-targets.js'
import { type WorldsPlan, worldsPlan } from '../worlds/plan.js'

/** A protocol or planted bug, with the properties to check in whichever scenario they apply. */
export interface VaryTarget extends Target {
  readonly pins: ScenarioPins
}

export interface VaryPlan {
  readonly targets: readonly VaryTarget[]
  /** The index of the first scenario. Above 0 only in a shard. */
  readonly start: number
  readonly scenarios: number
  /** Random runs per scenario. */
  readonly runs: number
  /** The plan of a check of one run, which turns a failing scenario into a counterexample. */
  readonly reproduction: CheckPlan
  /** The named configurations with their default budgets. Scenarios keep the declared bounds, so these are tried with higher ones. */
  readonly named: readonly PlannedTarget[]
  /** The larger worlds and the raised bounds, which follow the scenarios as in an ordinary check. */
  readonly worlds: WorldsPlan | undefined
}

const EFFORT = { scenarios: 100, runs: 200 }
const OVERVIEW_EFFORT = { scenarios: 30, runs: 50 }

export async function varyPlan(words: readonly string[], flags: CheckFlags): Promise<VaryPlan> {
  // The property is resolved below, because it need not apply in the configuration that `checkPlan` picks.
  const { property, scenarios, runs, vary: _, ...rest } = flags
  if (words.length === 0 && property !== undefined) throw new UsageError('expected a target with --property, got none')
  const reproduction = await checkPlan(words, { ...rest, path: 0 })
  const chosen = reproduction.groups.flatMap(({ targets, isWholeSuite }) =>
    isWholeSuite
      ? targets.filter((target, i) => targets.findIndex(({ suite }) => suite === target.suite) === i)
      : targets,
  )
  const targets = chosen.map((target) => varyTarget(target, flags)).filter(({ properties }) => properties.length > 0)
  const unmatched = selectedNames(property).find(
    (name) => !targets.some(({ suite, properties }) => properties.some(selectorFor(suite, name))),
  )
  if (targets.length === 0 || unmatched !== undefined) {
    const [script] = chosen.flatMap(({ suite, caughtBy }) =>
      suite.properties.filter(selectorFor(suite, unmatched ?? caughtBy ?? undefined)).filter(isScript),
    )
    if (script !== undefined)
      throw new UsageError(
        `expected a property that applies to generated scenarios, got the script '${propertyTitle(script)}'; check it without --vary`,
      )
    const known = chosen.flatMap(({ suite }) => suite.properties.map(propertyTitle))
    throw unknownName('property', unmatched!, known, { where: `of ${chosen.map(({ name }) => name).join(', ')}` })
  }
  const whole = reproduction.isOverview ? undefined : await checkPlan(words, rest)
  const isVaried = (each: AnyProperty): boolean => targets.some(({ properties }) => properties.includes(each))
  const narrowed = (each: Target): Target => ({
    ...each,
    properties: each.properties.filter(isVaried),
    notSampled: [],
    scripts: [],
  })
  const groups = whole?.groups.map((group) => ({ ...group, targets: group.targets.map(narrowed) }))
  const effort = reproduction.isOverview ? OVERVIEW_EFFORT : EFFORT
  // Worlds scale with the runs of an ordinary check, whose default stands for the default scenarios and their runs.
  const asked = ((scenarios ?? EFFORT.scenarios) * (runs ?? EFFORT.runs)) / (EFFORT.scenarios * EFFORT.runs)
  const scaled = (scenarios ?? runs) === undefined ? flags : { ...flags, runs: Math.ceil(asked * RUNS_DEFAULT) }
  return {
    targets,
    start: 0,
    scenarios:
      (scenarios ?? effort.scenarios / (flags.quick ? THOROUGH_FACTOR : 1)) * (flags.thorough ? THOROUGH_FACTOR : 1),
    runs: runs ?? effort.runs,
    reproduction,
    named: whole && groups ? plannedTargets({ ...whole, groups }) : [],
    worlds: groups && worldsPlan(scaled, groups),
  }
}

function varyTarget(target: Target, { property, config, faults }: CheckFlags): VaryTarget {
  const { suite, protocol, caughtBy } = target
  // A script is written for its own configurations, and not for generated ones.
  const properties = suite.properties
    .filter(selectorFor(suite, property ?? caughtBy ?? undefined))
    .filter((each) => !isScript(each))
  // The flag is read instead of `target.config`, where fields that happen to equal a named configuration have become
  // that name. Only the fields that the user gave are to be pinned.
  const isNamed = config !== undefined && Object.hasOwn(protocol.definition.configs, config)
  const fields =
    config === undefined || isNamed ? undefined : settingsToFields(protocol.definition.fields, JSON.parse(config))
  const pins = { base: isNamed ? config : undefined, fields, faults: applicableFaults(target, faults) }
  return { ...target, properties, notSampled: [], scripts: [], pins }
}
