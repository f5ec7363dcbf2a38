/**
 * Presents a stateful implementation as a pure function, which the kernel needs of a handler. The memory of a node is identified by its
 * history, the events that it has had so far. All histories form a tree, which caches the reply to each event. Only an event that is
 * new to the tree reaches the real code, after a replay of the history before it.
 */

import { hash } from 'node:crypto'
import { guardState } from '../../../kernel/guards/index.js'
import { KernelBug, toJson } from '../../../kernel/index.js'
import { PROGRAM_FACTS, streamOf } from '../../../kernel/vocabulary/streams/index.js'
import { findConfigLoss, limitHeapGrowth, stepsUpTo } from '../../shared/index.js'
import type { Driver } from '../adapters/adapter.js'
import { ADAPTER_PROTOCOL_VERSION, type AdapterReply, type ObservedReply } from '../wire.js'
import { type EventStep, EventTree, type NodeLife } from './event-tree.js'
import { FingerprintCheck } from './fingerprint-check.js'
import { AdapterError, type PendingStep, Replayer } from './replayer.js'

export interface HostContext {
  readonly self: string
  /** The names of the nodes by role. Each system has one such object, so its identity tells systems apart. */
  readonly nodes: Readonly<Record<string, readonly string[]>>
  readonly config: object
  readonly now: number
}

/** An event without its node and time. */
export interface HostEvent {
  /** The type of the event, and the name of its message, timer or operation. Each kind gets its own sample of verified steps. */
  readonly kind: string
  /** The fields of the event as JSON text, without braces. */
  readonly fields: string
}

export interface HostedStep {
  /** Identifies the node's memory after the event. Histories that a fingerprint has merged share one key. */
  readonly key: string
  /** Shared between steps, so user code must not get hold of it. */
  readonly reply: AdapterReply
  readonly step: EventStep
}

interface HostedSystem {
  readonly tree: EventTree
  /** The nodes and the configuration, as the JSON fields of an `init` event. */
  readonly scenario: string
  readonly cluster: ReadonlySet<string>
  /** The number of events so far, including those whose replies were cached. */
  eventCount: number
}

/** New systems share a tree until it has this many steps. A tree is freed with the last system that uses it. */
const SHARED_STEPS_MAX = 20_000
/**
 * To detect nondeterministic code, some steps are *verified*: a second process replays their history, and must give the same replies.
 * This many are verified at the start of each system, even if their replies are cached, and as many new steps of each kind of event.
 * After those, one new step in `VERIFIED_INTERVAL` is.
 */
const VERIFIED_FIRST = 8
const VERIFIED_INTERVAL = 256

/** The longest history on a network that repeats messages. Each step there replays it for every message in flight, which can take hours. */
const REDELIVERY_HISTORY_MAX = 48
const ENDLESS_REDELIVERY =
  'keeps reaching new states, on a network that repeats each message until it has no effect. Report a fingerprint that ' +
  'repetition leaves unchanged, or pass the options network: {} and bounds: { timeout: 3 }'

/** Some languages write null for an absent field. Keeping a disk that the code has erased would hide a loss of data. */
const AMBIGUOUS_DISK =
  'gave null as disk after an earlier write, which is ambiguous. Leave disk out if it has not changed, or give an empty value such as {} if it was erased'

/**
 * The seed for a node's random values. It must not depend on `--seed`, because all runs share one tree of histories, and a trace must
 * replay without that flag.
 */
function seedOf(context: HostContext, restarts: number): number {
  const [{ seed }, stream] = [context.config as { readonly seed?: unknown }, streamOf(context)]
  const name = stream === undefined ? context.self : `${context.self}#${stream}`
  const suffix = seed === undefined ? '' : ` ${JSON.stringify(toJson(seed))}`
  return Number.parseInt(hash('sha1', `${name} ${restarts}${suffix}`).slice(0, 8), 16) >>> 1
}

