/** Resolves the options of a simulation that may depend on the configuration: nodes, clients and the clock. */
import { type ErasedProtocol, type ErasedRole, ModelError, type RoleOf, unknownNameError } from '../../kernel/index.js'
import { perConfig } from '../../kernel/system/index.js'
import { isOpenEntry } from '../../kernel/system/workload/index.js'
import { findConfigLoss } from '../shared/index.js'
import { addressRequest, type RequestReceivers, savesValues } from './http/addressing.js'
import {
  type AddressedStep,
  addressBeforeSteps,
  type BeforeStep,
  expectBeforeSteps,
  namesSavedBy,
} from './http/before.js'
import { BEFORE, CLIENTS_ROLE } from './http/client-role.js'
import { type HttpOperation, isRequestLine } from './http/request.js'
import { declaredServices, type HttpServiceOptions } from './http/service.js'
import type { InputStep } from './nodes/input-step.js'
import { ProgramState } from './nodes/node-state.js'
import { NodeTransition, type ProgramRole } from './nodes/node-transition.js'
import type { NodeContext, ProgramClock } from './nodes/program.js'
import { StartUp } from './nodes/start-up.js'
import type { SimulationClock, SimulationSettings } from './options.js'
import { MissingToolError } from './sandbox/errors.js'
import { declaredServers } from './servers/role.js'
import { declaredLogs } from './services/log/role.js'
import type { UntypedRoles } from './types.js'

type PureRoles = Readonly<Record<string, RoleOf<unknown, never, unknown>>>
export type ErasedOptions = SimulationSettings<
  UntypedRoles,
  Record<string, number>,
  object,
  PureRoles,
  Record<string, unknown>
>

interface Operation {
  readonly f: string
  readonly key?: unknown
  readonly value?: unknown
  readonly at?: unknown
}

const TICK_MS_DEFAULT = 1_000
const HOST = /^([\w.-]+|\[[\da-f:]+\])(:\d+)?$/i
const OPERATION_FIELDS = ['f', 'key', 'value', 'at']

const isHttpOperation = (operation: Operation): operation is HttpOperation => isRequestLine(operation.f)

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : []
}

export class SimulationScenario {
  readonly configs: Readonly<Record<string, object>>
  readonly programRoles: readonly string[]
  /** The roles that run an entry file. */
  readonly processes: ReadonlyMap<string, HttpServiceOptions>
  /** Whether the clients have saved values, which needs a node. */
  readonly hasClientsNode: boolean
  /** The option `before` of each named configuration; empty if none has a step. */
  readonly preparations: readonly (readonly BeforeStep[])[]
  /** The names of the operations of all named configurations. */
  readonly operations: ReadonlySet<string>
  /** Absent if the simulation has no clock. */
  readonly clockOf: ((config: object) => ProgramClock) | undefined
  private readonly stringsOfConfig = new WeakMap<object, ReadonlySet<string>>()

  constructor(private readonly options: ErasedOptions) {
    const { name, config, configs, cluster, file, roles = {}, clock } = options
    if (config !== undefined && configs !== undefined)
      throw new ModelError(name, 'expected config or configs, got both')
    if (cluster === undefined && file !== undefined)
      throw new ModelError(name, 'expected cluster to give the number of nodes of each role, got none')
    this.configs = configs ?? { default: config ?? {} }
    const named = Object.values(this.configs)
    for (const each of named) this.expectWhole(each)
    // Generated configurations take these values.
    for (const [field, { values, tried }] of Object.entries<{ values?: unknown; tried?: unknown }>({
      ...options.fields,
    }))
      this.expectWhole({ values, tried }, `fields.${field}`)
    const counted = new Set(named.flatMap((each) => Object.keys(this.resolve<object>('cluster', each) ?? {})))
    this.programRoles = [...counted].filter((role) => !Object.hasOwn(roles, role))
    this.processes = new Map(
      Object.entries(roles).flatMap(([role, given]) => {
        const service = declaredServices.get(given?.definition)
        return service === undefined ? [] : [[role, service] as const]
      }),
    )
    const operations = named.flatMap((each) => this.workloadOf(each).flat())
    this.preparations = named.map((each) => this.beforeOf(each)).filter(({ length }) => length > 0)
    this.hasClientsNode =
      namesSavedBy(this.preparations.flat()).length > 0 ||
      operations.some((each) => isHttpOperation(each) && savesValues(each))
    const isRole = (role: string) => counted.has(role) || Object.hasOwn(roles, role)
    if (options.before !== undefined && isRole(BEFORE))
      throw new ModelError(
        name,
        `the steps of the option ${BEFORE} come from a node of that name; give your role another`,
      )
    if (this.hasClientsNode && isRole(CLIENTS_ROLE))
      throw new ModelError(
        name,
        `the role ${CLIENTS_ROLE} holds the values that requests save; give yours another name`,
      )
    for (const operation of operations) this.checkFields(operation)
    this.operations = new Set(operations.map(({ f }) => f))
    this.clockOf = clock && ((each) => this.resolveClock(each))
  }

