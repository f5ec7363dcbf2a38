/** Common frame of the convergence checkers: finds the final reads and reports unwritten and duplicated values. */
import type { Operation, Value } from '../history/index.js'
import {
  duplicatedPhrase,
  type FindingPhrases,
  Findings,
  findDuplicatedElements,
  listingReason,
  mentionsOf,
  type ObjectResult,
  type TallyEvidence,
  tallyChecker,
} from '../tally/index.js'
import type { HistoryChecker } from '../verdict.js'
import {
  collectFinalValues,
  exampleText,
  type FinalValues,
  findFinalReadRules,
  isCertain,
  isReplicaRead,
  mayHaveHappened,
  type ObjectKind,
} from './final-reads.js'

export interface ConvergenceOptions {
  /** Initial register value. Default: nil. */
  readonly initial?: Value
}

type ObjectCheck = (finalValues: FinalValues, findings: Findings, kind: ObjectKind, initial: Value) => ObjectResult

export const convergenceChecker =
  (name: string, phrases: FindingPhrases, judge: ObjectCheck) =>
  ({ initial = null }: ConvergenceOptions = {}): HistoryChecker<TallyEvidence> =>
    tallyChecker({
      name,
      isKeyed: true,
      phrases: { ...phrases, ...phantomPhrases, duplicated: duplicatedAtReplicas },
      prepare: (all, history) => {
        const quiescence = findFinalReadRules(all, history)
        return (operations) => {
          const finalValues = collectFinalValues(operations, quiescence)
          const findings = new Findings()
          findPhantoms(finalValues, quiescence.kind, initial, findings)
          if (quiescence.kind === 'set') findDuplicatedElements(operations.filter(isReplicaRead), findings)
          const result = judge(finalValues, findings, quiescence.kind, initial)
          if (quiescence.kind !== 'set' || result.vacuous !== undefined || !isReadOnlyAsNil(finalValues)) return result
          return { ...result, unknown: 'every final read of the set returned nil, so there is no recorded result' }
        }
      },
    })

/** Nil is the empty set of some encoders, but also what a client leaves that records no results. A pass cannot rest on it alone. */
const isReadOnlyAsNil = ({ reads, updates }: FinalValues): boolean =>
  reads.length > 0 &&
  reads.every(({ operation }) => operation.output === null) &&
  updates.some((update) => update.f === 'add' && isCertain(update))

/** Lists each value once. A finding counts it once for each replica, and keeps only its first examples. */
export const distinctValuesReason =
  (noun: string, predicate: string): FindingPhrases[string]['reason'] =>
  (finding) => {
    const examples = [...new Map(finding.examples.map((each) => [JSON.stringify(each.value), each])).values()]
    const lead = finding.count > finding.examples.length ? 'at least ' : ''
    return lead + listingReason(noun, predicate, 'was')({ ...finding, count: examples.length, examples })
  }

const duplicatedAtReplicas: FindingPhrases[string] = {
  sentence: duplicatedPhrase.sentence,
  reason: /* @__PURE__ */ distinctValuesReason('element', 'found twice by one read'),
}

const phantomPhrases: FindingPhrases = {
  unexpected: {
    reason: /* @__PURE__ */ distinctValuesReason('value', 'in a final read but never written'),
    sentence: ({ value, operations: [read, failed] }, format) => {
      const found = `${format.operation(read!)} found ${exampleText(value)}`
      return failed ? `${found}, but ${format.operation(failed)} did not happen` : `${found}, which was never written`
    },
  },
}

function findPhantoms(
  { values, reads, updates }: FinalValues,
  kind: ObjectKind,
  initial: Value,
  findings: Findings,
): void {
  if (kind === 'values') return
  const written = new Set<number>()
  const failed = new Map<number, Operation>()
  for (const update of updates) {
    if (update.f === 'remove') continue
    if (mayHaveHappened(update)) written.add(values.of(update.input))
    else failed.set(values.of(update.input), update)
  }
  if (kind === 'register') written.add(values.of(initial))
  for (const { operation, valueIds: finalValues } of reads) {
    for (const value of finalValues) {
      if (written.has(value)) continue
      findings.add('unexpected', () => ({
        value: values.values[value]!,
        operations: mentionsOf(operation, failed.get(value)),
      }))
    }
  }
}
