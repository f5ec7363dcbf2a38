/**
 * Pairs the operations of a changed model with those of its base, where the change has renamed or reshaped them.
 *
 * A comparison runs the base on the changed model's workload. If a renamed operation were left out as if it were new,
 * the base would do nothing, and every violation would look like a new anomaly. Two operations are paired if they stand
 * at the same position of the same client, in corresponding configurations.
 */
import { isRecord, listText } from '../../../kernel/base/index.js'
import { type AnyProtocol, canonicalText, catchModelError, ModelError, toJson } from '../../../kernel/index.js'
import { handledBy, namesOnlyIn } from '../../../kernel/protocol/changes/index.js'
import { perConfig } from '../../../kernel/system/index.js'
import { optionsIn } from '../../../kernel/system/workload/index.js'
import { acceptsConfig } from './accepts-config.js'

export interface DeclaredOperation {
  readonly f: string
  readonly value?: unknown
  readonly at?: unknown
}

/** A configuration of the changed model, and the base's of the same name. */
interface Scenario {
  readonly config: object
  readonly namesake: object | undefined
}

/** By client and position, the options of each entry. */
type Workload = readonly (readonly (readonly DeclaredOperation[])[])[]

export const contentTextOf = (value: unknown): string => canonicalText(toJson(value ?? null))

const operationNamesOf = ({ definition: { roles } }: AnyProtocol): string[] =>
  Object.keys(roles).flatMap((role) => handledBy(roles, role, 'invoke'))

/** A base may be unable to read a configuration of the changed model. */
function workloadIn({ name, definition }: AnyProtocol, config: object | undefined): Workload | undefined {
  const workload = config && catchModelError(() => perConfig<unknown>(name, 'workload', definition.workload, config))
  if (!Array.isArray(workload) || !workload.every(Array.isArray)) return undefined
  return workload.map((entries) => entries.map((entry) => optionsIn(entry) as DeclaredOperation[]))
}

/** The name of an operation, its fields, and the type or the fields of its value. */
function shapeOf({ at: _, ...operation }: DeclaredOperation): string {
  const { f, value } = operation
  const type = isRecord(value) ? Object.keys(value).sort() : Array.isArray(value) ? 'list' : typeof value
  return JSON.stringify([f, Object.keys(operation).sort(), type])
}

export class OperationPairs {
  readonly #baseNames: readonly string[]
  /** The base's operations for which the changed model has no handler. */
  readonly #missing: readonly string[]
  /** The shapes of the operations in the base's named configurations. */
  readonly #baseShapes: ReadonlySet<string>
  /** For each operation that the base lacks, the missing operations of the base at whose positions it stands. */
  readonly #replaced = new Map<string, Set<string>>()

  constructor(
    private readonly own: AnyProtocol,
    private readonly base: AnyProtocol,
    scenarios: readonly Scenario[],
  ) {
    this.#baseNames = operationNamesOf(base)
    this.#missing = namesOnlyIn(this.#baseNames, operationNamesOf(own))
    const workloads = Object.values(base.definition.configs).flatMap((config) => workloadIn(base, config) ?? [])
    this.#baseShapes = new Set(workloads.flat(2).map(shapeOf))
    for (const [{ f }, original] of this.#missing.length === 0 ? [] : scenarios.flatMap((each) => this.#pairsIn(each)))
      if (!this.#baseNames.includes(f) && this.#missing.includes(original.f))
        this.#replaced.getOrInsertComputed(f, () => new Set<string>()).add(original.f)
  }

  /** An operation counts as renamed only if it has replaced exactly one. Any other keeps its name. */
  nameInBase(f: string): string {
    const [former, ...others] = this.#replaced.get(f) ?? []
    return former !== undefined && others.length === 0 ? former : f
  }

  /** From the name of each renamed operation to the base's. */
  get names(): Map<string, string> {
    const pairs = [...this.#replaced.keys()].map((f) => [f, this.nameInBase(f)] as const)
    return new Map(pairs.filter(([f, former]) => f !== former))
  }

  /** See `Renames.operationsInBase`. */
  counterpartsIn(scenario: Scenario): (operation: DeclaredOperation) => DeclaredOperation[] {
    const byPlace = new Map(
      this.#pairsIn(scenario).map(([operation, original]) => [contentTextOf(operation), original]),
    )
    return (operation) => {
      // If only the name differs, the base keeps the arguments, which the user may have edited.
      const renamed = { ...operation, f: this.nameInBase(operation.f) }
      if (this.#baseShapes.has(shapeOf(renamed))) return [renamed]
      const [original, isHandled] = [byPlace.get(contentTextOf(operation)), this.#baseNames.includes(renamed.f)]
      if (original !== undefined && (original.f === renamed.f || !isHandled)) return [original]
      if (isHandled) return [renamed]
      this.#expectAdded(operation, scenario)
      return []
    }
  }

  /**
   * An operation without a counterpart is taken to be new. If the base also has an operation that is unaccounted for,
   * it may be a rename instead. This throws then, so that the comparison is `unknown` and blames nothing.
   */
  #expectAdded({ f }: DeclaredOperation, scenario: Scenario): void {
    const used = this.#baseWorkloadsIn(scenario)[0]?.flatMap((client) => client.flat().map((each) => each.f))
    const lost = namesOnlyIn(this.#missing, [...this.names.values()]).filter((name) => used?.includes(name) ?? true)
    if (lost.length > 0)
      throw new ModelError(
        this.base.name,
        `it is unclear whether the operation ${listText(lost, 'or')} was renamed to ${f}`,
      )
  }

  /**
   * The workloads that the base may have in this scenario, the closest first. A configuration that itself lists
   * operations has their new names, which the base cannot handle. Only the workload of the base's own configuration is
   * left then.
   */
  #baseWorkloadsIn({ config, namesake }: Scenario): Workload[] {
    const configs = acceptsConfig(this.base, config) ? [{ ...namesake, ...config }, namesake] : [namesake]
    return configs
      .map((each) => workloadIn(this.base, each))
      .filter((workload) => workload !== undefined)
      .filter((workload) => workload.flat(2).every(({ f }) => this.#baseNames.includes(f)))
  }

  /**
   * Pairs the operations by position. Adding or removing one shifts the positions, so nothing is paired unless each
   * client has equally many entries in both workloads, and no entry is paired whose number of options differs.
   */
  #pairsIn(scenario: Scenario): (readonly [own: DeclaredOperation, original: DeclaredOperation])[] {
    const sizesOf = (workload: Workload): string => workload.map(({ length }) => length).join()
    const own = workloadIn(this.own, scenario.config) ?? []
    const originals = this.#baseWorkloadsIn(scenario).find((workload) => sizesOf(workload) === sizesOf(own))
    const entries = own.flat()
    return (originals?.flat() ?? []).flatMap((options, i) =>
      options.length === entries[i]!.length ? options.map((original, j) => [entries[i]![j]!, original] as const) : [],
    )
  }
}
