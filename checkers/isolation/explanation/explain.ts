/** Formats isolation evidence as sentences. */

import { checkOptionNames } from '../../../kernel/base/index.js'
import { numberedEdges } from '../../history/citations.js'
import { showValue } from '../../history/index.js'
import type { Naming } from '../../verdict.js'
import { explainEdge, explainFlaw, type TransactionNaming, type TransactionPhrases } from '../anomalies/index.js'
import type { Contradiction, Edge } from '../levels/index.js'
import { closingSentence } from './closing.js'
import type { IsolationEvidence } from './evidence.js'
import { introduceTransactions, phrasesOf } from './wording.js'

const INDENT = '   '

/** Returns one statement per line, with nested cases indented. */
export function explainIsolation(evidence: IsolationEvidence, naming: Naming = {}): readonly string[] {
  checkOptionNames<TransactionNaming>('explainIsolation', naming, {
    position: 0,
    process: 0,
    transaction: 0,
    access: 0,
  })
  return [...proofLines(evidence, naming), ...(evidence.notes ?? [])]
}

function proofLines(evidence: IsolationEvidence, naming: Naming): readonly string[] {
  const phrases = phrasesOf(evidence, naming)
  if (evidence.flaw !== undefined) return [explainFlaw(evidence.flaw, phrases, 'full')]
  if (evidence.contradiction === undefined) {
    const names = evidence.transactions.map(({ transaction }) => phrases.name(transaction)).join(', ')
    return [
      `No order of ${names} satisfies ${evidence.level}: a search found none. No step-by-step proof was found within the limits.`,
    ]
  }
  return contradictionLines(evidence.contradiction, evidence, phrases, '')
}

/** Like `explainIsolation`, for output that does not list the transactions itself. */
export function explainWithTransactions(evidence: IsolationEvidence, naming: Naming = {}): readonly string[] {
  return [...introduceTransactions(evidence, naming), ...explainIsolation(evidence, naming)]
}

/** Like `explainWithTransactions`, for output that has no heading with the name of the anomaly. */
export function explainWithAnomaly(evidence: IsolationEvidence, naming: Naming = {}): readonly string[] {
  const name = evidence.anomaly === undefined ? [] : [`The anomaly is ${inWords(evidence.anomaly)}.`]
  return [...name, ...explainWithTransactions(evidence, naming)]
}

/** Turns `write-skew` into `write skew`. Adya's names, such as `G-single`, have their hyphens in prose too. */
const inWords = (anomaly: string): string => (anomaly.startsWith('G') ? anomaly : anomaly.replaceAll('-', ' '))

function contradictionLines(
  contradiction: Contradiction,
  evidence: IsolationEvidence,
  phrases: TransactionPhrases,
  indent: string,
): string[] {
  if (contradiction.type === 'cycle') return cycleLines(contradiction.edges, evidence, phrases, indent)
  if (contradiction.type === 'sources') {
    const { read, cases } = contradiction
    return [
      `${indent}${phrases.clause(read)}, which has ${cases.length} possible ${phrases.access(read).isOmitted ? 'causes' : 'sources'}:`,
      ...cases.flatMap(({ writer, contradiction: inner }) => [
        `${indent}- If it was ${writer === null ? 'the initial value' : `the write of ${phrases.name(writer)}`}:`,
        ...contradictionLines(inner, evidence, phrases, indent + INDENT),
      ]),
    ]
  }
  const [first, second] = [
    phrases.name(contradiction.first.transaction),
    phrases.name(contradiction.second.transaction),
  ]
  const key = showValue(evidence.keys[contradiction.key]!)
  return [
    `${indent}${first} and ${second} both wrote ${key}; their order is unknown.`,
    `${indent}- If ${first} wrote ${key} before ${second}:`,
    ...contradictionLines(contradiction.ifBefore, evidence, phrases, indent + INDENT),
    `${indent}- If ${second} wrote ${key} before ${first}:`,
    ...contradictionLines(contradiction.ifAfter, evidence, phrases, indent + INDENT),
  ]
}

function cycleLines(
  edges: readonly Edge[],
  evidence: IsolationEvidence,
  phrases: TransactionPhrases,
  indent: string,
): string[] {
  const lines = numberedEdges(edges.map((edge) => explainEdge(phrases, edge, phrases.naming)))
  return [
    ...lines.map((line) => indent + line),
    `${indent}${closingSentence(edges, evidence, phrases)}`,
    ...forcedLines(edges, evidence, phrases, indent),
  ]
}

function forcedLines(
  edges: readonly Edge[],
  evidence: IsolationEvidence,
  phrases: TransactionPhrases,
  indent: string,
): string[] {
  const explained = new Set<string>()
  return edges.flatMap((edge) => {
    if (!('proof' in edge) || edge.proof.type !== 'forced') return []
    const from = edge.type === 'ww' ? edge.from : edge.write?.transaction
    const [first, second] = [from === undefined ? 'the initial value' : phrases.name(from), phrases.name(edge.to)]
    const name = `${edge.key} ${first} ${second}`
    if (explained.has(name)) return []
    explained.add(name)
    return [
      `${indent}${first}'s write of ${showValue(evidence.keys[edge.key]!)} comes before ${second}'s, because if ${second}'s came first:`,
      ...contradictionLines(edge.proof.contradiction, evidence, phrases, indent + INDENT),
    ]
  })
}
