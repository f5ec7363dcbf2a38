/** Adapts a plain machine to the engine. A row holds the packed variables. */
import { ModelError } from '../../kernel/index.js'
import type { MachineState, MachineSystem } from '../../kernel/machine/index.js'
import { type Branching, spreadWordsOf } from '../../kernel/machine/internal.js'
import {
  type AnswerWithReads,
  impurityError,
  NO_OUTCOME,
  type PackedField,
  type Variable,
} from '../../kernel/machine-adapter/internal.js'
import { Engine, NO_NUMBER, PROJECTION, type Read, type RowAnswer, SEEN, TRAIT, type Watch } from './engine.js'
import { SPREAD_READ } from './engine-model.js'
import { Misses, MissTally } from './miss-tally.js'
import type { RowModel } from './rows.js'
import { type StoredStates, type ValueCount, variableValuesOf } from './value-counts.js'

/** A field with more values than this branches on its whole word, through a hash table. */
const BRANCHES_MAX = 256

/** The bit of an event that marks a transition out of the constraint, as in `wasm/machine.ts`. */
const EXIT_SHIFT = 30

/** Canonicalisation of machine states under symmetry. */
export interface MachineCanonicalForms {
  initial(emit: (words: ArrayLike<number>) => void): void
  of(words: ArrayLike<number>): ArrayLike<number>
}

export class MachineRowModel implements RowModel {
  readonly engine: Engine
  readonly words: number
  readonly nodes = 0
  readonly traits: number
  readonly actions: Watch['functions']
  readonly constraint: Watch['functions'][number] | undefined
  readonly internedCount: (() => number) | undefined
  readonly misses: MissTally
  /** The address of each `Branching`, and of each order that they use. */
  readonly #branchings = new Map<Branching, number>()
  readonly #orders = new Map<string, { readonly at: number; length: number }>()
  /** Per action: the address of each outcome, by outcome id. */
  readonly #outcomes: Map<number, number>[]
  readonly #state: number[] = []
  readonly #fields: readonly PackedField[]
  /** Whether a state fits in four 16-bit words, so that the engine can work on its key. */
  readonly #isNarrow: boolean