  /** Starts each node of a role in each named configuration, and returns the names of their methods. */
  methodsOf(role: ProgramRole, roles: ReadonlyMap<string, ProgramRole>): string[] {
    const methods = Object.values(this.configs).flatMap((config) => {
      const nodes = this.nodesOf(config)
      return nodes[role.name]!.flatMap((self) => {
        const context = { self, nodes, config, now: 0 }
        const { state } = new NodeTransition(role, ProgramState(), context).start(0)
        const first = role.program.stepOf(state.step, context).history()[0]!
        if (role.process !== undefined) return ['fetch']
        role.program.hasAsyncRole ||= first.starting !== undefined
        // After an `await` at the top level or in the role's function, the methods are known only once the other nodes have answered.
        const steps = first.starting ? startUpSteps(role, roles, context) : [first]
        if (steps === undefined) return [...this.operations].filter((f) => !isRequestLine(f))
        const own = steps.find((step) => step.methods)?.methods
        if (own === undefined)
          throw new ModelError(this.options.name, `${self} does not start: ${first.exit ?? first.uncaught}`)
        return own
      })
    })
    return [...new Set(methods)]
  }

  /** The option `hosts`, with its names in lower case. */
  hosts(): Record<string, string> | undefined {
    const { name, hosts } = this.options
    if (hosts === undefined) return undefined
    const known = new Set(Object.values(this.configs).flatMap((each) => Object.entries(this.nodesOf(each)).flat(2)))
    const entries = Object.entries(hosts).map(([host, target]) => {
      if (!HOST.test(host))
        throw new ModelError(
          name,
          `expected hosts to have keys such as 'api.example.com' or 'localhost:3001', got '${host}'`,
        )
      if (!known.has(target))
        throw unknownNameError(name, `hosts['${host}'] to name a role or node`, String(target), [...known])
      return [host.toLowerCase(), target]
    })
    return Object.fromEntries(entries)
  }

  /** The strings in the keys and values of the operations. */
  workloadStrings(config: object): ReadonlySet<string> {
    const known = this.stringsOfConfig.get(config)
    if (known !== undefined) return known
    const operations = this.workloadOf(config).flat()
    const strings = new Set(operations.flatMap(({ key, value }) => stringsIn([key, value])))
    this.stringsOfConfig.set(config, strings)
    return strings
  }

  definitionFor(roles: ReadonlyMap<string, ErasedRole>): Omit<ErasedProtocol, 'roles'> {
    const { name, source, rules, fields, conflict, faults, bounds, network, observers, simpler, clock } = this.options
    const passed = Object.entries({ source, rules, fields, conflict, faults, bounds, network, observers, simpler })
    const hasLog = Object.values(this.options.roles ?? {}).some(({ definition }) => declaredLogs.has(definition))
    const kernelClock = (config: object) => {
      const { tickMs: _, ...rest } = this.resolveClock(config)
      return rest
    }
    return {
      ...Object.fromEntries(passed.filter(([, value]) => value !== undefined)),
      ...(hasLog && { faults: (config: object) => ({ eviction: 1, ...this.resolve<object>('faults', config) }) }),
      name,
      configs: this.configs,
      cluster: (config: object) => {
        this.expectWhole(config)
        return this.countsOf(config)
      },
      workload: (config: object) =>
        this.workloadOf(config).map((client) =>
          client.map((each) => this.addressOperation(each, client, roles, config)),
        ),
      ...(clock && { clock: kernelClock }),
    }
  }

  /** The steps of the option `before`, each with its receiver. */
  addressedBefore(roles: ReadonlyMap<string, ErasedRole>, config: object): AddressedStep[] {
    const nodes = this.nodesOf(config)
    const databases = Object.entries(this.options.roles ?? {}).flatMap(([role, { definition }]) =>
      declaredServers.get(definition)?.spec.kind === 'postgres' ? nodes[role]! : [],
    )
    const serving = [...roles].filter(([, { receive = {} }]) => Object.hasOwn(receive, 'fetch'))
    return addressBeforeSteps(this.options.name, this.beforeOf(config), this.receiversAmong(serving, config), databases)
  }

  private receiversAmong(roles: readonly (readonly [string, ErasedRole])[], config: object): RequestReceivers {
    const nodes = this.nodesOf(config)
    const serving = roles.filter(([role, { runtime }]) => runtime && nodes[role]!.length > 0)
    const crashing = serving.flatMap(([role, { reliable }]) => (reliable ? [] : role))
    const preferred = [crashing.filter((role) => this.processes.has(role)), crashing].find((each) => each.length > 0)
    return {
      servers: Object.fromEntries(serving.map(([role]) => [role, nodes[role]!])),
      preferred: preferred ?? serving.map(([role]) => role),
    }
  }

