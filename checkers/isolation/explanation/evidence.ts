/** Evidence of an isolation violation: a small core of conflicting transactions and a proof. */
import type { Value } from '../../history/index.js'
import type { Access } from '../../history/transactions.js'
import type { Evidence } from '../../verdict.js'
import type { Contradiction, Definition, Edge, IsolationLevel, OrderProof } from '../levels/index.js'
import type { AccessAt, Flaw, Observations, TransactionHistory } from '../observations/index.js'

/** A transaction in the core, reduced to its relevant steps. */
export interface CoreTransaction {
  /** Index in the checked history. */
  readonly transaction: number
  readonly session: number
  readonly status: 'committed' | 'aborted' | 'unknown'
  /** Relevant steps with their indices in the transaction, ascending. */
  readonly steps: readonly (Access & { readonly access: number })[]
  /** Total number of steps in the original transaction. */
  readonly of: number
  readonly invoked?: number
  readonly completed?: number
}

/** Serializable evidence. Transaction and step indices refer to the checked history, in which a predicate read counts as one step per row. */
export interface IsolationEvidence extends Evidence {
  readonly type: 'isolation'
  readonly level: IsolationLevel
  readonly definition: Definition
  /** Anomaly name such as `G-single` or `write-skew`, if the contradiction has one. */
  readonly anomaly?: string
  readonly transactions: readonly CoreTransaction[]
  /** Further writes that make the subhistory self-contained: appends that its reads observe. */
  readonly others?: readonly CoreTransaction[]
  /** Either `flaw` or `contradiction` is set, unless the proof search reached a limit. */
  readonly flaw?: Flaw
  readonly contradiction?: Contradiction
  /** Names of the keys that edges refer to by number. */
  readonly keys: readonly Value[]
  /** Sentences that follow the proof, such as a hint at a missing `initial`. */
  readonly notes?: readonly string[]
}

export interface Subhistory {
  readonly history: TransactionHistory
  /** Original index of each transaction. */
  readonly transactions: readonly number[]
  /** Original index of each step, per transaction. */
  readonly accesses: readonly (readonly number[])[]
}

/**
 * Groups steps into core transactions, sorted by index.
 * @param named transactions to include even if they have no relevant step
 */
export function subhistoryOf(
  { transactions }: TransactionHistory,
  steps: readonly AccessAt[],
  named: readonly number[] = [],
): CoreTransaction[] {
  const accessIndices = new Map<number, Set<number>>(named.map((index) => [index, new Set()]))
  for (const { transaction, access } of steps)
    accessIndices.set(transaction, (accessIndices.get(transaction) ?? new Set()).add(access))
  const ordered = [...accessIndices].sort(([a], [b]) => a - b)
  return ordered.map(([index, accesses]) => {
    const { session, status, accesses: all, recordedSteps = all.length, invoked, completed } = transactions[index]!
    return {
      transaction: index,
      session,
      status,
      steps: [...accesses].sort((a, b) => a - b).map((access) => ({ ...all[access]!, access })),
      of: recordedSteps,
      ...(invoked === undefined ? {} : { invoked }),
      ...(completed === undefined ? {} : { completed }),
    }
  })
}

export function coreOfPart(whole: TransactionHistory, { transactions, accesses }: Subhistory): CoreTransaction[] {
  const steps = transactions.flatMap((transaction, i) => accesses[i]!.map((access) => ({ transaction, access })))
  return subhistoryOf(whole, steps, transactions)
}

export function liftContradiction(contradiction: Contradiction, seen: Observations, part: Subhistory): Contradiction {
  const transaction = (node: number) => part.transactions[seen.transactionOf[node]!]!
  const at = (accessAt: AccessAt): AccessAt => ({
    transaction: part.transactions[accessAt.transaction]!,
    access: part.accesses[accessAt.transaction]![accessAt.access]!,
  })
  const proofOf = (proof: OrderProof): OrderProof => {
    if (proof.type === 'forced') return { type: 'forced', contradiction: translate(proof.contradiction) }
    if ('read' in proof && proof.read !== undefined) return { ...proof, read: at(proof.read) }
    return proof
  }
  const edgeOf = (edge: Edge): Edge => {
    const ends = { from: transaction(edge.from), to: transaction(edge.to) }
    if (!('key' in edge)) return { ...edge, ...ends }
    if (edge.type === 'wr') return { ...edge, ...ends, write: at(edge.write), read: at(edge.read) }
    const common = { ...ends, overwrite: at(edge.overwrite), proof: proofOf(edge.proof) }
    if (edge.type === 'ww') return { ...edge, ...common, write: at(edge.write) }
    return { ...edge, ...common, read: at(edge.read), ...(edge.write ? { write: at(edge.write) } : {}) }
  }
  const translate = (each: Contradiction): Contradiction => {
    if (each.type === 'cycle') return { type: 'cycle', edges: each.edges.map(edgeOf) }
    if (each.type === 'cases') {
      const [ifBefore, ifAfter] = [translate(each.ifBefore), translate(each.ifAfter)]
      return { ...each, first: at(each.first), second: at(each.second), ifBefore, ifAfter }
    }
    return {
      ...each,
      read: at(each.read),
      cases: each.cases.map(({ writer, contradiction: inner }) => ({
        writer: writer === null ? null : part.transactions[writer]!,
        contradiction: translate(inner),
      })),
    }
  }
  return translate(contradiction)
}

export function referencedTransactions(contradiction: Contradiction): ReadonlySet<number> {
  const named = new Set<number>()
  const add = (each: Contradiction): void => {
    if (each.type === 'cycle') for (const edge of each.edges) addEdge(edge)
    else if (each.type === 'cases') {
      for (const { transaction } of [each.first, each.second]) named.add(transaction)
      for (const inner of [each.ifBefore, each.ifAfter]) add(inner)
    } else {
      named.add(each.read.transaction)
      for (const { writer, contradiction: inner } of each.cases) {
        if (writer !== null) named.add(writer)
        add(inner)
      }
    }
  }
  const addEdge = (edge: Edge) => {
    named.add(edge.from).add(edge.to)
    if (!('key' in edge) || edge.type === 'wr') return
    if (edge.write !== undefined) named.add(edge.write.transaction)
    if (edge.proof.type === 'forced') add(edge.proof.contradiction)
    else if ('read' in edge.proof && edge.proof.read !== undefined) named.add(edge.proof.read.transaction)
  }
  add(contradiction)
  return named
}
