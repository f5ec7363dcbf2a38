/**
 * Derives warnings from everything that a system has computed so far. Reports are cumulative, so their union over the batches
 * of a check does not depend on how batches were assigned to workers.
 */

import { isImmutable, isRecord } from 'immutable'
import { isCrashStop, STOPPING_FAULTS } from '../../../kernel/base/events/index.js'
import { isReachability } from '../../../kernel/base/property-kinds/index.js'
import {
  type DiagnosticReport,
  Diagnostics,
  declarationOf,
  findDiscardedResults,
  findKeyInCall,
  findKeyInFile,
  findSharedState,
  loadSource,
  type ModelGuards,
  makeWarning,
  recordKeys,
  type SourceFile,
  type SourceLocation,
} from '../../../kernel/guards/index.js'
import { type Json, System, toJson } from '../../../kernel/index.js'
import type { MachineSystem } from '../../../kernel/machine/index.js'
import { runningMachineFor } from '../../../kernel/machine-adapter/internal.js'
import { perConfig } from '../../../kernel/system/index.js'
import { findPropertyVariables } from '../../../kernel/user-code/source/index.js'
import type { Gettable } from '../../../kernel/value/index.js'
import type { AnyProperty } from '../../../properties/kinds/index.js'
import { ConstantWatchDetector } from './constant-watch.js'
import { KERNEL_TEXTS, MisspeltTextDetector } from './misspelt-text.js'

type CheckedProperty = Pick<AnyProperty, 'name' | 'kind'>

const diagnosers = new WeakMap<System | MachineSystem, Diagnoser>()

/** Expects the same properties in every call for one system. Linear in what the system has interned since the last call. */
export function diagnose(system: System | MachineSystem, properties: readonly CheckedProperty[]): DiagnosticReport {
  const diagnoser = diagnosers.get(system) ?? new Diagnoser(system, properties)
  diagnosers.set(system, diagnoser)
  return diagnoser.report()
}

class Diagnoser {
  readonly #found = new Diagnostics()
  readonly #guards: ModelGuards
  readonly #machine: MachineSystem | undefined
  /** The declaration of the model, or else of its first user-written part. Undefined if all is shipped. */
  readonly #location: SourceLocation | undefined
  readonly #texts: MisspeltTextDetector
  /** Field name prefixes, such as `server.`, keyed like `FieldReads`. */
  readonly #prefixes = new Map<object, string>()
  /** All the prefixes of each Record class. Reads are recorded by class, so they cannot tell these apart. */
  readonly #places = new Map<object, Set<string>>()
  readonly #changed = new Map<object, Set<string>>()
  readonly #watches = new ConstantWatchDetector(this.#found)
  #scannedLocals = 0
  #scannedMessages = 0

