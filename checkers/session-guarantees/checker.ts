/** Checkers for the session guarantees, individually or combined. */
import { ArgumentError, checkOptionNames, describeArgument, knownName, normalizeName } from '../../kernel/base/index.js'
import { applyDoubts, checkedRecording, withDoubts } from '../doubts/index.js'
import { explainViolation } from '../explain-violation.js'
import type { FormatDefaults, History, RecordedTransactions } from '../history/index.js'
import { originOf } from '../history/origins.js'
import type { CheckResult, HistoryChecker, Limits } from '../verdict.js'
import {
  type SessionEvidence,
  type SessionGuarantee,
  type SessionsBroken,
  sessionConflictEvidence,
  sessionFlawEvidence,
  sessionPassEvidence,
} from './evidence.js'
import { explainSessions, reasonOf } from './explain.js'
import {
  hasTransactions,
  logFromHistory,
  logFromTransactions,
  type SessionOptions,
  type WriteOrder,
} from './from-history.js'
import type { GuaranteeEncoder } from './guarantee.js'
import { judgeSessions } from './judge.js'
import { monotonicReads } from './monotonic-reads.js'
import { monotonicWrites } from './monotonic-writes.js'
import { readYourWrites } from './read-your-writes.js'
import { findWrites, isFlaw } from './reads-from.js'
import type { SessionLog } from './session-log.js'
import { checkCertainEvents, checkCertainTransactions } from './unknown-writes.js'
import { writesFollowReads } from './writes-follow-reads.js'

const encoders: Readonly<Record<SessionGuarantee, GuaranteeEncoder>> = {
  'read-your-writes': readYourWrites,
  'monotonic-reads': monotonicReads,
  'monotonic-writes': monotonicWrites,
  'writes-follow-reads': writesFollowReads,
}

export interface SessionChecker extends HistoryChecker<SessionEvidence> {
  /** Checks recorded transactions instead of events. Positions are transaction indices. */
  checkTransactions(recorded: RecordedTransactions, limits?: Limits): CheckResult<SessionEvidence>
}

/**
 * Checks whether one version order per key satisfies all the specified guarantees, each of which is defined in its own
 * module. A session is a process. Operations are `read` and `write` (or `get` and `put`; `read` and `append` for lists)
 * with optional keys, or transactions of such steps.
 *
 * By default any version order is allowed. Reading 2 and then 1 therefore satisfies monotonic reads even if one client
 * wrote 1 and then 2, which only monotonic writes forbids. The evidence reports such cases in `unlessIssued`, and the
 * `order` option restricts the order.
 *
 * Exact if values are unique per key. Otherwise up to 20,000 reads-from assignments are tried by default, fewer for
 * long histories, before the verdict is `unknown`. O(accesses × sessions); near-linear in practice.
 */
export function sessionGuarantees(
  guarantees: readonly SessionGuarantee[],
  options: SessionOptions = {},
): SessionChecker {
  const known = knownGuarantees(guarantees)
  checkOptionNames('sessionGuarantees', options, {
    initial: 0,
    nil: ['absent', 'wildcard'],
    order: ['any', 'issued', 'real-time'],
  })
  const all = known.length === Object.keys(encoders).length
  const check = (log: SessionLog, limits: Limits = {}) => checkLog(log, known, options.order ?? 'any', limits)
  const name = all ? 'session-guarantees' : known.join(' and ')
  const checkTransactions: SessionChecker['checkTransactions'] = (recorded, limits) =>
    checkCertainTransactions(recorded, (certain) => check(logFromTransactions(certain, options), limits))
  const checkEvents = (history: History, defaults: FormatDefaults, limits?: Limits): CheckResult<SessionEvidence> => {
    if (!hasTransactions(history)) return check(logFromHistory(history, options), limits)
    const { initial = defaults.initial ?? null } = options
    return checkCertainEvents(history, defaults, (certain) =>
      check(logFromHistory(certain, { ...options, initial }), limits),
    )
  }
  const plain: SessionChecker = {
    name,
    check: (history, limits) => checkEvents(history, {}, limits),
    checkTransactions: (recorded, limits) => {
      const origin = originOf(recorded)
      if (origin === undefined) return checkTransactions(recorded, limits)
      return applyDoubts<SessionEvidence>(checkedRecording(origin.recorded), { name }, () =>
        checkTransactions(recorded, limits),
      )
    },
    explain: explainSessions,
  }
  return withDoubts(plain, { name }, ({ events, defaults }, limits) => checkEvents(events, defaults, limits))
}

