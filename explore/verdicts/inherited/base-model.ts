/**
 * Runs the code of a base in the scenarios of a changed model, that is, of a variant or an edited copy.
 *
 * A comparison of the two is fair only if nothing but their code differs. So the base gets the nodes, workload,
 * network, clock and fault budgets of the changed model, translated into its own names.
 */
import { type AnyProtocol, catchModelError, System, type SystemOptions } from '../../../kernel/index.js'
import { optionsIn } from '../../../kernel/system/workload/index.js'
import { Judge } from '../../judging/judge.js'
import { acceptsConfig } from './accepts-config.js'
import { MessageFields } from './message-fields.js'
import type { DeclaredOperation } from './operation-pairs.js'
import { type NodePermutation, permutationsIn, permutedProtocol } from './permutations.js'
import { type Renames, renamesOf } from './renames.js'
import { recordingSettings } from './settings.js'

export const runsRealCode = ({ definition: { runtime, roles } }: AnyProtocol): boolean =>
  runtime !== undefined || Object.values(roles).some(({ definition }) => definition.runtime !== undefined)

/** The base in the scenario of a changed model, after some nodes have changed places in it. */
export interface MirrorImage {
  readonly permutation: NodePermutation
  readonly judge: Judge
}

export class BaseModel {
  /** The fields of the configuration that the base's handlers have read so far. */
  readonly settingsRead = new Set<string>()
  readonly messageFields = new MessageFields(
    () => new System(this.protocolFor(this.requested), this.optionsFor(this.requested)),
  )
  readonly renames: Renames
  readonly #judges = new WeakMap<System, Judge>()
  readonly #mirrorImages = new WeakMap<System, MirrorImage[]>()

  /** `requested` is the changed model in the configuration under check. */
  constructor(
    readonly protocol: AnyProtocol,
    private readonly requested: System,
  ) {
    this.renames = renamesOf(requested.cluster.protocol, protocol)
  }

  /** Throws `ModelError` if the base cannot run in the scenario of `changed`. */
  judgeFor(changed: System): Judge {
    return this.#judges.getOrInsertComputed(changed, () => {
      const protocol = recordingSettings(this.protocolFor(changed), this.settingsRead)
      return new Judge(new System(protocol, this.optionsFor(changed)))
    })
  }

  /** Leaves out those in which the base cannot run. Throws like `judgeFor`. */
  mirrorImagesFor(changed: System): MirrorImage[] {
    return this.#mirrorImages.getOrInsertComputed(changed, () => {
      const { system } = this.judgeFor(changed)
      return permutationsIn(system).flatMap((permutation) => {
        const image = catchModelError(() => new System(permutedProtocol(system, permutation), this.optionsFor(changed)))
        return image instanceof System ? { permutation, judge: new Judge(image) } : []
      })
    })
  }

  optionsFor({ cluster: { budgets, timers, stream } }: System): SystemOptions {
    // If the changed model has no timers, its bound on timeouts means nothing, so the base keeps its own.
    const { timeout: _, ...others } = budgets
    return { faults: timers.names.length === 0 ? others : budgets, stream, checkPurity: false }
  }

  /**
   * Returns the base with a single configuration, in which it has the nodes, workload, network and clock of `changed`.
   * The roles and operations that the change has added are left out, since the base has no code for them.
   */
  protocolFor(changed: System): AnyProtocol {
    const { protocol, config, nodes, workload } = changed.cluster
    const [base, own] = [this.protocol.definition, protocol.definition]
    const baseConfig = this.#configFor(this.renames.configInBase(config))
    const countOf = (role: string): number =>
      Object.keys(own.roles).some((each) => this.renames.roleInBase(each) === role)
        ? nodes.filter((node) => this.renames.roleInBase(node.role) === role).length
        : valueIn<Record<string, number>>(base.cluster, baseConfig)[role]!
    const counterpartsOf = this.renames.operationsInBase(config, this.requested.cluster.configName)
    const entriesInBase = (entry: unknown): unknown[] => {
      const anyOf = optionsIn(entry).flatMap((option) => counterpartsOf(option as DeclaredOperation))
      return anyOf.length > 1 ? [{ anyOf }] : anyOf
    }
    const operations = (): readonly (readonly unknown[])[] => workload ?? valueIn(own.workload, config)
    const definition = {
      ...base,
      configs: { compared: baseConfig },
      cluster: () => Object.fromEntries(Object.keys(base.roles).map((role) => [role, countOf(role)])),
      workload: () => operations().map((client) => client.flatMap(entriesInBase)),
      network: own.network ?? {},
      ...(own.clock && { clock: () => valueIn(own.clock, config) }),
      ...(base.byzantine === undefined && own.byzantine && { byzantine: own.byzantine }),
    }
    return { ...this.protocol, definition }
  }

  /**
   * Completes the changed model's configuration for the base. The base's configuration of the same name, its namesake,
   * supplies the fields that the change has removed. If the base rejects the changed values, the namesake is used as it
   * is.
   */
  #configFor(config: object): object {
    const { protocol, configName } = this.requested.cluster
    const namesake = this.renames.namesakeOf(configName)
    if (namesake === undefined) return config
    if (!acceptsConfig(this.protocol, config)) return namesake
    const { configs, fields = {} } = protocol.definition
    const isKept = (field: string): boolean => [fields, ...Object.values(configs)].some((each) => field in each)
    return { ...Object.fromEntries(Object.entries(namesake).filter(([field]) => !isKept(field))), ...config }
  }
}

const valueIn = <T>(option: unknown, config: object): T =>
  typeof option === 'function' ? option(config) : (option as T)
