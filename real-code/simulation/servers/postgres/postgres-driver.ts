/** Applies one input at a time to a real PostgreSQL. In each step at most one session runs. */
import { hash } from 'node:crypto'
import type { Json } from '../../../../kernel/index.js'
import { missingClock, type ServerClock } from '../clock.js'
import type {
  RecordedStep,
  ServerContents,
  ServerDriver,
  ServerEffects,
  ServerInput,
  ServerRecords,
  ServerStep,
} from '../driver.js'
import { ASSUMPTIONS, statementAssumptionsOf } from './assumptions.js'
import { MigrationCheckpoints } from './checkpoint.js'
import { type Exchange, statementsIn } from './conversation.js'
import type { Database } from './database.js'
import { absentDatabaseIn } from './database-name.js'
import { changesStorage, readsXids } from './features.js'
import { fingerprintSessions } from './fingerprint.js'
import { OWN_SCHEMA } from './instrumentation.js'
import type { DatabaseObserver } from './observer.js'
import { realTimeout } from './real-timers.js'
import { PostgresSession } from './session.js'
import type { SessionTimeKeeper } from './session-time-keeper.js'
import { statementResultsOf } from './statement-result.js'
import { beginsTransaction, controlsTransaction } from './statements.js'
import { type DriverProgress, PostgresStepLog, type StepMemo } from './step-log.js'
import { variationOf } from './variations.js'
import { findWaits, WAIT_FAILURES } from './waits.js'
import { decodeFrames, decodeStartup, type Frame, joinFrames, readBind, readStrings } from './wire.js'

export class PostgresDriver implements ServerDriver {
  initial!: ServerStep
  private readonly sessions = new Map<string, PostgresSession>()
  private readonly checkpoints: MigrationCheckpoints
  private start!: DriverProgress
  private progress: DriverProgress
  /** Whether a connection may be in an unknown state. It is set during each step, and so stays set after an error. */
  private isDamaged = false
  /** Whether any run so far has read `pg_locks` or `pg_stat_activity`. Other programs need not pay for those views. */
  private publishesSessions = false

  private constructor(
    readonly version: string,
    private readonly database: Database,
    private readonly observer: DatabaseObserver,
    private readonly clock: ServerClock | undefined,
    private readonly watchReadsClock: boolean,
    private readonly times: SessionTimeKeeper,
  ) {
    const isTimed = clock !== undefined && (watchReadsClock || times.needsClock || database.schema.features.readsClock)
    const { schemaChanges } = database.baseline
    this.progress = {
      isTimed,
      isTimedByStep: times.needsClockByStep,
      usesXids: false,
      offsetMs: 0,
      schemaChanges,
      schemaOrigin: '',
      contents: '',
      isWatchStale: false,
    }
    this.checkpoints = new MigrationCheckpoints({
      database,
      observer,
      sessions: () => this.sorted(),
      open: (connection, opening) => this.open(connection, opening),
      replay: ({ input, step }) => this.replay(input, step),
    })
  }

  static async create(
    setupAssumptions: readonly string[],
    ...args: [string, Database, DatabaseObserver, ServerClock | undefined, boolean, SessionTimeKeeper]
  ): Promise<PostgresDriver> {
    const driver = new PostgresDriver(...args)
    const log = new PostgresStepLog()
    for (const assumption of [ASSUMPTIONS.always, ...setupAssumptions]) log.assumptions.add(assumption)
    if (driver.watchReadsClock) log.assumptions.add(ASSUMPTIONS.timedWatch)
    driver.initial = await driver.observe(log, { outputs: [], actions: [], activity: [] }, '')
    driver.start = { ...driver.progress }
    return driver
  }

  async apply(input: ServerInput, origin: string): Promise<ServerStep> {
    const log = new PostgresStepLog()
    this.isDamaged = true
    const effects = await this.perform(input, log)
    if (this.watchReadsClock) this.clock!.set(input.nowMs + this.progress.offsetMs)
    const step = await this.observe(log, effects, origin)
    this.isDamaged = false
    return step
  }

  async replay(input: ServerInput, recorded: ServerStep): Promise<ServerEffects> {
    const memo = recorded.memo as unknown as StepMemo
    this.isDamaged = true
    const effects = await this.perform(input, new PostgresStepLog(memo))
    if (memo.progress.schemaChanges !== this.progress.schemaChanges) await this.database.refreshSchema()
    this.progress = { ...memo.progress }
    for (const name of memo.unlocked) this.sessions.get(name)?.state.forgetLockCalls()
    await this.checkpoints.noteStep(recorded)
    this.isDamaged = false
    return effects
  }

  async reset(): Promise<void> {
    await this.rewind([])
  }

