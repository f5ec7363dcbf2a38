/**
 * Divides the requests of one connection into exchanges with the server. Others may come between two statements of a
 * request, and between a statement and its implicit commit, so a request is not sent in one piece.
 */
import { afterReady, type CompletionTest } from './backend.js'
import { unsupported } from './features.js'
import { commandTagOf, showStatement } from './replies.js'
import type { SessionState } from './session-state.js'
import {
  beginsTransaction,
  controlsTransaction,
  isSessionLocal,
  mayDelayCommit,
  type PostgresStatement,
  splitQuery,
} from './statements.js'
import {
  encodeQuery,
  FLUSH,
  type Frame,
  joinFrames,
  makeFrame,
  readBind,
  readErrorFields,
  readStrings,
  SYNC,
} from './wire.js'

export interface Exchange {
  readonly bytes: Buffer
  readonly isComplete: CompletionTest
  /** The number of ReadyForQuery messages that it causes. */
  readonly readyCount: number
  /** The statement for traces; absent if it executes none. */
  readonly shown?: string | undefined
  readonly statement?: PostgresStatement | undefined
  /** The parameters of `statement`. */
  readonly values?: readonly (Buffer | null)[]
  /** The SQL that it parses, if that is not `statement`: one that is only prepared, or several with a syntax error. */
  readonly parsedSql?: string | undefined
  /** Set for the commit of an implicit transaction. */
  readonly isAutocommit?: true
}

/** A point at which other sessions may run. */
export type Pause = 'before-statement' | 'before-commit'

/** Yields exchanges and pauses, receives the reply to each exchange, and returns the reply for the client. */
export type RequestScript = Generator<Exchange | Pause, Frame[], Frame[]>

interface Portal {
  readonly statement: PostgresStatement | undefined
  readonly values: readonly (Buffer | null)[]
}

const BEGIN = encodeQuery('begin')
const ACTIVE_TRANSACTION = '25001'
/** The last message of the reply to Parse, Bind, Close, Describe and Execute. */
const COMPLETIONS = '123TnCIs'

const hasError = (frames: readonly Frame[]): boolean => frames.some(({ type }) => type === 'E')
const withoutReady = (frames: readonly Frame[]): Frame[] => frames.filter(({ type }) => type !== 'Z')
const untilReady = (bytes: Buffer, readyCount = 1): Exchange => ({
  bytes,
  readyCount,
  isComplete: afterReady(readyCount),
})

/** The statements that a request names or contains. */
export function statementsIn(frames: readonly Frame[]): PostgresStatement[] {
  return frames.flatMap(({ type, body }) =>
    type === 'Q' || type === 'P' ? splitQuery(readStrings(body, type === 'Q' ? 1 : 2).strings.at(-1)!) : [],
  )
}

export class Conversation {
  /** As in ReadyForQuery: idle, in a transaction block, or in a failed one. */
  private status = 'I'
  /** Whether messages of the extended protocol await their Sync. */
  private isUnsynced = false
  /** Whether the server ignores messages until the next Sync. */
  private isSkipping = false
  /** Whether the next Sync commits a statement. */
  private isImplicit = false
  /** Whether a statement that others can notice has run since the last pause. */
  private hasRun = false
  private readonly statements = new Map<string, PostgresStatement | undefined>()
  private readonly portals = new Map<string, Portal>()

  constructor(private readonly state: SessionState) {}

  get isInTransaction(): boolean {
    return this.status !== 'I' || this.isUnsynced
  }

  get isInBlock(): boolean {
    return this.status !== 'I'
  }

  /** `isDivisible` is false for a query with a syntax error, of which the server runs no statement. */
  *serve(frames: readonly Frame[], isDivisible: boolean): RequestScript {
    this.hasRun = false
    const reply: Frame[] = []
    let group: Frame[] = []
    for (const [i, frame] of frames.entries()) {
      if (!'PBDECHSQ'.includes(frame.type))
        throw unsupported(frame.type === 'F' ? 'the FunctionCall message' : `the message ${frame.type}`, 'use SQL')
      if ('PBDEC'.includes(frame.type)) group.push(frame)
      const isSyncNext = frames[i + 1]?.type === 'S'
      if ('HSQ'.includes(frame.type) || (frame.type === 'E' && !isSyncNext)) {
        reply.push(...(yield* this.extended(group, frame.type === 'S')))
        group = []
      }
      if (frame.type === 'Q' && !this.isSkipping) reply.push(...(yield* this.simple(frame, isDivisible)))
    }
    // ErrorResponse is sent before locks are released. Send an internal Sync to wait until the abort has completed.
    if (this.isSkipping && hasError(reply)) reply.push(...withoutReady(yield untilReady(SYNC)))
    if (!this.isInTransaction) {
      this.state.afterTransaction(hasError(reply))
      this.statements.delete('')
    }
    return reply
  }

