/** Reads what the nodes of a simulation store: all tables and keys of real servers, and every `disk`. */
import { Record } from 'immutable'
import { type Json, type RestingNode, type System, toJson } from '../../../kernel/index.js'
import type { InputStep } from '../nodes/input-step.js'
import { isProgramState } from '../nodes/node-state.js'
import type { NodeContext } from '../nodes/program.js'
import type { ServerRecords } from '../servers/driver.js'
import { serverGraphAt } from '../servers/role.js'
import { isServerState } from '../servers/server-transition.js'
import { queuedBodiesOf } from '../services/message-queue.js'
import type { ClockReadings } from './clock-readings.js'
import type { Entry, EntryReader } from './entries.js'
import type { SimulatedPrograms } from './simulated-programs.js'
import { BAG, makeBranch, type ValueBranch } from './value-tree.js'

/** The comparison cannot be made. The message is the reason of the verdict `unknown`. */
export class UndecidedComparison extends Error {}

export interface StoredData {
  readonly entries: readonly Entry[]
  /** The entries as a bag. */
  readonly tree: ValueBranch
  readonly clock: ClockReadings
}

/** More jumps of a clock are taken for this many. */
const JUMPS_MAX = 100

export const storedDataOf = (entries: readonly Entry[], clock: ClockReadings): StoredData => ({
  entries,
  tree: makeBranch('the number of rows and keys', BAG, entries),
  clock,
})

export const hasDisk = (state: unknown): state is { readonly disk: unknown } =>
  Record.isRecord(state) && state.has('disk' as never)

/** Reads the nodes of one system. */
export class StoredDataReader {
  private readonly entriesOfRecords = new WeakMap<ServerRecords, Entry[]>()

  constructor(
    readonly system: System,
    readonly programs: SimulatedPrograms,
    private readonly reader: EntryReader,
  ) {}

  recordsOf({ role, state, context }: RestingNode): ServerRecords | undefined {
    if (!isServerState(state)) return undefined
    const { definition } = this.system.cluster.protocol.definition.roles[role]!
    const graph = serverGraphAt(definition, context as NodeContext)!
    return graph.recordsAt(graph.vertexOf(state.vertex))
  }

  /** The inputs of a program since its last start. */
  inputsOf({ state, isUp, context }: RestingNode): InputStep[] {
    return isUp && isProgramState(state)
      ? this.programs.program.stepOf(state.step, context as NodeContext).history()
      : []
  }

  /** A crash erases the inputs of a node, and the states of a service merge. */
  hasAllInputs({ state, isUp, role }: RestingNode): boolean {
    return isUp && isProgramState(state) && state.life === 0 && !this.programs.roles.get(role)!.isService
  }

  /** `laterMs` are times that the servers have reached beyond the ticks of `nodes`. */
  read(nodes: readonly RestingNode[], laterMs: readonly number[] = []): StoredData {
    return storedDataOf(this.entriesOf(nodes), this.clockOf(nodes, laterMs))
  }

  entriesOf(nodes: readonly RestingNode[]): Entry[] {
    return nodes.flatMap((node) => (this.reader.isIgnored([node.id]) ? [] : this.entriesAt(node)))
  }

  clockOf(nodes: readonly RestingNode[], laterMs: readonly number[] = []): ClockReadings {
    const { config, budgets, clock } = this.system.cluster
    const tickMs = this.programs.program.clockOf?.(config).tickMs ?? 0
    const skew = Math.min(budgets.clock, JUMPS_MAX) * Math.max(0, ...(clock?.jumps ?? []).map(Math.abs))
    const tickCount = Math.max(...nodes.map(({ now }) => now)) + 2 * skew + 1
    const readings = nodes.flatMap((node) => [
      isProgramState(node.state) ? node.state.resumeMs : 0,
      ...this.inputsOf(node).map(({ resumeMs = 0 }) => resumeMs),
    ])
    const ticks = Array.from({ length: tickCount }, (_, tick) => (tick - skew) * tickMs)
    return {
      timesMs: [...new Set([0, ...readings, ...ticks, ...laterMs])].sort((a, b) => a - b),
      hasGaps: nodes.some(({ state, isUp }) => isProgramState(state) && (!isUp || state.life > 0)),
      leadMs: Math.max(0, ...nodes.map((node) => this.recordsOf(node)?.leadMs ?? 0)),
    }
  }

  private entriesAt(node: RestingNode): Entry[] {
    const { reader } = this
    const { id, state } = node
    const records = this.recordsOf(node)
    if (records === undefined) {
      const bodies = queuedBodiesOf(state)
      if (bodies !== undefined) return bodies.flatMap((body) => reader.row([id], toJson(body)))
      return hasDisk(state) ? reader.stored([id], toJson(state.disk)) : []
    }
    const rowsOf = (name: string, rows: readonly Json[] | undefined) => {
      if (rows === undefined && !reader.isIgnored([id, name]))
        throw new UndecidedComparison(`the table ${id}.${name} cannot be read, since a transaction keeps it locked`)
      return (rows ?? []).flatMap((row) => reader.row([id, name], row))
    }
    const entries = this.entriesOfRecords.get(records) ?? [
      ...records.tables.flatMap(({ name, rows }) => rowsOf(name, rows)),
      ...records.keys.flatMap(([key, value]) => reader.stored([id, key], value)),
    ]
    this.entriesOfRecords.set(records, entries)
    return entries
  }
}
