/** Builds protocols in which implementations replace roles of a model, or follow them. */
import { Declaration, installGuards, optionNames } from '../../kernel/guards/index.js'
import {
  type AnyField,
  type AnyProtocol,
  type ConfigOf,
  checkProtocol,
  type ErasedProtocol,
  type ErasedRole,
  type ImplementationRuntime,
  ModelError,
  markExtended,
  modelKind,
  type Protocol,
  type Roles,
  type StatesOf,
  unknownNameError,
  type VocabularyShape,
} from '../../kernel/index.js'
import { OTHER_TIMER } from '../../kernel/internal.js'
import { describeValue } from '../../kernel/value/index.js'
import type { Property } from '../../properties/kinds/index.js'
import { expectedFailuresOf } from '../shared/index.js'
import { driverOf } from './adapters/adapter.js'
import { agreesWithModel, raisesNoException, takesPart } from './checks.js'
import { type HostContext, ImplementationHost } from './events/host.js'
import { comparedRoleOf, type ExpectedValue } from './roles/compared-role.js'
import { type ErasedMapping, hostedRoleOf } from './roles/hosted-role.js'
import { ModelWords } from './roles/model-words.js'
import { isTranslated, type RoleSetting } from './roles/role-support.js'
import { logOf } from './roles/step-log.js'
import { guardEvent, guardObserver, guardView } from './roles/unmapped.js'
import type { ImplementationOptions, RoleComparison, RoleImplementation } from './types.js'

/** Default search budgets are divided by this. */
const STEP_COST = 10

type AnyOptions = ImplementationOptions<VocabularyShape>
type ErasedEntry = ErasedMapping & {
  adapter?: unknown
  assumes?: readonly string[]
  leavesOut?: readonly string[]
  value?: ExpectedValue
}

const OPTIONS = optionNames<AnyOptions>({ name: 0, configs: 0, faults: 0, bounds: 0, network: 0, checks: 0 })
const COMPARISON_OPTIONS = optionNames<RoleComparison<VocabularyShape, unknown>>({ adapter: 0, value: 0, assumes: 0 })
// biome-ignore format: a list of names
const IMPLEMENTATION_OPTIONS = optionNames<RoleImplementation<VocabularyShape, unknown, unknown>>({
  adapter: 0, state: 0, timers: 0, messages: 0, label: 0, assumes: 0,
})

/** The way in which an implementation takes part in a protocol. */
interface Mode {
  readonly optionNames: readonly string[]
  readonly costs?: { readonly stepCost: number; readonly startCost: number } | undefined
  createRole(role: RoleSetting, entry: ErasedEntry, declaration: Declaration): ErasedRole
  properties(roles: readonly string[]): readonly Property<unknown>[]
}

const HOSTED: Mode = {
  optionNames: IMPLEMENTATION_OPTIONS,
  properties: () => [],
  createRole(role, entry, declaration) {
    declaration.checkOptions(`${role.name}.messages`, entry.messages, ['toModel', 'fromModel'])
    const timers = Object.keys(role.model.timeout ?? {})
    if (timers.length > 0 && entry.timers === undefined)
      throw new ModelError(
        role.name,
        `expected timers, to say when a timer may fire (the model has ${timers.join(', ')}); if the implementation has none, write timers: () => []`,
      )
    return hostedRoleOf(role, entry)
  },
}

const COMPARED: Mode = {
  optionNames: COMPARISON_OPTIONS,
  properties: (roles) => [agreesWithModel(roles)],
  createRole(role, { value }) {
    if (typeof value === 'function') return comparedRoleOf(role, value)
    throw new ModelError(role.name, `expected value to be a function of the model's state, got ${describeValue(value)}`)
  },
}

/**
 * Replaces roles of a protocol with real code. The code sends its own messages through the protocol's network and faults,
 * and the model's observers and properties judge it. Suites of the result also check that it raises no exception.
 *
 *     const etcd = implemented(raft, {
 *       server: {
 *         adapter: jsonLines<Status>('./raft-adapter'),
 *         state: ({ role, term }) => ({ role, currentTerm: term }),
 *         timers: ({ role }) => [role === 'leader' ? 'heartbeat' : 'election'],
 *       },
 *     })
 * @throws ModelError for an unknown role or option
 */
export function implemented<
  V extends VocabularyShape,
  R extends Roles<V>,
  O,
  Adapters extends { readonly [Name in keyof R]?: unknown },
  Config extends ConfigOf<V> = ConfigOf<V>,
>(
  protocol: Protocol<V, R, O>,
  roles: {
    readonly [Name in keyof Adapters]: Name extends keyof R
      ? RoleImplementation<NoInfer<V>, StatesOf<NoInfer<R>>[Name], Adapters[Name]>
      : never
  },
  options: ImplementationOptions<NoInfer<V>, Config> = {},
): Protocol<V, R, O> {
  return derive(protocol as never, roles as never, options as never, HOSTED, new Declaration(implemented)) as never
}

/**
 * Compares an implementation of a data type with a model, step by step. The model drives; after each operation, message
 * and restart, the implementation must report the model's value and responses. Suites of the result check that.
 *
 *     const counters = compared(crdtState, {
 *       replica: { adapter, value: ({ content }, { config }) => stateBased[config.dataType].value(content) },
 *     })
 * @throws ModelError for an unknown role or option
 */
