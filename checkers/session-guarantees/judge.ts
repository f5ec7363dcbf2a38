/** Decides whether a version order satisfies the guarantees, backtracking over ambiguous reads. */
import { firstIndexWhere } from '../../kernel/base/index.js'
import type { Limits } from '../verdict.js'
import type { SessionGuarantee } from './evidence.js'
import type { WriteOrder } from './from-history.js'
import { baseConstraints, type GuaranteeEncoder, type Overwritten } from './guarantee.js'
import type { OrderEdge } from './order.js'
import type { ReadsFrom } from './reads-from.js'
import { NO_INDEX, READ, type SessionLog } from './session-log.js'
import { type Versions, versionsOf } from './versions.js'

export interface SessionRefutation {
  readonly versions: Versions
  readonly overwritten?: Overwritten
  readonly cycle?: readonly OrderEdge[]
}

type SearchResult =
  | { readonly type: 'kept'; readonly isTested: boolean }
  /** `choices` counts the assignments tried for ambiguous reads. */
  | { readonly type: 'broken'; readonly refutation: SessionRefutation; readonly choices?: number }
  | { readonly type: 'stopped' }
  /** The search over `reads` ambiguous reads reached its limit. */
  | { readonly type: 'undecided'; readonly reads: number; readonly tried: number }

interface Problem {
  readonly log: SessionLog
  readonly found: ReadsFrom
  readonly guarantees: readonly SessionGuarantee[]
  readonly encoders: readonly GuaranteeEncoder[]
  /** Write order assumed in addition to the guarantees. */
  readonly order: WriteOrder
}

/** Default budget, in accesses summed over all assignments. */
const WORK_MAX = 20_000_000
const CHOICES_MAX = 20_000

/**
 * Checks the unambiguous reads first, since a conflict among them refutes every assignment. Then tries the likeliest
 * assignment, and finally backtracks.
 */
export function judgeSessions(problem: Problem, limits: Limits): SearchResult {
  const { log, found } = problem
  const { shouldStop = () => false } = limits
  const attempt = (choices?: ReadonlyMap<number, number>) => checkAssignment(problem, shouldStop, choices)
  const certain = attempt()
  if (certain === 'stopped') return { type: 'stopped' }
  if ('refutation' in certain) return { type: 'broken', refutation: certain.refutation }
  const reads = [...found.candidates.keys()]
  if (reads.length === 0) return { type: 'kept', isTested: certain.isTested }
  const likeliest = new Map<number, number>()
  for (const read of reads) likeliest.set(read, guessWrite(log, found, read, likeliest))
  const first = attempt(likeliest)
  if (first === 'stopped') return { type: 'stopped' }
  if (!('refutation' in first)) return { type: 'kept', isTested: first.isTested }
  const triesMax = limits.configurations ?? Math.min(CHOICES_MAX, Math.ceil(WORK_MAX / log.count))
  let tried = 1
  const choices = new Map<number, number>()
  /** Assigns the reads from `depth` on. Returns `undefined` if every assignment is refuted. */
  const search = (depth: number): SearchResult | undefined => {
    const read = reads[depth]
    if (read === undefined) return { type: 'kept', isTested: true }
    for (const write of choicesOf(log, found, read, likeliest.get(read)!)) {
      if (tried >= triesMax) return { type: 'undecided', reads: reads.length, tried }
      tried += 1
      choices.set(read, write)
      const outcome = attempt(choices)
      if (outcome === 'stopped') return { type: 'stopped' }
      const further = 'refutation' in outcome ? undefined : search(depth + 1)
      if (further) return further
      choices.delete(read)
    }
    return undefined
  }
  return search(0) ?? { type: 'broken', refutation: first.refutation, choices: tried }
}

function checkAssignment(
  { log, found, guarantees, encoders, order: known }: Problem,
  shouldStop: () => boolean,
  choices?: ReadonlyMap<number, number>,
): { readonly refutation: SessionRefutation } | { readonly isTested: boolean } | 'stopped' {
  const versions = versionsOf(log, found, choices)
  const context = { log, versions, guarantees, shouldStop }
  const order = baseConstraints(context, known)
  let isTested = false
  for (const encode of encoders) {
    const result = encode(context, order)
    if (result === undefined) return 'stopped'
    if (result.overwritten) return { refutation: { versions, overwritten: result.overwritten } }
    isTested ||= result.isTested
  }
  const cycle = order.contradiction()
  return cycle ? { refutation: { versions, cycle } } : { isTested }
}

/**
 * Guesses an ambiguous read's write: that of the session's previous read if the value is equal, otherwise the latest
 * write invoked before the read completed.
 */
function guessWrite(
  log: SessionLog,
  { candidates, writes }: ReadsFrom,
  read: number,
  likeliest: ReadonlyMap<number, number>,
): number {
  const writeCandidates = candidates.get(read)!
  const previous = log.previousOnKey[read]!
  const isSame = previous !== NO_INDEX && log.kinds[previous] === READ && log.values[previous] === log.values[read]
  if (isSame) return likeliest.get(previous) ?? writes[previous]!
  return writeCandidates[Math.max(0, countBefore(log, writeCandidates, read) - 1)]!
}

/**
 * Orders the candidates: the likeliest, then writes invoked before the read completed (newest first), then the rest.
 */
function choicesOf(log: SessionLog, { candidates }: ReadsFrom, read: number, likeliest: number): readonly number[] {
  const writeCandidates = candidates.get(read)!
  const count = countBefore(log, writeCandidates, read)
  const order = [...writeCandidates.slice(0, count).reverse(), ...writeCandidates.slice(count)]
  return [likeliest, ...order.filter((write) => write !== likeliest)]
}

/** Counts the writes invoked before a read completed. `writeCandidates` must be in invocation order. */
function countBefore(log: SessionLog, writeCandidates: readonly number[], read: number): number {
  const { invoked, completed = invoked } = log.unitOf(read)
  return firstIndexWhere(writeCandidates.length, (i) => {
    const write = writeCandidates[i]!
    return write !== NO_INDEX && log.unitOf(write).invoked >= completed
  })
}
