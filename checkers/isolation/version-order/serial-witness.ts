/**
 * Proves every level at once, by running the transactions one at a time. Follows completion order, and backtracks among
 * overlapping transactions as Wing & Gong's search for a linearization does. Without real time, it follows file order.
 * Failure proves nothing.
 */
import type { Limits } from '../../verdict.js'
import { AMBIGUOUS_WRITER, INITIAL, NONE, type Observations, writtenBy } from '../observations/index.js'

/** The search gives up after this many dead ends, plus a few for each transaction. */
const DEAD_ENDS_MAX = 100_000
const DEAD_ENDS_PER_NODE = 20
const POLL_INTERVAL = 4096

/** Whether a serial order that respects sessions and real time was found for a register history. */
export function hasSerialWitness(seen: Observations, { shouldStop }: Limits = {}): boolean {
  const run = new SerialRun(seen)
  // A collision of hashes can only hide a witness.
  const deadEnds = new Set<number>()
  const untried = [run.nextNodes()]
  const limit = Math.min(DEAD_ENDS_MAX + DEAD_ENDS_PER_NODE * seen.count, 2 ** 22)
  for (let steps = 1; !run.isComplete; steps += 1) {
    if (deadEnds.size > limit || (steps % POLL_INTERVAL === 0 && shouldStop?.())) return false
    const node = untried.at(-1)!.shift()
    if (node !== undefined) {
      run.push(node)
      untried.push(deadEnds.has(run.hash) ? [] : run.nextNodes())
    } else if (untried.length > 1) {
      deadEnds.add(run.hash)
      untried.pop()
      run.pop()
    } else return false
  }
  return true
}

function mix(a: number, b: number): number {
  const first = Math.imul(a ^ Math.imul(b, 0x9e3779b1), 0x85ebca6b)
  return Math.imul(first ^ (first >>> 15), 0xc2b2ae35) ^ (first >>> 13)
}

/** A prefix of a serial order, which can be extended and undone. */
class SerialRun {
  readonly #begins: Int32Array
  readonly #ends: Int32Array
  /** The committed nodes that have not run, by invocation, as a ring through the index `count`. */
  readonly #next: Int32Array
  readonly #previous: Int32Array
  /** Indeterminate writers per key. Each runs only where a read needs it. */
  readonly #indeterminate = new Map<number, number[]>()
  /** Per version: the unambiguous reads of it that have not run. */
  readonly #waitingReads = new Map<number, number>()
  readonly #lastWriter: Int32Array
  readonly #lastInSession: Int32Array
  /** For each node that has run: the writers that it replaced, its session's last node, and the node. */
  readonly #undoLog: number[] = []
  #nodesHash = 0
  #writersHash = 0