export class ImplementationHost {
  private readonly systems = new WeakMap<object, HostedSystem>()
  /** Every tree that some system may still use, the newest first. */
  private trees: WeakRef<EventTree>[] = []
  /** The tree that the next new system gets. */
  private sharedTree: EventTree | undefined
  private readonly primary: Replayer
  /** It has a process of its own, to reveal nondeterminism that is constant within a process, such as the seed of its hash tables. */
  private readonly verifier: Replayer
  private readonly fingerprints: FingerprintCheck
  /** The number of new steps, by scenario and kind of event. */
  private readonly newStepCounts = new Map<string, Map<string, number>>()
  /** By scenario. Every later event of that scenario fails with the same error. */
  private readonly fatalErrors = new Map<string, AdapterError>()

  constructor(
    private readonly driver: Driver,
    readonly hasClock: boolean,
    /** Whether the network delivers a message for as long as that changes the node. */
    private readonly redelivers: boolean,
  ) {
    this.primary = new Replayer(driver)
    this.verifier = new Replayer(driver)
    this.fingerprints = new FingerprintCheck(this.verifier)
  }

  storedSteps(context: HostContext): number {
    return this.systems.get(context.nodes)?.tree.size ?? 0
  }

  /** Starts a node. For a restart, `crashedKey` identifies its memory before the crash, of which it keeps only the disk. */
  start(context: HostContext, crashedKey?: string): HostedStep {
    return this.noteRandomDraws(
      this.withoutGuards(context, (system) => {
        const before = crashedKey === undefined ? undefined : this.stepOf(crashedKey, system)
        const restarts = before === undefined ? 0 : before.life.restarts + 1
        const seed = seedOf(context, restarts)
        const life: NodeLife = {
          node: context.self,
          restarts,
          seed,
          cluster: system.cluster,
          scenario: system.scenario,
        }
        const disk = before?.disk ?? 'null'
        const fields = `"type":"init","version":${ADAPTER_PROTOCOL_VERSION},${life.scenario},"seed":${seed},"restarts":${restarts},"disk":${disk}`
        const pending = { parent: undefined, input: this.inputOf(fields, context), life }
        return this.appendEvent(system, pending, restarts === 0 ? 'init' : 'restart', disk)
      }),
    )
  }

  /** Gives an event to the node whose memory has this key. */
  apply(context: HostContext, key: string, { kind, fields }: HostEvent): HostedStep {
    return this.noteRandomDraws(
      this.withoutGuards(context, (system) => {
        const parent = this.stepOf(key, system)
        return this.appendEvent(
          system,
          { parent, input: this.inputOf(fields, context), life: parent.life },
          kind,
          parent.disk,
        )
      }),
    )
  }

  /** Returns the last step of the history with this key. */
  lastStepOf(context: HostContext, key: string): HostedStep {
    const step = this.stepOf(key, this.systemOf(context))
    return { key, reply: this.primary.responseOf(step.outputText).reply, step }
  }

  actionsAfter(context: HostContext, key: string): readonly string[] {
    return this.stepOf(key, this.systemOf(context)).actions ?? []
  }

  /** Reports a reply that the mapping cannot use. `problem` continues a sentence whose subject is the adapter. */
  reject(context: HostContext, { step }: HostedStep, problem: string): never {
    return this.withoutGuards(context, () => {
      throw this.primary.errorAt(step, problem)
    })
  }

  /** Tells the check that the code has drawn random values, or may have done so. Other seeds are then worth trying. */
  private noteRandomDraws(step: HostedStep): HostedStep {
    const facts = guardState.scope?.diagnostics.facts
    if ((step.reply as ObservedReply).drawsRandom) facts?.add(PROGRAM_FACTS.draws)
    else if (!this.driver.reportsDraws) facts?.add(PROGRAM_FACTS.mayDraw)
    return step
  }

  private inputOf(fields: string, context: HostContext): string {
    return `{"node":${JSON.stringify(context.self)},${fields}${this.hasClock ? `,"now":${context.now}` : ''}}`
  }

