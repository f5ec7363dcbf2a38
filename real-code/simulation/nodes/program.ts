/** The roles of a simulation, and the input trees of the systems that run them. */
import {
  type AssumptionCode,
  type Diagnostics,
  guardState,
  type ModelWarning,
  makeWarning,
  type SourceLocation,
} from '../../../kernel/guards/index.js'
import { type ErasedRole, KernelBug, ModelError } from '../../../kernel/index.js'
import { limitHeapGrowth } from '../../shared/index.js'
import { InconclusiveError, SandboxError } from '../sandbox/errors.js'
import type { ServerSpec } from '../servers/driver.js'
import { ServerGraph } from '../servers/state-graph.js'
import type { ServerEndpoint, WireSegment } from '../wire.js'
import type { InputStep } from './input-step.js'
import { InputTree } from './input-tree.js'
import { ServerAddresses } from './server-addresses.js'
import { freezeValue } from './values.js'

/** New systems share a tree until it has this many steps. A tree is freed with the last system that uses it. */
const SHARED_STEPS_MAX = 10_000
const FROZEN_MAX = 5_000
/** Multiplies `idleRounds` while an operation is pending, to see the end of a bounded wait. */
export const HANG_FACTOR = 20

export interface NodeContext {
  readonly self: string
  /** One object for each system. */
  readonly nodes: Readonly<Record<string, readonly string[]>>
  readonly config: object
  readonly now: number
}

export interface ProgramClock {
  readonly tickMs: number
  readonly horizon: number
  readonly punctual?: boolean
}

/**
 * Other randomness or another time for all nodes of one system. Handlers are memoised, so a system whose world changes
 * must take a single run.
 */
export interface World {
  readonly isMirrored: boolean
  seed: number | undefined
  aheadMs: number
}

export class LoadedProgram {
  readonly roles = new Map<string, ErasedRole>()
  /** The pure roles that take messages in their own format. */
  readonly modelRoles = new Set<string>()
  /** The roles that are real servers. */
  readonly servers = new Map<string, ServerEndpoint>()
  /** The roles that are partitioned logs, each with the number of partitions of its topics. */
  readonly logs = new Map<string, ReadonlyMap<string, number>>()
  /** Whether the search fires the timers of drivers like any others. */
  firesDriverTimers = false
  /** Whether the program is the client of a `distributedLock`. */
  isLock = false
  /** Whether the function of a role has returned a promise that outlasts its first step. */
  hasAsyncRole = false
  /** The roles or nodes that outside names stand for. */
  hosts: Readonly<Record<string, string>> | undefined
  private readonly treeOfSystem = new WeakMap<object, InputTree>()
  private readonly serverGraphs = new WeakMap<InputTree, Map<string, ServerGraph>>()
  private shared: InputTree | undefined
  private readonly frozen = new Map<string, unknown>()
  private readonly noted = new WeakMap<Diagnostics, Set<string>>()
  private readonly addressesOfSystem = new WeakMap<object, ServerAddresses>()
  private diagnostics: Diagnostics | undefined
  private readonly worlds = new WeakMap<object, World>()
  private startingWorld: World | undefined

  constructor(
    /** Absent if the protocol has no clock. */
    readonly clockOf: ((config: object) => ProgramClock) | undefined,
    /** The place to which notes refer. */
    private readonly location: SourceLocation,
    /** How often a timer must fire without an effect to count as idle. */
    readonly idleRounds: number,
  ) {}

  /** A system starts its nodes while it is created, so its world must be known before their contexts are. */
  createIn<T>(world: World, create: () => T): T {
    this.startingWorld = world
    try {
      return create()
    } finally {
      this.startingWorld = undefined
    }
  }

  worldOf({ nodes }: NodeContext): World | undefined {
    if (this.startingWorld !== undefined) this.worlds.set(nodes, this.startingWorld)
    return this.worlds.get(nodes)
  }

