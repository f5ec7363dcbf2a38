/**
 * Finds the common faults and the configurations that a check left out, and the commands that check them. A report
 * lists them after a pass, so that a design which was checked without crashes, for example, is not believed to survive
 * them.
 */

import type { Activity } from '../../../explore/judging/coverage/index.js'
import { findObstacle } from '../../../explore/verdicts/unexercised/index.js'
import { listText } from '../../../kernel/base/index.js'
import { type Budgets, catchModelError, implementationOf, modelKind } from '../../../kernel/index.js'
import { type BudgetName, buildCluster, type Cluster } from '../../../kernel/system/index.js'
import { propertiesAndScriptsFor } from '../../../properties/internal.js'
import { isImplicitProperty } from '../../../properties/kinds/deadlock/index.js'
import { count } from '../../../traces/render/index.js'
import type { FaultBudgets } from '../../loading/fault-budgets.js'
import { configName, exhaustiveScopesOf, type Target } from '../../loading/targets.js'
import { faultKindsText } from './faults-text.js'
import { commandForTarget } from './target-commands.js'

export interface Unchecked {
  /** A noun phrase, such as `crashes and partitions`. */
  readonly what: string
  /** Absent if no command could check it. */
  readonly command?: string
  /** A few words that introduce the command, such as `with faults`. */
  readonly purpose?: string
  /** Whether the command checks only one of them. */
  readonly isExample?: boolean
  /** Whether the command names the next configuration, whatever that may show. */
  readonly isNextConfig?: true
}

export interface CheckedSetting {
  readonly target: Target
  readonly budgets: Budgets | undefined
  readonly activity: Pick<Activity, 'hasMessages' | 'serviceMethods'> | undefined
}

/** The suggested faults that end in an error in the model, each with the handler that fails. */
export type FailingFaults = ReadonlyMap<BudgetName, string>

/** The faults that any real deployment has, each with the budgets that a suggested command passes to `--faults`. */
const PROTOCOL_FAULTS = {
  crash: { crash: 1, restart: 1 },
  loss: { loss: 1 },
  duplication: { duplication: 1 },
  partition: { partition: 1, heal: 1 },
}
/**
 * A simulated program makes calls over connections, so a failed call takes the place of the faults of single messages.
 */
const PROGRAM_FAULTS = { crash: PROTOCOL_FAULTS.crash, callFailure: { callFailure: 1 } }
/** The SDK of a cloud service retries silently, so a conditional write may succeed and still report a conflict. */
const SERVICE_FAULTS = { ...PROGRAM_FAULTS, duplication: PROTOCOL_FAULTS.duplication, eviction: { eviction: 1 } }
const ADDED_BUDGETS: Partial<Record<BudgetName, object>> = { ...PROTOCOL_FAULTS, ...SERVICE_FAULTS }

/** `checked` are configurations of one suite, without its planted bugs. `faults` are the overrides of the check. */
export function findUnchecked(
  verb: 'check' | 'exhaust',
  checked: readonly CheckedSetting[],
  faults: FaultBudgets,
  failing: FailingFaults = new Map(),
): Unchecked[] {
  const { target } = checked[0]!
  const all = Object.keys(target.protocol.definition.configs)
  // The configurations to which no property applies. Checking them would show nothing, so no command is suggested.
  const bare = all.filter((config) => propertiesAndScriptsFor(target.suite, config).length === 0)
  const onlyForDeadlock = all.filter(
    (config) =>
      !bare.includes(config) &&
      checked.some((each) => each.target.config === config) &&
      propertiesAndScriptsFor(target.suite, config).every(isImplicitProperty),
  )
  const named = after(configName(target), all).filter(
    (config) => !bare.includes(config) && !checked.some((each) => each.target.config === config),
  )
  const declared = exhaustiveScopesOf(target)
    .filter(({ large }) => !large)
    .map(({ name }) => name)
  const others = target.exhaustive === undefined ? named : after(configName(target), declared)
  const kinds = suggestedFaults(checked).filter((kind) => !failing.has(kind))
  const allowed = kinds.filter((kind) => allowsFault(target, kind))
  // The faults are added to this configuration. Another one may have them already, but its settings may describe a
  // different design, so checking it would not answer the question.
  const added = { config: configArgument(target), faults: withSuggestedFaults(faults, allowed) }
  // The command is `check` even in a report of `exhaust`, because more faults often give too many states for a proof.
  const faultsCommand = commandForTarget('check', target, added)
  const advice = allowed.length === 0 ? {} : { command: faultsCommand, purpose: 'with faults' }
  return [
    ...(kinds.length === 0 ? [] : [{ what: faultKindsText(kinds), ...advice }]),
    ...(failing.size === 0 ? [] : [{ what: failingText(failing) }]),
    ...(others.length === 0 ? [] : [otherConfigs(verb, target, others)]),
    ...(bare.length === 0 || target.reference.file === null || others.length > 0
      ? []
      : [{ what: `${count(bare.length, 'configuration')} to which no property applies (${bare.join(', ')})` }]),
    ...(onlyForDeadlock.length === 0
      ? []
      : [{ what: `anything but deadlock in ${listText(onlyForDeadlock)}, where no property of the suite applies` }]),
  ]
}