  /** An operation that several roles accept goes to the programs that are not services, unless it names its nodes. */
  private addressOperation(
    operation: Operation,
    client: readonly Operation[],
    roles: ReadonlyMap<string, ErasedRole>,
    config: object,
  ): object {
    const accepting = [...roles].filter(([, { invoke = {} }]) => Object.hasOwn(invoke, operation.f))
    const isMethod = accepting.some(([, { receive = {} }]) => Object.hasOwn(receive, operation.f))
    if (isHttpOperation(operation) && !isMethod) {
      const [shared, receivers] = [namesSavedBy(this.beforeOf(config)), this.receiversAmong(accepting, config)]
      return addressRequest(this.options.name, operation, client.filter(isHttpOperation), shared, receivers)
    }
    const preferred = accepting.filter(([, { runtime, reliable }]) => runtime !== undefined && !reliable)
    if (operation.at !== undefined || preferred.length === 0 || preferred.length === accepting.length) return operation
    const nodes = this.nodesOf(config)
    return { ...operation, at: preferred.flatMap(([role]) => nodes[role]!) }
  }

  /** Only a pure role can read other fields than the key and the value. */
  private checkFields(operation: Operation): void {
    const { name, roles = {} } = this.options
    const unread = Object.keys(operation).find((field) => !OPERATION_FIELDS.includes(field))
    if (unread === undefined || Object.values(roles).some((role) => role?.definition?.invoke?.[operation.f])) return
    throw new ModelError(
      name,
      `the operation ${operation.f} has the field ${unread}, which its method would not receive; pass arguments as key and value`,
    )
  }

  private expectWhole(value: object, path?: string): void {
    const loss = findConfigLoss(value, path)
    if (loss !== undefined) throw new ModelError(this.options.name, loss)
  }

  private beforeOf(config: object): readonly BeforeStep[] {
    return expectBeforeSteps(this.options.name, this.resolve<unknown>('before', config) ?? [])
  }

  private workloadOf(config: object): readonly (readonly Operation[])[] {
    const workload = this.resolve<unknown>('workload', config) ?? []
    if (!Array.isArray(workload) || !workload.every(Array.isArray))
      throw new ModelError(this.options.name, 'expected workload to give one list of operations per client')
    if (workload.flat().some(isOpenEntry))
      throw new ModelError(
        this.options.name,
        'expected a workload of listed operations, got anyOf: a simulation compares outcomes with serial runs of the requests that it lists; give each workload a configuration, or call choose() in the program',
      )
    return workload
  }

  private countsOf(config: object): Record<string, number> {
    const counts = this.resolve<Record<string, number>>('cluster', config)
    const defaults = [
      ...this.programRoles.map((role) => [role, 0]),
      ...Object.keys(this.options.roles ?? {}).map((role) => [role, this.processes.get(role)?.replicas ?? 1]),
      ...(this.hasClientsNode ? [[CLIENTS_ROLE, 1]] : []),
    ]
    return { ...Object.fromEntries(defaults), ...counts }
  }

  private nodesOf(config: object): Record<string, string[]> {
    const names = (role: string, count: number) =>
      Array.from({ length: count }, (_, i) => (count === 1 ? role : `${role}${i + 1}`))
    return Object.fromEntries(Object.entries(this.countsOf(config)).map(([role, count]) => [role, names(role, count)]))
  }

  private resolveClock(config: object): SimulationClock & ProgramClock {
    const { tickMs = TICK_MS_DEFAULT, ...rest } = this.resolve<SimulationClock>('clock', config)
    if (!Number.isInteger(tickMs) || tickMs < 1)
      throw new ModelError(this.options.name, `expected clock.tickMs to be a whole number of at least 1, got ${tickMs}`)
    return { ...rest, tickMs }
  }

  private resolve<T>(option: 'cluster' | 'before' | 'workload' | 'clock' | 'faults', config: object): T {
    return perConfig<T>(this.options.name, option, this.options[option] as never, config)
  }
}

/**
 * Returns `undefined` if this machine lacks a tool for the start of the only role, which must then serve all operations. The check
 * meets the same obstacle, and ends as `unknown`.
 */
function startUpSteps(
  role: ProgramRole,
  roles: ReadonlyMap<string, ProgramRole>,
  context: NodeContext,
): InputStep[] | undefined {
  try {
    return new StartUp(role.program, roles, context).stepOf(context.self)!.history()
  } catch (error) {
    if (error instanceof MissingToolError && roles.size === 1) return undefined
    throw error
  }
}
