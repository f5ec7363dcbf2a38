/** Explains an anomaly: its definition, the steps involved and the contradiction. */

import { numberedEdges } from '../../history/citations.js'
import type { Edge } from '../levels/index.js'
import type { TransactionHistory } from '../observations/index.js'
import type { Anomaly, AnomalyExample } from './anomalies.js'
import { assumptions, explainEdge } from './explain-edge.js'
import { explainFlaw } from './flaw-words.js'
import { meaningOf } from './names.js'
import { type TransactionNaming, TransactionPhrases } from './phrases.js'

/** Returns one unindented statement per line. */
export function explainAnomaly(
  { history }: { readonly history: TransactionHistory },
  anomaly: Anomaly,
  naming: TransactionNaming = {},
): readonly string[] {
  return [
    `${anomaly.name}: ${meaningOf(anomaly.name)}.`,
    ...explainExample(anomaly.example, new TransactionPhrases(history, naming)),
  ]
}

function explainExample(example: AnomalyExample, phrases: TransactionPhrases): readonly string[] {
  switch (example.type) {
    case 'flaw':
      return [explainFlaw(example.flaw, phrases, 'short')]
    case 'cycle':
      return explainCycle(example.edges, phrases)
    case 'updates':
      return explainUpdates(example, phrases)
    case 'versions':
      return explainVersions(example, phrases)
  }
}

const REPEATED_MAX = 5

function explainCycle(edges: readonly Edge[], phrases: TransactionPhrases): readonly string[] {
  const steps = numberedEdges(edges.map((edge) => explainEdge(phrases, edge, phrases.naming)))
  const pairs = edges.map((edge) => [phrases.name(edge.from), phrases.name(edge.to)])
  const [first, ...rest] = pairs.map(([from, to], i) => `${from}${i === 0 ? ' comes' : ''} before ${to}`)
  const repeated =
    pairs.length > REPEATED_MAX
      ? 'each of these transactions comes before the next one, and the last one before the first'
      : `${[first, ...rest.slice(0, -1)].join(', ')}, and ${rest.at(-1)}`
  return [...steps, `A contradiction: ${repeated}.`]
}

function explainUpdates(
  { updates, of }: Extract<AnomalyExample, { type: 'updates' }>,
  phrases: TransactionPhrases,
): readonly string[] {
  const steps = updates
    .slice(0, REPEATED_MAX)
    .map(({ read, write }, i) => `${i + 1}. ${phrases.clause(read)} and ${phrases.describeStep(write)}.`)
  const more = of > steps.length ? [`… and ${of - steps.length} more did the same.`] : []
  const closing = 'whichever of them came first, the others should have read what it wrote'
  return [...steps, ...more, `A contradiction: ${closing}.`]
}

function explainVersions(
  { source, writes }: Extract<AnomalyExample, { type: 'versions' }>,
  phrases: TransactionPhrases,
): readonly string[] {
  const versions = writes.map((write) =>
    write === null ? 'the initial version' : `the version created when ${phrases.clause(write)}`,
  )
  const steps = versions.map((version, i) => {
    const next = versions[(i + 1) % versions.length]!
    return `${i + 1}. ${capitalize(version)} comes before ${next}.`
  })
  return [`Assumption: ${assumptions[source]}.`, ...steps, 'A contradiction: the version order is cyclic.']
}

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