  constructor(private readonly seen: Observations) {
    const { count, history, transactionOf } = seen
    this.#begins = history.realTime ? seen.invoked : transactionOf
    this.#ends = history.realTime ? seen.completed : transactionOf
    this.#lastWriter = new Int32Array(seen.keys.length).fill(INITIAL)
    this.#lastInSession = new Int32Array(seen.sessions).fill(NONE)
    this.#next = new Int32Array(count + 1).fill(count)
    this.#previous = this.#next.slice()
    for (const node of [...transactionOf.keys()].sort((a, b) => this.#begins[a]! - this.#begins[b]!)) {
      if (!this.#isCommitted(node)) {
        for (const key of writtenBy(seen, node)) this.#indeterminate.getOrInsertComputed(key, () => []).push(node)
        continue
      }
      this.#previous[node] = this.#previous[count]!
      this.#link(node)
    }
  }

  get isComplete(): boolean {
    return this.#next[this.seen.count] === this.seen.count
  }

  /** Covers the nodes that have run, and each key's last writer. */
  get hash(): number {
    return (this.#nodesHash >>> 0) * 2 ** 21 + (this.#writersHash >>> 11)
  }

  /** Returns the nodes that may run next, the likeliest first. */
  nextNodes(): number[] {
    const { count, readStart, readKey, writeStart } = this.seen
    const [ready, unexplained]: [number[], number[]] = [[], []]
    let firstEnd = Infinity
    for (let node = this.#next[count]!; node !== count && this.#begins[node]! <= firstEnd; node = this.#next[node]!) {
      firstEnd = Math.min(firstEnd, this.#ends[node]!)
      let read = readStart[node]!
      while (read < readStart[node + 1]! && this.#mayRead(read, this.#lastWriter[readKey[read]!]!)) read += 1
      if (read < readStart[node + 1]!) unexplained.push(read)
      else if (this.#mayRun(node)) ready.push(node)
    }
    // Running a read-only transaction at once loses no order.
    const reader = ready.find((node) => writeStart[node] === writeStart[node + 1])
    if (reader !== undefined) return [reader]
    const needed = unexplained.flatMap((read) =>
      (this.#indeterminate.get(readKey[read]!) ?? []).filter(
        (node) => this.#begins[node]! <= firstEnd && this.#mayRead(read, node) && this.#mayRun(node),
      ),
    )
    return [...ready.sort((a, b) => this.#ends[a]! - this.#ends[b]!), ...new Set(needed)]
  }

  push(node: number): void {
    const session = this.seen.session[node]!
    for (const key of writtenBy(this.seen, node)) {
      this.#undoLog.push(this.#lastWriter[key]!)
      this.#setWriter(key, node)
    }
    this.#undoLog.push(this.#lastInSession[session]!, node)
    this.#lastInSession[session] = node
    this.#nodesHash ^= mix(node, 1)
    if (!this.#isCommitted(node)) return
    this.#next[this.#previous[node]!] = this.#next[node]!
    this.#previous[this.#next[node]!] = this.#previous[node]!
    this.#countWaitingReads(node, -1)
  }

  pop(): void {
    const node = this.#undoLog.pop()!
    this.#lastInSession[this.seen.session[node]!] = this.#undoLog.pop()!
    for (const key of writtenBy(this.seen, node).toReversed()) this.#setWriter(key, this.#undoLog.pop()!)
    this.#nodesHash ^= mix(node, 1)
    if (this.#isCommitted(node)) this.#link(node)
  }

  #link(node: number): void {
    this.#next[this.#previous[node]!] = node
    this.#previous[this.#next[node]!] = node
    this.#countWaitingReads(node, 1)
  }

  #isCommitted(node: number): boolean {
    return this.seen.history.transactions[this.seen.transactionOf[node]!]!.status === 'committed'
  }

  #mayRead(read: number, writer: number): boolean {
    const { readWriter, candidates } = this.seen
    return readWriter[read] === AMBIGUOUS_WRITER ? candidates.includes(read, writer) : readWriter[read] === writer
  }

  /** Whether the node keeps session order, has not run, and overwrites nothing that another node must still read. */
  #mayRun(node: number): boolean {
    if (this.#lastInSession[this.seen.session[node]!]! >= node) return false
    if (this.#isCommitted(node)) this.#countWaitingReads(node, -1)
    const isAwaited = (key: number) => (this.#waitingReads.get(this.#versionOf(key, this.#lastWriter[key]!)) ?? 0) > 0
    const isBlocked = writtenBy(this.seen, node).some(isAwaited)
    if (this.#isCommitted(node)) this.#countWaitingReads(node, 1)
    return !isBlocked
  }

  #versionOf(key: number, writer: number): number {
    return (writer + 1) * this.seen.keys.length + key
  }

  #countWaitingReads(node: number, change: number): void {
    const { readStart, readKey, readWriter } = this.seen
    for (let read = readStart[node]!; read < readStart[node + 1]!; read += 1) {
      if (readWriter[read] === AMBIGUOUS_WRITER) continue
      const version = this.#versionOf(readKey[read]!, readWriter[read]!)
      this.#waitingReads.set(version, (this.#waitingReads.get(version) ?? 0) + change)
    }
  }

  #setWriter(key: number, writer: number): void {
    this.#writersHash ^= mix(this.#lastWriter[key]!, key + 2) ^ mix(writer, key + 2)
    this.#lastWriter[key] = writer
  }
}
