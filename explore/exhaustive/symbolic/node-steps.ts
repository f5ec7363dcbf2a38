/**
 * The steps of one node, applied to a set of word suffixes. A step is internal if it leaves the context as it is, and
 * external otherwise. Handlers run only for pairs of a local state and a stimulus that occur in some reachable state.
 */
import { type BudgetName, EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { PairTable } from '../../../kernel/base/integers/index.js'
import { KernelBug, ModelError, type System } from '../../../kernel/index.js'
import { isExempt } from '../../../kernel/internal.js'
import { canAffect, mayLoseInCrash, STIMULUS, stimulusOf, withToggledFlag } from '../../../kernel/system/index.js'
import type { Alphabet } from './alphabet.js'
import type { StateContext } from './contexts.js'
import { VERTEX_HEADER, type WordSet } from './diagram/index.js'
import type { Inboxes } from './inboxes.js'
import { SceneKeys } from './scene-keys.js'
import { type CompiledReaction, PLAIN_OUTCOME, ReactionCompiler, type StepOutcome } from './transitions.js'
import { type EditInstruction, OPCODE, type WordEditor } from './word-editor.js'

/** All events of one kind that spend the same budgets, or all invocations of one client operation. */
export interface StepGroup {
  readonly id: number
  readonly kind: number
  readonly spends: readonly BudgetName[]
  /** The client and the operation of an `invoke`; otherwise -1. */
  readonly client: number
  readonly operation: number
  /** The nodes that can take the step. */
  readonly nodes: readonly number[]
}

/** Receives a node's next local state, the words that follow it, and an index into `NodeSteps.effects`. */
export type StepSink = (local: number, rest: WordSet, effect: number) => void

/** The effect of an external step on the context, apart from spending budgets. */
export interface ContextEffect {
  readonly outcome: StepOutcome
  /** The next state of the observers, or `UNOBSERVED` if it stays the same. */
  readonly observers: number
}

export const UNOBSERVED = -1

/** The letters that identify a state in which a node takes a step. */
export interface StepOrigin {
  readonly context: StateContext
  readonly local: number
  /** The delivered envelope, or -1. */
  readonly delivered: number
}

/** A handler or observer that failed. */
export interface StepFailure extends StepOrigin {
  readonly error: ModelError
}

const SATURATED_KINDS = KINDS.flatMap(({ kind, of }) => (of === 'message' || of === 'timer' ? kind : []))
const INPUT_KINDS = [EVENT.deliver, EVENT.invoke]

export class NodeSteps {
  readonly compiler: ReactionCompiler
  readonly keys: SceneKeys
  readonly effects: ContextEffect[] = []
  /** The first failure. Its step is skipped, so that the search can still find the path to it. */
  failure: StepFailure | undefined
  /** Called for each reaction that occurs and changes its node, at least once. */
  onReaction: ((reaction: number, source: StepOrigin) => void) | undefined
  /** Whether some timeouts spend a counted budget, and others do not. */
  readonly hasFreeTimers: boolean
  readonly #system: System
  readonly #alphabet: Alphabet
  readonly #editor: WordEditor
  readonly #effectIds = new PairTable()
  /** The kinds of events that can be internal: they are possible, and spend no counted budget. */
  readonly #freeKinds: readonly number[]
  /** Whether a disabled idle step would lead back to the same word, so that its guard does not matter. */
  readonly #skipsGuards: boolean
  #context!: StateContext

  constructor(readonly inboxes: Inboxes) {
    this.#editor = inboxes.editor
    this.#alphabet = inboxes.editor.alphabet
    this.#system = this.#alphabet.system
    this.compiler = new ReactionCompiler(inboxes.editor)
    this.keys = new SceneKeys(this.#system, this.compiler)
    const { cluster, obsolete } = this.#system
    const isFree = (kind: number) => KINDS[kind]!.spends.every((name) => cluster.budgets[name] === Infinity)
    this.#freeKinds = SATURATED_KINDS.filter(isFree)
    this.hasFreeTimers = this.#system.freeTimers !== undefined && !isFree(EVENT.timeout)
    this.#skipsGuards = inboxes.rules.dropsObsolete || !obsolete.isDeclared
  }

  /** Selects the context in which the following steps are taken. */
  enter(context: StateContext): void {
    this.#context = context
    this.keys.enter(context)
  }

  internal(local: number, rest: WordSet, sink: StepSink): void {
    for (const kind of this.#freeKinds) this.#take(kind, 0, local, rest, true, sink)
    if (this.hasFreeTimers) this.#timeOut(local, true, rest, true, sink)
  }

  /** The caller checks budgets. */
  external({ kind, spends, operation }: StepGroup, local: number, rest: WordSet, sink: StepSink): void {
    if (kind === EVENT.timeout && spends.length === 0) this.#timeOut(local, true, rest, false, sink)
    else this.#take(kind, operation, local, rest, false, sink)
  }

  #take(kind: number, operation: number, local: number, rest: WordSet, isInternal: boolean, sink: StepSink): void {
    const { locals } = this.#system
    if (kind === EVENT.lose || kind === EVENT.duplicate) this.#loseOrDuplicate(kind, local, rest, isInternal, sink)
    else if (kind === EVENT.drop) this.#dropUnsent(local, rest, isInternal, sink)
    else if (KINDS[kind]!.of === 'node') this.#affectNode(kind, local, rest, sink)
    else if (!locals.canStep(local) && !(this.#system.losesInCrashes && INPUT_KINDS.includes(kind))) return
    else if (kind === EVENT.deliver) this.#deliver(local, rest, isInternal, sink)
    else if (kind === EVENT.forge) this.#forge(local, rest, sink)
    else if (kind === EVENT.invoke) this.#react(kind, local, STIMULUS.invoke, operation, rest, false, sink)
    else if (kind !== EVENT.timeout) throw new KernelBug(`symbolic search has no step for ${KINDS[kind]!.name}`)
    else this.#timeOut(local, false, rest, isInternal, sink)
  }

  /** Fires either the timers that are free in this local state, or the others. */
  #timeOut(local: number, areFree: boolean, rest: WordSet, isInternal: boolean, sink: StepSink): void {
    const system = this.#system
    if (!system.locals.canStep(local)) return
    const now = system.nowAt(this.#context.state, system.locals.nodeOf(local))
    for (const timer of system.dueTimers(local, now))
      if (!this.hasFreeTimers || system.freeTimers!.has(local, timer, now) === areFree)
        this.#react(EVENT.timeout, local, STIMULUS.timeout, timer, rest, isInternal, sink, areFree)
  }

  #deliver(local: number, rest: WordSet, isInternal: boolean, sink: StepSink): void {
    const { locals, messages, splits, at } = this.#system
    const partition = this.#context.state[at.partition]!
    const heads = this.inboxes.heads(rest, locals.nodeOf(local))
    const { cells } = this.#editor.sets
    for (let i = heads + VERTEX_HEADER, end = i + cells[heads]!; i < end; i += 2) {
      const envelope = this.#alphabet.values[cells[i]!]!
      if (partition > 0 && splits[partition - 1]!.blocked[messages.linkOf(envelope)]) continue
      this.#react(EVENT.deliver, local, STIMULUS.receive, envelope, rest, isInternal, sink)
    }
  }

  /** Loses or duplicates each message to the node. */
  #loseOrDuplicate(kind: number, local: number, rest: WordSet, isInternal: boolean, sink: StepSink): void {
    if (isInternal !== this.#freeKinds.includes(kind)) return
    const { locals, cluster } = this.#system
    const edit = (...instructions: EditInstruction[]): void =>
      sink(local, this.#editor.apply(rest, this.#editor.compile(instructions)), this.#plainEffect())
    this.#editor.sets.forEachEdge(this.inboxes.all(rest, locals.nodeOf(local)), (letter) => {
      if (isExempt(this.#system, kind, this.#alphabet.values[letter]!)) return
      if (kind === EVENT.lose) edit([OPCODE.remove, letter])
      else if (cluster.repeats) edit([OPCODE.require, letter])
      else {
        if (cluster.fifo) edit([OPCODE.double, letter])
        edit([OPCODE.require, letter], [OPCODE.enqueue, letter])
      }
    })
  }

  /** Drops each message from the node. This is a step of the sender, because only that knows whether it is down. */
  #dropUnsent(local: number, rest: WordSet, isInternal: boolean, sink: StepSink): void {
    const { locals, cluster, messages } = this.#system
    if (locals.isUp(local) || isInternal !== this.#freeKinds.includes(EVENT.drop)) return
    const editor = this.#editor
    for (const receiver of cluster.nodes.keys())
      editor.sets.forEachEdge(this.inboxes.all(rest, receiver), (letter) => {
        const envelope = this.#alphabet.values[letter]!
        if (messages.senderOf(envelope) !== locals.nodeOf(local) || isExempt(this.#system, EVENT.drop, envelope)) return
        sink(local, editor.apply(rest, editor.compile([[OPCODE.removeLast, letter]])), this.#plainEffect())
      })
  }

  #affectNode(kind: number, local: number, rest: WordSet, sink: StepSink): void {
    const event = this.#system.nodeEvents.find((candidate) => candidate.kind === kind)!
    if (!canAffect(this.#system, event, local)) return
    if (event.stimulus < 0) sink(withToggledFlag(this.#system, event, local), rest, this.#plainEffect())
    else this.#react(kind, local, event.stimulus, 0, rest, false, sink)
  }

  #forge(local: number, rest: WordSet, sink: StepSink): void {
    const { cluster, locals, messages } = this.#system
    for (const { from, to, message } of cluster.forgeries) {
      if (from !== locals.nodeOf(local)) continue
      const letter = this.#alphabet.message(messages.envelopeOf(from, to, message, 'byzantine'))
      sink(local, this.#editor.apply(rest, this.#editor.compile([this.compiler.send(letter)])), this.#plainEffect())
    }
  }

  #react(
    kind: number,
    local: number,
    stimulus: number,
    operand: number,
    rest: WordSet,
    isInternal: boolean,
    sink: StepSink,
    isFreeTimer = false,
  ): void {
    const system = this.#system
    if (
      !system.locals.canStep(local) &&
      INPUT_KINDS.includes(kind) &&
      !mayLoseInCrash(system, local, stimulus, operand)
    )
      return
    const isFree = isInternal || isFreeTimer || this.#freeKinds.includes(kind)
    const now = system.nowAt(this.#context.state, system.locals.nodeOf(local))
    try {
      for (const compiled of this.compiler.alternatives(kind, local, stimulusOf(stimulus, operand), now)) {
        const observers = this.#observe(compiled)
        const keepsContext = isFree && observers === UNOBSERVED && compiled.outcome === PLAIN_OUTCOME
        if (isInternal !== (keepsContext && (compiled.guard === undefined || this.#skipsGuards))) continue
        if (!compiled.isTaken && compiled.after !== local)
          this.onReaction?.(compiled.id, {
            context: this.#context,
            local,
            delivered: kind === EVENT.deliver ? operand : -1,
          })
        if (isInternal) this.#takeInternal(compiled, rest, sink)
        else this.#takeExternal(compiled, observers, rest, sink)
      }
    } catch (error) {
      if (!(error instanceof ModelError)) throw error
      this.failure ??= { error, context: this.#context, local, delivered: kind === EVENT.deliver ? operand : -1 }
    }
  }

  #takeInternal(compiled: CompiledReaction, rest: WordSet, sink: StepSink): void {
    const { after, edit, guard, isTaken } = compiled
    const edited = this.#editor.apply(rest, edit)
    if (!isTaken && (guard === undefined || edited !== this.#editor.apply(rest, guard.precondition)))
      this.compiler.markTaken(compiled)
    sink(after, edited, -1)
  }

  #takeExternal(compiled: CompiledReaction, observers: number, rest: WordSet, sink: StepSink): void {
    const { after, edit, guard, outcome } = compiled
    // A guard reads the receivers, which may precede this node, so the caller applies it to whole words.
    if (guard === undefined) this.compiler.markTaken(compiled)
    const edited = this.#editor.apply(rest, guard?.precondition ?? edit)
    sink(after, edited, this.#effectOf(guard?.outcome ?? outcome, observers))
  }

  #observe(compiled: CompiledReaction): number {
    const { at, observers, locals } = this.#system
    if (at.observers < 0) return UNOBSERVED
    const before = this.#context.state[at.observers]!
    if (compiled.observedIn !== before) {
      compiled.observedAs = observers.observe(before, compiled.id)
      compiled.observedIn = before
    }
    if (compiled.observedAs === before) return UNOBSERVED
    this.keys.noteObserved(locals.nodeOf(compiled.after))
    return compiled.observedAs
  }

  #plainEffect(): number {
    return this.#effectOf(PLAIN_OUTCOME, UNOBSERVED)
  }

  #effectOf(outcome: number, observers: number): number {
    const id = this.#effectIds.numberOf(outcome, observers)
    if (id === this.effects.length) this.effects.push({ outcome: this.compiler.outcomes[outcome]!, observers })
    return id
  }
}
