/** A plain machine as a row of numbers: the words in which its variables are kept. */
import { ModelError } from '../../kernel/index.js'
import type { PackedField, Variable } from '../../kernel/machine/fields.js'
import {
  type AnswerWithReads,
  impure,
  type MachineState,
  type MachineSystem,
} from '../../kernel/machine/machine-system.js'
import { NO_OUTCOME } from '../../kernel/machine/outcomes.js'
import { Engine, LOOK, NO_NUMBER, type Read, type RowAnswer, SEEN, TRAIT, type Watch } from './engine.js'
import type { RowModel } from './rows.js'

/** A field of more values than this is looked up by its whole word. */
const BRANCHES_MAX = 256

/** What stands for states that differ only in names. */
export interface MachineForms {
  initial(emit: (words: ArrayLike<number>) => void): void
  of(words: ArrayLike<number>): ArrayLike<number>
}

export class MachineModel implements RowModel {
  readonly engine: Engine
  readonly words: number
  readonly nodes = 0
  readonly traits: number
  readonly actions: Watch['functions']
  readonly constraint: Watch['functions'][number] | undefined
  /** Per action where its outcomes lie, by their ids. */
  readonly #outcomes: Map<number, number>[]
  readonly #state: number[] = []
  /** A state is at most four words of 16 bits. */
  readonly #isNarrow: boolean

  constructor(
    readonly system: MachineSystem,
    readonly forms?: MachineForms,
  ) {
    this.words = system.layout.length
    const { layout, constraint } = system
    this.#isNarrow =
      layout.length <= 4 &&
      forms === undefined &&
      constraint === undefined &&
      layout.variables.every(({ fields }) => fields.every(({ mask }) => mask >= 0))
    this.traits = forms !== undefined ? TRAIT.forms : this.#isNarrow ? TRAIT.narrow : 0
    this.#outcomes = system.actions.map(() => new Map())
    this.actions = system.actions.map((_, action) => () => this.#act(action))
    if (system.constraint !== undefined) {
      const isWithin = system.told('constraint', system.constraint)
      this.constraint = () => {
        const { answer, read } = isWithin(this.state())
        // 0 and 1 both stand for what does not count.
        return { answer: answer ? 2 : 0, read: read.map(readOf) }
      }
    }
    this.engine = Engine.for(this)
  }

  #act(action: number): RowAnswer {
    const { answer, read } = this.system.outcomeOf(action, this.state())
    if (answer === NO_OUTCOME) return { answer: 0, read: read.map(readOf) }
    let at = this.#outcomes[action]!.get(answer)
    if (at === undefined) {
      const ways = this.system.writesOf(answer)
      const written = ways.flatMap((writes) =>
        this.#isNarrow
          ? bitsOf(writes)
          : [writes.length / 3, ...writes.map((part, i) => (i % 3 === 0 ? 4 * part : part))],
      )
      at = this.engine.write([0, ways.length, ...written])
      this.#outcomes[action]!.set(answer, at)
    }
    return { answer: at, read: read.map(readOf) }
  }

  /** Tells the machine which actions could happen. */
  noteHappened(): void {
    for (const [action, outcomes] of this.#outcomes.entries())
      if ([...outcomes.values()].some((at) => this.engine.at(at) === 1)) this.system.noteHappened(action)
  }

  /** What a function of the variables says of the state in the row; what throws counts as seen. */
  asked(place: string, holds: (variables: never) => boolean, wanted: boolean): () => RowAnswer {
    const ask = this.system.told(place, holds)
    const told = ({ answer, read }: AnswerWithReads<boolean>) => ({
      answer: answer === wanted ? SEEN : 0,
      read: read.map(readOf),
    })
    return () => {
      try {
        return told(ask(this.state()))
      } catch (error) {
        // One that asks for what the machine does not have is a mistake.
        if (!(error instanceof ModelError) || error.cause === undefined) throw error
        return told({ answer: wanted, read: [...this.system.read] })
      }
    }
  }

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

  /** The state in the row, in a list that is overwritten by the next one. */
  state(): MachineState {
    this.fromRow(this.#state)
    return this.#state
  }

  sizes(): ReadonlyMap<string, number> {
    const sizeOf = ({ fields }: Variable) => fields.reduce((product, field) => product * field.known(), 1)
    return new Map(this.system.layout.variables.map((variable) => [`variable ${variable.name}`, sizeOf(variable)]))
  }

  toForm(): void {
    this.toRow(this.forms!.of(this.state()))
  }

  impure(action: number): Error {
    const { actions, machine } = this.system
    return impure(actions[action]?.place ?? `${machine.name}: constraint`)
  }

  reactions = none
  events = none
  fieldEvents = none
  changed = (): number => NO_NUMBER
  isDead = (): boolean => false
  isLess = (): boolean => false
  mayHappen = (): boolean => false
}

/** Which bits of a narrow state stay, and which are set, two words in a number. */
function bitsOf(writes: ArrayLike<number>): number[] {
  const keep = [0xffff, 0xffff, 0xffff, 0xffff]
  const set = [0, 0, 0, 0]
  for (let i = 0; i < writes.length; i += 3) {
    keep[writes[i]!]! &= writes[i + 1]!
    set[writes[i]!] = writes[i + 2]!
  }
  return [keep, set].flatMap(([a, b, c, d]) => [a! | (b! << 16), c! | (d! << 16)])
}

/** A machine has no nodes. */
const none = (): number[] => [0]

const readOf = ({ word, shift, mask }: PackedField): Read =>
  mask < 0 || mask >= BRANCHES_MAX ? [word, LOOK.itself, NO_NUMBER] : [word, shift, mask]
