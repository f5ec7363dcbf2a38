/**
 * Reconstructs a path to a reachable state by walking backwards through the stored sets. Each stored state has a
 * predecessor among them, so the walk backtracks only out of cycles. The kernel confirms every step.
 */
import { hasFaultThat, KINDS } from '../../../kernel/base/events/index.js'
import { catchModelError, KernelBug, type State } from '../../../kernel/index.js'
import { STIMULUS, stimulusKind, stimulusOperand, withToggledFlag } from '../../../kernel/system/index.js'
import { LETTER } from './alphabet.js'
import type { StateContext } from './contexts.js'
import { NO_WORDS, WORD_END, type WordSet } from './diagram/index.js'
import type { SymbolicSpace } from './space.js'

/** In place of a consumed letter. */
const [NO_MESSAGE, ANY_MESSAGE] = [-1, -2]

/** A guess at the last step: the node's earlier local state, and the letters that left and entered the network. */
interface LastStep {
  readonly node: number
  readonly before: number
  readonly consumed: number
  readonly sent: readonly number[]
  /** Whether the sent letter follows its first occurrence, and not the last letter of its link. */
  readonly isAdjacentCopy?: true
}

/** A letter that a predecessor must have at some position, or may have. */
interface LetterConstraint {
  readonly letter: number
  readonly isOptional: boolean
}

export class PathFinder {
  /** The reactions that the search took, by the local state that they lead to. */
  readonly #stepsInto = new Map<number, LastStep[]>()
  #indexed = 0

  constructor(
    readonly space: SymbolicSpace,
    /** Sorts a state's messages, and drops the dead ones. */
    readonly normalise: (state: State) => State,
  ) {}

