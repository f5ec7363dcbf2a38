/** Brute-force definitions of the checkers of sets, counters, banks and convergence. */
import { permutations, subsets } from '../../testing/combinations.js'
import {
  type Answer,
  isOk,
  isOpen,
  mayAffect,
  type Oracle,
  perKey,
  precedes,
  type SmallOperation,
} from './small-operations.js'

type Operations = readonly SmallOperation[]

const updatesOf = (operations: Operations): Operations => operations.filter(({ f }) => f !== 'read')
const readsOf = (operations: Operations): Operations => operations.filter((each) => each.f === 'read' && isOk(each))
const elementsOf = ({ output }: SmallOperation): readonly unknown[] => output as readonly unknown[]
const holdsIf = (isTested: boolean): Answer => (isTested ? 'holds' : 'trivial')

const lastOfEachNode = (reads: Operations): Operations =>
  reads.filter((read) => !reads.some((other) => other.node === read.node && other.end > read.end))

const lastBegunOfEachNode = (reads: Operations): Operations =>
  reads.filter((read) => !reads.some((other) => other.node === read.node && other.start > read.start))

const hasImpossibleElement = (read: SmallOperation, adds: Operations): boolean =>
  new Set(elementsOf(read)).size < elementsOf(read).length ||
  elementsOf(read).some((element) => !adds.some((add) => add.input === element && mayAffect(add, read)))

const finds = (read: SmallOperation, add: SmallOperation): boolean => elementsOf(read).includes(add.input)

/** Whether a node, or else client, that was asked for a final read did not show every acknowledged element in its last answer. */
const hasUnprovenReplica = (operations: Operations): boolean =>
  operations.some((asked) => {
    const answers = readsOf(operations).filter((read) => (asked.node ? read.node === asked.node : read === asked))
    const [last] = lastOfEachNode(answers)
    return asked.final && updatesOf(operations).some((add) => isOk(add) && !(last && finds(last, add)))
  })

/** Reads that name a node are marked. */
export const setOracle: Oracle = perKey((operations) => {
  const [adds, reads] = [updatesOf(operations), readsOf(operations)]
  if (reads.some((read) => hasImpossibleElement(read, adds))) return 'violated'
  const finals = lastOfEachNode(reads)
  if (finals.some((read) => adds.some((add) => precedes(add, read) && !finds(read, add)))) return 'violated'
  const isUnread = adds.some((add) => isOk(add) && !finals.some((read) => finds(read, add)))
  return isUnread || hasUnprovenReplica(operations) ? 'undecided' : holdsIf(finals.length > 0)
})

export const setFullOracle = (isLinearizable: boolean): Oracle =>
  perKey((operations) => {
    const [adds, reads] = [updatesOf(operations), readsOf(operations)]
    if (reads.some((read) => hasImpossibleElement(read, adds))) return 'violated'
    const findersOf = ({ input }: SmallOperation): Operations =>
      reads.filter((read) => elementsOf(read).includes(input))
    for (const add of adds) {
      const finders = findersOf(add)
      const misses = reads.filter(
        (read) => !finders.includes(read) && [add, ...finders].some((known) => precedes(known, read)),
      )
      if (misses.some((miss) => isLinearizable || miss.final || !finders.some(({ start }) => start > miss.start)))
        return 'violated'
    }
    if (adds.some((add) => isOk(add) && findersOf(add).length === 0) || hasUnprovenReplica(operations))
      return 'undecided'
    return holdsIf(
      adds.some((add) => findersOf(add).some((finder) => reads.every(({ start }) => start <= finder.start))),
    )
  })

function possibleSums(adds: Operations, read: SmallOperation): readonly number[] {
  const certain = adds.filter((add) => precedes(add, read))
  const optional = adds.filter((add) => mayAffect(add, read) && !certain.includes(add))
  return subsets(optional).map((some) => [...certain, ...some].reduce((sum, { input }) => sum + Number(input), 0))
}

const covers = (read: SmallOperation, updates: Operations): boolean =>
  updates.every((update) => !isOk(update) || precedes(update, read))