  constructor(
    readonly system: System | MachineSystem,
    readonly properties: readonly CheckedProperty[],
  ) {
    const parts: object[] = []
    if (system instanceof System) {
      const { guards, protocol, config } = system.cluster
      const { machine, roles } = protocol.definition
      this.#guards = guards
      this.#machine = machine && runningMachineFor(machine, config).system
      parts.push(machine ?? protocol, ...Object.values(roles))
    } else {
      this.#guards = system.guards
      this.#machine = system
      parts.push(system.machine)
    }
    const declarations = [...parts, ...properties].flatMap((part) => declarationOf(part) ?? [])
    const locations = declarations.flatMap(({ location }) => location ?? [])
    this.#location = locations[0]
    for (const warning of declarations.flatMap(({ warnings }) => warnings)) this.#found.warn(warning)
    const files = [...new Set(locations.map(({ file }) => file))].map(loadSource)
    for (const { warning } of files) if (warning !== undefined) this.#found.warn(warning)
    // Real code has strings that no scan of the states sees, such as the keys of its disk.
    const isRealCode = system instanceof System && system.cluster.protocol.definition.runtime !== undefined
    this.#texts = new MisspeltTextDetector(files, isRealCode ? [] : properties, this.#found)
    if (this.#texts.hasCandidates) this.#texts.add(settingsOf(system))
    if (system instanceof System) this.#checkRestart(system)
    if (system instanceof System && this.#machine === undefined) for (const file of files) this.#lint(system, file)
    if (this.#machine !== undefined) for (const file of files) this.#lintMachine(this.#machine, file)
    for (const property of properties) this.#lintProperty(property)
  }

  report(): DiagnosticReport {
    const location = this.#location
    if (location === undefined) return this.#found.toReport()
    if (this.#machine !== undefined) this.#scanMachine(this.#machine)
    else this.#scanCluster(this.system as System)
    for (const [owner, fields] of this.#changed)
      for (const field of fields) this.#found.facts.add(`changed ${this.#prefixes.get(owner)}${field}`)
    for (const property of this.properties) this.#checkReads(property)
    for (const { diagnostics, model } of new Set([this.#guards, this.#machine?.guards ?? this.#guards])) {
      this.#found.merge(diagnostics.toReport())
      for (const problem of diagnostics.mergedValues)
        this.#found.warn(makeWarning('merged-values', `${model}: ${problem}`, location))
    }
    return this.#found.toReport()
  }

  #scanMachine(machine: MachineSystem): void {
    const { layout } = machine
    this.#prefixes.set(layout, '')
    this.#changed.set(layout, new Set(machine.changedVariables()))
    if (!this.#texts.hasCandidates) return
    for (const { keys, fields } of layout.variables) {
      this.#texts.add(toJson(keys))
      for (const field of fields) {
        for (let code = 0; code < field.known(); code++) this.#texts.add(toJson(field.valueOf(code)))
        if (field.spread !== undefined) this.#texts.add(toJson(field.spread.parts))
      }
    }
  }

  #scanCluster({ cluster, locals, messages, initial }: System): void {
    const texts = this.#texts
    if (this.#scannedLocals === 0) {
      for (const [node, { role }] of cluster.nodes.entries())
        this.#nameClasses(locals.stateOf(initial[node]!), `${role}.`)
      texts.add([cluster.workload, cluster.nodes.map(({ id }) => id), KERNEL_TEXTS])
    }
    for (; this.#scannedLocals < locals.size; this.#scannedLocals++) {
      const state = locals.stateOf(this.#scannedLocals)
      const node = locals.nodeOf(this.#scannedLocals)
      const start = locals.stateOf(initial[node]!)
      const { role, definition } = cluster.nodes[node]!
      this.#noteChanges(start, state)
      if (definition.runtime?.isServer) this.#watches.add(role, start as Gettable, state as Gettable)
      if (texts.hasCandidates) texts.add(toJson(state))
    }
    while (texts.hasCandidates && this.#scannedMessages < messages.size)
      texts.add(messages.jsonOf(this.#scannedMessages++))
  }

  /** Names a state's Record class, and the classes nested directly in it. */
  #nameClasses(state: unknown, prefix: string): void {
    if (!isRecord(state)) return
    this.#places.getOrInsertComputed(recordKeys(state), () => new Set<string>()).add(prefix)
    if (this.#prefixes.has(recordKeys(state))) return
    this.#prefixes.set(recordKeys(state), prefix)
    this.#changed.set(recordKeys(state), new Set())
    for (const field of recordKeys(state))
      this.#nameClasses((state as unknown as Gettable).get(field), `${prefix}${field}.`)
  }

  /** Parts of states are interned, so identity decides equality. */
  #noteChanges(initial: unknown, state: unknown): void {
    if (initial === state || !isRecord(initial)) return
    const changed = this.#changed.get(recordKeys(initial))
    for (const field of recordKeys(initial)) {
      const before = (initial as unknown as Gettable).get(field)
      if (changed?.has(field) && !isRecord(before)) continue
      const after = isRecord(state) ? (state as unknown as Gettable).get(field) : undefined
      if (before !== after) changed?.add(field)
      this.#noteChanges(before, after)
    }
  }

  /** Shipped properties are exempt: they cover many configurations, and in each one some fields are unused. */
  #checkReads(property: CheckedProperty): void {
    const location = declarationOf(property)?.location
    if (location === undefined || isReachability(property)) return
    for (const [owner, fields] of this.#guards.propertyScope(property.name).reads ?? [])
      for (const field of this.#prefixes.has(owner) ? fields : []) {
        const name = `${this.#prefixes.get(owner)}${field}`
        // The tag of a nested Record tells it from other values, and is constant by design.
        if (/\..+\.(type|kind)$/.test(name)) continue
        if (this.#watches.checkRead(name, property.name, this.#location!)) continue
        const read = [...(this.#places.get(owner) ?? [''])].map((prefix) => prefix + field).join(' or ')
        const message = `property '${property.name}' reads ${read}, which never changed; if it should change, look for a lost update`
        this.#found.warn(
          { ...makeWarning('constant-field', message, location), field: name },
          `changed ${name}`,
          `violated ${property.name}`,
        )
      }
  }

  #lint({ cluster, locals, initial }: System, file: SourceFile): void {
    const entries = cluster.nodes.flatMap((_, node) => {
      const state = locals.stateOf(initial[node]!)
      return isRecord(state) ? [...(state as Iterable<[string, unknown]>)] : []
    })
    const fields = {
      all: new Set(entries.map(([name]) => name)),
      immutable: new Set(entries.flatMap(([name, value]) => (isImmutable(value) ? [name] : []))),
    }
    const handlers = new Map<string, unknown>()
    for (const { role, definition } of cluster.nodes) {
      for (const entry of ['init', 'recover'] as const) handlers.set(`${role}.${entry}`, definition[entry])
      for (const table of ['invoke', 'receive', 'timeout'] as const)
        for (const [name, handler] of Object.entries(definition[table] ?? {}))
          handlers.set(`${role}.${table}.${name}`, handler)
    }
    for (const [name, observer] of Object.entries(cluster.protocol.definition.observers ?? {}))
      handlers.set(`observers.${name}`, (observer as { readonly observe: unknown }).observe)
    for (const warning of [...findDiscardedResults(file, fields), ...findSharedState(file, handlers)])
      this.#found.warn(warning)
  }

  #lintProperty(property: CheckedProperty): void {
    for (const { name, location, mayBeCache } of findPropertyVariables(property)) {
      const message = `property '${property.name}' changes the outer variable '${name}', which searches neither store nor restore; keep it in the state or an observer, or compare two states with everyStep`
      if (!mayBeCache) this.#found.warn(makeWarning('shared-state', message, location))
    }
  }

  #lintMachine({ actions }: MachineSystem, file: SourceFile): void {
    const steps = new Map(actions.map(({ action, step, origin }) => [action, origin?.code ?? step]))
    for (const warning of findSharedState(file, steps)) this.#found.warn(warning)
  }

  #checkRestart({ cluster: { protocol, budgets, config } }: System): void {
    const call = declarationOf(protocol)?.location
    if (call === undefined || !isCrashStop(budgets)) return
    const declared = perConfig<object | undefined>(protocol.name, 'faults', protocol.definition.faults, config) ?? {}
    const fault = STOPPING_FAULTS.find((name) => budgets[name] > 0 && name in declared)
    if ('restart' in declared || fault === undefined) return
    const location = findKeyInCall(call, fault) ?? findKeyInFile(call.file, fault)
    const message = `${protocol.name}: \`${fault}\` without \`restart\`, so recovery is not checked; add restart: 1, or restart: 0 if crashes are final`
    if (location !== undefined) this.#found.warn(makeWarning('no-restart', message, location))
  }
}

/** Returns every declared setting, since code may test for a value of another configuration. */
function settingsOf(system: System | MachineSystem): Json {
  if (!(system instanceof System)) return toJson([system.config, system.machine.definition.configs])
  const { configs, fields } = system.cluster.protocol.definition
  return toJson([system.cluster.config, configs, fields ?? null])
}
