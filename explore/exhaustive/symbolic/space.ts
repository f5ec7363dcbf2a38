/** Computes the reachable states of a cluster: saturates each context, and follows its external steps to other contexts. */
import { EVENT, KINDS } from '../../../kernel/base/events/index.js'
import { MinHeap } from '../../../kernel/base/index.js'
import { kindOf, type State, type System } from '../../../kernel/index.js'
import { ClientLog } from '../../../kernel/system/index.js'
import { Alphabet } from './alphabet.js'
import { ContextTable, type StateContext } from './contexts.js'
import { NO_WORDS, type WordSet, WordSets } from './diagram/index.js'
import { ImageComputer } from './image.js'
import { type DropRules, Inboxes } from './inboxes.js'
import { type ContextEffect, NodeSteps, type StepGroup, type StepOrigin, UNOBSERVED } from './node-steps.js'
import { Projector } from './projector.js'
import { Saturator } from './saturation.js'
import { StepGuards } from './step-guards.js'
import { type CompiledReaction, IN_FLIGHT_MAX, TooManyMessages } from './transitions.js'
import { OPCODE, WordEditor } from './word-editor.js'

export interface SymbolicSpaceOptions extends DropRules {
  /** Called regularly. It may throw to end the search. */
  readonly poll: () => void
  /** Size of the diagrams at which garbage is first collected. */
  readonly collectAtBytes: number
  /** Units of work after which a saturation is first suspended, so that its states can be checked. */
  readonly quota: number
}

export type ExplorationEnd = 'complete' | 'stopped' | 'failed'

export class SymbolicSpace {
  readonly sets: WordSets
  readonly alphabet: Alphabet
  readonly editor: WordEditor
  readonly inboxes: Inboxes
  readonly steps: NodeSteps
  readonly projector: Projector
  readonly guards: StepGuards
  readonly contexts: ContextTable
  readonly #saturator: Saturator
  readonly #images: ImageComputer
  readonly #clients: ClientLog
  readonly #queue = new MinHeap<StateContext>((a, b) => (a.progress - b.progress || a.id - b.id) < 0)
  /** The groups that need no client, and the invocations by operation. */
  readonly #groups: readonly StepGroup[]
  readonly #invocations: readonly StepGroup[]
  readonly #next: Int32Array
  #collectAtBytes: number
  /** Called for each step into another context, with the words that it leads to. */
  onStep: ((source: StateContext, target: StateContext, words: WordSet) => void) | undefined

