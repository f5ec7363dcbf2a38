/** The scenarios that a suite allows, derived from the declarations of its protocol. */
import { BUDGETS, isBound, isPartOfCrash, RECOVERIES } from '../../kernel/base/events/index.js'
import { isSafety } from '../../kernel/base/property-kinds/index.js'
import { type AnyField, type AnyProtocol, catchModelError, ModelError, samplesOf } from '../../kernel/index.js'
import { buildCluster, type Cluster, type WorkloadJson } from '../../kernel/system/index.js'
import { expectationsIn, isSampledConfig, nameOfConfig, requiredOutcome } from '../../properties/internal.js'
import { type AnyProperty, propertiesFor, type Suite } from '../../properties/kinds/index.js'
import type { WorldLimits } from '../../properties/kinds/world-limits/index.js'
import { simplerDeclarationFor } from '../counterexamples/simplification.js'
import { knownValues } from './fields.js'
import { findNonJson, isDeepEqual } from './json-values.js'
import { isWorkloadField } from './workloads.js'

/** Everything about a run except its schedule. The fields are the options of `System`, and the flags of `check`. */
export interface GeneratedScenario {
  /** The name of a configuration, or the fields that differ from the first one. */
  readonly config: string | object
  /** Budgets that replace those of the protocol. */
  readonly faults?: Readonly<Record<string, number>>
  /** Operations that replace the protocol's workload. */
  readonly workload?: WorkloadJson
}

export interface ScenarioPins {
  /** The only named configuration to start from. Default: any. */
  readonly base?: string | undefined
  readonly fields?: object | undefined
  readonly faults?: Readonly<Record<string, number>> | undefined
  /** Set once a failure has been doubtful, so that the search goes on for one that counts (see `workload-rules.ts`). */
  readonly keepsListsWhole?: boolean | undefined
}

export interface VariedField {
  readonly name: string
  readonly field: AnyField
  /** The values in the named configurations and in `tried`. */
  readonly samples: readonly unknown[]
  readonly isWorkload: boolean
}

/** Lowering one of these would change an assumption, such as "crashed nodes restart", instead of removing a fault. */
const NOT_FAULTS: readonly string[] = [...RECOVERIES, ...BUDGETS.filter(isBound), ...BUDGETS.filter(isPartOfCrash)]

export class ScenarioSpace {
  /** The configurations that scenarios start from. */
  readonly bases: readonly object[]
  /** Those of `bases` that are too large for a proof, and so have the most features. */
  readonly sampledBases: readonly object[]
  readonly limits: WorldLimits
  /** The declared fields that are not pinned. */
  readonly fields: readonly VariedField[]
  /** Faults whose budgets may be lowered. Empty if a field or the suite generates the budgets. */
  readonly faults: readonly string[]
  /** How the protocol's own workload may change. Undefined if a field or the suite generates the workload. */
  readonly operations: 'optional' | 'independent' | undefined
  readonly first: Readonly<Record<string, unknown>>

  /** `protocol` is the suite's protocol or one of its variants; `properties` are those to check. */
  constructor(
    readonly suite: Suite,
    readonly protocol: AnyProtocol,
    readonly properties: readonly AnyProperty[],
    readonly pins: ScenarioPins = {},
  ) {
    const { configs, fields = {} } = protocol.definition
    const declared = Object.entries(fields).map(([name, field]): VariedField => {
      const samples = knownValues(field, samplesOf(configs, name))
      return { name, field, samples, isWorkload: isWorkloadField(field, samples) }
    })
    this.first = Object.values(configs)[0] as Record<string, unknown>
    this.bases = pins.base === undefined ? Object.values(configs) : [configs[pins.base]!]
    this.sampledBases = Object.keys(configs)
      .filter((name) => isSampledConfig(protocol, name))
      .map((name) => configs[name]!)
      .filter((base) => this.bases.includes(base))
    this.limits = suite.worlds || {}
    this.fields = declared.filter(({ name }) => !Object.hasOwn(pins.fields ?? {}, name))
    const hasFaults = suite.scenarios?.faults !== undefined || declared.some(({ field }) => 'budgets' in field)
    this.faults = hasFaults ? [] : BUDGETS.filter((name) => !NOT_FAULTS.includes(name))
    const hasWorkload = suite.scenarios?.workload !== undefined || declared.some(({ isWorkload }) => isWorkload)
    const isFree =
      !hasWorkload && properties.every((property) => simplerDeclarationFor(protocol, property) !== undefined)
    this.operations = isFree ? protocol.definition.simpler?.operations : undefined
  }

  build(scenario: GeneratedScenario): Cluster | string {
    const built = this.#tryBuild(scenario)
    return built instanceof ModelError ? built.message : built
  }

  /** Why the scenario is rejected, if it is. An exception from a function of the model is a failure, not a rejection. */
  rejectionOf(scenario: GeneratedScenario): string | undefined {
    const built = this.#tryBuild(scenario)
    return built instanceof ModelError && !('cause' in built) ? built.message : undefined
  }

  #tryBuild(scenario: GeneratedScenario): Cluster | ModelError {
    const nonJson = findNonJson(scenario.config, 'config')
    if (nonJson !== undefined)
      return new ModelError(this.protocol.name, `expected JSON values, which --config can reproduce, but ${nonJson}`)
    try {
      return buildCluster(this.protocol, scenario)
    } catch (error) {
      if (error instanceof ModelError) return error
      throw error
    }
  }

  /**
   * The properties of this class that must hold in a configuration, of those that are checked. There are none if a condition of the
   * suite throws for it, since it was then not written for such a configuration.
   */
  promisesIn(config: string | object, isOfClass: (property: AnyProperty) => boolean = isSafety): AnyProperty[] {
    const promises = catchModelError(() => this.#promisesIn(config, isOfClass))
    return promises instanceof ModelError ? [] : promises
  }

  #promisesIn(config: string | object, isOfClass: (property: AnyProperty) => boolean): AnyProperty[] {
    const expectedOf = expectationsIn(this.suite, config)
    return propertiesFor(this.suite, config).filter(
      (each) => this.properties.includes(each) && isOfClass(each) && requiredOutcome(expectedOf(each)) === 'holds',
    )
  }

  /** The fields that differ from the first configuration. */
  differenceOf(config: object): object {
    return Object.fromEntries(
      Object.entries(config).filter(([field, value]) => value !== undefined && !isDeepEqual(this.first[field], value)),
    )
  }

  /** Returns the shortest `--config` for these fields. */
  abbreviate(config: object): string | object {
    const { configs } = this.protocol.definition
    const name = Object.keys(configs).find((each) => isDeepEqual(configs[each], config))
    if (name !== undefined) return name
    const changed = this.differenceOf(config)
    return typeof this.build({ config: changed }) === 'string'
      ? changed
      : (nameOfConfig(this.protocol, changed) ?? changed)
  }
}