  treeOf({ nodes }: NodeContext): InputTree {
    const known = this.treeOfSystem.get(nodes)
    if (known !== undefined) return known
    if (this.shared !== undefined && this.sizeOf(this.shared) > SHARED_STEPS_MAX) {
      this.shared = undefined
      limitHeapGrowth()
    }
    this.shared ??= new InputTree()
    this.treeOfSystem.set(nodes, this.shared)
    return this.shared
  }

  /** The states of the server at this node. They are freed with the tree of the programs that use it. */
  serverGraphOf(context: NodeContext, spec: ServerSpec): ServerGraph {
    const tree = this.treeOf(context)
    if (!this.serverGraphs.has(tree)) this.serverGraphs.set(tree, new Map())
    const graphs = this.serverGraphs.get(tree)!
    if (!graphs.has(context.self)) graphs.set(context.self, new ServerGraph(spec, context.self))
    return graphs.get(context.self)!
  }

  /** The number of steps in a tree, with those of its servers. */
  sizeOf(tree: InputTree): number {
    return [...(this.serverGraphs.get(tree)?.values() ?? [])].reduce((sum, { size }) => sum + size, tree.size)
  }

  stepOf(key: string, context: NodeContext): InputStep {
    const step = this.treeOf(context).find(key)
    if (step === undefined) throw new KernelBug('a state of a simulated node was used outside its system')
    return step
  }

  /** Converts the JSON text of an encoded value to the form that properties read. */
  freeze(text: string): never {
    if (!this.frozen.has(text)) {
      if (this.frozen.size >= FROZEN_MAX) this.frozen.clear()
      this.frozen.set(text, freezeValue(JSON.parse(text)))
    }
    return this.frozen.get(text) as never
  }

  /**
   * Runs a handler with the guards against impure handlers off, since the sandbox and the replays take their place. An
   * error of the sandbox is reported as it is worded.
   */
  unguarded<T>(handle: () => T): T {
    const { scope } = guardState
    if (scope === undefined) return handle()
    guardState.scope = undefined
    this.diagnostics = scope.diagnostics
    try {
      return handle()
    } catch (error) {
      if (error instanceof InconclusiveError)
        scope.failure ??= Object.assign(new ModelError(scope.place, error.message), { missingTool: error.message })
      if (error instanceof SandboxError) scope.refuse(error.message, undefined)
      throw error
    } finally {
      guardState.scope = scope
      this.diagnostics = undefined
    }
  }

  /** States an assumption in the result of the current check, once for each code and subject. */
  note(
    code: AssumptionCode,
    subject: string,
    message: () => string,
    details?: Pick<ModelWarning, 'topic' | 'field'>,
  ): void {
    const { diagnostics } = this
    if (diagnostics === undefined) return
    const noted = this.noted.get(diagnostics) ?? new Set()
    if (noted.has(code + subject)) return
    this.noted.set(diagnostics, noted.add(code + subject))
    diagnostics.warn({ ...this.draftNote(code, message()), ...details })
  }

  /** Records one of the `PROGRAM_FACTS` in the result of the current check. */
  noteFact(fact: string): void {
    this.diagnostics?.facts.add(fact)
  }

  /** For a note that the kernel may drop. */
  draftNote(code: AssumptionCode, message: string): ModelWarning {
    return makeWarning(code, message, this.location)
  }

  /** Adds a note if a new connection uses another address or database name than earlier ones to the same server. */
  noteAddress(segment: WireSegment, context: NodeContext): void {
    const addresses = this.addressesOfSystem.get(context.nodes) ?? new ServerAddresses()
    this.addressesOfSystem.set(context.nodes, addresses)
    const { protocol } = this.servers.get(roleOfNode(context, segment.to)!)!
    for (const text of addresses.add(segment, protocol)) this.note('real-server', text, () => text)
  }
}

export const roleOfNode = ({ nodes }: NodeContext, node: string): string | undefined =>
  Object.keys(nodes).find((role) => nodes[role]!.includes(node))