function knownGuarantees(given: unknown): SessionGuarantee[] {
  if (!Array.isArray(given))
    throw new ArgumentError(`expected a list of session guarantees, got ${describeArgument(given)}`)
  const names = Object.keys(encoders) as SessionGuarantee[]
  return [...new Set(given.map((name) => knownName('session guarantee', name, names, normalizeName)))]
}

type SessionCheckers = Readonly<
  Record<SessionGuarantee | 'session-guarantees', (options?: SessionOptions) => SessionChecker>
>

/** Checkers by `--check` name. `session-guarantees` combines all four. */
export const sessionCheckers: SessionCheckers = {
  'read-your-writes': (options) => sessionGuarantees(['read-your-writes'], options),
  'monotonic-reads': (options) => sessionGuarantees(['monotonic-reads'], options),
  'monotonic-writes': (options) => sessionGuarantees(['monotonic-writes'], options),
  'writes-follow-reads': (options) => sessionGuarantees(['writes-follow-reads'], options),
  'session-guarantees': (options) =>
    sessionGuarantees(['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'], options),
}

function checkLog(
  log: SessionLog,
  guarantees: readonly SessionGuarantee[],
  order: WriteOrder,
  limits: Limits,
): CheckResult<SessionEvidence> {
  const found = findWrites(log)
  const invalid = (evidenceOf: () => SessionsBroken): CheckResult<SessionEvidence> =>
    explainViolation(`a violation of ${guarantees.join(' and ')}`, () => {
      const evidence = evidenceOf()
      return { verdict: 'invalid', reason: reasonOf(evidence), evidence }
    })
  if (isFlaw(found)) return invalid(() => sessionFlawEvidence(log, guarantees, found))
  const problem = { log, found, order, guarantees, encoders: guarantees.map((guarantee) => encoders[guarantee]) }
  const result = judgeSessions(problem, limits)
  switch (result.type) {
    case 'kept': {
      const kept = sessionPassEvidence(log, guarantees)
      if (!result.isTested) return { verdict: 'valid', evidence: kept, vacuous: vacuityReason(guarantees) }
      const isOpen = order === 'any' && !guarantees.includes('monotonic-writes')
      const strictly = isOpen ? judgeSessions({ ...problem, order: 'issued' }, limits) : result
      if (strictly.type !== 'broken') return { verdict: 'valid', evidence: kept }
      return {
        verdict: 'valid',
        evidence: { ...kept, unlessIssued: sessionConflictEvidence(log, guarantees, strictly.refutation) },
      }
    }
    case 'broken': {
      const { refutation, choices } = result
      return invalid(() => ({
        ...sessionConflictEvidence(log, guarantees, refutation),
        ...(choices !== undefined && { choices }),
      }))
    }
    case 'stopped':
      return { verdict: 'unknown', reason: 'the search was stopped before it finished' }
    case 'undecided': {
      const { reads, tried } = result
      const values =
        reads === 1
          ? '1 read returned a value that was written several times'
          : `${reads} reads returned values that were written several times`
      return {
        verdict: 'unknown',
        reason: `${values}, and none of the ${tried} assignments of reads to writes tried is valid`,
      }
    }
  }
}

/** The access pattern without which each guarantee holds vacuously. */
const needed: Readonly<Record<SessionGuarantee, string>> = {
  'read-your-writes': 'reads a key that it wrote before',
  'monotonic-reads': 'reads a key twice',
  'monotonic-writes': 'writes twice while another reads twice',
  'writes-follow-reads': 'writes after a read while another reads twice',
}

function vacuityReason(guarantees: readonly SessionGuarantee[]): string {
  return `no session ${guarantees.map((guarantee) => needed[guarantee]).join(', or ')}, so nothing could have failed`
}
