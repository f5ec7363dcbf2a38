/** Builds a protocol whose roles are the exports of an async program. */
import { hash } from 'node:crypto'
import { Declaration, installGuards, optionNames } from '../../kernel/guards/index.js'
import type { RestingNode } from '../../kernel/index.js'
import {
  type AnyProtocol,
  checkProtocol,
  type ErasedProtocol,
  ModelError,
  markExtended,
  type ProtocolRuntime,
  type RoleOf,
  unknownNameError,
} from '../../kernel/index.js'
import { expectCount, expectedFailuresOf, limitHeapGrowth } from '../shared/index.js'
import { blamesProgrammingError, nothingHangs, nothingUncaught } from './checks.js'
import { CLIENTS_ROLE, clientsRoleOf } from './http/client-role.js'
import { isRequestLine } from './http/request.js'
import { expectEnvironment } from './http/service.js'
import { areTimersIdle, countIdleSteps, describeBusyTimers, hasPeriodicTimers } from './nodes/idle-probe.js'
import { callableRoleOf } from './nodes/model-role.js'
import type { ProgramRole } from './nodes/node-transition.js'
import type { NodeContext, ProgramClock } from './nodes/program.js'
import { LoadedProgram, roleOfNode } from './nodes/program.js'
import { programRoleOf } from './nodes/program-role.js'
import { SourceLocator } from './nodes/source-locator.js'
import { withStartUp } from './nodes/start-up.js'
import type { SimulatedProtocol, SimulationSettings } from './options.js'
import { SandboxError } from './sandbox/errors.js'
import { ProgramSandboxes } from './sandboxes.js'
import { type ErasedOptions, SimulationScenario } from './scenario.js'
import { simulatedPrograms } from './serial/simulated-programs.js'
import { type DeclaredServer, declaredServers, SERVER_NAMES, serverRoleOf } from './servers/role.js'
import { annotateTraffic } from './servers/traffic.js'
import { describeServices } from './services/described-services.js'
import { keysExpiringIn } from './services/key-value-store.js'
import { declaredLogs, logRoleOf } from './services/log/role.js'
import { serviceClocks } from './services/service.js'
import type { UntypedRoles } from './types.js'

const STEP_COST_DEFAULT = 20
/** A new step of a real server needs a reset and a replay, and its clients load a driver. */
const SERVER_STEP_COST_DEFAULT = 100
const IDLE_ROUNDS_DEFAULT = 10

// biome-ignore format: a list of names
const OPTIONS = optionNames<ErasedOptions>({
  name: 0, file: 0, config: 0, configs: 0, cluster: 0, services: 0, roles: 0, before: 0, workload: 0, faults: 0, bounds: 0, clock: 0,
  network: 0, hosts: 0, alias: 0, env: 0, sharedModules: 0, checks: 0, idleRounds: 0, stepCost: 0, driverTimers: 0,
  rules: 0, observers: 0, fields: 0, conflict: 0, simpler: 0, source: 0,
})

/**
 * Turns a module of async code into a protocol. Each exported function is a role: it receives a `RoleContext` and returns
 * its methods. Suites of the protocol also check that no operation hangs and no error is uncaught.
 *
 *     const saga = simulation({
 *       name: 'saga',
 *       file: new URL('saga.ts', import.meta.url),
 *       cluster: { shop: 1, bank: 1 },
 *       workload: [[{ f: 'checkout', value: 'o1' }]],
 *       faults: { crash: 1, restart: 1 },
 *     })
 * @throws ModelError if the program cannot be bundled, or one of its roles does not start
 */
export function simulation<
  Exports = UntypedRoles,
  Cluster extends Readonly<Record<string, number>> = string extends keyof Exports
    ? Record<never, number>
    : Record<keyof Exports & string, number>,
  Config extends object = Record<string, unknown>,
  Pure extends Readonly<Record<string, RoleOf<unknown, never, unknown>>> = Record<never, never>,
  Observers = Record<never, never>,
>(
  options: SimulationSettings<Exports, Cluster, Config, Pure, Observers>,
): SimulatedProtocol<Exports, Cluster, Config, Pure, Observers> {
  return simulate(options as unknown as ErasedOptions, new Declaration(simulation)) as never
}

/** What `distributedLock` changes in a simulation. Its program exports `connect`, and no roles. */
interface LockHooks {
  readonly startCost: number
  readonly startCosts: ReadonlyMap<string, number>
  readonly runCosts: ReadonlyMap<string, number>
  /** Receives the methods of the client, and returns those that other nodes may call. */
  selectMethods(methods: readonly string[]): string[]
}

/** `declaration` is that of the function that the user called. */
export function simulate(given: ErasedOptions, declaration: Declaration, lock?: LockHooks): AnyProtocol {
  installGuards()
  const { name } = given
  expectNode(name)
  declaration
    .checkOptions(String(name), given, OPTIONS)
    .checkOptions(`${name}: checks`, given.checks, ['hangs', 'uncaught', 'programmingErrors', 'expectedFailures'])
  try {
    const definition = defineProtocol(given, declaration, lock)
    checkProtocol(definition, declaration)
    return declaration.attachTo({ name, variant: null, definition })
  } catch (error) {
    throw error instanceof SandboxError ? new ModelError(name, error.message, { cause: error }) : error
  }
}