  async rewind(replays: readonly RecordedStep[]): Promise<number> {
    let isDamaged = await this.endSessions()
    const skipped = isDamaged ? 0 : await this.checkpoints.restore(replays)
    if (skipped === 0) {
      isDamaged = await this.endSessions(isDamaged)
      await this.database.reset(isDamaged || this.checkpoints.exists)
      this.checkpoints.plan(replays)
    }
    this.progress = {
      ...(skipped === 0 ? this.start : (replays[skipped - 1]!.step.memo as unknown as StepMemo).progress),
    }
    this.isDamaged = false
    return skipped
  }

  /** Resolves with whether a connection may have been in an unknown state. */
  private async endSessions(wasDamaged = this.isDamaged): Promise<boolean> {
    const sessions = [...this.sessions.values()]
    const isDamaged = wasDamaged || sessions.some(({ mayExpire }) => mayExpire)
    this.sessions.clear()
    this.isDamaged = true
    if (!isDamaged) await Promise.all(sessions.map((session) => session.end()))
    else
      for (const { backend } of sessions) {
        backend.signal('SIGCONT')
        backend.close()
      }
    this.clock?.set(0)
    return isDamaged
  }

  contents(): Promise<ServerContents> {
    return this.observer.contents()
  }

  async records(): Promise<ServerRecords> {
    const { isTimed, offsetMs } = this.progress
    // A transaction that changed nothing has given its millisecond back.
    return { ...(await this.observer.records()), leadMs: isTimed ? offsetMs + 1 : 0 }
  }

