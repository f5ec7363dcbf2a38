/** Host binding of the WebAssembly search engine. An instance runs one search at a time. */

import { CODE } from './code.js'
import type { EngineModel, RowAnswer, StepWatchFunctions, Watch } from './engine-model.js'
import { type EngineImage, imageOf, restoreMemory } from './image.js'
import { OutOfSpace, reserveMemory } from './memory.js'
import { ModelMismatch, QUERY, QueryLog } from './query-log.js'
import { hasSameWatches, readWatchLayout, replaceWatches } from './stored-watches.js'
import type { Exports } from './wasm-exports.js'
import { Instance, type Memory, Module } from './web-assembly.js'

/** Version of the memory layout and query log in an `EngineImage`. */
export const IMAGE_VERSION = 1

/** Sentinel for a missing value or a disabled transition. */
export const NO_NUMBER = 0xffffffff
/** Gate of an event that is never explored. */
export const NEVER_EXPLORED = NO_NUMBER - 1
/** Target of an event whose precondition depends on the whole state. */
export const WHOLE_STATE = NO_NUMBER - 1
/** Target of a tick that ages the messages. The engine asks the model for it in each state. */
export const AGING_TICK = NO_NUMBER - 2

/** Feature flags of a model. Must match `wasm/traits.ts`. */
export const TRAIT = {
  fifo: 1,
  repeats: 2,
  drops: 4,
  discounts: 8,
  forms: 16,
  narrow: 32,
  unsent: 64,
  ages: 128,
  sparse: 256,
} as const

/**
 * Built-in projections of a word: its value (for a node, the local state), the inbox, or whether the inbox is empty.
 */
export const PROJECTION = { itself: NO_NUMBER, inbox: NO_NUMBER - 1, isEmpty: NO_NUMBER - 2 } as const

/** Result for a state that matches a watch. The result 2 counts the state as non-vacuous. */
export const SEEN = 1

/** Words of a step row after its two rows: the event, and the mapping's results before and after. */
const STEP_TAIL_WORDS = 3
/** The thread-local storage has room for this many. */
const STEP_WATCHES_MAX = 512

/** Storage for spilled states. Throws `NoRoom` when it is full. */
export interface Disk {
  read(into: Uint8Array, at: number): void
  write(bytes: Uint8Array, at: number): void
  /** Memory use of the engine, in bytes, at which spilling starts. */
  readonly fromBytes: number
}

export type { EngineModel, Read, RowAnswer, Watch } from './engine-model.js'
export { OutOfSpace }

/** Worker threads for one search. The caller supplies them, since this folder does not depend on Node. */
export interface SearchWorkers {
  /** Thread count, including the main thread. */
  readonly threads: number
  /** State count at which workers start; smaller searches finish before they would be ready. Default: 30,000. */
  readonly from?: number
  /** For tests: wait for the workers and parallelise even the smallest frontier. Default: false. */
  readonly isForced?: boolean
  /** Starts the workers. Each instantiates the module on this memory, with the host's `wait`, and calls `workerLoop`. */
  begin(module: Module, memory: Memory): void
}

/** Engines that used more memory than this are not pooled. */
const POOLED_BYTES_MAX = 2 ** 26

const PARALLEL_FRONTIER_MIN = 1024
const SLEEP = new Int32Array(new SharedArrayBuffer(4))

let compiled: Module | undefined
const idle: Engine[] = []

export class Engine {
  readonly #memory = reserveMemory()
  readonly #words = new Uint32Array(this.#memory.buffer)
  readonly wasm: Exports
  #model!: EngineModel
  #functions: Watch['functions'][number][] = []
  #watches: Watch[] = []
  #stepWatches: StepWatchFunctions[] = []
  /** The owner of each tree that belongs to a watch. */
  #owners: (Watch | StepWatchFunctions)[] = []
  #row = 0
  #isParallel = false
  #hasLoggedCanonical = false
  #visitor: ((from: number, to: number) => void) | undefined
  disk: Disk | undefined
  /** Present only if the search writes checkpoints. */
  log: QueryLog | undefined

