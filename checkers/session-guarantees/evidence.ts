/** Evidence types for the session guarantees, and their construction. */
import type { Value } from '../history/index.js'
import type { Mention } from '../tally/index.js'
import type { SessionRefutation } from './judge.js'
import type { OrderEdge, OrderRule } from './order.js'
import type { SessionFlaw } from './reads-from.js'
import { NO_INDEX, READ, type SessionLog, WRITE } from './session-log.js'
import type { Versions } from './versions.js'
import { ownAppends } from './view.js'

export type SessionGuarantee = 'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads'

/** One read, write or append by a session. */
export interface Deed extends Mention {
  readonly did: 'wrote' | 'appended' | 'found'
  readonly key?: Value
  readonly value: Value
}

/** A version of a key. */
export interface Version {
  readonly value: Value
  /** Absent for the initial version. */
  readonly write?: Mention
}

/** An ordering constraint: `from` precedes `to` in every allowed version order. */
export interface OrderStep {
  readonly from: Version
  readonly to: Version
  readonly rule: Exclude<OrderRule, 'through'>
  /** The accesses that prove the constraint, in explanation order. Empty for the initial version. */
  readonly deeds: readonly Deed[]
}

export type SessionConflict =
  /** A cycle of constraints: each step's `to` is the next step's `from`. */
  | { readonly type: 'circle'; readonly steps: readonly OrderStep[] }
  /** A session read a version after its overwriter. `deeds` is ordered like `Overwritten.accesses`. */
  | { readonly type: 'overwritten'; readonly rule: 'issued' | 'followed'; readonly deeds: readonly Deed[] }
  | { readonly type: 'never-written'; readonly read: Mention; readonly value: Value; readonly attempt?: Mention }
  | { readonly type: 'element-twice'; readonly read: Mention; readonly value: Value }
  | { readonly type: 'lists-disagree'; readonly reads: readonly [Mention, Mention] }

export interface SessionsBroken {
  readonly type: 'session-guarantee-broken'
  readonly guarantees: readonly SessionGuarantee[]
  readonly key?: Value
  readonly conflict: SessionConflict
  /** Number of reads-from assignments tried, if values repeat. `conflict` refutes one of them. */
  readonly choices?: number
}

export interface SessionsKept {
  readonly type: 'session-guarantee-kept'
  readonly guarantees: readonly SessionGuarantee[]
  readonly sessions: number
  readonly reads: number
  readonly writes: number
  /** The violation that would result if each session's writes had to take effect in issue order, if any. */
  readonly unlessIssued?: SessionsBroken
}

export type SessionEvidence = SessionsKept | SessionsBroken

export function sessionPassEvidence(log: SessionLog, guarantees: readonly SessionGuarantee[]): SessionsKept {
  const reads = log.kinds.reduce((count, kind) => count + (kind === READ ? 1 : 0), 0)
  const { sessions } = log
  return { type: 'session-guarantee-kept', guarantees, sessions, reads, writes: log.count - reads }
}

export function sessionFlawEvidence(
  log: SessionLog,
  guarantees: readonly SessionGuarantee[],
  flaw: SessionFlaw,
): SessionsBroken {
  const broken = { type: 'session-guarantee-broken', guarantees } as const
  if (flaw.type === 'lists-disagree') {
    const [one, other] = flaw.reads
    const conflict = { type: flaw.type, reads: [log.mention(one), log.mention(other)] } as const
    return { ...broken, ...keyField(log.keyOf(one)), conflict }
  }
  const { type, read, value } = flaw
  const attempt = type === 'never-written' ? log.failedWrite(log.keys[read]!, value) : undefined
  const conflict = { type, read: log.mention(read), value, ...(attempt ? { attempt } : {}) }
  return { ...broken, ...keyField(log.keyOf(read)), conflict }
}

