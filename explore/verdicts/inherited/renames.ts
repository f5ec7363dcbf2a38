/**
 * Translates the configurations, operations and steps of a changed model into the names of its base.
 *
 * An edited copy may rename roles, messages, timers, operations and configurations, and does not declare that it did.
 * The base must still be run in the same scenario and follow the same steps, so the pairs of names are inferred from
 * the two definitions.
 */
import { hasPlainPrototype } from '../../../kernel/base/index.js'
import type { AnyProtocol, ScheduledEvent } from '../../../kernel/index.js'
import { handledBy, pairRenamed, renamedRoles } from '../../../kernel/protocol/changes/index.js'
import { acceptsConfig } from './accepts-config.js'
import { contentTextOf, type DeclaredOperation, OperationPairs } from './operation-pairs.js'

const known = new WeakMap<object, WeakMap<object, Renames>>()

export function renamesOf(own: AnyProtocol, base: AnyProtocol): Renames {
  const byBase = known.getOrInsertComputed(own.definition, () => new WeakMap<object, Renames>())
  return byBase.getOrInsertComputed(base.definition, () => new Renames(own, base))
}

export class Renames {
  /** These maps lead from a name of the changed model to the name that it has replaced. */
  readonly #roles: ReadonlyMap<string, string>
  readonly #configs: ReadonlyMap<string, string>
  readonly #messages: ReadonlyMap<string, string>
  readonly #timers: ReadonlyMap<string, string>
  readonly #operations: OperationPairs
  /** The base's configurations as text. A word in it already means something there, and so is never translated. */
  readonly #baseConfigsText: string

  constructor(
    private readonly own: AnyProtocol,
    private readonly base: AnyProtocol,
  ) {
    const [changed, original] = [own.definition, base.definition]
    this.#baseConfigsText = contentTextOf(Object.values(original.configs))
    this.#roles = renamedRoles(changed.roles, original.roles)
    this.#messages = this.#pairHandlers('receive')
    this.#timers = this.#pairHandlers('timeout')
    this.#configs = pairRenamed(Object.keys(changed.configs), Object.keys(original.configs), (name, former) =>
      this.#agrees(changed.configs[name]!, original.configs[former]!),
    )
    const scenarios = Object.entries(changed.configs).map(([name, config]) => ({
      config,
      namesake: this.namesakeOf(name),
    }))
    this.#operations = new OperationPairs(own, base, scenarios)
  }

  /** Pairs each new name of a message or timer with a name that has disappeared, if the same roles handle both. */
  #pairHandlers(table: 'receive' | 'timeout'): Map<string, string> {
    const [own, base] = [this.own, this.base].map(({ definition: { roles } }) => {
      const handlingRoles = new Map<string, string[]>()
      for (const role of Object.keys(roles))
        for (const name of handledBy(roles, role, table))
          handlingRoles.getOrInsertComputed(name, () => []).push(this.roleInBase(role))
      return handlingRoles
    })
    const isAlike = (name: string, former: string): boolean =>
      own!.get(name)!.sort().join() === base!.get(former)!.sort().join()
    return pairRenamed([...own!.keys()], [...base!.keys()], isAlike)
  }

  /** Whether two configurations differ only in fields that one of them lacks, or in values that the base cannot have. */
  #agrees(config: object, original: object): boolean {
    const isAllowed = (field: string, value: unknown): boolean =>
      acceptsConfig(this.base, { ...original, [field]: value })
    const baseFields = Object.assign({}, this.base.definition.fields, original)
    return Object.entries(config).every(
      ([field, value]) =>
        !Object.hasOwn(baseFields, field) ||
        contentTextOf(this.#translate(value, false)) === contentTextOf(Reflect.get(original, field)) ||
        !isAllowed(field, value),
    )
  }

  /** A phrase for each rename that a property may notice, such as `write to put`. */
  get phrases(): string[] {
    const all = [...this.#roles, ...this.#operations.names, ...this.#messages, ...this.#timers]
    return all.map(([name, former]) => `${former} to ${name}`)
  }

  /** From the name of each renamed operation to the base's. */
  get operationNames(): ReadonlyMap<string, string> {
    return this.#operations.names
  }

  roleInBase(role: string): string {
    return this.#roles.get(role) ?? role
  }

  messageInBase(type: string): string {
    return this.#messages.get(type) ?? type
  }

  configNameInBase(name: string): string {
    return this.#configs.get(name) ?? name
  }

  /** The base's configuration that has this name, or had it before a rename. */
  namesakeOf(name: string | null): object | undefined {
    const { configs } = this.base.definition
    const former = name === null ? undefined : this.configNameInBase(name)
    return former !== undefined && Object.hasOwn(configs, former) ? configs[former] : undefined
  }

  /** Translates the roles, nodes, messages and operations that a configuration mentions. */
  configInBase(config: object): object {
    return this.#translate(config) as object
  }

  /**
   * Returns a function that gives the base's operation for one of this configuration, or none for an added one. The function throws
   * `ModelError` for an operation that may be either added or renamed.
   */
  operationsInBase(config: object, name: string | null): (operation: DeclaredOperation) => DeclaredOperation[] {
    const counterpartsOf = this.#operations.counterpartsIn({ config, namesake: this.namesakeOf(name) })
    return (operation) =>
      counterpartsOf(operation).map((each) =>
        each.at === undefined ? each : { ...each, at: this.#translate(each.at) },
      )
  }

  eventInBase(event: ScheduledEvent): ScheduledEvent {
    const translated = { ...(this.#translate(event) as ScheduledEvent), type: event.type }
    if (event.type !== 'timeout') return translated as ScheduledEvent
    const timer = event.timer.replace(/^[^(]*/, (name) => this.#timers.get(name) ?? name)
    return { ...translated, timer } as ScheduledEvent
  }

  #translate(value: unknown, withOperations = true): unknown {
    if (typeof value === 'string') return this.#wordInBase(value)
    if (Array.isArray(value)) return value.map((each) => this.#translate(each, withOperations))
    if (typeof value !== 'object' || value === null || !hasPlainPrototype(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [
        this.#wordInBase(key),
        key === 'f' && withOperations ? this.#operations.nameInBase(each) : this.#translate(each, withOperations),
      ]),
    )
  }

  /**
   * Translates the name of a role, a node or a message. A node is named after its role, with a number if the role has
   * several.
   */
  #wordInBase(word: string): string {
    const role = [...this.#roles.keys()].find((each) => word.startsWith(each) && /^\d*$/.test(word.slice(each.length)))
    const former = role === undefined ? this.messageInBase(word) : this.roleInBase(role) + word.slice(role.length)
    return former === word || this.#baseConfigsText.includes(JSON.stringify(word)) ? word : former
  }
}