export const counterOracle: Oracle = perKey((operations) => {
  const [adds, reads] = [updatesOf(operations), readsOf(operations)]
  const isInBounds = (read: SmallOperation): boolean =>
    possibleSums(adds, read).some((sum) => sum <= Number(read.output)) &&
    possibleSums(adds, read).some((sum) => sum >= Number(read.output))
  if (!reads.every(isInBounds)) return 'violated'
  if (reads.some((read) => covers(read, adds))) return 'holds'
  return adds.some(isOk) ? 'undecided' : 'trivial'
})

const hasUnreadNode = (operations: Operations, finals: Operations): boolean =>
  updatesOf(operations).some(isOk) &&
  operations.some(({ node }) => node !== undefined && !finals.some((read) => read.node === node))

const beginsAfterAll = (read: SmallOperation, updates: Operations): boolean =>
  updates.every(({ ending, start, end }) => (ending === 'pending' ? start : end) < read.start)

/** All reads name their node, and all or none are marked. */
export const eventualCounterOracle: Oracle = (all) =>
  perKey((operations) => {
    const [adds, reads] = [updatesOf(operations), readsOf(operations)]
    const finals = reads[0]?.final ? reads : lastBegunOfEachNode(reads.filter((read) => beginsAfterAll(read, adds)))
    const wrong = finals.filter((read) => !possibleSums(adds, read).includes(Number(read.output)))
    if (wrong.some((read) => read.final || beginsAfterAll(read, updatesOf(all)))) return 'violated'
    const covering = finals.filter((read) => covers(read, adds))
    return wrong.length > 0 || finals.length === 0 || hasUnreadNode(operations, covering) ? 'undecided' : 'holds'
  })(all)

/** The first operation reads the initial balances. Each transfer takes 1 from `a`, and all later reads are marked. */
export const finalBalancesOracle: Oracle = ([initial, ...operations]) => {
  const [transfers, finals] = [updatesOf(operations), readsOf(operations)]
  const balanceOf = ({ output }: SmallOperation): number => (output as Record<string, number>).a!
  const debits = transfers.map((transfer) => ({ ...transfer, input: 1 }))
  if (finals.some((read) => !possibleSums(debits, read).includes(balanceOf(initial!) - balanceOf(read))))
    return 'violated'
  const covering = finals.filter((read) => covers(read, transfers))
  return finals.length === 0 || hasUnreadNode(operations, covering) ? 'undecided' : 'holds'
}

/**
 * Without options, and with reads and transfers in any order. Each transfer takes 1 from `a`. A history is violated if no
 * initial balance explains both the read that ended first, which may be stale, and some final read.
 */
export const markedBankOracle: Oracle = (operations) => {
  const [transfers, reads] = [updatesOf(operations), readsOf(operations)]
  const first = reads.toSorted((a, b) => a.end - b.end)[0]
  const balanceOf = ({ output }: SmallOperation): number => (output as Record<string, number>).a!
  const visibleTo = (read: SmallOperation) =>
    subsets(transfers.filter((each) => (isOk(each) || isOpen(each)) && mayAffect(each, read)))
  const requiredBy = (read: SmallOperation) => transfers.filter((each) => isOk(each) && precedes(each, read))
  const isExplained = (read: SmallOperation): boolean =>
    visibleTo(read)
      .filter((seen) => requiredBy(read).every((each) => seen.includes(each)))
      .some((seen) =>
        visibleTo(first!).some(({ length }) => balanceOf(first!) + length === balanceOf(read) + seen.length),
      )
  const finals = reads.filter(({ final }) => final)
  if (!finals.every(isExplained)) return 'violated'
  return finals.flatMap(requiredBy).some((each) => mayAffect(each, first!)) ? 'undecided' : bankOracle()(operations)
}

/** The accounts are `a` and `b`. Without `total`, the first read gives it. */
export const bankOracle =
  (total?: number): Oracle =>
  (operations) => {
    const reads = readsOf(operations)
    const balancesOf = ({ output }: SmallOperation): number[] => Object.values(output as Record<string, number>)
    const totals = reads.map((read) => balancesOf(read).reduce((sum, balance) => sum + balance, 0))
    if (new Set([...totals, total ?? totals[0]]).size > 1) return 'violated'
    if (reads.some((read) => balancesOf(read).some((balance) => balance < 0))) return 'violated'
    const transfers = updatesOf(operations).filter(isOk)
    const isSeen = transfers.length === 0 || transfers.some((each) => reads.some((read) => mayAffect(each, read)))
    return isSeen && reads.length >= (total === undefined ? 2 : 1) ? 'holds' : 'undecided'
  }

