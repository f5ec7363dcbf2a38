/** The preconditions that depend on several nodes, as filters of whole words. They mirror the kernel's `enabledEvents`. */
import type { State } from '../../../kernel/index.js'
import { hasDueWork } from '../../../kernel/internal.js'
import { FLAG } from '../../../kernel/system/index.js'
import { type Alphabet, LETTER } from './alphabet.js'
import { ACCEPT_WORDS, REJECT_WORDS, type WordFilter, type WordSet, type WordSets } from './diagram/index.js'

/** Numbers the lists of integers that serve as automaton states. The initial list is state 0. */
class ListStates {
  readonly lists: (readonly number[])[] = []
  readonly #ids = new Map<string, number>()

  constructor(initial: readonly number[]) {
    this.idOf(initial)
  }

  idOf(list: readonly number[]): number {
    const key = list.join()
    if (!this.#ids.has(key)) this.#ids.set(key, this.lists.push(list) - 1)
    return this.#ids.get(key)!
  }
}

export class StepGuards {
  readonly #tickFilters = new Map<number, WordFilter>()
  readonly #dueFilters = new Map<string, WordFilter>()
  readonly #sendFilters = new Map<number, WordFilter>()

  constructor(
    readonly sets: WordSets,
    readonly alphabet: Alphabet,
  ) {}

  /** The words in which the clock may tick: a synchronous network must first deliver what it can, and punctual nodes do what is due. */
  mayTick(set: WordSet, context: State): WordSet {
    const { cluster, at } = this.alphabet.system
    const [partition, clocks] = [context[at.partition]!, context.slice(at.time, at.network).join()]
    const punctual = cluster.clock!.punctual
      ? this.#dueFilters.getOrInsertComputed(clocks, () => this.#dueFilter(context))(set)
      : set
    if (!cluster.clock!.synchronous) return punctual
    return this.#tickFilters.getOrInsertComputed(partition, () => this.#tickFilter(partition))(punctual)
  }

  #dueFilter(context: State): WordFilter {
    const { kinds, values, nodes, system } = this.alphabet
    return this.sets.filter((state, letter) => {
      if (kinds[letter] !== LETTER.local) return this.alphabet.isLastSeparator(letter) ? ACCEPT_WORDS : state
      return hasDueWork(system, values[letter]!, system.nowAt(context, nodes[letter]!)) ? REJECT_WORDS : state
    })
  }

  /** The words in which sending `envelope` makes a difference: it is not in flight, and not dead at its receiver. */
  isNew(set: WordSet, envelope: number): WordSet {
    if (!this.#sendFilters.has(envelope)) this.#sendFilters.set(envelope, this.#sendFilter(envelope))
    return this.#sendFilters.get(envelope)!(set)
  }

  /** An automaton state lists the flags of the nodes read so far. A message follows both of its ends. */
  #tickFilter(partition: number): WordFilter {
    const { kinds, values, system } = this.alphabet
    const { locals, messages, splits } = system
    const states = new ListStates([])
    return this.sets.filter((state, letter) => {
      const flags = states.lists[state]!
      const value = values[letter]!
      if (kinds[letter] === LETTER.local) return states.idOf([...flags, locals.flagsOf(value)])
      if (kinds[letter] !== LETTER.message) return this.alphabet.isLastSeparator(letter) ? ACCEPT_WORDS : state
      const [sender, receiver] = [flags[messages.senderOf(value)]!, flags[messages.receiverOf(value)]!]
      const isBlocked = partition > 0 && splits[partition - 1]!.blocked[messages.linkOf(value)]
      const canReceive = (receiver & (FLAG.up | FLAG.paused)) === FLAG.up
      return canReceive && !isBlocked && ((sender | receiver) & FLAG.slow) === 0 ? REJECT_WORDS : state
    })
  }

  #sendFilter(envelope: number): WordFilter {
    const { kinds, values, nodes, ranks, system } = this.alphabet
    const { cluster, locals, obsolete } = system
    const sent = this.alphabet.message(envelope)
    const isDead = (local: number): boolean =>
      (cluster.budgets.restart === 0 && !locals.isUp(local)) ||
      (obsolete.isDeclared && obsolete.isDead(local, envelope))
    return this.sets.filter((state, letter) => {
      if (ranks[letter]! > ranks[sent]!) return ACCEPT_WORDS
      const isReceiver = kinds[letter] === LETTER.local && nodes[letter] === nodes[sent]
      return letter === sent || (isReceiver && isDead(values[letter]!)) ? REJECT_WORDS : state
    })
  }
}
