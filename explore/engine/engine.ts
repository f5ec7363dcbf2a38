/** The search in WebAssembly, and the model that it asks. One search at a time. */
import { ASK, AskLog } from './ask-log.js'
import { CODE, SOURCES } from './code.js'
import { Instance, Memory, Module } from './web-assembly.js'

/** What its states and tables look like depends on the sources that it was compiled from. */
export const engineDigest = SOURCES

/** In place of a number: there is none, or it cannot be. */
export const NO_NUMBER = 0xffffffff
/** Of a gate: what is behind it is not followed. */
export const CLOSED = NO_NUMBER - 1
/** In place of a node: it depends on the whole state whether it can happen. */
export const WHOLE = NO_NUMBER - 1

/** Traits of a model, as bits. */
export const TRAIT = { fifo: 1, repeats: 2, drops: 4, discounts: 8, forms: 16, narrow: 32 } as const

/** What is looked at of a word: all of it, which of a node is its state, or its inbox, or whether that is empty. */
export const LOOK = { itself: NO_NUMBER, inbox: NO_NUMBER - 1, isEmpty: NO_NUMBER - 2 } as const

/**
 * What was read of a row: a word, a shift and a mask; or a word, what is looked at of it (see `LOOK`; or a change of the
 * model), and `NO_NUMBER`.
 */
export type Read = readonly [word: number, look: number, mask: number]

/** What a function said of a state, and what it read for it, in this order. */
export interface RowAnswer {
  readonly answer: number
  readonly read: readonly Read[]
}

/** The answer of a function for what is waited for. Others below 4 are counted. */
export const SEEN = 1

/** What is looked for in each state: where all functions answer `SEEN`, it is told; `true` means that enough is known. */
export interface Watch {
  readonly functions: readonly (() => RowAnswer)[]
  seen(state: number): boolean
  /** What is wrong with a function that reads other parts of equal states. */
  impure(): Error
}

/** Of whom a search asks. Answers are lists of numbers, which lie in memory from then on. */
export interface EngineModel {
  /** Words of a row, and how many of them are nodes. */
  readonly words: number
  readonly nodes: number
  readonly traits: number
  /** Of a plain machine: each action is a function of the state, and so is the constraint, which comes behind them. */
  readonly actions?: readonly Watch['functions'][number][]
  readonly constraint?: Watch['functions'][number] | undefined
  reactions(local: number, question: number): readonly number[]
  events(local: number): readonly number[]
  fieldEvents(word: number, value: number): readonly number[]
  changed(change: number, value: number): number
  isDead(local: number, envelope: number): boolean
  /** Of the state in the row. */
  mayHappen(event: number): boolean
  /** Puts the state that stands for the one in the row in its place; asked where the model has this trait. */
  toForm(): void
  /** Whether a value of a word comes before another one, where of renamed states the least is chosen. */
  isLess(word: number, a: number, b: number): boolean
  impure(action: number): Error
}

/** What a search knows, apart from how far it has come. */
export interface EngineImage {
  readonly tables: Uint8Array
  /** But for those that lie on the disk, and how many these are. */
  readonly states: Uint8Array
  readonly stored: number
  readonly log: Int32Array
}

interface Exports {
  begin(words: number, nodes: number, traits: number, actions: number, constraint: number): void
  keep(bytes: number): number
  plant(trees: number): void
  watch(first: number, trees: number): void
  endWatch(watch: number): void
  tellingFor(watch: number): number
  employ(threads: number, least: number): void
  helpers(): number
  dismiss(): void
  judge(from: number, to: number): number
  expand(from: number, to: number, most: number): number
  flush(): void
  size(): number
  held(): number
  stored(): number
  storeBefore(state: number): number
  sift(): void
  steps(): number
  deadEnds(): number
  branchingMax(): number
  flyingMax(): number
  dropped(): number
  statesWith(environment: number): number
  bytes(): number
  placeOfRow(): number
  placeOfStates(): number
  top(): number
  restored(): void
  addInitial(): void
  add(): number
  indexOfRow(): number
  read(state: number): void
  parentOf(state: number): number
  successors(state: number): number
  placeOfSuccessors(): number
  learnRenamings(count: number, at: number): void
  formRow(): void
  learnEnvelope(envelope: number, rank: number, delivery: number, loss: number, duplication: number): void
  pairOf(node: number, local: number, inbox: number): number
  localOf(node: number, pair: number): number
  inboxOf(node: number, pair: number): number
  withMessage(inbox: number, envelope: number): number
  shorterOf(inbox: number): number
  lastOf(inbox: number): number
  readonly at: { readonly value: number }
}