/** The sandbox relies on Node's promise hooks and on its contexts with a microtask queue of their own. */
function expectNode(name: string): void {
  const runtime = ['Bun', 'Deno'].find((each) => each.toLowerCase() in process.versions)
  if (runtime !== undefined)
    throw new ModelError(name, `simulations need Node, but this is ${runtime}. Run it with Node 26 or newer`)
}

function defineProtocol(options: ErasedOptions, declaration: Declaration, lock: LockHooks | undefined): ErasedProtocol {
  const { name, env, services = [], roles: pure = {}, checks = {} } = options
  const servers = new Map(
    Object.entries(pure).flatMap(([role, given]) => {
      const server = declaredServers.get(given?.definition)
      return server === undefined ? [] : [[role, server] as const]
    }),
  )
  const { stepCost = servers.size > 0 ? SERVER_STEP_COST_DEFAULT : STEP_COST_DEFAULT } = options
  const { idleRounds = IDLE_ROUNDS_DEFAULT } = options
  for (const [option, value] of Object.entries({ stepCost, idleRounds })) expectCount(name, option, value, 1)
  expectEnvironment(name, env)
  const scenario = new SimulationScenario(options)
  const unknown = services.find((role) => !scenario.programRoles.includes(role) && !Object.hasOwn(pure, role))
  if (unknown !== undefined) throw unknownNameError(name, 'services to name roles', unknown, scenario.programRoles)

  const sandboxes = new ProgramSandboxes(options, scenario, declaration.location?.file)
  const program = new LoadedProgram(
    scenario.clockOf,
    declaration.location ?? { file: sandboxes.firstPath, line: 1, column: 1 },
    idleRounds,
  )
  for (const [role, { spec, version }] of servers)
    program.servers.set(role, { protocol: spec.kind, version: version() })
  program.firesDriverTimers = options.driverTimers === true
  program.isLock = lock !== undefined
  program.hosts = scenario.hosts()
  const checksProgrammingErrors = checks.uncaught !== false && checks.programmingErrors !== false
  const workloadStrings = (config: object) => scenario.workloadStrings(config)
  const programRoles = new Map(
    Array.from(sandboxes.byRole, ([role, sandbox]): [string, ProgramRole] => {
      const service = scenario.processes.get(role)
      const settings = { isService: services.includes(role), checksProgrammingErrors, workloadStrings }
      return [role, { program, sandbox, name: role, ...settings, ...(service && { process: { port: service.port } }) }]
    }),
  )
  const { sourceFolder } = sandboxes
  const locators = new Map(
    [...programRoles].map(([role, { sandbox }]) => [role, new SourceLocator(program, sandbox, sourceFolder)]),
  )
  const texts = [...new Set(sandboxes.byRole.values())].map(({ bundle }) => bundle.code)
  for (const [role, given] of Object.entries(pure)) {
    if (given?.definition === undefined)
      throw new ModelError(name, `expected roles.${role} to be a role, such as keyValueStore() or role({ … })`)
    if (programRoles.has(role)) continue
    const log = declaredLogs.get(given.definition)
    if (log !== undefined) {
      if (options.network?.delivery === 'repeated')
        throw new ModelError(name, `delivery 'repeated' would repeat the polls of ${role}; use the fault duplication`)
      program.logs.set(role, log.partitionCounts)
      program.roles.set(role, logRoleOf(log, [...programRoles.keys()]))
      continue
    }
    const [server, withClock] = [servers.get(role), serviceClocks.get(given.definition)]
    if ((server ?? withClock) === undefined) program.modelRoles.add(role)
    program.roles.set(
      role,
      server
        ? serverRoleOf(program, server.specFor?.(texts) ?? server.spec, (client) => locators.get(client))
        : (withClock?.(scenario.clockOf) ?? callableRoleOf(given.definition)),
    )
  }
  const lines = [...scenario.operations].filter(isRequestLine)
  if (scenario.hasClientsNode) program.roles.set(CLIENTS_ROLE, clientsRoleOf(lines))
  const ofPrograms = Array.from(programRoles.values(), (role) => {
    const declared = scenario.methodsOf(role, programRoles)
    const methods = lock?.selectMethods(declared) ?? declared
    const operations = [
      ...methods.filter((f) => scenario.operations.has(f)),
      ...(methods.includes('fetch') ? lines : []),
    ]
    return [role.name, programRoleOf(role, methods, operations, locators.get(role.name)!)] as const
  })
  for (const [role, definition] of ofPrograms) program.roles.set(role, definition)
  // The order of the roles is that of the nodes.
  const names = new Set([...scenario.programRoles, ...Object.keys(pure), ...program.roles.keys()])
  const unstarted = new Map([...names].map((role) => [role, program.roles.get(role)!]))
  const beforeOf = options.before && ((config: object) => scenario.addressedBefore(unstarted, config))
  // A mistake in the steps is reported now, and not by the first check.
  for (const config of Object.values(scenario.configs)) beforeOf?.(config)
  const definitions = withStartUp(program, programRoles, unstarted, beforeOf)

  const checksHangs =
    checks.hangs !== false &&
    [...programRoles.keys()].some((role) => Object.keys(definitions.get(role)!.invoke!).length > 0)
  // Every role has started by now, so the files that it reads while it loads are known.
  sandboxes.recordSources()
  const startCost = lock?.startCost ?? sandboxes.startCost()
  // Each start of a large process leaves its predecessor as garbage.
  if (startCost > 1) limitHeapGrowth()
  const runtime: ProtocolRuntime = {
    stepCost,
    // The budgets for servers, large processes and locks already count on most steps being memoised.
    extendsSearch: servers.size === 0 && startCost === 1 && lock === undefined,
    hasProcesses: scenario.processes.size > 0,
    ...(options.stepCost === undefined && { startCost }),
    ...(lock && { startCosts: lock.startCosts, runCosts: lock.runCosts }),
    ...(lock === undefined && { services: describeServices(definitions, pure, services) }),
    changingParts: 'the program, its model or the simulated Node (which was Node 20 up to Faultline 0.4.0)',
    sourceFolder,
    sourceDigest: digestWithLogs(
      digestWithServers(digestWithBefore(sandboxes.digest(), scenario), program, servers),
      program,
    ),
    ...(servers.size + program.logs.size === 0 && { formerDigest: () => sandboxes.formerDigest() }),
    ...(servers.size > 0 && {
      servers: serverVersionsOf(program),
      annotate: annotateTraffic,
      countIdleSteps: (nodes) => program.unguarded(() => countIdleSteps(program, programRoles, nodes)),
      adaptsBudgets: options.stepCost === undefined && lock === undefined,
    }),
    properties: [
      ...(checks.uncaught === false ? [] : [nothingUncaught]),
      ...(checksHangs ? [nothingHangs(program, (node, context) => locators.get(roleOfNode(context, node)!)!)] : []),
    ],
    disabledChecks: Object.entries(checks).flatMap(([check, value]) => (value === false ? check : [])),
    ...(checksProgrammingErrors && {
      programmingErrors: {
        isBlamedBy: blamesProgrammingError,
        allow: () => defineProtocol({ ...options, checks: { ...checks, programmingErrors: false } }, declaration, lock),
      },
    }),
    expectedFailures: expectedFailuresOf(name, checks.expectedFailures, scenario.configs),
    storedSteps: (context: NodeContext) => program.sizeOf(program.treeOf(context)),
    describeTick: (nodes, time) => describeTick(nodes, time, scenario.clockOf!),
    describeBusyTimers: (nodes) => program.unguarded(() => describeBusyTimers(program, programRoles, nodes)),
    areTimersIdle: (nodes, onUndecided) =>
      program.unguarded(() => areTimersIdle(program, programRoles, nodes, onUndecided)),
    // The budgets of a lock are made for its runs as they are.
    ...(lock === undefined && {
      hasPeriodicTimers: (nodes) => program.unguarded(() => hasPeriodicTimers(program, programRoles, nodes)),
    }),
  }
  simulatedPrograms.set(runtime, { program, roles: programRoles })
  // A pure role's declarations were written for another protocol, so they count as inherited.
  const roles = Array.from(definitions, ([role, definition]) => [
    role,
    program.modelRoles.has(role) ? markExtended({ definition }) : { definition },
  ])
  return { ...scenario.definitionFor(definitions), roles: Object.fromEntries(roles), runtime }
}

