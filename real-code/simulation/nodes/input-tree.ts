/**
 * The input histories of a program's nodes, with their outputs. A running node cannot be copied, so a new branch replays
 * its history on a fresh one. Every replay is compared with the recorded outputs, which checks determinism.
 */
import { firstDivergence, HistoryTree, historyKeyOf } from '../../shared/index.js'
import type { NodeInstance } from '../guest/environment/boundary.js'
import { isProvisional } from '../guest/environment/http-message.js'
import { SandboxError, UnbundledFileError } from '../sandbox/errors.js'
import type { Sandbox } from '../sandbox/sandbox.js'
import type { NodeInput, NodeMemory } from '../wire.js'
import { snapshotOf } from './heap-snapshot.js'
import { type InputFacts, InputStep } from './input-step.js'
import { NodeFunctions } from './node-functions.js'
import { describeNondeterminism } from './nondeterminism.js'

/** Running nodes that wait at the end of a history for its next input. */
const LIVE_MAX = 128
const LIVE_MIN = 4
/** The memory of a node grows with its code, so this many characters of code limit the nodes too. */
const LIVE_CODE_MAX = 24_000_000
/** The first steps of a tree are all replayed, so that a model without branches is checked too. */
const REPLAYED_FIRST = 50
/** A replay loads the whole program, so a larger one replays only a share of those steps. */
const CODE_PER_REPLAY = 100_000

interface LiveNode {
  readonly sandbox: Sandbox
  /** The node cannot continue once its sandbox has another bundle. */
  readonly bundle: Sandbox['bundle']
  readonly instance: NodeInstance
  /** Present while its memory can be compared. */
  functions?: NodeFunctions | undefined
}

const newNode = (sandbox: Sandbox): LiveNode => ({ sandbox, bundle: sandbox.bundle, instance: sandbox.create() })

export class InputTree extends HistoryTree<InputStep> {
  /** The starts of nodes whose memory cannot be compared. */
  private readonly opaqueStarts = new Set<string>()
  private readonly live = new Map<InputStep, LiveNode>()
  private liveCode = 0
  /** Present during `stepsTakenBy`. */
  private taken: InputStep[] | undefined

  /** Returns the steps that `extend` gives during the call. */
  stepsTakenBy(call: () => unknown): InputStep[] {
    this.taken = []
    try {
      call()
      return this.taken
    } finally {
      this.taken = undefined
    }
  }

  /**
   * Returns the step for an input after `parent`. `time` distinguishes steps only if they read the clock. For a service,
   * a step that leaves nothing pending is represented by the first one that left the same memory.
   */
  extend(...args: Parameters<InputTree['stepAfter']>): InputStep {
    const step = this.stepAfter(...args)
    this.taken?.push(step)
    return step
  }

