/** Page sections for transactions: the core of each violated level, then the remaining anomalies. */

import { edgeSentences, historyCitationText } from '../../../checkers/history/internal.js'
import type { Drawing, PageCycle } from '../../../checkers/history/page/index.js'
import type { Edge } from '../../../checkers/isolation/levels/index.js'
import { withCommas } from '../../../traces/render/index.js'
import type { TransactionsOutcome } from '../transactions.js'
import { coveredAnomalies, evidenceOfViolations } from '../transactions.js'
import type { PageFinding } from './finding.js'
import { citedTransactions, truncateForPage } from './sentences.js'

export function transactionParts({
  lattice,
  parts,
  anomalies,
  result,
  transactions,
}: TransactionsOutcome): PageFinding[] {
  const evidence = evidenceOfViolations({ result, ...(lattice && { lattice }) })
  const failing = parts.map(({ level, anomaly, why, whyParts }, i): PageFinding => {
    const found = evidence[i]!
    return {
      title: `Not ${level}: ${summaryOf(found.transactions.length, transactions)}`,
      ...(anomaly === undefined ? {} : { anomaly }),
      why,
      whyParts,
      operations: found.transactions.map(({ transaction }) => transaction),
      rest: (drawing) =>
        found.contradiction?.type === 'cycle' ? cycleOf(found.contradiction.edges, why, drawing) : {},
    }
  })
  const covered = coveredAnomalies(parts)
  const others = anomalies.flatMap((anomaly, i): PageFinding[] => {
    if (covered.has(anomaly.name)) return []
    const { example } = lattice!.anomalies[i]!
    const times = anomaly.count === 1 ? '' : ` (found ${withCommas(anomaly.count)} times; one of them)`
    return [
      {
        title: `${anomaly.name}${times}, forbidden by ${anomaly.refutes} and above`,
        anomaly: anomaly.name,
        why: anomaly.why,
        whyParts: anomaly.whyParts,
        operations: citedTransactions(anomaly.whyParts),
        rest: (drawing) => ('edges' in example ? cycleOf(example.edges, anomaly.why, drawing) : {}),
      },
    ]
  })
  return [...failing, ...others]
}

function summaryOf(some: number, all: number): string {
  if (all === 1) return 'the only transaction is impossible'
  if (some === 1) return `one of ${withCommas(all)} transactions is impossible`
  if (some === all) return `the ${all} transactions contradict each other`
  return `${some} of ${withCommas(all)} transactions contradict each other`
}

function labelOf(edge: Edge): string {
  if ('predicate' in edge) return `predicate ${edge.type}`
  return edge.type === 'so' ? 'same session' : edge.type === 'rt' ? 'real time' : edge.type
}

/** Maximum length of a drawn cycle. Longer ones are only described. */
const CYCLE_MAX = 12

function cycleOf(
  edges: readonly Edge[],
  why: readonly string[],
  { drawn, drawnIndexOf }: Drawing,
): { readonly cycle?: PageCycle } {
  const inCycle = [...new Set(edges.flatMap(({ from, to }) => [from, to]))]
  if (inCycle.length > CYCLE_MAX) return {}
  const at = new Map(inCycle.map((transaction, i) => [transaction, i]))
  const texts = edgeSentences(why, edges.length).map(truncateForPage)
  const cycle = {
    nodes: inCycle.map((transaction) => {
      const operation = drawnIndexOf(transaction)
      const text = operation === undefined ? '' : drawn.operations[operation]!.call
      return { name: historyCitationText({ transaction }), text, ...(operation === undefined ? {} : { operation }) }
    }),
    edges: edges.map((edge, i) => ({
      from: at.get(edge.from)!,
      to: at.get(edge.to)!,
      type: labelOf(edge),
      text: texts[i] ?? '',
    })),
  }
  return { cycle }
}