export function sessionConflictEvidence(
  log: SessionLog,
  guarantees: readonly SessionGuarantee[],
  refutation: SessionRefutation,
): SessionsBroken {
  const { versions, overwritten, cycle } = refutation
  const describe = describeAccess(log)
  const broken = { type: 'session-guarantee-broken', guarantees } as const
  if (overwritten) {
    const { rule, accesses } = overwritten
    const conflict = { type: 'overwritten', rule, deeds: accesses.map(describe) } as const
    return { ...broken, ...keyField(log.keyOf(accesses[3])), conflict }
  }
  const version = (of: number): Version => {
    const write = versions.writeOf[of]!
    if (write === NO_INDEX) return { value: log.type === 'list-append' ? [] : (log.initial ?? null) }
    return { value: log.valueOf(write), write: log.mention(write) }
  }
  const steps = mergedReads(log, cycle!).map(
    (step): OrderStep => ({
      from: version(step.from),
      to: version(step.to),
      rule: step.rule as OrderStep['rule'],
      deeds: witnessesOf(log, versions, step).map(describe),
    }),
  )
  return { ...broken, ...keyField(keyOfCycle(log, versions, cycle!)), conflict: { type: 'circle', steps } }
}

const keyField = (key: Value | undefined) => (key === undefined ? {} : { key })

const describeAccess =
  (log: SessionLog) =>
  (access: number): Deed => ({
    ...log.mention(access),
    did: log.kinds[access] !== WRITE ? 'found' : log.type === 'list-append' ? 'appended' : 'wrote',
    ...keyField(log.keyOf(access)),
    value: log.valueOf(access),
  })

function keyOfCycle(log: SessionLog, { writeOf }: Versions, cycle: readonly OrderEdge[]): Value | undefined {
  const version = cycle.map(({ from }) => from).find((from) => writeOf[from] !== NO_INDEX)
  return version === undefined ? undefined : log.keyOf(writeOf[version]!)
}

function mergedReads(log: SessionLog, cycle: readonly OrderEdge[]): readonly OrderEdge[] {
  const sessionOf = ({ accesses }: OrderEdge) => log.sessionOf[accesses[0]!]
  const merged: OrderEdge[] = []
  for (const step of cycle) {
    const last = merged.at(-1)
    const continues = last?.rule === 'found' && step.rule === 'found' && sessionOf(last) === sessionOf(step)
    if (!continues || last.from === step.to) merged.push(step)
    else merged[merged.length - 1] = { ...last, to: step.to, accesses: [last.accesses[0]!, step.accesses[1]!] }
  }
  return merged
}

/** Returns the accesses that prove an edge, in explanation order. */
function witnessesOf(log: SessionLog, versions: Versions, { from, rule, accesses }: OrderEdge): readonly number[] {
  if (rule === 'seen-issued') {
    const earlier = versions.writeOf[from]!
    const [trigger, read] = accesses as [number, number]
    const session = log.sessionOf[earlier]
    const later = observedWrites(log, versions, trigger).find(
      (write) => log.sessionOf[write] === session && write > earlier,
    )
    return [earlier, later!, trigger, read]
  }
  if ((rule !== 'followed' && rule !== 'seen-followed') || accesses.length === 2) return accesses
  const [first, trigger, last] = accesses as [number, number, number]
  return [first, ...causalChain(log, versions, trigger, first), trigger, last]
}

/** Returns the causal chain of alternating writes and reads between the access `first` and `trigger`, found by backward BFS. */
function causalChain(log: SessionLog, versions: Versions, trigger: number, first: number): readonly number[] {
  const { starts, sessionOf } = log
  /** BFS parent of each write: the read that observed it, and that session's later write. */
  const cameFrom = new Map<number, readonly number[]>()
  const queue: (readonly [number, readonly number[]])[] = []
  for (const write of observedWrites(log, versions, trigger)) queue.push([write, []])
  for (const [write, from] of queue) {
    if (cameFrom.has(write)) continue
    cameFrom.set(write, from)
    const session = sessionOf[write]!
    if (session === sessionOf[first] && first < write) {
      const chain = [write]
      for (let next = from; next.length > 0; next = cameFrom.get(next[1]!)!) chain.push(...next)
      return chain
    }
    for (let at = starts[session]!; at < write; at += 1) {
      for (const earlier of observedWrites(log, versions, at)) queue.push([earlier, [at, write]])
    }
  }
  return []
}

function observedWrites(log: SessionLog, versions: Versions, read: number): readonly number[] {
  const { of, writeOf, shown } = versions
  if (log.kinds[read] !== READ || of[read] === NO_INDEX) return []
  if (shown) {
    const others = shown.orders[log.keys[read]!]!.subarray(0, shown.lengths[read]!)
    return [...others, ...ownAppends(log, versions, read)]
  }
  const write = writeOf[of[read]!]!
  return write === NO_INDEX ? [] : [write]
}