const serverVersionsOf = ({ servers }: LoadedProgram): Record<string, string> =>
  Object.fromEntries(
    [...servers].map(([role, { protocol, version }]) => [role, `${SERVER_NAMES[protocol]} ${version}`]),
  )

const digestWithBefore = (digest: string, { preparations }: SimulationScenario): string =>
  preparations.length === 0 ? digest : hash('sha256', JSON.stringify([digest, preparations]))

/** Saved results and checkpoints are valid only for the same setup and the same versions. */
const digestWithServers = (digest: string, program: LoadedProgram, servers: Map<string, DeclaredServer>): string =>
  servers.size === 0 ? digest : hash('sha256', JSON.stringify([digest, [...servers], [...program.servers]]))

/** Raise it when the log gains a behaviour. A checkpoint from before lacks the states that follow from it. */
const LOG_REVISION = 2

const digestWithLogs = (digest: string, { logs }: LoadedProgram): string =>
  logs.size === 0 ? digest : hash('sha256', JSON.stringify([digest, LOG_REVISION]))

/** `time` is the true time after the tick, which is also that of the services. */
function describeTick(
  nodes: readonly RestingNode[],
  time: number,
  clockOf: (config: object) => ProgramClock,
): string[] {
  const { tickMs } = clockOf((nodes[0]!.context as NodeContext).config)
  const nowMs = time * tickMs
  const expiries = nodes.flatMap(({ id, state }) =>
    keysExpiringIn(state, nowMs - tickMs, nowMs).map((key) => `${id}'s key '${key}' expires`),
  )
  return [[`${nowMs} ms after the start`, ...expiries].join('; ')]
}