  constructor(
    readonly system: System,
    readonly options: SymbolicSpaceOptions,
  ) {
    this.sets = new WordSets(options.poll)
    this.alphabet = new Alphabet(system, (letter, receiver) => this.sets.tag(letter, receiver))
    this.editor = new WordEditor(this.sets, this.alphabet)
    this.inboxes = new Inboxes(this.editor, options)
    this.steps = new NodeSteps(this.inboxes)
    this.projector = new Projector(this.sets, this.alphabet)
    this.guards = new StepGuards(this.sets, this.alphabet)
    this.contexts = new ContextTable(system)
    this.#saturator = new Saturator(this.steps)
    this.#images = new ImageComputer(this.steps)
    this.#clients = new ClientLog(system)
    this.#next = new Int32Array(system.at.network)
    this.#collectAtBytes = options.collectAtBytes
    const nodes = [...system.cluster.nodes.keys()]
    const kinds = KINDS.filter(({ of, kind }) =>
      of === 'node' ? system.nodeEvents.some((event) => event.kind === kind) : ['message', 'timer', 'lie'].includes(of),
    )
    const freeTimeouts = this.steps.hasFreeTimers ? [{ kind: EVENT.timeout, spends: [] }] : []
    this.#groups = [...kinds, ...freeTimeouts]
      .filter(({ spends }) => spends.every((name) => system.cluster.budgets[name] > 0))
      .map(({ kind, spends }, id) => ({ id, kind, spends, client: -1, operation: -1, nodes }))
    this.#invocations = system.reactions.operations.map(({ client, nodes }, operation) => {
      return { id: this.#groups.length + operation, kind: EVENT.invoke, spends: [], client, operation, nodes }
    })
  }

  /**
   * Calls `visit` whenever a context has gained words, until it returns true. Ends with `failed` if a handler throws (see
   * `NodeSteps.failure`), and throws `TooManyMessages` if the network outgrows its limit.
   */
  run(visit: (context: StateContext) => boolean): ExplorationEnd {
    const { sets, system, steps } = this
    if (system.inFlight(system.initial).length > IN_FLIGHT_MAX) throw new TooManyMessages()
    this.#schedule(this.contexts.intern(system.initial), sets.singleton(this.alphabet.encode(system.initial)))
    let { quota } = this.options
    for (let context = this.#queue.pop(); context !== undefined; context = this.#queue.pop()) {
      if (sets.usedBytes > this.#collectAtBytes) this.#collectGarbage()
      steps.enter(context)
      const closed = this.#saturator.close(context.pending, quota)
      const all = sets.union(context.words, closed)
      const hasGrown = all !== context.words
      context.pending = NO_WORDS
      context.words = all
      if (hasGrown && visit(context)) return 'stopped'
      if (this.#saturator.hasTooManyMessages) throw new TooManyMessages()
      if (this.#saturator.isSuspended) {
        quota *= 2
        this.#schedule(context, closed)
      } else if (steps.failure === undefined && (hasGrown || context.isSuspended)) this.#expand(context, closed)
      context.isSuspended = this.#saturator.isSuspended
      if (steps.failure !== undefined) return 'failed'
    }
    return 'complete'
  }

  /** The state that a word stands for in a context. Its messages are in the order of the word. */
  stateOf(context: StateContext, word: readonly number[]): number[] {
    return this.alphabet.decodeInto(word, context.state.slice())
  }

  /** Returns a state of the context in which the node can take the step, if one is known yet. */
  stateWith({ context, local, delivered }: StepOrigin): number[] | undefined {
    const { editor, alphabet, sets } = this
    const message = delivered < 0 ? [] : [[OPCODE.requireHead, alphabet.message(delivered)] as const]
    const words = editor.apply(context.words, editor.compile([[OPCODE.require, alphabet.local(local)], ...message]))
    return words === NO_WORDS ? undefined : this.stateOf(context, sets.firstWord(words))
  }

  #expand(context: StateContext, words: WordSet): void {
    const { system, sets } = this
    const { state } = context
    for (const group of this.#enabledGroups(state))
      sets.forEachEdge(this.#images.of(words, group), (id, successors) => {
        const effect = this.steps.effects[id]!
        const { guarded } = effect.outcome
        const reached = guarded === undefined ? successors : this.#applyGuarded(context, successors, guarded)
        if (reached !== NO_WORDS) this.#reach(context, this.#applyEffect(state, group, effect), reached)
      })
    for (const event of this.contexts.environmentEvents(context)) {
      const reached = kindOf(event) === EVENT.tick ? this.guards.mayTick(words, state) : words
      if (reached !== NO_WORDS) this.#reach(context, system.step(state, event, 0).words, reached)
    }
  }

  #enabledGroups(state: State): StepGroup[] {
    const { system } = this
    const isAffordable = ({ spends }: StepGroup) => spends.every((name) => system.budgetLeft(state, name) > 0)
    const groups = this.#groups.filter(isAffordable)
    for (const client of system.cluster.clients.keys())
      for (const { option } of system.nextEntryOf(state, client)?.options ?? [])
        groups.push(this.#invocations[system.operationAt(client, state[system.at.clients + client]!, option)]!)
    return groups
  }

  #applyGuarded(context: StateContext, sources: WordSet, compiled: CompiledReaction): WordSet {
    const { sets, editor, alphabet } = this
    const { envelopes } = compiled.guard!
    const enabled = envelopes.reduce((all, sent) => sets.union(all, this.guards.isNew(sources, sent)), NO_WORDS)
    // A step that only `obsolete` disables counts as sending its messages and dropping them.
    for (const envelope of envelopes.filter((sent) => this.options.traced?.has(sent))) {
      const absent = sets.minus(sets.minus(sources, enabled), editor.containing(sources, [alphabet.message(envelope)]))
      const marked = editor.apply(absent, editor.compile([[OPCODE.include, alphabet.ghost(envelope)]]))
      if (marked !== NO_WORDS) this.#reach(context, context.state, marked)
    }
    if (enabled !== NO_WORDS) this.steps.compiler.markTaken(compiled)
    return editor.apply(enabled, compiled.edit)
  }

  /** The context after an external step, in a reused buffer. Mirrors the kernel's `Successors`. */
  #applyEffect(
    state: State,
    { kind, spends, client, operation }: StepGroup,
    { outcome, observers }: ContextEffect,
  ): Int32Array {
    const { at } = this.system
    const next = this.#next
    next.set(state)
    for (const name of spends) if (at.budgets[name] >= 0) next[at.budgets[name]]!--
    if (kind === EVENT.invoke)
      this.#clients.begin(next, client, outcome.node, this.system.reactions.operations[operation]!.option)
    else if (outcome.node >= 0) this.#clients.abandonAt(next, outcome.node)
    for (const completion of outcome.completions) this.#clients.end(next, completion)
    if (observers !== UNOBSERVED) next[at.observers] = observers
    return next
  }

  #reach(source: StateContext, state: ArrayLike<number>, words: WordSet): void {
    const target = this.contexts.intern(state)
    this.contexts.link(source, target)
    if (source !== target) this.onStep?.(source, target, words)
    this.sets.countWork()
    if (this.sets.union(target.words, words) !== target.words) this.#schedule(target, words)
  }

  /** Contexts with less progress go first, so that most contexts have all their words before they are saturated. */
  #schedule(context: StateContext, words: WordSet): void {
    if (context.pending === NO_WORDS) this.#queue.push(context)
    context.pending = this.sets.union(context.pending, words)
  }

  /** Finished contexts keep their words, from which counterexamples are reconstructed. */
  #collectGarbage(): void {
    this.sets.collect((move) => {
      for (const context of this.contexts.all) {
        context.words = move(context.words)
        context.pending = move(context.pending)
      }
    })
    this.#collectAtBytes = Math.max(this.#collectAtBytes, 2 * this.sets.usedBytes)
  }
}
