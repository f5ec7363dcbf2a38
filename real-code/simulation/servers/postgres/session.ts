/** The real connection behind one simulated connection. It runs a request until it ends, pauses or waits for a lock. */
import { ASSUMPTIONS } from './assumptions.js'
import { afterReady, type Backend, type CompletionTest } from './backend.js'
import { Conversation, type Exchange, type Pause, type RequestScript } from './conversation.js'
import type { Database, PooledBackend } from './database.js'
import { catchesLockErrors, unsupported } from './features.js'
import { settingValuesOf } from './fingerprint.js'
import { announcesPreemption, type PreemptionPoint, readPreemption } from './gates.js'
import { REFUSAL_STATE } from './instrumentation.js'
import { holdsWriteLocks, replyUnlessBlocked } from './locks.js'
import { discardStaleAlarm, isTimeoutError, RealTimers, realTimeout } from './real-timers.js'
import { commandTagOf, listsTypes, maskFrame, showOutcome, withoutNewTypes } from './replies.js'
import { DO_BLOCK, rewriteRequest } from './rewrite.js'
import { SessionState } from './session-state.js'
import type { SessionTimes } from './session-times.js'
import { keepsSnapshot, SnapshotRaceDetector } from './snapshot-races.js'
import { type PostgresStatement, soleCalleeOf } from './statements.js'
import {
  type ErrorFields,
  encodeFrame,
  encodeQuery,
  type Frame,
  makeErrorFrame,
  readErrorFields,
  SYNC,
} from './wire.js'

const QUERY_CANCELED = '57014'
/** For one statement of the program. A loop or a trigger on many rows would otherwise make runs arbitrarily long. */
const PREEMPTIONS_MAX = 24
const DISCARD = encodeQuery('discard all')
/** A Parse that fails aborts an implicit transaction, which the Sync would otherwise commit. */
const ABORT = Buffer.concat([encodeFrame('P', '\0!\0\0\0'), SYNC, encodeQuery('rollback'), DISCARD])

/** What the session does in one step. */
export interface SessionRun {
  /** Whether a statement is likely to wait for a lock. It affects only the speed. */
  readonly mayBlock: boolean
  /** In a replay, the pause with which the step ended. */
  readonly recorded?: { readonly pause: Pause | undefined } | undefined
  /** Called for each statement that ends. */
  report(text: string, outcome: string | undefined): void
  assume(assumption: string): void
  /** Called for each exchange that ends, with its reply. */
  noteReply(exchange: Exchange, frames: readonly Frame[]): void
}

/** Whether nothing that others can notice has run before the first point of an exchange. */
function startsAt({ statement, isAutocommit }: Exchange, { routine }: PreemptionPoint): boolean {
  if (statement === undefined) return isAutocommit === true
  if (/^(commit|end)\b/.test(statement.code)) return true
  return routine === (/^do\b/.test(statement.code) ? DO_BLOCK : soleCalleeOf(statement))
}

const locksSeveralRows = (code: string, tag: string): boolean =>
  Number(/ (\d+)$/.exec(tag)?.[1]) > 1 &&
  (/^(INSERT|UPDATE|DELETE|MERGE)/.test(tag) || /\bfor (no key )?update\b(?!.*\b(skip locked|nowait)\b)/.test(code))

export class PostgresSession {
  readonly backend: Backend
  readonly state: SessionState
  /** The exchange that waits for a lock or at a gate, or is ready to resume. Meanwhile the server process is suspended. */
  blocked: Exchange | undefined
  /** Set while it waits at a gate. */
  preemption: PreemptionPoint | undefined
  pause: Pause | undefined
  /** The simulated time, and the reading of the server's clock, at which it began to wait. */
  blockedAt = { nowMs: 0, clockMs: 0 }
  /** Whether the client is gone. The server notices that only after the request. */
  isAbandoned = false
  /** The times that `pg_stat_activity` shows, as far as they are kept. */
  readonly times: SessionTimes = {}
  private readonly conversation: Conversation
  private readonly snapshotRaces: SnapshotRaceDetector
  private readonly realTimers = new RealTimers()
  private script: RequestScript | undefined
  /** The last preemption point that the current exchange has passed, and the number that it has reached. */
  private passed: PreemptionPoint | undefined
  private preemptionCount = 0

  constructor(
    readonly name: string,
    readonly opening: string,
    private readonly pooled: PooledBackend,
    private readonly database: Database,
  ) {
    this.backend = pooled.backend
    this.state = new SessionState(pooled.timeouts, () => database.schema.features)
    this.conversation = new Conversation(this.state)
    this.snapshotRaces = new SnapshotRaceDetector(keepsSnapshot(pooled.isolation))
  }

  get isBusy(): boolean {
    return this.script !== undefined
  }

