/** The real connection behind one simulated connection. It runs a request until it ends, pauses or waits for a lock. */
import { afterReady, type Backend } from './backend.js'
import { Conversation, type Exchange, type Pause, type RequestScript } from './conversation.js'
import type { Database, PooledBackend } from './database.js'
import { catchesLockErrors, unsupported } from './features.js'
import { REFUSAL_STATE } from './instrumentation.js'
import { holdsWriteLocks, replyUnlessBlocked } from './locks.js'
import { maskFrame, showOutcome } from './replies.js'
import { SessionState } from './session-state.js'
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
}

export class PostgresSession {
  readonly backend: Backend
  readonly state: SessionState
  /** Set while it waits for a lock, or has got it and has not continued. Its process is then stopped. */
  blocked: Exchange | undefined
  pause: Pause | undefined
  /** The simulated time, and the reading of the server's clock, at which it began to wait. */
  blockedAt = { nowMs: 0, clockMs: 0 }
  /** Whether the client is gone. The server notices that only after the request. */
  isAbandoned = false
  private readonly conversation: Conversation
  private script: RequestScript | undefined

  constructor(
    readonly name: string,
    readonly opening: string,
    private readonly pooled: PooledBackend,
    private readonly database: Database,
  ) {
    this.backend = pooled.backend
    this.state = new SessionState(pooled.timeouts)
    this.conversation = new Conversation(this.state)
  }

  get isBusy(): boolean {
    return this.script !== undefined
  }

  get isOpen(): boolean {
    return this.isBusy || this.conversation.isInTransaction
  }

  accept(request: readonly Frame[], isDivisible: boolean): void {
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
      const frames = await this.exchange(value, run.mayBlock, this.blocked && failure)
      if (frames === undefined) return undefined
      const outcome = showOutcome(frames)
      const isNotable = frames.some(({ type }) => type === 'E') || isResumed
      if (value.shown !== undefined) run.report(value.shown, outcome)
      else if (isNotable) run.report(value.isAutocommit ? 'autocommit' : 'prepares a statement', outcome)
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
    return frames.filter(({ type }) => type === 'A').map((frame) => maskFrame(frame, 0))
  }

  /** Rolls back, frees all locks, and returns the connection to the pool. */
  async end(): Promise<void> {
    const { backend, blocked, isOpen } = this
    if (blocked !== undefined) {
      backend.signal('SIGINT')
      backend.signal('SIGCONT')
    }
    backend.write(isOpen ? ABORT : DISCARD)
    await backend.receive(afterReady((blocked?.readyCount ?? 0) + (isOpen ? 3 : 1)))
    this.database.release(this.pooled, this.state.isReusable)
  }

  /** A commit that no other session could notice needs no step of its own. */
  private async pausesAt(pause: Pause, { recorded }: SessionRun): Promise<boolean> {
    const pauses =
      pause === 'before-statement' ||
      (recorded ? recorded.pause === pause : await holdsWriteLocks(this.database.monitor, this.backend.pid))
    if (pauses) this.pause = pause
    return pauses
  }

  private async exchange(exchange: Exchange, mayBlock: boolean, failure?: ErrorFields): Promise<Frame[] | undefined> {
    const { backend, database } = this
    if (failure !== undefined) backend.signal('SIGINT')
    if (this.blocked === undefined) backend.write(exchange.bytes)
    else backend.signal('SIGCONT')
    // A cancelled statement still appears to wait until its process has run.
    const frames = await (failure === undefined
      ? replyUnlessBlocked(database.monitor, backend, exchange.isComplete, mayBlock)
      : backend.receive(exchange.isComplete))
    this.blocked = frames === undefined ? exchange : undefined
    // Otherwise the operating system would decide the order of the sessions that one commit wakes.
    if (frames === undefined) backend.signal('SIGSTOP')
    return frames?.map((frame) =>
      maskFrame(frame.type === 'E' ? this.errorOf(frame, exchange, failure) : frame, database.lastTypeOid),
    )
  }

  private errorOf(frame: Frame, { statement }: Exchange, failure: ErrorFields | undefined): Frame {
    const fields = readErrorFields(frame)
    if (fields.C === REFUSAL_STATE)
      throw unsupported(fields.M!, 'draw it in the program, or in a transaction that may write')
    if (failure === undefined || fields.C !== QUERY_CANCELED) return frame
    const mayBeCaught = this.database.schema.features.catchesErrors || catchesLockErrors(statement?.code ?? '')
    if (failure.C !== QUERY_CANCELED && mayBeCaught && fields.W?.includes('PL/pgSQL'))
      throw unsupported(`"${failure.M}" inside a PL/pgSQL exception handler`, 'handle that error in the program')
    return makeErrorFrame({ S: 'ERROR', V: 'ERROR', ...failure })
  }
}