  private stepAfter(
    sandbox: Sandbox,
    parent: InputStep | undefined,
    event: NodeInput,
    time: Pick<NodeInput, 'now' | 'aheadMs'> | undefined,
    service?: ServiceTest,
  ): InputStep {
    const timeless = JSON.stringify(event)
    const timed = time === undefined ? timeless : `${timeless.slice(0, -1)},${JSON.stringify(time).slice(1)}`
    const anyTimeKey = historyKeyOf(parent, timeless)
    const anyTime = this.known(anyTimeKey, parent, timeless)
    if (anyTime !== undefined && (time === undefined || !anyTime.readsClock)) return anyTime
    const timedKey = time === undefined ? anyTimeKey : historyKeyOf(parent, timed)
    const atTime = this.known(timedKey, parent, timed)
    if (atTime !== undefined) return atTime

    const { node, output } = this.executeIncluding(sandbox, parent, timed, service !== undefined)
    // The output ends with its flags, and a quote inside a string is escaped.
    const isTimed = /"readsClock":true(,"drawsRandom":true)?\}$/.test(output.slice(-40))
    const [key, input] = isTimed ? [timedKey, timed] : [anyTimeKey, timeless]
    const step = new InputStep(key, parent, input, factsOf(event), output)
    this.add(step)
    if (node.functions !== undefined && service?.(step)) step.representative = this.representativeOf(step, node)
    const interval = Math.min(REPLAYED_FIRST, Math.ceil(sandbox.bundle.code.length / CODE_PER_REPLAY))
    if (this.size <= REPLAYED_FIRST && this.size % interval === 0) this.replay(newNode(sandbox), step.history(), [])
    this.keep(step.representative, node)
    return step
  }

  /** Repeats the step until the bundle has every module that it loads. */
  private executeIncluding(...args: Parameters<InputTree['execute']>): ReturnType<InputTree['execute']> {
    for (;;)
      try {
        return this.execute(...args)
      } catch (error) {
        if (!(error instanceof UnbundledFileError)) throw error
        args[0].include(error.file)
      }
  }

  private execute(
    sandbox: Sandbox,
    parent: InputStep | undefined,
    input: string,
    isService: boolean,
  ): { node: LiveNode; output: string } {
    const waiting = parent && this.live.get(parent)
    if (waiting !== undefined) this.release(parent!)
    if (waiting?.bundle === sandbox.bundle) return { node: waiting, output: this.replay(waiting, [], [input]) }
    const node = newNode(sandbox)
    const history = parent?.history() ?? []
    const start = history[0]?.input ?? input
    if (!isService || this.opaqueStarts.has(start)) return { node, output: this.replay(node, history, [input]) }
    node.functions = new NodeFunctions(sandbox.bundle)
    const started = this.replay(node, history.slice(0, 1), parent ? [] : [input])
    if (snapshotOf(memoryOf(node), node.functions, true) === undefined) {
      this.opaqueStarts.add(start)
      node.functions = undefined
    }
    return { node, output: parent ? this.replay(node, history.slice(1), [input]) : started }
  }

  /** Applies recorded steps and then new inputs, and returns the last output. */
  private replay(
    { sandbox, instance, functions }: LiveNode,
    steps: readonly InputStep[],
    inputs: readonly string[],
  ): string {
    // The changes of a node to the built-ins are part of its memory, and are known only after it has left.
    const stays = functions === undefined
    const outputs = sandbox.run(instance, [...steps.map(({ input }) => input), ...inputs], stays)
    const differing = firstDivergence(steps, outputs)
    if (differing >= 0) throw new SandboxError(describeNondeterminism(steps[differing]!, outputs[differing]!))
    return outputs.at(-1)!
  }

  private representativeOf(step: InputStep, node: LiveNode): InputStep {
    const memory = snapshotOf(memoryOf(node), node.functions!, false)
    if (memory === undefined) return step
    const snapshot = `${step.history()[0]!.input} ${memory}`
    return this.representing(
      snapshot,
      (key) => new InputStep(key, step.parent, step.input, step.facts, step.outputText),
    )
  }

  private keep(step: InputStep, node: LiveNode): void {
    this.release(step)
    this.live.set(step, node)
    this.liveCode += node.bundle.code.length
    while (this.live.size > LIVE_MAX || (this.liveCode > LIVE_CODE_MAX && this.live.size > LIVE_MIN))
      this.release(this.live.keys().next().value!)
  }

  private release(step: InputStep): void {
    this.liveCode -= this.live.get(step)?.bundle.code.length ?? 0
    this.live.delete(step)
  }
}

/** Whether a step of a service leaves nothing pending. */
type ServiceTest = (step: InputStep) => boolean

const memoryOf = ({ instance }: LiveNode): NodeMemory =>
  (instance as NodeInstance & { readonly node: { memory(): NodeMemory } }).node.memory()

function factsOf(input: NodeInput): InputFacts {
  if (input.kind === 'start') return { disk: JSON.stringify(input.disk), lacksPicks: input.picks === undefined }
  if (input.kind === 'timer') return { firedTimer: input.id }
  return input.kind === 'reply' && !isProvisional(input.result) ? { answeredCall: input.id } : {}
}