/** Room for states outside memory. Throws `NoRoom` where there is not enough. */
export interface Disk {
  read(into: Uint8Array, at: number): void
  write(bytes: Uint8Array, at: number): void
  /** States move there when they, and all that is known to find them, take more memory than that. */
  readonly fromBytes: number
}

/** A search cannot go on, since there is no room for what it finds. */
export class NoRoom extends Error {}

/** Threads that help with one search. They are started by whoever knows how. */
export interface Crew {
  /** With the thread that searches. */
  readonly threads: number
  /** They are called once there are more states than that: fewer are found before they would be ready. Default: 30,000. */
  readonly from?: number
  /** Wait for them, and leave no work to the thread that searches alone: so that they are tried. Default: false. */
  readonly isTried?: boolean
  /** Each helper makes an instance of the module with this memory, and calls its `help`, which returns when it is dismissed. */
  begin(module: Module, memory: Memory): void
}

const PAGES = 65_536
/** What a search may leave touched in a memory that is used again: to hold on to more would be a waste. */
const KEPT_BYTES = 2 ** 26

/** Fewer at a time are not worth the trouble. */
const STATES_SHARED = 1024
const SLEEP = new Int32Array(new SharedArrayBuffer(4))

let compiled: Module | undefined
const idle: Engine[] = []

export class Engine {
  readonly #memory = new Memory({ initial: PAGES, maximum: PAGES, shared: true })
  readonly #words = new Uint32Array(this.#memory.buffer)
  readonly wasm: Exports
  #model!: EngineModel
  #functions: Watch['functions'][number][] = []
  #watches: Watch[] = []
  #row = 0
  #isShared = false
  #deed: ((from: number, to: number) => void) | undefined
  /** Where states go for which there is no room. */
  disk: Disk | undefined
  /** What was asked, where somebody may want to go on with the search later. */
  log: AskLog | undefined

  /** For a search of this model. Whoever is done with it gives it back by `release`. */
  static for(model: EngineModel): Engine {
    const engine = idle.pop() ?? new Engine()
    engine.#begin(model)
    return engine
  }