/** Returns the states that a read may find, as lists. A register is a list of one value, or of nil. */
function possibleStates(updates: Operations, read: SmallOperation): readonly (readonly unknown[])[] {
  const apply = (state: readonly unknown[], { f, input }: SmallOperation): readonly unknown[] =>
    f === 'write' ? [input] : [...state.filter((each) => each !== input), ...(f === 'add' ? [input] : [])]
  return subsets(updates.filter((update) => isOpen(update) && mayAffect(update, read)))
    .flatMap((some) => permutations([...updates.filter(isOk), ...some]))
    .filter((order) => order.every((update, i) => !order.slice(0, i).some((earlier) => precedes(update, earlier))))
    .map((order) => order.reduce(apply, Array.isArray(read.output) ? [] : [null]))
}

const stateOf = ({ output }: SmallOperation): readonly unknown[] => (Array.isArray(output) ? output : [output])

type ReplicaRule = (updates: Operations, finals: Operations) => Answer

export const agreement: ReplicaRule = (updates, finals) => {
  if (finals.length < 2) return updates.some(isOk) ? 'undecided' : 'trivial'
  const disputed = [...new Set(finals.flatMap(stateOf))].filter((value) =>
    finals.some((read) => !stateOf(read).includes(value)),
  )
  if (disputed.length === 0) return 'holds'
  const late = updates.filter((update) => isOpen(update) && finals.some((read) => mayAffect(update, read)))
  const unexplained = disputed.filter((value) => !late.some(({ input }) => input === value))
  // A register may be read once before the late writes.
  return unexplained.length > (Array.isArray(finals[0]!.output) ? 0 : 1) ? 'violated' : 'undecided'
}

export const survival: ReplicaRule = (updates, finals) => {
  const required = finals.map((read) => {
    const states = possibleStates(updates, read)
    return states[0]!.filter((value) => states.every((state) => state.includes(value)))
  })
  const hasLost = (read: SmallOperation, i: number): boolean =>
    Array.isArray(read.output)
      ? required[i]!.some((value) => !stateOf(read).includes(value))
      : !possibleStates(updates, read).some(([value]) => value === read.output)
  return finals.some(hasLost) ? 'violated' : holdsIf(required.flat().some((value) => value !== null))
}

export const absence: ReplicaRule = (updates, finals) => {
  const isPossible = (read: SmallOperation): boolean =>
    stateOf(read).every((value) => possibleStates(updates, read).some((state) => state.includes(value)))
  if (!finals.every(isPossible)) return 'violated'
  return holdsIf(finals.length > 0 && updates.some((update) => update.f === 'remove' && isOk(update)))
}

/** All reads name their node. */
export const convergenceOracle =
  (rule: ReplicaRule): Oracle =>
  (all) =>
    perKey((operations) => {
      const updates = updatesOf(operations)
      const isWritten = (read: SmallOperation, value: unknown): boolean =>
        value === null ||
        updates.some((update) => update.f !== 'remove' && update.input === value && mayAffect(update, read))
      const judge = (reads: Operations): Answer =>
        reads.every((read) => stateOf(read).every((value) => isWritten(read, value)))
          ? rule(updates, reads)
          : 'violated'
      const covering = readsOf(operations).filter(
        (read) => covers(read, updates) && (read.final || !all.some(({ final }) => final)),
      )
      const settled = lastOfEachNode(covering.filter((read) => read.final || beginsAfterAll(read, updatesOf(all))))
      const finals = [
        ...settled,
        ...lastOfEachNode(covering).filter((read) => !settled.some(({ node }) => node === read.node)),
      ]
      const answer = judge(finals)
      if (answer === 'violated' || answer === 'undecided')
        return judge(settled) === 'violated' ? 'violated' : 'undecided'
      return updates.some(isOk) && (finals.length === 0 || hasUnreadNode(operations, finals)) ? 'undecided' : answer
    })(all)
