/**
 * The session guarantees as Terry et al. define them, on the sets of writes that servers hold, decided by trying every
 * set for every read.
 *
 * Source: Terry et al., "Session guarantees for weakly consistent replicated data" (1994), section 3. Writes to different
 * keys commute, so each key has its own order. A list that is read is a prefix of that order.
 */
import type { Value } from '../../history/index.js'
import { permutations, product, subsets } from '../../testing/combinations.js'
import { isPrefix, type SmallHistory, type SmallTransaction } from '../../testing/small-transactions.js'

/** A transaction of one step. */
type Operation = SmallTransaction
type Writes = readonly Operation[]

/** A read, the writes that its server held, and those of them that determined its result. */
interface Served {
  readonly read: Operation
  readonly held: Writes
  readonly relevant: Writes
}

interface Execution {
  /** The writes that took effect. Those of each key are in that key's order. */
  readonly writes: Writes
  readonly reads: readonly Served[]
}

const isRead = ({ steps }: Operation): boolean => steps[0]![0] === 'r'
const keyOf = ({ steps }: Operation): Value => steps[0]![1]
const valueIn = ({ steps }: Operation): Value => steps[0]![2] ?? null
const inSession = (a: Operation, b: Operation): boolean => a.process === b.process && a.start < b.start
const holdsAll = (held: Writes, wanted: Writes): boolean => wanted.every((write) => held.includes(write))

const issuedBefore = ({ writes }: Execution, write: Operation): Writes =>
  writes.filter((earlier) => inSession(earlier, write))

const GUARANTEES: Readonly<Record<string, (execution: Execution, all: readonly string[]) => boolean>> = {
  'read-your-writes': ({ writes, reads }) =>
    reads.every(({ read, held }) => writes.every((write) => !inSession(write, read) || held.includes(write))),
  'monotonic-reads': ({ reads }) =>
    reads.every((first) =>
      reads.every(({ read, held }) => !inSession(first.read, read) || holdsAll(held, first.relevant)),
    ),
  'monotonic-writes': (execution) => propagatesInOrder(execution, (write) => issuedBefore(execution, write)),
  // The paper has one order of all writes, so the two guarantees on it combine.
  'writes-follow-reads': (execution, all) =>
    propagatesInOrder(execution, (write) => [
      ...execution.reads.flatMap(({ read, relevant }) => (inSession(read, write) ? relevant : [])),
      ...(all.includes('monotonic-writes') ? issuedBefore(execution, write) : []),
    ]),
}

/** Whether every server that has a write also has those that it depends on, directly or not, and has them earlier. */
function propagatesInOrder({ writes, reads }: Execution, dependenciesOf: (write: Operation) => Writes): boolean {
  return writes.every((write, position) => {
    const earlier = new Set(dependenciesOf(write))
    for (const each of earlier) for (const indirect of dependenciesOf(each)) earlier.add(indirect)
    const isOrdered = [...earlier].every((each) => keyOf(each) !== keyOf(write) || writes.indexOf(each) < position)
    return isOrdered && reads.every(({ held }) => !held.includes(write) || holdsAll(held, [...earlier]))
  })
}

/** A session that stays with one server never loses a write from sight. */
const staysWithOneServer = ({ reads }: Execution): boolean =>
  reads.every((first) => reads.every(({ read, held }) => !inSession(first.read, read) || holdsAll(held, first.held)))

export class ServerOracle {
  readonly #executions: readonly Execution[]

  constructor(history: SmallHistory) {
    const reads = history.filter((operation) => isRead(operation) && operation.outcome === 'ok')
    const [certain, open] = ['ok', 'info'].map((wanted) =>
      history.filter((each) => !isRead(each) && each.outcome === wanted),
    )
    this.#executions = subsets(open!)
      .flatMap((some) => ordersOf([...certain!, ...some]))
      .flatMap((writes) =>
        product(reads.map((read) => waysToServe(read, writes))).map((served) => ({ writes, reads: served })),
      )
  }

  holds(guarantees: readonly string[], sessions: 'move freely' | 'stay with one server'): boolean {
    return this.#executions.some(
      (execution) =>
        (sessions === 'move freely' || staysWithOneServer(execution)) &&
        guarantees.every((name) => GUARANTEES[name]!(execution, guarantees)),
    )
  }
}

function ordersOf(writes: Writes): Writes[] {
  const byKey = [...new Set(writes.map(keyOf))].map((key) => writes.filter((write) => keyOf(write) === key))
  return product(byKey.map(permutations)).map((orders) => orders.flat())
}

function waysToServe(read: Operation, writes: Writes): Served[] {
  const ofKey = (some: Writes) => some.filter((write) => keyOf(write) === keyOf(read))
  const result = valueIn(read)
  if (Array.isArray(result) && !isPrefix(result, ofKey(writes).map(valueIn))) return []
  return subsets(writes).flatMap((held) => {
    const relevant = Array.isArray(result) ? ofKey(held) : ofKey(held).slice(-1)
    return `${relevant.map(valueIn)}` === `${result ?? ''}` ? [{ read, held, relevant }] : []
  })
}