  private constructor() {
    const asks = {
      askReactions: (local: number, question: number) => this.#ask(ASK.reactions, local, question),
      askEvents: (local: number) => this.#ask(ASK.events, local, 0),
      askFieldEvents: (word: number, value: number) => this.#ask(ASK.fieldEvents, word, value),
      askChange: (change: number, value: number) => this.#ask(ASK.change, change, value),
      askIsDead: (local: number, envelope: number) => this.#ask(ASK.isDead, local, envelope),
      askMayHappen: (event: number, row: number) => this.#at(row, () => this.#model.mayHappen(event)),
      askTree: (tree: number, row: number) => this.#at(row, () => this.#ask(ASK.tree, tree, 0)),
      tellImpure: (tree: number) => {
        throw this.#impurity(tree)
      },
      tellSeen: (watch: number, state: number, row: number) => this.#at(row, () => this.#ask(ASK.seen, watch, state)),
      askIsLess: (word: number, a: number, b: number) => this.#model.isLess(word, a >>> 0, b >>> 0),
      askForm: (row: number) => this.#at(row, () => this.#model.toForm()),
      askStored: (from: number, count: number, at: number) => this.disk!.read(this.#keys(count, at), 8 * (from >>> 0)),
      tellStored: (from: number, count: number, at: number) =>
        this.disk!.write(this.#keys(count, at), 8 * (from >>> 0)),
      tellFull: () => {
        throw new NoRoom('there is no more memory')
      },
    }
    compiled ??= new Module(Uint8Array.from(atob(CODE), (byte) => byte.charCodeAt(0)))
    const env = { memory: this.#memory, abort: () => undefined }
    this.wasm = new Instance(compiled, { env, asks }).exports as unknown as Exports
  }

  #keys(count: number, at: number): Uint8Array {
    return new Uint8Array(this.#memory.buffer, at >>> 0, 8 * count)
  }

  /** What a question of the engine is answered, in a number. */
  #ask(kind: number, a: number, b: number): number {
    this.log?.note(kind, a, b, kind === ASK.tree || kind === ASK.seen ? this.row : [])
    const answer = this.#answer(kind, a >>> 0, b >>> 0)
    this.log?.check(answer)
    return answer
  }

  #answer(kind: number, a: number, b: number): number {
    const model = this.#model
    switch (kind) {
      case ASK.reactions:
        return this.write(model.reactions(a, b))
      case ASK.events:
        return this.write(model.events(a))
      case ASK.fieldEvents:
        return this.write(model.fieldEvents(a, b))
      case ASK.change:
        return model.changed(a, b)
      case ASK.isDead:
        return model.isDead(a, b) ? 1 : 0
      case ASK.seen:
        return this.#watches[a]!.seen(b) ? 1 : 0
      case ASK.deed:
        this.#deed!(a, b)
        return 0
      default: {
        const { answer, read } = this.#functions[a]!()
        return this.write([answer, read.length, ...read.flatMap(([word, look, mask]) => [4 * word, look, mask])])
      }
    }
  }

  /** Does with the states from one to before another what asks the model by itself; see `deed`. */
  act(from: number, to: number): void {
    this.#ask(ASK.deed, from, to)
  }

  /** What `act` does. It is done again where somebody goes on with the search, since ids depend on what was asked before. */
  set deed(deed: (from: number, to: number) => void) {
    this.#deed = deed
  }

  /** All that is known: the tables, the states, and what was asked. To be taken while nobody searches, with a log from the start. */
  get image(): EngineImage {
    const { buffer } = this.#memory
    const states = this.wasm.placeOfStates() >>> 0
    return {
      tables: new Uint8Array(buffer, 0, this.wasm.top()),
      states: new Uint8Array(buffer, states, 8 * this.wasm.held()),
      stored: this.wasm.stored(),
      log: this.log!.numbers,
    }
  }

  /** Goes on from there. Throws `OtherModel` where the model does not answer as it did. */
  restore({ tables, states, log }: Omit<EngineImage, 'stored'>): void {
    const { buffer } = this.#memory
    new Uint8Array(buffer).set(tables)
    new Uint8Array(buffer).set(states, this.wasm.placeOfStates() >>> 0)
    this.wasm.restored()
    this.log = new AskLog()
    this.log.repeat(
      log,
      () => this.row,
      (kind, a, b) => this.#ask(kind, a, b),
    )
  }

  #begin(model: EngineModel): void {
    this.#model = model
    this.log = undefined
    this.disk = undefined
    const { words, nodes, traits, actions = [], constraint } = model
    this.#functions = constraint === undefined ? [...actions] : [...actions, constraint]
    this.#watches = []
    this.wasm.begin(words, nodes, traits, actions.length, constraint === undefined ? NO_NUMBER : actions.length)
    this.wasm.plant(this.#functions.length)
    this.#row = this.wasm.placeOfRow() / 4
  }

  /** What was found is forgotten; nobody may ask for it any more. */
  release(): void {
    if (this.wasm.bytes() < KEPT_BYTES && !this.#isShared) idle.push(this)
  }

  /** From now on others help, as soon as they are there. */
  employ(crew: Crew): void {
    if (this.#isShared) return
    this.#isShared = true
    this.wasm.employ(crew.threads, crew.isTried === true ? 1 : STATES_SHARED)
    crew.begin(compiled!, this.#memory)
    while (crew.isTried === true && this.wasm.helpers() < crew.threads - 1) Atomics.wait(SLEEP, 0, 0, 1)
  }

  /** The helpers are no longer needed. */
  dismiss(): void {
    if (this.#isShared) this.wasm.dismiss()
  }

  /** The row that is shown to the model, or written by it. */
  get row(): Uint32Array {
    return this.#words.subarray(this.#row, this.#row + this.#model.words)
  }

  #at<T>(row: number, act: () => T): T {
    const before = this.#row
    this.#row = row / 4
    try {
      return act()
    } finally {
      this.#row = before
    }
  }

  /** Looks for something in each state that is judged from now on; gives its number. */
  watch(watch: Watch): number {
    const number = this.#watches.push(watch) - 1
    this.wasm.watch(this.#functions.length, watch.functions.length)
    this.#functions.push(...watch.functions)
    this.wasm.plant(this.#functions.length)
    return number
  }

  #impurity(tree: number): Error {
    const own = (this.#model.actions?.length ?? 0) + (this.#model.constraint === undefined ? 0 : 1)
    if (tree < own) return this.#model.impure(tree)
    let first = own
    return this.#watches
      .find(({ functions }) => {
        first += functions.length
        return tree < first
      })!
      .impure()
  }

  /** What one step leads to from a state, repeats included, by number: new ones are added behind all others. */
  successors(state: number): Uint32Array {
    const count = this.wasm.successors(state)
    const at = this.wasm.placeOfSuccessors() / 4
    return this.#words.subarray(at, at + count)
  }

  /** The number that lies at a place. */
  at(place: number): number {
    return this.#words[place / 4]!
  }

  /** Keeps numbers in memory; gives where they lie. */
  write(numbers: readonly number[]): number {
    const known = this.log?.placeOf(numbers)
    if (known !== undefined) return known
    const at = this.wasm.keep(4 * numbers.length)
    this.#words.set(numbers, at / 4)
    this.log?.noteWritten(at, numbers)
    return at
  }
}
