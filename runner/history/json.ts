/** The JSON report of one history. Field names are a public interface. */

import type { Evidence } from '../../checkers/index.js'
import type { FileOutcome } from './outcome.js'
import type { HistoryFileOutput, IsolationOutput } from './result.js'
import type { TransactionsOutcome } from './transactions.js'

export function historyJson(outcome: FileOutcome, file: string | undefined): HistoryFileOutput {
  const { result, core, seconds, checker, format, model, operations } = outcome
  const { verdict, evidence } = result
  const shown = evidence === undefined || file === undefined ? evidence : withFile(evidence, file)
  return {
    file: outcome.file,
    format,
    checker,
    model,
    verdict,
    operations,
    seconds: Math.round(seconds * 1e6) / 1e6,
    ...('reason' in result ? { reason: result.reason } : {}),
    ...(outcome.error === undefined ? {} : { error: outcome.error }),
    ...('algorithm' in result ? { algorithm: result.algorithm } : {}),
    ...(outcome.vacuous === undefined ? {} : { vacuous: outcome.vacuous }),
    ...(outcome.notes === undefined ? {} : { notes: outcome.notes }),
    ...(outcome.lostWrites === undefined ? {} : { lostWrites: outcome.lostWrites }),
    ...(core === undefined ? {} : { why: core.why }),
    ...(outcome.why === undefined || outcome.why.length === 0 ? {} : { why: outcome.why }),
    ...(outcome.isolation === undefined ? {} : isolationJson(outcome.isolation)),
    ...(shown === undefined ? {} : { evidence: shown }),
  }
}

function withFile(evidence: Evidence, file: string): object {
  return 'core' in evidence ? { ...evidence, core: { ...(evidence.core as object), file } } : { ...evidence, file }
}

function isolationJson({ definition, transactions, lattice, parts, anomalies }: TransactionsOutcome): IsolationOutput {
  const explained = parts.map(({ level, anomaly, rows, why }) => ({
    level,
    ...(anomaly ? { anomaly } : {}),
    transactions: rows,
    why,
  }))
  if (lattice === undefined) return { definition, transactions, ...(explained[0] ? { why: explained[0].why } : {}) }
  const { levels, strongest, weakestFailing } = lattice
  return {
    definition,
    transactions,
    levels: levels.map(({ level, verdict, because, impliedBy, result }) => ({
      level,
      verdict,
      ...(because === undefined ? {} : { because }),
      ...(impliedBy === undefined ? {} : { impliedBy }),
      ...(result !== undefined && 'reason' in result ? { reason: result.reason } : {}),
      ...(result !== undefined && 'algorithm' in result ? { algorithm: result.algorithm } : {}),
      ...(result?.evidence === undefined ? {} : { evidence: result.evidence }),
    })),
    strongest,
    weakestFailing,
    explained,
    anomalies: anomalies.map(({ whyParts: _, ...anomaly }, i) => ({
      ...anomaly,
      example: lattice.anomalies[i]!.example,
    })),
    ...(lattice.undecided.length === 0 ? {} : { undecided: lattice.undecided }),
  }
}