  /** Takes an engine from the pool and resets it for a model. Return it with `release`. */
  static for(model: EngineModel): Engine {
    const engine = idle.pop() ?? new Engine()
    engine.#begin(model)
    return engine
  }

  private constructor() {
    const host = {
      queryReactions: (local: number, stimulus: number) => this.#query(QUERY.reactions, local, stimulus),
      queryEvents: (local: number) => this.#query(QUERY.events, local, 0),
      queryFieldEvents: (word: number, value: number) => this.#query(QUERY.fieldEvents, word, value),
      queryChange: (change: number, value: number) => this.#query(QUERY.change, change, value),
      queryIsDead: (local: number, envelope: number) => this.#query(QUERY.isDead, local, envelope),
      queryIsEnabled: (event: number, row: number) => this.#withRow(row, () => this.#model.mayHappen(event)),
      queryTick: (row: number) => this.#withRow(row, () => this.#query(QUERY.tick, 0, 0)),
      queryTree: (tree: number, row: number) => this.#withRow(row, () => this.#query(QUERY.tree, tree, 0)),
      reportImpure: (tree: number) => {
        throw this.#impurity(tree)
      },
      reportMatch: (watch: number, state: number, row: number) =>
        this.#withRow(row, () => this.#query(QUERY.seen, watch, state)),
      reportStep: (watch: number, state: number) => this.#query(QUERY.step, watch, state),
      reportReaction: (reaction: number, state: number) => this.#query(QUERY.reaction, reaction, state),
      queryIsLess: (word: number, a: number, b: number) => this.#model.isLess(word, a >>> 0, b >>> 0),
      queryCanonical: (row: number) => this.#withRow(row, () => this.#canonicalise()),
      readSpilled: (from: number, count: number, at: number) =>
        this.disk!.read(this.#keys(count, at), 8 * (from >>> 0)),
      writeSpilled: (from: number, count: number, at: number) =>
        this.disk!.write(this.#keys(count, at), 8 * (from >>> 0)),
      reportOutOfMemory: () => {
        throw new OutOfSpace('out of memory')
      },
      wait: (address: number, value: number) => Atomics.wait(new Int32Array(this.#memory.buffer, address, 1), 0, value),
    }
    compiled ??= new Module(Uint8Array.from(atob(CODE), (byte) => byte.charCodeAt(0)))
    const env = { memory: this.#memory, abort: () => undefined }
    this.wasm = new Instance(compiled, { env, host }).exports as unknown as Exports
  }

  #keys(count: number, at: number): Uint8Array {
    return new Uint8Array(this.#memory.buffer, at >>> 0, 8 * count)
  }

  #query(kind: number, a: number, b: number): number {
    this.log?.note(kind, a, b, this.#rowOf(kind, a))
    const answer = this.#dispatch(kind, a >>> 0, b >>> 0)
    this.log?.check(answer)
    return answer
  }

  /** The part of the memory that a query reads. */
  #rowOf(kind: number, tree: number): ArrayLike<number> {
    if (kind !== QUERY.tree) return kind === QUERY.seen || kind === QUERY.tick ? this.row : []
    return this.#stepWatches.some(({ step }) => step === this.#functions[tree]) ? this.#stepRow : this.row
  }

  get #stepRow(): Uint32Array {
    return this.#words.subarray(this.#row, this.#row + 2 * this.#model.words + STEP_TAIL_WORDS)
  }

  /** Canonicalisation runs for every successor, so the log gets only the calls that a replay needs to assign ids. */
  #canonicalise(): void {
    const { internedCount } = this.#model
    if (this.log === undefined || internedCount === undefined) {
      this.#model.canonicalise()
      return
    }
    const [row, before] = [this.row.slice(), internedCount()]
    this.#model.canonicalise()
    if (this.#hasLoggedCanonical && internedCount() === before) return
    this.#hasLoggedCanonical = true
    this.log.note(QUERY.canonical, 0, 0, row)
    this.log.check(internedCount())
  }

  #dispatch(kind: number, a: number, b: number): number {
    const model = this.#model
    switch (kind) {
      case QUERY.reactions:
        return this.write(model.reactions(a, b))
      case QUERY.events:
        return this.write(model.events(a))
      case QUERY.fieldEvents:
        return this.write(model.fieldEvents(a, b))
      case QUERY.change:
        return model.changed(a, b)
      case QUERY.isDead:
        return model.isDead(a, b) ? 1 : 0
      case QUERY.tick:
        return model.agingTick!()
      case QUERY.seen:
        return this.#watches[a]!.seen(b) ? 1 : 0
      case QUERY.step:
        this.#stepWatches[a]!.seen(b)
        return 0
      case QUERY.reaction:
        model.onFlagged!(a, b)
        return 0
      case QUERY.canonical:
        this.#hasLoggedCanonical = true
        model.canonicalise()
        return model.internedCount!()
      case QUERY.visit:
        this.#visitor!(a, b)
        return 0
      default: {
        const { answer, read } = this.#functions[a]!()
        const record = [answer, read.length]
        for (const one of read) record.push(4 * one[0], one[1], one[2])
        for (const one of read) if (one[3] !== undefined) record.push(...one[3])
        return this.write(record)
      }
    }
  }

  visit(from: number, to: number): void {
    this.#query(QUERY.visit, from, to)
  }

  /** Sets the visitor. It may intern values, so its calls are logged and replayed on resume. */
  set visitor(visitor: (from: number, to: number) => void) {
    this.#visitor = visitor
  }

  /** Views of the engine's memory. Valid only while the search is paused, and only if it was logged from the start. */
  get image(): EngineImage {
    return imageOf(this.wasm, this.#memory, this.log!.numbers)
  }

  /**
   * Loads an image. Throws `ModelMismatch` if the results of the model or its properties have changed. With `rejudges`, it
   * discards what state watches had found instead of comparing it, and the caller must judge the states again.
   */
  restore(image: Omit<EngineImage, 'stored'>, rejudges: boolean): void {
    const { wasm } = this
    const [parameters, initial, present] = [wasm.parametersDigest(), wasm.size(), readWatchLayout(wasm)]
    restoreMemory(wasm, this.#memory, image)
    const modelTrees = (this.#model.actions?.length ?? 0) + (this.#model.constraint === undefined ? 0 : 1)
    const replacement = { present, modelTrees, treeCount: this.#functions.length, words: this.#words }
    const log = rejudges ? replaceWatches(wasm, image.log, replacement) : image.log
    if (wasm.parametersDigest() !== parameters || !hasSameWatches(wasm, present))
      throw new ModelMismatch('its nodes, network, actions or properties differ')
    const envelopes = wasm.envelopesDigest()
    this.log = new QueryLog()
    this.log.repeat(log, () => this.#stepRow, this.#replay)
    if (wasm.envelopesDigest() !== envelopes) throw new ModelMismatch('its messages or their faults differ')
    // The first release of this format did not log canonicalisation.
    if (this.#model.internedCount !== undefined && wasm.size() > initial && !this.#hasLoggedCanonical)
      throw new ModelMismatch('the values that symmetry reduction created were not saved')
  }

  readonly #replay = (kind: number, a: number, b: number): void => {
    if (kind === QUERY.retiredTree) this.#model.changes?.reserve(a, this.wasm.applyChange)
    else if (kind === QUERY.projection) this.#model.changes?.expect(a)
    else if (kind === QUERY.retiredMatch) {
      this.#watches[a]?.intern?.()
      this.log!.check(0)
    } else this.#query(kind, a, b)
  }

  #begin(model: EngineModel): void {
    this.#model = model
    this.log = undefined
    this.#hasLoggedCanonical = false
    this.disk = undefined
    const { words, nodes, traits, actions = [], constraint } = model
    this.#functions = constraint === undefined ? [...actions] : [...actions, constraint]
    this.#watches = []
    this.#stepWatches = []
    this.#owners = []
    this.wasm.begin(words, nodes, traits, actions.length, constraint === undefined ? NO_NUMBER : actions.length)
    this.wasm.reserveTrees(this.#functions.length)
    this.#row = this.wasm.rowAddress() / 4
  }

  /** Returns the engine to the pool. Its states must not be read afterwards. */
  release(): void {
    if (this.wasm.bytes() >= POOLED_BYTES_MAX || this.#isParallel) return
    // A pooled engine must not keep the tables of its last model alive.
    this.#model = undefined as never
    this.#functions = []
    this.#watches = []
    this.#stepWatches = []
    this.#owners = []
    this.#visitor = undefined
    idle.push(this)
  }

  /** Starts the workers, which join the search as they become ready. */
  initWorkers(workers: SearchWorkers): void {
    if (this.#isParallel) return
    this.#isParallel = true
    this.wasm.initWorkers(workers.threads, workers.isForced === true ? 1 : PARALLEL_FRONTIER_MIN)
    workers.begin(compiled!, this.#memory)
    while (workers.isForced === true && this.wasm.workerCount() < workers.threads - 1) Atomics.wait(SLEEP, 0, 0, 1)
  }

  stopWorkers(): void {
    if (this.#isParallel) this.wasm.stopWorkers()
  }

  /** The row through which the model reads and writes states. */
  get row(): Uint32Array {
    return this.#words.subarray(this.#row, this.#row + this.#model.words)
  }

  #withRow<T>(row: number, act: () => T): T {
    const before = this.#row
    this.#row = row / 4
    try {
      return act()
    } finally {
      this.#row = before
    }
  }

  /** Registers a watch for all states evaluated from now on, and returns its id. */
  watch(watch: Watch): number {
    const number = this.#watches.push(watch) - 1
    this.wasm.watch(this.#functions.length, watch.functions.length)
    for (const each of watch.functions) this.#addTree(each, watch)
    return number
  }

  /** Registers a watch for all transitions generated from now on, and returns its id. */
  watchSteps(watch: StepWatchFunctions): number {
    if (this.#stepWatches.length === STEP_WATCHES_MAX)
      throw new OutOfSpace(`more than ${STEP_WATCHES_MAX} step properties`)
    const { step, mapping } = watch
    this.wasm.watchSteps(this.#addTree(step, watch), mapping === undefined ? NO_NUMBER : this.#addTree(mapping, watch))
    return this.#stepWatches.push(watch) - 1
  }

  /** In the function of a step watch: runs `act` with the successor as the row. */
  inSuccessorRow<T>(act: () => T): T {
    return this.#withRow(4 * (this.#row + this.#model.words), act)
  }

  /** In the function of a step watch: a word after the two rows. */
  stepWord(index: number): number {
    return this.#words[this.#row + 2 * this.#model.words + index]!
  }

  #addTree(evaluate: () => RowAnswer, owner: Watch | StepWatchFunctions): number {
    const tree = this.#functions.push(evaluate) - 1
    this.#owners[tree] = owner
    this.wasm.reserveTrees(tree + 1)
    return tree
  }

  #impurity(tree: number): Error {
    return this.#owners[tree]?.impure() ?? this.#model.impure(tree)
  }

  /** Returns the ids of a state's successors, duplicates included. New states are appended to the set. */
  successors(state: number): Uint32Array {
    const count = this.wasm.successors(state)
    const at = this.wasm.successorsAddress() / 4
    return this.#words.subarray(at, at + count)
  }

  /** Returns the keys of a state's successors that are not in memory, or `undefined` if one has no key. Adds no state. */
  absentSuccessors(state: number): Iterable<bigint> | undefined {
    const count = this.wasm.absentSuccessors(state) >>> 0
    if (count === NO_NUMBER) return undefined
    return count === 0 ? [] : new BigUint64Array(this.#keys(count, this.wasm.successorsAddress()).slice().buffer)
  }

  /** Reads the word at a byte address. */
  at(address: number): number {
    return this.#words[address / 4]!
  }

  /** Changes what `write` has copied. */
  overwrite(address: number, numbers: readonly number[]): void {
    this.#words.set(numbers, address / 4)
  }

  /** Copies numbers into the engine's memory and returns their address. */
  write(numbers: readonly number[]): number {
    const known = this.log?.addressOf(numbers)
    if (known !== undefined) return known
    const at = this.wasm.allocate(4 * numbers.length)
    this.#words.set(numbers, at / 4)
    this.log?.noteWritten(at, numbers)
    return at
  }
}
