/** Presents a stateful implementation as a pure function of a node's earlier events and one more. */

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
  /** One object for each system. */
  readonly nodes: Readonly<Record<string, readonly string[]>>
  readonly config: object
  readonly now: number
}

/** An event without its node and time. */
export interface HostEvent {
  /** The type of the event with that of its message, timer or operation. */
  readonly kind: string
  /** The fields of the event as JSON text, without braces. */
  readonly fields: string
}

export interface HostedStep {
  /** Stands for the node's memory after the event. */
  readonly key: string
  /** Shared between steps, so user code must not get hold of it. */
  readonly reply: AdapterReply
  readonly step: EventStep
}

interface HostedSystem {
  readonly tree: EventTree
  readonly scenario: string
  readonly cluster: ReadonlySet<string>
  calls: number
}

/** New systems share a tree until it has this many steps. A tree is freed with the last system that uses it. */
const SHARED_STEPS_MAX = 20_000
/**
 * A history is replayed in a second process for the first calls of each system, even if their replies are cached; for the
 * first new steps of each kind of event; and then for one new step in `VERIFIED_INTERVAL`.
 */
const VERIFIED_FIRST = 8
const VERIFIED_INTERVAL = 256

/** Such a network tries every message in flight at every step, each with a replay, so long histories take hours. */
const REDELIVERY_HISTORY_MAX = 48
const ENDLESS_REDELIVERY =
  'keeps reaching new states, on a network that repeats each message until it has no effect. Report a fingerprint that ' +
  'repetition leaves unchanged, or pass the options network: {} and bounds: { timeout: 3 }'

/** Some languages write null for an absent field. Keeping a disk that the code has erased would hide a loss of data. */
const AMBIGUOUS_DISK =
  'gave null as disk after an earlier write, which is ambiguous. Leave disk out if it has not changed, or give an empty value such as {} if it was erased'

/** The seed of a check cannot be used: all its runs share one tree of histories, and a trace must replay without it. */
function seedOf(context: HostContext, restarts: number): number {
  const [{ seed }, stream] = [context.config as { readonly seed?: unknown }, streamOf(context)]
  const name = stream === undefined ? context.self : `${context.self}#${stream}`
  const suffix = seed === undefined ? '' : ` ${JSON.stringify(toJson(seed))}`
  return Number.parseInt(hash('sha1', `${name} ${restarts}${suffix}`).slice(0, 8), 16) >>> 1
}

export class ImplementationHost {
  private readonly systems = new WeakMap<object, HostedSystem>()
  private trees: WeakRef<EventTree>[] = []
  private shared: EventTree | undefined
  private readonly primary: Replayer
  /** Another process shows what is constant within one, such as the seed of its hash tables. */
  private readonly verifier: Replayer
  private readonly fingerprints: FingerprintCheck
  /** The number of new steps, by scenario and kind of event. */
  private readonly counts = new Map<string, Map<string, number>>()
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

  /** Starts a node with nothing but the disk of `crashed`, which is the key of its memory before a crash. */
  start(context: HostContext, crashed?: string): HostedStep {
    return this.noteDraws(
      this.unguarded(context, (system) => {
        const before = crashed === undefined ? undefined : this.stepOf(crashed, system)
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
        return this.extend(system, pending, restarts === 0 ? 'init' : 'restart', disk)
      }),
    )
  }

  apply(context: HostContext, key: string, { kind, fields }: HostEvent): HostedStep {
    return this.noteDraws(
      this.unguarded(context, (system) => {
        const parent = this.stepOf(key, system)
        return this.extend(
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
    return this.unguarded(context, () => {
      throw this.primary.errorAt(step, problem)
    })
  }

  /** Tells the check whether other streams of random values are worth trying. */
  private noteDraws(step: HostedStep): HostedStep {
    const facts = guardState.scope?.diagnostics.facts
    if ((step.reply as ObservedReply).drawsRandom) facts?.add(PROGRAM_FACTS.draws)
    else if (!this.driver.reportsDraws) facts?.add(PROGRAM_FACTS.mayDraw)
    return step
  }

  private inputOf(fields: string, context: HostContext): string {
    return `{"node":${JSON.stringify(context.self)},${fields}${this.hasClock ? `,"now":${context.now}` : ''}}`
  }

  private extend(system: HostedSystem, pending: PendingStep, kind: string, diskBefore: string): HostedStep {
    const { parent, input, life } = pending
    let fresh = undefined as AdapterReply | undefined
    const step = system.tree.extend(parent, input, (key) => {
      if (this.redelivers && stepsUpTo(parent).length >= REDELIVERY_HISTORY_MAX)
        throw this.primary.errorAt(pending, ENDLESS_REDELIVERY, true)
      const { text, reply, actions, disk = diskBefore } = this.primary.apply(pending)
      if (disk === 'null' && diskBefore !== 'null') throw this.primary.errorAt(pending, AMBIGUOUS_DISK)
      fresh = reply
      return { key, parent, input, life, outputText: text, disk, actions }
    })
    if (fresh !== undefined) this.primary.arrive(step)
    const isDue = fresh !== undefined && this.countStep(life.scenario, kind)
    if (system.calls++ < VERIFIED_FIRST || isDue) this.verifier.verify(step)
    if (fresh !== undefined) this.merge(system.tree, step, fresh)
    const reply = fresh ?? this.primary.responseOf(step.outputText).reply
    return { key: (step.representative ?? step).key, reply, step }
  }

  private merge(tree: EventTree, step: EventStep, { fingerprint, state, actions, exception }: AdapterReply): void {
    if (fingerprint !== undefined && exception === undefined)
      step.representative = tree.merge(step, JSON.stringify([fingerprint, state, ...(actions ?? [])]))
    if (step.representative !== undefined || step.parent?.original !== undefined) this.fingerprints.add(step)
  }

  /** Returns whether the step is to be verified. */
  private countStep(scenario: string, kind: string): boolean {
    if (!this.counts.has(scenario)) this.counts.set(scenario, new Map())
    const counts = this.counts.get(scenario)!
    const count = counts.get(kind) ?? 0
    counts.set(kind, count + 1)
    return count < VERIFIED_FIRST || count % VERIFIED_INTERVAL === 0
  }

  /** A look ahead copies states to another system, which may have another tree. */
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
    if (this.shared === undefined || this.shared.size > SHARED_STEPS_MAX) {
      if (this.shared !== undefined) limitHeapGrowth()
      this.shared = new EventTree()
      this.trees = [new WeakRef(this.shared), ...this.trees.filter((tree) => tree.deref() !== undefined)]
    }
    const scenario = JSON.stringify({ nodes, config: toJson(config) }).slice(1, -1)
    const system = { tree: this.shared, scenario, cluster: new Set(Object.values(nodes).flat()), calls: 0 }
    this.systems.set(nodes, system)
    return system
  }

  /** Replays take the place of the guards against impure handlers. An `AdapterError` is reported as it is worded. */
  private unguarded<T>(context: HostContext, action: (system: HostedSystem) => T): T {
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
