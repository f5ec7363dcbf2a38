/** Selects the quiescent states of a set of words. The kernel's `isQuiescent` decides all that does not depend on the network. */
import { canStopNodes } from '../../../kernel/base/events/index.js'
import { PairTable } from '../../../kernel/base/integers/index.js'
import { catchModelError, isQuiescent, type State, type System } from '../../../kernel/index.js'
import { followTimers } from '../../../kernel/internal.js'
import { clientWord, type Reaction, STIMULUS, sendsNewMessage, stimulusOf } from '../../../kernel/system/index.js'
import { otherPhasesOf, type Rotation, rotationOf } from '../../../kernel/system/rotations/index.js'
import { LETTER } from './alphabet.js'
import type { StateContext } from './contexts.js'
import { ACCEPT_WORDS, NO_WORDS, REJECT_WORDS, type WordFilter, type WordSet } from './diagram/index.js'
import type { SymbolicSpace } from './space.js'

/** Low bits of an automaton state: some message so far is not dead; some message so far is not ignored. */
const [HAS_LIVE, HAS_EFFECTIVE] = [1, 2]
const FLAG_BITS = 2

export class QuiescenceFilter {
  readonly #system: System
  /** Filters by the parts of the context that quiescence depends on: the clients and the clocks. */
  readonly #filters = new Map<string, WordFilter>()
  /** A trie of the local states read so far. The high bits of an automaton state index it. */
  readonly #prefixIds = new PairTable()
  readonly #prefixes: (readonly number[])[] = [[]]
  readonly #withoutMessages: WordFilter | undefined
  /** Whether a step is idle or not depending on the messages in flight. */
  readonly #hasIdleSends: boolean

  /** @param ignored names of the timers that do not prevent quiescence */
  constructor(
    readonly space: SymbolicSpace,
    readonly ignored: readonly string[] = [],
  ) {
    const { system, sets, alphabet, options } = space
    const { keepsIgnored, repeats } = system.cluster
    this.#system = system
    this.#hasIdleSends = keepsIgnored && repeats
    const mayLinger = keepsIgnored || (system.obsolete.isDeclared && !options.dropsObsolete)
    const isEmptySoFar = (state: number, letter: number): number =>
      alphabet.kinds[letter] === LETTER.message ? REJECT_WORDS : alphabet.isLastSeparator(letter) ? ACCEPT_WORDS : state
    this.#withoutMessages = mayLinger ? undefined : sets.filter(isEmptySoFar)
  }