/** An exhaustive scope has a value for every field, and `--config` needs only those that differ from the first configuration. */
function configArgument({ protocol, config, exhaustive }: Target): string | object {
  if (exhaustive === undefined || typeof config === 'string') return config
  const first = Object.values(protocol.definition.configs)[0]!
  return Object.fromEntries(Object.entries(config).filter(([field, value]) => value !== Reflect.get(first, field)))
}

/** A model that lists its fault budgets assumes that no other fault occurs, so a correct design may fail under one. */
function allowsFault({ protocol }: Target, kind: BudgetName): boolean {
  const { faults } = (protocol.definition.fields ?? {}) as { readonly faults?: { readonly budgets?: object } }
  return faults?.budgets === undefined || Object.hasOwn(faults.budgets, kind)
}

const failingText = (failing: FailingFaults): string =>
  `${faultKindsText([...failing.keys()])}, which the model does not handle: they end in an error in ${listText([...new Set(failing.values())])}`

export const withSuggestedFaults = (faults: FaultBudgets, kinds: readonly BudgetName[]): NonNullable<FaultBudgets> =>
  Object.assign({ ...faults }, ...kinds.map((kind) => ADDED_BUDGETS[kind]))

/** The other names, starting after this one, so that following each suggestion visits them all. */
function after(name: string, names: readonly string[]): string[] {
  const index = names.indexOf(name)
  return index < 0 ? [...names] : [...names.slice(index + 1), ...names.slice(0, index)]
}

/** `check` of a file covers all its configurations. Otherwise each must be named. */
function otherConfigs(verb: 'check' | 'exhaust', target: Target, others: readonly string[]): Unchecked {
  const what = count(others.length, 'other configuration')
  if (verb === 'check' && target.reference.file !== null)
    return { what, command: commandForTarget(verb, target), purpose: 'all configurations' }
  return {
    what,
    command: commandForTarget(verb, target, { config: others[0]! }),
    purpose: 'another configuration',
    isExample: others.length > 1,
    isNextConfig: true,
  }
}

/** The common faults that none of the configurations has, and that could occur in the first. */
export function suggestedFaults(checked: readonly CheckedSetting[]): BudgetName[] {
  const { target, activity } = checked[0]!
  const { definition } = target.protocol
  const cluster = modelKind(target.protocol).hasFaults ? clusterOf(target) : undefined
  if (cluster === undefined || checked.some(({ budgets }) => budgets === undefined)) return []
  const isProgram = definition.runtime !== undefined && implementationOf(definition) === undefined
  const isMissing = (kind: BudgetName): boolean =>
    checked.every(({ budgets }) => budgets![kind] === 0) &&
    findObstacle(cluster, kind) === undefined &&
    (kind !== 'eviction' || activity?.serviceMethods?.some(({ method }) => method === 'poll') === true) &&
    (kind === 'crash' || activity?.hasMessages === true)
  const ofProgram = activity?.serviceMethods === undefined ? PROGRAM_FAULTS : SERVICE_FAULTS
  return (Object.keys(isProgram ? ofProgram : PROTOCOL_FAULTS) as BudgetName[]).filter(isMissing)
}

/** Undefined if the configuration cannot be built. Checking it reports the error. */
function clusterOf({ protocol, config }: Target): Cluster | undefined {
  const cluster = catchModelError(() => buildCluster(protocol, { config }))
  return cluster instanceof Error ? undefined : cluster
}