  get isOpen(): boolean {
    return this.isBusy || this.conversation.isInTransaction
  }

  get isInBlock(): boolean {
    return this.conversation.isInBlock
  }

  /** Whether the server may end the session by its own timer. */
  get mayExpire(): boolean {
    const activity = this.blocked !== undefined ? 'blocked' : this.isOpen ? 'idle-in-transaction' : 'idle'
    return this.realTimers.mayEndSession(this.state.timeouts, activity)
  }

  get awaitsLock(): boolean {
    return this.blocked !== undefined && this.preemption === undefined
  }

  /** For traces: the innermost statement that has started. */
  runningText({ shown, isAutocommit }: Exchange): string {
    const { passed } = this
    if (passed === undefined) return shown ?? (isAutocommit ? 'autocommit' : 'prepares a statement')
    return passed.sleepMs === undefined ? `in ${passed.routine}: ${passed.text}` : 'wakes from its sleep'
  }

  accept(request: readonly Frame[], isDivisible: boolean): void {
    if (!this.isOpen) {
      this.realTimers.noteTransactionStart()
      discardStaleAlarm(this.backend, this.state.timeouts)
    }
    this.script = this.conversation.serve(request, isDivisible)
  }

  /**
   * Resolves with the reply, unless the request pauses or blocks.
   * @param failure cancels the blocked statement with this error
   */
  async advance(run: SessionRun, failure?: ErrorFields): Promise<Frame[] | undefined> {
    let isResumed = this.pause === 'before-commit' || this.blocked !== undefined
    let next = this.blocked === undefined ? this.script!.next() : { done: false as const, value: this.blocked }
    this.pause = undefined
    while (!next.done) {
      const { value } = next
      if (typeof value === 'string') {
        if (await this.pausesAt(value, run)) return undefined
        next = this.script!.next()
        continue
      }
      const frames = await this.exchange(value, run, this.blocked && failure)
      if (frames === undefined) return undefined
      if (this.passed !== undefined) run.report(this.runningText(value), undefined)
      this.passed = undefined
      if (value.statement !== undefined) this.noteInnerRaces(value.statement, frames, run)
      run.noteReply(value, frames)
      const outcome = showOutcome(frames)
      const isNotable = frames.some(({ type }) => type === 'E') || isResumed
      if (value.shown !== undefined || isNotable) run.report(this.runningText(value), outcome)
      isResumed = false
      next = this.script!.next(frames)
    }
    this.script = undefined
    return next.value
  }

  /** The notifications for an idle session. The server sends those that are pending before it answers a Sync. */
  async takeNotifications(): Promise<Frame[]> {
    this.backend.write(SYNC)
    const frames = await this.backend.receive(afterReady())
    return frames.filter(({ type }) => type === 'A').map((frame) => maskFrame(frame, 0, this.backend.pid))
  }

  /** Rolls back, frees all locks, and returns the connection to the pool. */
  async end(): Promise<void> {
    const { backend, blocked, isOpen } = this
    if (blocked !== undefined) {
      backend.signal('SIGINT')
      backend.signal('SIGCONT')
    }
    backend.write(isOpen ? ABORT : DISCARD)
    const isComplete = afterReady((blocked?.readyCount ?? 0) + (isOpen ? 3 : 1))
    const { gates } = this.database
    // A routine may catch the cancellation, and go on.
    while (!Array.isArray(await this.receive(isComplete))) await gates.open(backend.pid)
    await gates.setBypass(backend.pid, false)
    await this.database.release(this.pooled, await this.isAsNew())
  }

  /** States the races inside a statement that are known to cause bugs, and that the search does not explore. */
  private noteInnerRaces(statement: PostgresStatement, reply: readonly Frame[], run: SessionRun): void {
    if (locksSeveralRows(statement.code, commandTagOf(reply))) run.assume(ASSUMPTIONS.severalRows(statement.sql))
    const lock = this.snapshotRaces.observe(statement)
    if (lock !== undefined) run.assume(ASSUMPTIONS.lockAfterSnapshot(statement.sql, lock))
  }

  /** A custom setting stays defined after `DISCARD ALL`. */
  private async isAsNew(): Promise<boolean> {
    const { computesSettingName, settingNames } = this.database.schema.features
    if (computesSettingName || !this.state.isReusable) return false
    const customNames = settingNames.filter((name) => name.includes('.'))
    return (await settingValuesOf(this.backend, customNames)).length === 0
  }

  /** A commit that no other session could notice needs no step of its own. */
  private async pausesAt(pause: Pause, { recorded }: SessionRun): Promise<boolean> {
    const pauses =
      pause === 'before-statement' ||
      (recorded ? recorded.pause === pause : await holdsWriteLocks(this.database.monitor, this.backend.pid))
    if (pauses) this.pause = pause
    return pauses
  }