  private sorted(): PostgresSession[] {
    return [...this.sessions.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  private expectNoExpiry(): void {
    for (const { mayExpire } of this.sessions.values()) if (mayExpire) throw realTimeout()
  }

  private async perform(input: ServerInput, log: PostgresStepLog): Promise<ServerEffects> {
    this.expectNoExpiry()
    if (input.kind === 'close') for (const name of input.connections) await this.close(name, log)
    else if (input.kind === 'request') await this.run(await this.accept(input, log), input.nowMs, log, 'start')
    else {
      const [, kind, operand] = /^(\S+) ?(.*)$/s.exec(input.id)!
      const variation = variationOf(kind!, Number(operand), this.database.schema)
      if (variation === undefined) await this.run(this.sessions.get(operand!)!, input.nowMs, log, kind!)
      else await this.database.monitor.run(variation)
    }
    this.expectNoExpiry()
    const sessions = this.sorted()
    if (!log.isLocal) for (const session of sessions) await this.notify(session, log)
    const { actions, blockers } = await findWaits(this.database.monitor, sessions)
    const { session, outputs, activity } = log
    if (session?.awaitsLock) {
      // The server leaves the alarm of an earlier statement armed. It can end this wait just before the session is suspended.
      if (blockers.get(session)!.length === 0) throw realTimeout()
      const text = session.runningText(session.blocked!)
      activity.push({ connection: session.name, text, outcome: `waits for ${blockers.get(session)!.join(' and ')}` })
    }
    if (session?.pause === 'before-commit' && activity.length > 0) {
      const { outcome, ...last } = activity.pop()!
      activity.push({ ...last, outcome: `${outcome ?? 'done'}, not yet committed` })
    }
    return { outputs, actions, activity, digests: log.digests }
  }

  private async accept(
    input: Extract<ServerInput, { kind: 'request' }>,
    log: PostgresStepLog,
  ): Promise<PostgresSession> {
    const { connection, opening = '' } = input
    const { database } = this
    const frames = decodeFrames(Buffer.from(input.bytes, 'latin1'))
    const statements = statementsIn(frames)
    if (log.recorded === undefined) this.inspect(frames, log)
    const { features } = database.schema
    this.publishesSessions ||= statements.some((statement) => features.readsSessions(statement))
    if (statements.some(changesStorage)) await database.noteSchemaChange()
    const usesXids =
      log.recorded?.progress.usesXids ??
      (features.usesXids ||
        statements.some((statement) => readsXids(statement) || features.readsSessionXids(statement)))
    const startsXids = usesXids && !this.progress.usesXids
    if (startsXids) await database.startXids()
    this.progress.usesXids ||= usesXids
    if (!this.sessions.has(connection)) {
      const { user = '' } = decodeStartup(Buffer.from(opening, 'latin1'))
      if (database.schema.hasRowSecurity && !database.hasRole(user))
        log.assumptions.add(ASSUMPTIONS.bypassedPolicies(user))
      await this.open(connection, opening)
    }
    const session = this.sessions.get(connection)!
    const absent = log.recorded === undefined ? absentDatabaseIn(frames, session.opening) : undefined
    if (absent !== undefined) log.assumptions.add(ASSUMPTIONS.absentDatabase(absent))
    const query = frames.find(({ type }) => type === 'Q')
    log.isDivisible = log.recorded?.isDivisible ?? (!query || statements.length < 2 || (await database.parses(query)))
    // A statement that was prepared earlier is not among `statements`.
    const executions = frames.filter(({ type }) => type === 'Q' || type === 'B').length
    const isBegin = statements.length === 1 && executions <= 1 && statements.every(beginsTransaction)
    // A transaction holds back notifications, so the BEGIN of a listener does not commute with them.
    log.isLocal = isBegin && !session.isOpen && !this.progress.isTimed && !startsXids && !this.mayListen(session)
    log.begins = !session.isOpen
    session.accept(frames, log.isDivisible)
    return session
  }

  private async open(connection: string, opening: string): Promise<PostgresSession> {
    const pooled = await this.database.acquire(decodeStartup(Buffer.from(opening, 'latin1')))
    const session = new PostgresSession(connection, opening, pooled, this.database)
    this.sessions.set(connection, session)
    return session
  }

  /** Refuses what is not supported, and notices the first use of the clock. */
  private inspect(frames: readonly Frame[], log: PostgresStepLog): void {
    const { features, implicitCallees } = this.database.schema
    for (const name of implicitCallees) log.assumptions.add(ASSUMPTIONS.implicitCall(name))
    const statements = statementsIn(frames)
    for (const statement of statements) {
      features.expectSupported(statement)
      this.times.expectKept(features.sessionTimesOf(statement), statement.sql, this.clock !== undefined)
      this.progress.isTimedByStep ||= features.readsAdvancingClock(statement)
      for (const assumption of statementAssumptionsOf(statement, features)) log.assumptions.add(assumption)
    }
    if (this.progress.isTimed) return
    const values = frames.flatMap((frame) => (frame.type === 'B' ? readBind(frame).values : []))
    const use =
      statements.map((statement) => features.clockUseOf(statement)).find(Boolean) ??
      (values.some((value) => /^now(\(\))?$/i.test(String(value))) ? "the parameter 'now'" : undefined)
    if (use === undefined) return
    if (this.clock === undefined) throw missingClock(use)
    this.progress.isTimed = true
    if (this.sorted().filter(({ isOpen }) => isOpen).length > 1) log.assumptions.add(ASSUMPTIONS.tie)
  }

  private async run(session: PostgresSession, nowMs: number, log: PostgresStepLog, kind: string): Promise<void> {
    const { name: connection, state } = session
    const { recorded } = log
    const { progress } = this
    if (progress.isTimed && (log.begins || progress.isTimedByStep)) progress.offsetMs++
    const sleepMs = session.preemption?.sleepMs
    if (progress.isTimed && sleepMs && kind === 'run')
      progress.offsetMs = Math.max(progress.offsetMs, session.blockedAt.clockMs + sleepMs - nowMs)
    const hasTimeout = () => Object.values(state.timeouts).some(Boolean)
    // The server's own timers compare with the clock, and must not find that they have expired.
    const clockMs = session.blocked && hasTimeout() ? session.blockedAt.clockMs : nowMs + progress.offsetMs
    log.clockMs = recorded?.clockMs ?? clockMs
    log.session = session
    this.clock?.set(log.clockMs)
    const report = (text: string, outcome: string | undefined): void => {
      log.activity.push({ connection, text, ...(outcome !== undefined && { outcome }) })
      if (hasTimeout()) log.assumptions.add(ASSUMPTIONS.timeout)
    }
    const mayBlock = recorded?.blocks ?? this.sessions.size > 1
    const assume = (assumption: string) => void log.assumptions.add(assumption)
    log.mayCommit = !session.isInBlock
    const noteReply = (exchange: Exchange, frames: readonly Frame[]): void => {
      log.mayCommit ||= exchange.statement === undefined || controlsTransaction(exchange.statement)
      if (exchange.shown !== undefined) log.digests[log.activity.length] = hash('sha1', joinFrames(frames), 'base64')
      if (recorded === undefined) log.results.push(...statementResultsOf(exchange, frames))
    }
    if (kind === 'start') log.setsSessionTime = this.times.note(session.times, 'start', log.clockMs)
    if (this.publishesSessions) await this.database.published.update(this.sorted(), session)
    const reply = await session.advance({ mayBlock, recorded, report, assume, noteReply }, WAIT_FAILURES[kind])
    if (session.blocked !== undefined) {
      session.blockedAt = { nowMs, clockMs: log.clockMs }
      const { statement } = state.timeouts
      const lock = session.awaitsLock && state.timeouts.lock
      if ((lock || statement) && this.clock === undefined) throw missingClock(`${lock ? 'lock' : 'statement'}_timeout`)
    }
    if (reply === undefined) return
    this.times.note(session.times, 'end', log.clockMs)
    log.outputs.push({ connection, bytes: joinFrames(reply).toString('latin1'), isReply: true })
    if (session.isAbandoned) await this.close(connection, log)
  }

  private async close(name: string, log: PostgresStepLog): Promise<void> {
    const session = this.sessions.get(name)
    if (session === undefined) return
    session.isAbandoned = true
    if (session.isBusy) return
    log.activity.push({ connection: name, text: 'is disconnected', ...(session.isOpen && { outcome: 'rolled back' }) })
    await session.end()
    this.sessions.delete(name)
  }

  private mayListen({ state }: PostgresSession): boolean {
    return state.mayListen || this.database.schema.features.hidesSessionState
  }

  private async notify(session: PostgresSession, log: PostgresStepLog): Promise<void> {
    if (session.isOpen || !this.mayListen(session)) return
    const frames = await session.takeNotifications()
    if (frames.length === 0) return
    log.outputs.push({ connection: session.name, bytes: joinFrames(frames).toString('latin1'), isReply: false })
    for (const { body } of frames) {
      const [channel, payload] = readStrings(body, 2, 4).strings
      log.activity.push({ connection: session.name, text: `is notified on ${channel}${payload && `: ${payload}`}` })
    }
  }

  private async observe(log: PostgresStepLog, effects: ServerEffects, origin: string): Promise<ServerStep> {
    const { progress } = this
    const { session, assumptions } = log
    const sessions = this.sorted()
    const isOpen = sessions.some((each) => each.isOpen)
    const keepsData = log.isLocal || (!log.mayCommit && !progress.isWatchStale && this.observer.followsCommits)
    const data = keepsData ? undefined : await this.observer.watch(isOpen, assumptions)
    if (data !== undefined) progress.isWatchStale = Object.keys(data).length < this.observer.queryCount
    if (data !== undefined && progress.isWatchStale) assumptions.add(ASSUMPTIONS.locked)
    const settled = isOpen ? undefined : await this.settle(log, sessions, origin)
    if (isOpen) progress.contents = ''
    if (progress.isTimed && session !== undefined) assumptions.add(ASSUMPTIONS.clock)
    const memo: StepMemo = {
      progress: { ...progress },
      clockMs: log.clockMs,
      isDivisible: log.isDivisible,
      pause: session?.pause,
      blocks: session?.blocked !== undefined,
      unlocked: settled?.unlocked ?? [],
      isRestorable: settled?.isRestorable ?? false,
    }
    return {
      ...effects,
      data,
      // The results of a timed `watch` do not follow from the contents.
      fingerprint: settled?.fingerprint?.concat(this.watchReadsClock ? JSON.stringify(data) : ''),
      // A transaction keeps the time at which it began, and a wait its deadline.
      readsClock: progress.isTimed || (session?.isOpen === true && (log.begins || memo.blocks)),
      isLocal: log.isLocal,
      assumptions: [...assumptions],
      results: log.results,
      hasChanged: settled?.hasChanged ?? false,
      memo: memo as unknown as Json,
    }
  }

  /** Reads the whole state, while no transaction is open. */
  private async settle(log: PostgresStepLog, sessions: readonly PostgresSession[], origin: string) {
    const { progress, database } = this
    const schemaChanges = await database.refreshSchema()
    if (schemaChanges !== progress.schemaChanges) Object.assign(progress, { schemaChanges, schemaOrigin: origin })
    const dump = await this.observer.dump()
    if (`${OWN_SCHEMA}.draws` in dump.sequences) log.assumptions.add(ASSUMPTIONS.random)
    const contents = JSON.stringify([dump.rows, dump.sequences, progress.schemaOrigin])
    const digest = hash('sha256', contents, 'base64')
    // A transaction that changed nothing does not advance the clock, so that a poll leads back to the same state.
    if (log.begins && !log.setsSessionTime && progress.isTimed && digest === progress.contents) progress.offsetMs--
    progress.contents = digest
    const own = await fingerprintSessions(sessions, database.schema, dump)
    const time = [progress.isTimed, progress.isTimedByStep, progress.offsetMs]
    const xids = progress.usesXids ? await this.observer.xids() : ''
    const hasTimes = sessions.some(({ times }) => Object.keys(times).length > 0)
    return {
      fingerprint: own === undefined ? undefined : `${contents} ${time} ${xids} ${own}`,
      isRestorable: own !== undefined && dump.locks.size === 0 && !progress.usesXids && !hasTimes,
      hasChanged: dump.rows !== '[]' || progress.schemaOrigin !== '',
      unlocked: sessions.filter(({ backend }) => !dump.locks.has(backend.pid)).map(({ name }) => name),
    }
  }
}