  /** The normalised states from the initial one to `target`. The path is not necessarily a shortest one. */
  pathTo(target: State): State[] {
    this.#indexReactions()
    const initial = this.normalise(this.space.system.initial).join()
    const path = [this.normalise(target)]
    const visited = new Set([path[0]!.join()])
    const alternatives = [this.#predecessors(path[0]!)]
    while (!visited.has(initial)) {
      if (path.length === 0) throw new KernelBug('a state of a symbolic search has no path from the initial state')
      const { done, value } = alternatives.at(-1)!.next()
      if (done) {
        path.pop()
        alternatives.pop()
      } else if (!visited.has(value.join())) {
        visited.add(value.join())
        path.push(value)
        alternatives.push(this.#predecessors(value))
      }
    }
    return path.reverse()
  }

  #indexReactions(): void {
    const { steps, alphabet, system } = this.space
    for (const { reaction } of steps.compiler.taken.slice(this.#indexed)) {
      const { before, after, stimulus, sends } = reaction
      const isDelivery = stimulusKind(stimulus) === STIMULUS.receive
      const consumed = isDelivery ? alphabet.message(stimulusOperand(stimulus)) : NO_MESSAGE
      const sent = sends.map((envelope) => alphabet.message(envelope))
      if (!this.#stepsInto.has(after)) this.#stepsInto.set(after, [])
      this.#stepsInto.get(after)!.push({ node: system.locals.nodeOf(before), before, consumed, sent })
    }
    this.#indexed = steps.compiler.taken.length
  }

  /** Earlier contexts come first, because stepping into them makes progress. */
  *#predecessors(state: State): Generator<State, void> {
    const context = this.space.contexts.find(state)!
    const isEarlier = ({ progress, id }: StateContext): boolean => progress < context.progress || id < context.id
    const { sources } = context
    const word = this.space.alphabet.encode(state)
    const guesses = this.#guessLastSteps(state)
    for (const source of [...sources.filter(isEarlier), context, ...sources.filter((other) => !isEarlier(other))])
      for (const step of guesses)
        for (const earlier of this.#wordsBefore(source.words, state, word, step)) {
          const candidate = this.normalise(this.space.stateOf(source, earlier))
          if (this.#leadsTo(candidate, state)) yield candidate
          // The other words differ only in dead messages, and would fail too.
          else if (step.before !== state[step.node]) break
        }
  }

  /** Steps from local states that were discovered earlier come first, because they tend to lead out of cycles. */
  #guessLastSteps(state: State): LastStep[] {
    const { system, alphabet } = this.space
    const { budgets, nodes } = system.cluster
    const toggles = system.nodeEvents.filter(({ stimulus }) => stimulus < 0)
    const ofNodes = nodes.flatMap((_, node) => [
      ...(this.#stepsInto.get(state[node]!) ?? []),
      ...toggles.map((event) => ({
        node,
        before: withToggledFlag(system, event, state[node]!),
        consumed: NO_MESSAGE,
        sent: [],
      })),
    ])
    const unchanged: LastStep = { node: 0, before: state[0]!, consumed: NO_MESSAGE, sent: [] }
    const canInject = hasFaultThat(budgets, 'duplicates') || hasFaultThat(budgets, 'forges')
    const canLose = KINDS.some(({ losesMessage, budget }) => losesMessage && budgets[budget!.name] > 0)
    const injected = canInject ? [...new Set(system.inFlight(state))] : []
    const injections = injected.map((envelope) => ({ ...unchanged, sent: [alphabet.message(envelope)] }))
    const copies = system.cluster.fifo ? injections.map((step): LastStep => ({ ...step, isAdjacentCopy: true })) : []
    const direction = ({ node, before }: LastStep): number => Math.sign(before - state[node]!)
    return [
      unchanged,
      ...ofNodes,
      ...copies,
      ...injections,
      ...(canLose ? [{ ...unchanged, consumed: ANY_MESSAGE }] : []),
    ].sort((a, b) => direction(a) - direction(b))
  }

  /** The words of `set` that the step may turn into `word`. */
  *#wordsBefore(set: WordSet, state: State, word: readonly number[], step: LastStep): Generator<readonly number[]> {
    const { sets, alphabet, inboxes, system } = this.space
    const { kinds, nodes, ranks } = alphabet
    sets.countWork()
    const isDropped = (letter: number): boolean => inboxes.wasDropped(state[nodes[letter]!]!, letter)
    const expected = this.#undo(word, step, isDropped)
    if (expected === undefined) return
    const staysInFlight = system.cluster.repeats && step.consumed >= 0 && !isDropped(step.consumed)
    const earlier: number[] = []
    const failed = new Set<string>()
    let found = 0
    function* follow(letter: number, child: WordSet, position: number, missing: number): Generator<number[]> {
      if (child === NO_WORDS) return
      earlier.push(letter)
      yield* match(child, position, missing)
      earlier.pop()
    }
    /** `missing` is the consumed letter until it has been matched. */
    function* match(vertex: WordSet, position: number, missing: number): Generator<number[]> {
      const key = `${vertex} ${position} ${missing} ${ranks[earlier.at(-1) ?? 0]}`
      if (failed.has(key)) return
      const foundBefore = found
      if (vertex === WORD_END) {
        if (missing !== NO_MESSAGE) return
        found++
        yield earlier
        return
      }
      const { letter, isOptional } = expected![position]!
      yield* follow(letter, sets.childOf(vertex, letter), position + 1, missing)
      if (isOptional) yield* match(vertex, position + 1, missing)
      for (const extra of kinds[letter] === LETTER.local ? [] : sets.firstLetters(vertex)) {
        if (kinds[extra] !== LETTER.message || ranks[extra]! > ranks[letter]!) continue
        const child = sets.childOf(vertex, extra)
        const isHead = ranks[earlier.at(-1)!] !== ranks[extra]
        if (missing === ANY_MESSAGE || (missing === extra && isHead)) yield* follow(extra, child, position, NO_MESSAGE)
        else if (isDropped(extra)) yield* follow(extra, child, position, missing)
      }
      if (found === foundBefore) failed.add(key)
    }
    yield* match(set, 0, staysInFlight ? NO_MESSAGE : step.consumed)
  }

  /** Takes back the step's local change and its sends. Returns undefined if `word` lacks a message that it sent. */
  #undo(
    word: readonly number[],
    step: LastStep,
    isDropped: (letter: number) => boolean,
  ): LetterConstraint[] | undefined {
    const { alphabet, system } = this.space
    const { repeats } = system.cluster
    const live = step.sent.filter((letter) => !isDropped(letter))
    if (repeats && step.consumed >= 0 && !isDropped(step.consumed) && !word.includes(step.consumed)) return undefined
    const letters = [...word]
    for (const letter of live) {
      const position = step.isAdjacentCopy ? letters.indexOf(letter) : letters.lastIndexOf(letter)
      if (position < 0) return undefined
      if (!repeats) letters.splice(position, 1)
    }
    return letters.map((letter) => {
      const isActor = alphabet.kinds[letter] === LETTER.local && alphabet.nodes[letter] === step.node
      // A network that repeats messages may have held the sent ones before.
      const isOptional = repeats && letter !== step.consumed && live.includes(letter)
      return { letter: isActor ? alphabet.local(step.before) : letter, isOptional }
    })
  }

  #leadsTo(from: State, to: State): boolean {
    const { system } = this.space
    const wanted = to.join()
    const events: number[] = []
    // The search may have stopped before it expanded `from`, whose other handlers may fail.
    catchModelError(() => system.enabled(from, events, events))
    const isTaken = (event: number): boolean => {
      for (let alternative = 0; alternative < system.alternativeCount(from, event); alternative++)
        if (this.normalise(system.successor(from, event, alternative)).join() === wanted) return true
      return false
    }
    return events.some((event) => catchModelError(() => isTaken(event)) === true)
  }
}