  private *simple(query: Frame, isDivisible: boolean): RequestScript {
    const statements = statementsIn([query])
    const isWrapped = statements.length > 1 ? isDivisible : this.status === 'I' && statements.some(mayDelayCommit)
    if (!isWrapped) {
      const parsedSql = statements.length > 1 ? statements.map(({ sql }) => sql).join(';') : undefined
      return yield* this.execute({ ...untilReady(query.bytes), parsedSql }, { statement: statements[0], values: [] })
    }
    // An explicit block stands in for the implicit one, which cannot be interrupted.
    let isImplicit = false
    const reply: Frame[] = []
    for (const statement of statements) {
      const opens = this.status === 'I' && !controlsTransaction(statement)
      const bytes = encodeQuery(statement.sql)
      const exchange = opens ? untilReady(Buffer.concat([BEGIN, bytes]), 2) : untilReady(bytes)
      const frames = yield* this.execute(exchange, { statement, values: [] })
      const own = withoutReady(
        opens
          ? frames.toSpliced(
              frames.findIndex(({ type }) => type === 'C'),
              1,
            )
          : frames,
      )
      const isArtefact = (frame: Frame) =>
        isImplicit && frame.type === 'N' && readErrorFields(frame).C === ACTIVE_TRANSACTION
      for (const frame of own) if (!isArtefact(frame)) reply.push(frame)
      isImplicit = (isImplicit || opens) && this.status !== 'I' && !beginsTransaction(statement)
      if (hasError(frames)) break
    }
    if (isImplicit) {
      if (this.status === 'T') yield 'before-commit'
      const frames = yield* this.send({ ...untilReady(encodeQuery('commit')), isAutocommit: true })
      // The server reports the last statement as complete only after its commit.
      if (hasError(frames))
        reply.splice(
          reply.findLastIndex(({ type }) => type === 'C'),
          1,
        )
      reply.push(...withoutReady(frames).filter(({ type }) => type !== 'C'))
    }
    return [...reply, makeFrame('Z', this.status)]
  }

  /** `group` has at most one Execute, at its end. */
  private *extended(group: readonly Frame[], syncs: boolean): RequestScript {
    let reply: Frame[] = []
    if (group.length > 0 && !this.isSkipping) {
      const portal = this.follow(group)
      const { statement } = portal
      const delaysCommit = this.status === 'I' && statement !== undefined && mayDelayCommit(statement)
      const isWhole = syncs && !delaysCommit && !this.isImplicit
      const bytes = Buffer.concat([joinFrames(group), isWhole ? SYNC : FLUSH])
      const isComplete: CompletionTest = (frames) =>
        hasError(frames) || frames.filter(({ type }) => COMPLETIONS.includes(type)).length >= group.length
      this.isUnsynced = true
      const exchange = isWhole ? untilReady(bytes) : { bytes, isComplete, readyCount: 0 }
      const parsedSql = statement === undefined ? statementsIn(group).at(-1)?.sql : undefined
      reply = yield* this.execute({ ...exchange, parsedSql }, portal)
      this.notePrepared(group, reply)
      if (isWhole) return reply
      this.isSkipping = hasError(reply)
      const controls = statement !== undefined && controlsTransaction(statement)
      if (controls && !/^(savepoint|release|rollback.* to)\b/.test(statement.code))
        this.status = beginsTransaction(statement) ? 'T' : 'I'
      this.isImplicit = (this.isImplicit || delaysCommit) && !controls && !this.isSkipping
    }
    if (!syncs) return reply
    if (!this.isImplicit) return reply.concat(yield* this.send(untilReady(SYNC)))
    yield 'before-commit'
    return reply.concat(yield* this.send({ ...untilReady(SYNC), isAutocommit: true }))
  }

  /** Tracks statements and portals, and returns what the group executes. */
  private follow(group: readonly Frame[]): Portal {
    for (const frame of group) {
      if (frame.type === 'P') this.statements.set(readStrings(frame.body, 1).strings[0]!, statementsIn([frame])[0])
      if (frame.type !== 'B') continue
      const { portal, statement, values } = readBind(frame)
      if (statement === '' && !this.statements.has(''))
        throw unsupported('binding the unnamed statement of an earlier transaction', 'give the statement a name')
      this.portals.set(portal, { statement: this.statements.get(statement), values })
    }
    const last = group.at(-1)!
    const executed = last.type === 'E' ? this.portals.get(readStrings(last.body, 1).strings[0]!) : undefined
    return executed ?? { statement: undefined, values: [] }
  }

  private notePrepared(group: readonly Frame[], reply: readonly Frame[]): void {
    const completedCount = reply.filter(({ type }) => COMPLETIONS.includes(type)).length
    for (const { type, body } of group.slice(0, completedCount)) {
      const [name = ''] = readStrings(body, 1).strings
      if (type === 'P' && name !== '') this.state.prepared.set(name, body.toString('latin1'))
      if (type === 'C' && name.startsWith('S')) this.state.prepared.delete(name.slice(1))
    }
  }

  private *execute(exchange: Exchange, { statement, values }: Portal): RequestScript {
    if (statement === undefined) return yield* this.send(exchange)
    if (!isSessionLocal(statement)) {
      if (this.hasRun) yield 'before-statement'
      this.hasRun = true
    }
    const filled = () => statement.sql.replace(/\$(\d+)/g, (_, number) => `'${values[number - 1]}'`)
    this.state.beforeStatement(statement, filled)
    const frames = yield* this.send({ ...exchange, statement, values, shown: showStatement(statement.sql, values) })
    this.state.afterStatement(
      statement,
      () =>
        JSON.stringify([
          statement.sql,
          values.map((value) => value?.toString('latin1')),
          joinFrames(frames).toString('latin1'),
        ]),
      hasError(frames) || commandTagOf(frames) === 'ROLLBACK',
    )
    return frames
  }

  private *send(exchange: Exchange): RequestScript {
    const frames = yield exchange
    const ready = frames.findLast(({ type }) => type === 'Z')
    if (ready !== undefined) {
      this.status = ready.body.toString()
      this.isUnsynced = this.isSkipping = this.isImplicit = false
    }
    return frames
  }
}
