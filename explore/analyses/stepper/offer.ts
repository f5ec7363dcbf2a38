/** The settings that a stepper offers, and the setting in which a trace starts. */
import { isQuiescenceProperty, isScript } from '../../../kernel/base/property-kinds/index.js'
import {
  type AnyProtocol,
  BUDGETS,
  canonicalText,
  type Json,
  ModelError,
  modelKind,
  System,
  toJson,
} from '../../../kernel/index.js'
import { type BudgetName, buildCluster } from '../../../kernel/system/index.js'
import { type ExtendedClock, TIME_MAX } from '../../../kernel/system/time/index.js'
import { propertiesFor, type Suite } from '../../../properties/kinds/index.js'
import { sharedBoundOf, systemOptionsOf, type Trace, traceProperty } from '../../../traces/index.js'
import type { StepperOffer, StepperSetting } from '../../../traces/report/index.js'
import { configNameOf, optionsOf } from './session.js'

type Budgets = Readonly<Record<string, number | null>>

export function offerOf(suite: Suite, begin: Pick<StepperOffer, 'setting' | 'path'>): StepperOffer {
  const { definition, name, variant } = suite.protocol
  const configs = Object.keys(definition.configs)
  const budgets = usableBudgets(suite.protocol)
  return {
    protocol: name,
    baseVariant: variant,
    source: definition.source ?? null,
    variants: suite.variants.map(({ protocol, about, caughtBy, config }) => ({
      name: protocol.variant!,
      about: about ?? null,
      caughtBy,
      config,
    })),
    configs: configs.map((config) => ({
      name: config,
      value: toJson(definition.configs[config]),
      budgets: budgetsOf(suite.protocol, config, budgets),
    })),
    properties: suite.properties
      .filter((property) => !isScript(property))
      .map((property) => ({
        ...traceProperty(property),
        ...(property.only === undefined ? {} : { only: property.only }),
      })),
    budgets,
    ...begin,
  }
}

/** Lists the budgets that may be positive. For example, Byzantine faults need liars and clock jumps need a clock. */
function usableBudgets(protocol: AnyProtocol): string[] {
  if (!modelKind(protocol).hasFaults) return []
  return BUDGETS.filter((name) => {
    try {
      return buildCluster(protocol, { faults: { [name]: 1 } }).budgets[name] === 1
    } catch (error) {
      if (error instanceof ModelError) return false
      throw error
    }
  })
}

function budgetsOf(protocol: AnyProtocol, config: string, names: readonly string[]): Budgets {
  const { budgets } = buildCluster(protocol, { config })
  return Object.fromEntries(names.map((name) => [name, limitOf(budgets[name as BudgetName])]))
}

const limitOf = (limit: number): number | null => (limit === Infinity ? null : limit)

/** Returns the default setting: the base protocol in its first configuration. */
export function defaultSettingOf({ protocol }: Suite): StepperSetting {
  return { variant: null, config: Object.keys(protocol.definition.configs)[0]!, property: null }
}

/** Returns the most concise setting in which a trace's steps are enabled. */
export function settingOfTrace(suite: Suite, trace: Trace): StepperSetting {
  const { name, value } = trace.config
  const given = value as { readonly [field: string]: Json }
  const isKnown = name !== null && Object.hasOwn(suite.protocol.definition.configs, name)
  const base: StepperSetting = {
    variant: trace.variant === suite.protocol.variant ? null : trace.variant,
    config: given,
    ...(isKnown ? { madeFrom: name } : {}),
    property: null,
    ...(trace.workload === undefined ? {} : { workload: trace.workload.operations }),
    ...(trace.stream && { stream: trace.stream }),
  }
  const named = configNameOf(suite, base)
  const { madeFrom: _, ...short } = base
  const applicable = propertiesFor(suite, named ?? (isKnown ? name : given))
  const targetProperty = applicable.find((property) => property.name === trace.property.name)?.name ?? null
  const setting: StepperSetting = {
    ...(named === undefined ? base : { ...short, config: named }),
    property: targetProperty,
  }
  const protocol = suite.variants.find((each) => each.protocol.variant === setting.variant)?.protocol ?? suite.protocol
  const { cluster } = new System(protocol, optionsOf(setting.config, setting))
  const faults = faultsOf(cluster, trace)
  const clock = explorationClockOf(trace, protocol)
  return { ...setting, ...(Object.keys(faults).length > 0 && { faults }), ...(clock && { clock }) }
}

/**
 * The clock for other steps than those of a trace, unless it is the declared one. It has the leaps of a replay. If the trace goes
 * past the horizon, time does not end with it: one more tick before a deadline would otherwise seem to prevent the violation.
 * A `finally` is the exception, because a run can be finished for want of time.
 */
export function explorationClockOf(trace: Trace, protocol: AnyProtocol): ExtendedClock | undefined {
  const { lastTick = 0, leaps = [], ...options } = systemOptionsOf(trace, protocol)
  if (lastTick > (buildCluster(protocol, options).declaredHorizon ?? Infinity))
    return { lastTick: isQuiescenceProperty(trace.property) ? lastTick : TIME_MAX, leaps }
  return leaps.length > 0 ? { lastTick, leaps } : undefined
}

function faultsOf({ budgets }: System['cluster'], trace: Trace): Record<string, number | null> {
  const limits = BUDGETS.map((name) => {
    const recorded = Object.hasOwn(trace.budgets, name) ? trace.budgets[name]! : 0
    const has = limitOf(budgets[name])
    // A bound that replaces the declared one counts every timer.
    const isShared = name === 'timeout' && (recorded !== has || budgets.freeTimers === undefined)
    return [name, isShared ? limitOf(sharedBoundOf(trace)) : recorded, has] as const
  })
  return Object.fromEntries(limits.flatMap(([name, wanted, has]) => (wanted === has ? [] : [[name, wanted]])))
}

export const settingText = (setting: StepperSetting): string => canonicalText(setting as unknown as Json)