  constructor(
    readonly system: MachineSystem,
    readonly forms?: MachineCanonicalForms,
  ) {
    this.words = system.layout.length
    this.misses = new MissTally(this.words)
    const { layout, constraint } = system
    this.#isNarrow =
      layout.length <= 4 &&
      forms === undefined &&
      constraint === undefined &&
      layout.variables.every(({ fields }) => fields.every(({ mask }) => mask >= 0))
    const sparse = layout.spreads.length > 0 ? TRAIT.sparse : 0
    this.traits = sparse | (forms !== undefined ? TRAIT.forms : this.#isNarrow ? TRAIT.narrow : 0)
    this.#fields = layout.variables.flatMap(({ fields }) => fields)
    const open = this.#fields.filter(({ count }) => count === Infinity)
    if (forms !== undefined && open.length > 0)
      this.internedCount = () => open.reduce((sum, field) => sum + sizeOfField(field), 0)
    this.#outcomes = system.actions.map(() => new Map())
    this.actions = system.actions.map((_, action) => () => this.#evaluateAction(action))
    if (system.constraint !== undefined) {
      const isWithin = this.#told('constraint', system.constraint)
      this.constraint = () => {
        const { answer, read } = isWithin(this.state())
        // The engine treats results 0 and 1 as disabled.
        return { answer: answer ? 2 : 0, read: read.map(readOf) }
      }
    }
    this.engine = Engine.for(this)
  }

  #told(location: string, holds: (variables: never) => boolean): (state: MachineState) => AnswerWithReads<boolean> {
    const evaluate = this.system.told(location, holds)
    const misses = this.misses.predicates.getOrInsertComputed(location, () => new Misses())
    return (state) => {
      const result = evaluate(state)
      this.misses.note(misses, result.read)
      return result
    }
  }

  /** Writes the record that `wasm/machine.ts` describes. */
  #addressOf(branching: Branching): number {
    const { engine } = this
    const { selector, firstWord, masks } = branching
    const create = () => ({ at: engine.write(new Array<number>(32 * masks.length).fill(0)), length: 0 })
    const order = this.#orders.getOrInsertComputed(`${firstWord} ${branching.order}`, create)
    return this.#branchings.getOrInsertComputed(branching, () => {
      const positions = branching.allPositions()
      if (positions.length > order.length) {
        // Further members do not change the order of the others, so the earlier records stay valid.
        const entries = new Array<number>(32 * masks.length).fill(0)
        for (const [rank, position] of positions.entries()) {
          entries[position]! |= rank
          entries[rank]! |= position << 16
        }
        engine.overwrite(order.at, entries)
        order.length = positions.length
      }
      return engine.write([0, NO_NUMBER, 4 * selector.word, 4 * firstWord, masks.length, order.at, ...masks])
    })
  }

  #evaluateAction(action: number): RowAnswer {
    const { answer, read } = this.system.outcomeOf(action, this.state())
    const misses = this.misses.actions.getOrInsertComputed(this.system.actions[action]!.action, () => new Misses())
    this.misses.note(misses, read)
    if (answer === NO_OUTCOME) return { answer: 0, read: read.map(readOf) }
    const branching = this.system.branchingOf(answer)
    if (branching !== undefined) return { answer: this.#addressOf(branching), read: read.map(readOf) }
    let at = this.#outcomes[action]!.get(answer)
    if (at === undefined) {
      const branches = this.system.writesOf(answer)
      const written = branches.flatMap((writes) =>
        this.#isNarrow
          ? bitsOf(writes)
          : [writes.length / 3, ...writes.map((part, i) => (i % 3 === 0 ? 4 * part : part))],
      )
      at = this.engine.write([0, branches.length, ...written])
      this.#outcomes[action]!.set(answer, at)
    }
    return { answer: at, read: read.map(readOf) }
  }

  /** Copies action coverage from the engine to the machine. */
  noteHappened(): void {
    for (const [action, outcomes] of this.#outcomes.entries())
      if ([...outcomes.values()].some((at) => this.engine.at(at) === 1)) this.system.noteHappened(action)
  }

  /** Wraps a predicate as a watch function that matches when it returns `wanted` or throws. */
  watchFunction(location: string, holds: (variables: never) => boolean, wanted: boolean): () => RowAnswer {
    const evaluate = this.#told(location, holds)
    const toRowAnswer = ({ answer, read }: AnswerWithReads<boolean>) => ({
      answer: answer === wanted ? SEEN : 0,
      read: read.map(readOf),
    })
    return () => {
      try {
        return toRowAnswer(evaluate(this.state()))
      } catch (error) {
        // Reading an unknown variable is a model error, not a violation.
        if (!(error instanceof ModelError) || error.cause === undefined) throw error
        return toRowAnswer({ answer: wanted, read: [...this.system.read] })
      }
    }
  }

  /** Turns a watch function into that of a step watch, which applies it to each successor outside the constraint. */
  onExits(evaluate: () => RowAnswer): () => RowAnswer {
    const { engine, words } = this
    const exitRead: Read = [2 * words, EXIT_SHIFT, 1]
    return () => {
      if (engine.stepWord(0) >>> EXIT_SHIFT === 0) return { answer: 0, read: [exitRead] }
      const { answer, read } = engine.inSuccessorRow(evaluate)
      return { answer, read: [exitRead, ...read.map(([word, ...rest]): Read => [word + words, ...rest])] }
    }
  }

  /** Translates a slot of a `StepSource`, which is the index of a field. */
  readsOf(slot: number): Read[] {
    const field = this.#fields[slot]!
    if (this.#isNarrow) this.engine.wasm.noteStepRead(field.word, field.shift, field.mask)
    return [readOf(field), ...spreadWordsOf(field).map((word): Read => [word, PROJECTION.itself, NO_NUMBER])]
  }

  /** The engine identifies an event by its action. */
  eventKeyOf = (event: number): number => event & ~(1 << EXIT_SHIFT)

  initial(add: () => void): void {
    const emit = (words: ArrayLike<number>) => {
      this.toRow(words)
      add()
    }
    if (this.forms === undefined) this.system.initial(emit)
    else this.forms.initial(emit)
  }

  toRow(words: ArrayLike<number>): void {
    const { row } = this.engine
    for (let i = 0; i < this.words; i++) row[i] = words[i]!
  }

  fromRow(into: number[]): number {
    const { row } = this.engine
    for (let i = 0; i < this.words; i++) into[i] = row[i]! | 0
    return this.words
  }

  /** Returns the current row in a buffer that the next call overwrites. */
  state(): MachineState {
    this.fromRow(this.#state)
    return this.#state
  }

  sizes(): ReadonlyMap<string, number> {
    const sizeOf = ({ fields }: Variable) => fields.reduce((product, field) => product * sizeOfField(field), 1)
    return new Map(this.system.layout.variables.map((variable) => [`variable ${variable.name}`, sizeOf(variable)]))
  }

  variableValues(states: StoredStates): ValueCount[] {
    return variableValuesOf(this.system, states)
  }

  canonicalise(): void {
    this.toRow(this.forms!.of(this.state()))
  }

  impure(action: number): Error {
    const { actions, machine } = this.system
    return impurityError(actions[action]?.place ?? `${machine.name}: constraint`)
  }

  reactions = none
  events = none
  fieldEvents = none
  changed = (): number => NO_NUMBER
  isDead = (): boolean => false
  isLess = (): boolean => false
  mayHappen = (): boolean => false
}

/** Converts writes to the keep and set masks of a narrow key, two words per number. */
function bitsOf(writes: ArrayLike<number>): number[] {
  const keep = [0xffff, 0xffff, 0xffff, 0xffff]
  const set = [0, 0, 0, 0]
  for (let i = 0; i < writes.length; i += 3) {
    keep[writes[i]!]! &= writes[i + 1]!
    set[writes[i]!] = writes[i + 2]!
  }
  return [keep, set].flatMap(([a, b, c, d]) => [a! | (b! << 16), c! | (d! << 16)])
}

/** The empty list, for queries that apply only to clusters. */
const none = (): number[] => [0]

/** The number of values that a field has had or, if it is spread, of their parts. */
const sizeOfField = (field: PackedField): number => field.known() + (field.spread?.partCount ?? 0)

function readOf({ word, shift, mask, projection }: PackedField): Read {
  if (projection === undefined)
    return mask < 0 || mask >= BRANCHES_MAX ? [word, PROJECTION.itself, NO_NUMBER] : [word, shift, mask]
  const { kind, masks, floor } = projection
  return kind === 'bits'
    ? [word, masks[0]!, SPREAD_READ.bits]
    : [word, floor | (masks.length << 16), SPREAD_READ[kind], masks]
}