  private async exchange(exchange: Exchange, run: SessionRun, failure?: ErrorFields): Promise<Frame[] | undefined> {
    const { backend, database } = this
    if (this.blocked === undefined) this.realTimers.noteRequest()
    else if (this.realTimers.mayHaveEndedWait(this.state.timeouts)) throw realTimeout()
    if (failure !== undefined) backend.signal('SIGINT')
    else if (this.preemption !== undefined) await this.pass(this.preemption)
    this.preemption = undefined
    if (this.blocked === undefined) {
      this.preemptionCount = 0
      backend.write(rewriteRequest(exchange.bytes, this.name, database.schema.callees))
    } else backend.signal('SIGCONT')
    // A cancelled statement still appears to wait until its process has run.
    let result = await this.receive(exchange.isComplete, failure === undefined ? run : undefined)
    while (result !== undefined && !Array.isArray(result) && !(await this.stopsAt(result, exchange, run))) {
      await this.pass(result)
      result = await this.receive(exchange.isComplete, run)
    }
    if (!Array.isArray(result)) {
      this.blocked = exchange
      this.preemption = result
      // Otherwise the operating system would decide the order of the sessions that one commit wakes.
      backend.signal('SIGSTOP')
      if (this.realTimers.mayHaveEndedWait(this.state.timeouts)) throw realTimeout()
      return undefined
    }
    this.blocked = undefined
    await database.gates.setBypass(backend.pid, false)
    const reply = listsTypes(exchange.statement?.code ?? '') ? withoutNewTypes(result, database.lastTypeOid) : result
    if (reply.length < result.length) run.assume(ASSUMPTIONS.newTypes)
    return reply.map((frame) =>
      maskFrame(frame.type === 'E' ? this.errorOf(frame, exchange, failure) : frame, database.lastTypeOid, backend.pid),
    )
  }

  /** Resolves with the reply or the next preemption point. Given a `run`, it resolves with `undefined` at a lock wait. */
  private async receive(isComplete: CompletionTest, run?: SessionRun): Promise<Frame[] | PreemptionPoint | undefined> {
    const { backend, database } = this
    const isOver: CompletionTest = (frames) => frames.some(announcesPreemption) || isComplete(frames)
    const frames = await (run
      ? replyUnlessBlocked(database.monitor, backend, isOver, run.mayBlock)
      : backend.receive(isOver))
    const notice = frames?.find(announcesPreemption)
    if (notice === undefined) return frames
    backend.putBack(frames!.filter((frame) => frame !== notice))
    await database.gates.arrival(backend.pid)
    return readPreemption(notice)
  }

  private async stopsAt(point: PreemptionPoint, exchange: Exchange, run: SessionRun): Promise<boolean> {
    const count = ++this.preemptionCount
    const isSleep = point.sleepMs !== undefined
    run.report(this.runningText(exchange), isSleep ? point.text : count === 1 ? 'starts' : undefined)
    if (isSleep) return true
    if (point.isCompound) run.assume(ASSUMPTIONS.compound(point.routine, point.text))
    if (point.keepsSnapshot && /^(commit|rollback)\b/i.test(this.passed?.text ?? ''))
      run.assume(ASSUMPTIONS.earlySnapshot(point.routine))
    if (count <= PREEMPTIONS_MAX) return count > 1 || !startsAt(exchange, point)
    run.assume(ASSUMPTIONS.longRoutine(point.routine, PREEMPTIONS_MAX))
    await this.database.gates.setBypass(this.backend.pid, true)
    return false
  }

  private pass(point: PreemptionPoint): Promise<void> {
    this.passed = point
    return this.database.gates.open(this.backend.pid)
  }

  private errorOf(frame: Frame, { statement }: Exchange, failure: ErrorFields | undefined): Frame {
    const fields = readErrorFields(frame)
    if (fields.C === REFUSAL_STATE)
      throw unsupported(fields.M!, 'draw it in the program, or in a transaction that may write', statement?.sql)
    if (isTimeoutError(fields, failure !== undefined)) throw realTimeout()
    if (failure === undefined || fields.C !== QUERY_CANCELED) return frame
    const { W: context = '' } = fields
    const mayBeCaught =
      this.database.schema.features.mayCatchLockError(context) || catchesLockErrors(statement?.code ?? '')
    if (failure.C !== QUERY_CANCELED && mayBeCaught && context.includes('PL/pgSQL'))
      throw unsupported(
        `"${failure.M}" inside a PL/pgSQL exception handler`,
        'handle that error in the program',
        statement?.sql,
      )
    return makeErrorFrame({ S: 'ERROR', V: 'ERROR', ...failure })
  }
}