  /** Appends an event to a history. The reply comes from the tree, or from the real code if the step is new. */
  private appendEvent(system: HostedSystem, pending: PendingStep, kind: string, diskBefore: string): HostedStep {
    const { parent, input, life } = pending
    let newReply = undefined as AdapterReply | undefined
    const step = system.tree.extend(parent, input, (key) => {
      if (this.redelivers && stepsUpTo(parent).length >= REDELIVERY_HISTORY_MAX)
        throw this.primary.errorAt(pending, ENDLESS_REDELIVERY, true)
      const { text, reply, actions, disk = diskBefore } = this.primary.apply(pending)
      if (disk === 'null' && diskBefore !== 'null') throw this.primary.errorAt(pending, AMBIGUOUS_DISK)
      newReply = reply
      return { key, parent, input, life, outputText: text, disk, actions }
    })
    if (newReply !== undefined) this.primary.arrive(step)
    const needsVerifying = newReply !== undefined && this.countNewStep(life.scenario, kind)
    if (system.eventCount++ < VERIFIED_FIRST || needsVerifying) this.verifier.verify(step)
    if (newReply !== undefined) this.mergeByFingerprint(system.tree, step, newReply)
    const reply = newReply ?? this.primary.responseOf(step.outputText).reply
    return { key: (step.representative ?? step).key, reply, step }
  }

  /** If the reply has a fingerprint, merges the step with those that left the node with the same memory, and has the merge tested. */
  private mergeByFingerprint(
    tree: EventTree,
    step: EventStep,
    { fingerprint, state, actions, exception }: AdapterReply,
  ): void {
    if (fingerprint !== undefined && exception === undefined)
      step.representative = tree.merge(step, JSON.stringify([fingerprint, state, ...(actions ?? [])]))
    if (step.representative !== undefined || step.parent?.original !== undefined) this.fingerprints.add(step)
  }

  /** Counts a new step, and returns whether it is to be verified. */
  private countNewStep(scenario: string, kind: string): boolean {
    if (!this.newStepCounts.has(scenario)) this.newStepCounts.set(scenario, new Map())
    const counts = this.newStepCounts.get(scenario)!
    const count = counts.get(kind) ?? 0
    counts.set(kind, count + 1)
    return count < VERIFIED_FIRST || count % VERIFIED_INTERVAL === 0
  }

  /** Searches the other trees too, because a probe that runs ahead copies states into a new system, which may have another tree. */
  private stepOf(key: string, { tree }: HostedSystem): EventStep {
    const step = tree.find(key) ?? this.trees.map((other) => other.deref()?.find(key)).find((found) => found)
    if (step === undefined) throw new KernelBug('a state of an implementation was used outside its system')
    return step
  }

  private systemOf({ nodes, config }: HostContext): HostedSystem {
    const known = this.systems.get(nodes)
    if (known !== undefined) return known
    const loss = findConfigLoss(config)
    if (loss !== undefined) throw new AdapterError(loss)
    if (this.sharedTree === undefined || this.sharedTree.size > SHARED_STEPS_MAX) {
      if (this.sharedTree !== undefined) limitHeapGrowth()
      this.sharedTree = new EventTree()
      this.trees = [new WeakRef(this.sharedTree), ...this.trees.filter((tree) => tree.deref() !== undefined)]
    }
    const scenario = JSON.stringify({ nodes, config: toJson(config) }).slice(1, -1)
    const system = { tree: this.sharedTree, scenario, cluster: new Set(Object.values(nodes).flat()), eventCount: 0 }
    this.systems.set(nodes, system)
    return system
  }

  /**
   * Runs `action` without the guards against impure handlers. Real code needs I/O, and the verified steps test its determinism instead.
   * An `AdapterError` is reported with its own message, and not as an exception of a handler.
   */
  private withoutGuards<T>(context: HostContext, action: (system: HostedSystem) => T): T {
    const { scope } = guardState
    guardState.scope = undefined
    let system: HostedSystem | undefined
    try {
      system = this.systemOf(context)
      const fatal = this.fatalErrors.get(system.scenario)
      if (fatal !== undefined) throw fatal
      return action(system)
    } catch (error) {
      if (!(error instanceof AdapterError)) throw error
      if (error.isFatal && system !== undefined) this.fatalErrors.set(system.scenario, error)
      if (scope === undefined) throw error
      return scope.refuse(error.message, undefined)
    } finally {
      guardState.scope = scope
    }
  }
}