export function compared<V extends VocabularyShape, R extends Roles<V>, O, Config extends ConfigOf<V> = ConfigOf<V>>(
  protocol: Protocol<V, R, O>,
  roles: { readonly [Name in keyof NoInfer<R>]?: RoleComparison<NoInfer<V>, StatesOf<NoInfer<R>>[Name]> },
  options: ImplementationOptions<NoInfer<V>, Config> = {},
): Protocol<V, R, O> {
  return derive(protocol as never, roles as never, options as never, COMPARED, new Declaration(compared)) as never
}

/** `implemented` for a kit, whose caller `declaration` locates. */
export function hostedBy(
  declaration: Declaration,
  model: AnyProtocol,
  entries: Readonly<Record<string, ErasedEntry>>,
  name: string,
  costs: Mode['costs'],
): AnyProtocol {
  return derive(
    model,
    entries,
    { name },
    { ...HOSTED, optionNames: [...IMPLEMENTATION_OPTIONS, 'leavesOut'], costs },
    declaration,
  )
}

function derive(
  model: AnyProtocol,
  entries: Readonly<Record<string, ErasedEntry>>,
  options: AnyOptions,
  mode: Mode,
  declaration: Declaration,
): AnyProtocol {
  installGuards()
  const base = model?.definition
  if (base?.roles === undefined || !modelKind(model).hasVariants || base.runtime !== undefined)
    throw new ModelError(
      'implementation',
      'expected a protocol whose roles are all modelled, as made by protocol({ … })',
    )
  const { name = `${model.name}-implementation`, configs = base.configs, faults, bounds, network } = options
  declaration.checkOptions(name, options, OPTIONS).checkOptions(`${name}: checks`, options.checks, ['expectedFailures'])
  const realRoles = Object.keys(entries ?? {})
  const known = Object.keys(base.roles)
  const unknown = realRoles.length === 0 ? 'none' : realRoles.find((role) => !known.includes(role))
  if (unknown !== undefined) throw unknownNameError(name, `a role of ${model.name}`, unknown, known)

  const { delivery, ignored } = network ?? base.network ?? {}
  const location = declaration.location ?? { file: '', line: 0, column: 0 }
  const words = new ModelWords([Object.values(base.roles).map(({ definition }) => definition), base.observers])
  const settings = realRoles.map((role) => {
    declaration.checkOptions(`${name}: ${role}`, entries[role], mode.optionNames)
    const { adapter, assumes = [], leavesOut } = entries[role] ?? {}
    const driver = driverOf(adapter)
    if (driver === undefined)
      throw new ModelError(
        name,
        `expected ${role}.adapter to be made by jsonLines or inProcess, got ${describeValue(adapter)}`,
      )
    const host = new ImplementationHost(driver, base.clock !== undefined, delivery === 'repeated' && ignored === 'kept')
    const model = base.roles[role]!.definition
    return {
      name: role,
      model,
      host,
      realRoles,
      words,
      assumes: [assumes].flat(),
      leavesOut,
      location,
      digest: driver.digest,
    }
  })
  const roles = known.map((role) => {
    const setting = settings.find(({ name }) => name === role)
    // Symmetry would rename nodes in all states and messages, which is impossible inside real ones.
    const { symmetric: _, ...modelled } = base.roles[role]!.definition
    return [
      role,
      markExtended({ definition: setting ? mode.createRole(setting, entries[role]!, declaration) : modelled }),
    ]
  })
  const hasMessages = Object.values(base.roles).some(
    ({ definition }) => Object.keys(definition.receive ?? {}).length > 0,
  )
  const runtime: ImplementationRuntime = {
    stepCost: STEP_COST,
    ...mode.costs,
    sourceDigest: settings.map(({ digest }) => digest).join(),
    sourceFolder: '.',
    properties: [...mode.properties(realRoles), raisesNoException(realRoles), ...realRoles.map(takesPart)],
    storedSteps: (context: HostContext) => settings.reduce((sum, { host }) => sum + host.storedSteps(context), 0),
    expectedFailures: expectedFailuresOf(name, options.checks?.expectedFailures, configs),
    describeTick: () => [],
    areTimersIdle: () => true,
    implementation: {
      guardView,
      guardEvent,
      isTranslated,
      logOf,
      optionalHandlers: settings.flatMap(({ name: role, model: { recover } }) => [
        `${role}.timeout.${OTHER_TIMER}`,
        `${role}.act`,
        ...(recover ? [] : [`${role}.recover`]),
      ]),
      sendingRoles: mode === HOSTED && hasMessages ? realRoles : [],
    },
  }
  const observers = Object.entries(base.observers ?? {}).map(([key, observer]) => [key, guardObserver(observer)])
  const definition: ErasedProtocol = {
    ...base,
    name,
    configs,
    roles: Object.fromEntries(roles),
    observers: Object.fromEntries(observers),
    ...(base.fields && { fields: { ...adapterFields(configs, base.fields), ...base.fields } }),
    ...(faults && { faults }),
    ...(bounds && { bounds }),
    ...(network && { network }),
    runtime,
  }
  checkProtocol(definition, declaration)
  return declaration.attachTo({ name, variant: null, definition })
}

/** Describes the fields of configurations that the model does not have. */
function adapterFields(configs: ErasedProtocol['configs'], declared: object): Record<string, AnyField> {
  const names = Object.values(configs).flatMap((config) => Object.keys(config))
  return Object.fromEntries(
    names.filter((name) => !(name in declared)).map((name) => [name, { about: 'read by the adapter' }]),
  )
}
