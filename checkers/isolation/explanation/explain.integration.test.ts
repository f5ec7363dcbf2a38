/** Verifies explanations against the history using only the steps that they cite. */
import { expect, test } from 'vitest'
import { tries } from '../../../test/harness/thorough.js'
import { type RecordedTransactions, sameValue, type Transaction, type Value } from '../../history/index.js'
import { checkHistory } from '../check.js'
import { cycleRefutes } from '../levels/cycle-levels.js'
import type { Contradiction, Edge } from '../levels/dependencies.js'
import { isolationLevels, ruleOf } from '../levels/levels.js'
import type { AccessAt } from '../observations/flaws.js'
import { holdsByAxioms } from '../reference/by-axioms.js'
import { randomHistories } from '../reference/random-transactions.js'
import type { IsolationEvidence } from './evidence.js'
import { explainIsolation } from './explain.js'

/** A write order assumed in the current case. */
type Assumed = readonly [key: number, first: number, second: number]

class Told {
  readonly kinds = new Set<string>()

  constructor(
    private readonly history: RecordedTransactions,
    private readonly evidence: IsolationEvidence,
  ) {}

  isTrue(contradiction: Contradiction, assumed: readonly Assumed[] = []): boolean {
    this.kinds.add(contradiction.type)
    if (contradiction.type === 'cycle') {
      const { edges } = contradiction
      const isRound = edges.every(({ to }, i) => to === edges[(i + 1) % edges.length]!.from)
      const { level, definition } = this.evidence
      return (
        isRound && cycleRefutes(edges, ruleOf(level, definition)) && edges.every((edge) => this.#edge(edge, assumed))
      )
    }
    if (contradiction.type === 'sources') {
      const { read, cases } = contradiction
      const met = cases.every(({ writer }) => writer === null || this.#wrote(writer, read))
      return met && cases.length > 1 && cases.every((each) => this.isTrue(each.contradiction, assumed))
    }
    const { key, first, second, ifBefore, ifAfter } = contradiction
    const [a, b] = [first.transaction, second.transaction]
    return this.isTrue(ifBefore, [...assumed, [key, a, b]]) && this.isTrue(ifAfter, [...assumed, [key, b, a]])
  }

  #at({ transaction, access }: AccessAt) {
    return this.history.transactions[transaction]!.accesses[access]!
  }

  #value(at: AccessAt): Value {
    return this.#at(at).value ?? null
  }

  #wrote(writer: number, read: AccessAt): boolean {
    const { key } = this.#at(read)
    return this.history.transactions[writer]!.accesses.some(
      (step) => step.type !== 'read' && sameValue(step.key, key) && sameValue(step.value ?? null, this.#value(read)),
    )
  }

  #found(read: AccessAt, write: AccessAt): boolean {
    const [found, written] = [this.#value(read), this.#value(write)]
    const isList = this.history.type === 'list-append'
    return isList ? ((found ?? []) as readonly Value[]).includes(written) : sameValue(found, written)
  }

  #edge(edge: Edge, assumed: readonly Assumed[]): boolean {
    this.kinds.add(edge.type)
    const [from, to] = [this.history.transactions[edge.from]!, this.history.transactions[edge.to]!]
    if (!('key' in edge))
      return edge.type === 'so' ? from.session === to.session && edge.from < edge.to : from.completed! < to.invoked!
    if (edge.type === 'wr') {
      const isTheirs = edge.write.transaction === edge.from && edge.read.transaction === edge.to
      return isTheirs && this.#found(edge.read, edge.write)
    }
    if (edge.overwrite.transaction !== edge.to || !this.#isBefore(edge, assumed)) return false
    if (edge.type === 'ww') return edge.write.transaction === edge.from
    return edge.read.transaction === edge.from && (edge.write === undefined || this.#found(edge.read, edge.write))
  }

  /** Whether an edge's proof establishes its version order. */
  #isBefore({ key, write, overwrite, proof }: Edge & { type: 'ww' | 'rw' }, assumed: readonly Assumed[]): boolean {
    this.kinds.add(proof.type)
    if (write === undefined) return proof.type === 'initial' || proof.type === 'list' || proof.type === 'unseen'
    const [first, second] = [write.transaction, overwrite.transaction]
    switch (proof.type) {
      case 'list': {
        const shown = this.#value(proof.read) as readonly Value[]
        return shown.indexOf(this.#value(write)) < shown.indexOf(this.#value(overwrite))
      }
      case 'unseen':
        return proof.read === undefined || !this.#found(proof.read, overwrite)
      case 'writes-follow-reads':
        return proof.read.transaction === second && this.#found(proof.read, write)
      case 'case':
        return assumed.some(([k, a, b]) => k === key && a === first && b === second)
      case 'forced':
        return this.isTrue(proof.contradiction, [...assumed, [key, second, first]])
      default:
        return false
    }
  }
}

/** Converts the evidence to a standalone history. */
function partOf(history: RecordedTransactions, { transactions, others = [] }: IsolationEvidence): RecordedTransactions {
  const steps = new Map<number, Set<number>>()
  for (const { transaction, steps: shown } of [...transactions, ...others])
    steps.set(transaction, new Set([...(steps.get(transaction) ?? []), ...shown.map(({ access }) => access)]))
  const kept = [...steps].sort(([a], [b]) => a - b)
  return {
    ...history,
    transactions: kept.map(([index, positions]): Transaction => {
      const whole = history.transactions[index]!
      return { ...whole, accesses: whole.accesses.filter((_, at) => positions.has(at)) }
    }),
  }
}

test('the core is invalid by itself and every cited reason is true', () => {
  const kinds = new Set<string>()
  for (const [shape, runs] of [
    [{ type: 'register', realTime: true }, 150],
    // Few of these histories have ambiguous reads.
    [{ type: 'register', realTime: true, duplicates: true, transactionsMax: 5 }, 1000],
    [{ type: 'list-append', realTime: true }, 150],
  ] as const) {
    const histories = randomHistories('told', shape)
    for (let i = 0; i < tries(runs, 20 * runs); i += 1) {
      const history = histories.next().value
      const level = isolationLevels[i % isolationLevels.length]!
      const definition = i % 2 === 0 ? 'adya' : 'biswas-enea'
      const { evidence } = checkHistory(history, level, { definition })
      if (evidence === undefined) continue
      const shown = JSON.stringify({ level, definition, history: history.transactions, evidence })
      expect(holdsByAxioms(partOf(history, evidence), level, definition), shown).toBe(false)
      for (const line of explainIsolation(evidence)) expect(line).not.toMatch(/undefined|NaN|\[object/)
      if (evidence.contradiction === undefined) continue
      const described = new Told(history, evidence)
      expect(described.isTrue(evidence.contradiction), shown).toBe(true)
      for (const kind of described.kinds) kinds.add(kind)
    }
  }
  const all = ['cycle', 'cases', 'sources', 'so', 'rt', 'wr', 'ww', 'rw', 'initial', 'list', 'case', 'forced']
  expect(all.filter((kind) => !kinds.has(kind))).toEqual([])
})