  of(context: StateContext): WordSet {
    const { state, words } = context
    if (!this.#clientsMayRest(state)) return NO_WORDS
    const { at } = this.#system
    const key = `${state.slice(at.clients, at.history)} ${at.time < 0 ? '' : state.slice(at.time)}`
    if (!this.#filters.has(key)) this.#filters.set(key, this.#createFilter(context))
    return this.#filters.get(key)!(this.#withoutMessages?.(words) ?? words)
  }

  /** A superset of the context's states in which only timers are left. */
  restingOf({ state, words }: StateContext): WordSet {
    return this.#clientsMayRest(state) ? (this.#withoutMessages?.(words) ?? words) : NO_WORDS
  }

  #clientsMayRest(state: State): boolean {
    const { cluster, at } = this.#system
    return cluster.clients.every((operations, client) => {
      const word = state[at.clients + client]!
      if (clientWord.isPending(word)) return cluster.budgets.giveUp === 0
      return canStopNodes(cluster.budgets) || clientWord.workloadPosition(word) === operations.length
    })
  }

  #createFilter(context: StateContext): WordFilter {
    const { sets, projector } = this.space
    const candidates = sets.filter((state, letter) => this.#advance(context.state, state, letter))
    if (!this.#hasIdleSends) return candidates
    const operation = sets.newOperation()
    const allNodes = projector.select([...this.#system.cluster.nodes.keys()])
    return (words) => {
      const set = candidates(words)
      const known = sets.cached(operation, set, 0)
      if (known >= 0) return known
      let quiescent = NO_WORDS
      sets.someWord(projector.project(set, allNodes), (locals) => {
        quiescent = sets.union(quiescent, this.#withIdleSends(context, set, locals))
        return false
      })
      return sets.remember(operation, set, 0, quiescent)
    }
  }

  /** Rejects a word as soon as a node or a message rules out quiescence. */
  #advance(context: State, state: number, letter: number): number {
    const { alphabet } = this.space
    const [prefix, flags] = [state >> FLAG_BITS, state & (HAS_LIVE | HAS_EFFECTIVE)]
    const locals = this.#prefixes[prefix]!
    const value = alphabet.values[letter]!
    if (alphabet.kinds[letter] === LETTER.local) {
      if (!this.#mayRest(context, value)) return REJECT_WORDS
      const longer = this.#prefixIds.numberOf(prefix, value) + 1
      this.#prefixes[longer] ??= [...locals, value]
      return (longer << FLAG_BITS) | flags
    }
    if (alphabet.kinds[letter] === LETTER.message) {
      const receiver = locals[alphabet.nodes[letter]!]!
      const phases = this.#rotationOf(context, receiver)?.phases.slice(1) ?? []
      // The search may not reach a phase, so a handler that fails there only prevents quiescence.
      const inPhase = (phase: number): number => {
        const found = catchModelError(() => this.#classify(context, phase, value))
        return typeof found === 'number' ? found : HAS_LIVE | HAS_EFFECTIVE
      }
      const next = phases.reduce((all, phase) => all | inPhase(phase), flags | this.#classify(context, receiver, value))
      return next === (HAS_LIVE | HAS_EFFECTIVE) ? REJECT_WORDS : (prefix << FLAG_BITS) | next
    }
    if (!alphabet.isLastSeparator(letter)) return state
    const isAccepted =
      this.#hasIdleSends || isQuiescent(this.#system, [...locals, ...context.slice(locals.length)], this.ignored)
    return isAccepted ? ACCEPT_WORDS : REJECT_WORDS
  }

  /** A necessary condition that prunes early. It calls handlers speculatively, so their errors do not count. */
  #mayRest(context: State, local: number): boolean {
    const { locals, cluster } = this.#system
    if (!locals.isUp(local)) return cluster.budgets.restart === 0
    const keepsState = () => this.#timeouts(context, local).every(({ after }) => locals.sameState(local, after))
    return catchModelError(keepsState) !== false || this.#rotationOf(context, local) !== undefined
  }

  #rotationOf(context: State, local: number): Rotation | undefined {
    const system = this.#system
    return rotationOf(system, local, system.nowAt(context, system.locals.nodeOf(local)), this.ignored)
  }

  #classify(context: State, local: number, envelope: number): number {
    const { obsolete, cluster, locals } = this.#system
    const isDead = obsolete.isDeclared && obsolete.isDead(local, envelope)
    const isIdle = ({ after, completions, sends }: Reaction): boolean =>
      after === local && completions.length === 0 && (cluster.repeats || sends.length === 0)
    const isIgnored =
      cluster.keepsIgnored &&
      locals.canStep(local) &&
      (isDead || this.#reactions(context, local, STIMULUS.receive, envelope).every(isIdle))
    return (isDead ? 0 : HAS_LIVE) | (isIgnored ? 0 : HAS_EFFECTIVE)
  }

  /** The quiescent candidates with these local states. */
  #withIdleSends(context: StateContext, candidates: WordSet, localLetters: readonly number[]): WordSet {
    const { sets, editor, alphabet } = this.space
    const state = this.space.stateOf(context, localLetters)
    const rotations = localLetters.map((letter) => this.#rotationOf(state, alphabet.values[letter]!))
    const words = [state, ...otherPhasesOf(state, rotations)].reduce(
      (remaining, phase) => this.#withSendsInFlight(phase, remaining),
      editor.containing(candidates, localLetters),
    )
    if (words === NO_WORDS) return NO_WORDS
    // The remaining conditions are the same for all of these words.
    return isQuiescent(this.#system, this.space.stateOf(context, sets.firstWord(words)), this.ignored)
      ? words
      : NO_WORDS
  }

  /** The candidates in which all that a timer or a delivery would send from the nodes of `state` is in flight or dead. */
  #withSendsInFlight(state: State, candidates: WordSet): WordSet {
    const { sets, editor, alphabet, inboxes } = this.space
    const system = this.#system
    const neededBy = (reactions: readonly Reaction[]): number[] => {
      const isLive = (envelope: number) => sendsNewMessage(system, state, { ...reactions[0]!, sends: [envelope] })
      return [...new Set(reactions.flatMap(({ sends }) => sends))].filter(isLive).map((sent) => alphabet.message(sent))
    }
    const locals = state.slice(0, system.cluster.nodes.length)
    const timeouts = locals.flatMap((local) => this.#timeoutClosure(state, local))
    let words = editor.containing(candidates, neededBy(timeouts))
    for (const [node, local] of locals.entries())
      for (const letter of sets.firstLetters(inboxes.all(words, node))) {
        const envelope = alphabet.values[letter]!
        if (system.obsolete.isDeclared && system.obsolete.isDead(local, envelope)) continue
        const needed = neededBy(this.#reactions(state, local, STIMULUS.receive, envelope))
        if (needed.length === 0) continue
        const holding = editor.containing(words, [letter])
        words = sets.minus(words, sets.minus(holding, editor.containing(holding, needed)))
      }
    return words
  }

  /** The reactions to a node's timers, and to the timers that these set without changing its state or in a rotation. */
  #timeoutClosure(context: State, start: number): readonly Reaction[] {
    const system = this.#system
    const node = system.locals.nodeOf(start)
    if (system.cluster.nodes[node]!.definition.runtime !== undefined) return []
    const now = system.nowAt(context, node)
    return this.#rotationOf(context, start)?.reactions ?? [...followTimers(system, start, now, this.ignored)]
  }

  #timeouts(context: State, local: number): Reaction[] {
    const { cluster, locals } = this.#system
    // Every timer of a program changes its hidden state. `isQuiescent` asks its runtime whether they are idle.
    if (cluster.nodes[locals.nodeOf(local)]!.definition.runtime !== undefined) return []
    const timers = cluster.timers.except(locals.timersOf(local), this.ignored)
    return timers.flatMap((timer) => this.#reactions(context, local, STIMULUS.timeout, timer))
  }

  #reactions(context: State, local: number, kind: number, operand: number): Reaction[] {
    const { reactions, locals } = this.#system
    const now = this.#system.nowAt(context, locals.nodeOf(local))
    const first = reactions.alternatives(local, stimulusOf(kind, operand), now)
    return reactions.idsFrom(first).map((id) => reactions.reaction(id))
  }
}
