/**
 * Finds the statements that take a snapshot and then try a lock without waiting. On a real server, the lock's holder can
 * commit between the two, so the session gets the lock and misses the holder's writes. The search cannot stop there.
 */
import { controlsTransaction, isSessionLocal, type PostgresStatement } from './statements.js'

const TRIES_ADVISORY_LOCK = /\bpg_try_advisory_/
const TRIES_ROW_LOCK = /\bfor (no key update|update|share|key share)\b.*\b(skip locked|nowait)\b/
/** The server reads a locked row again, but not the rows of a join or of a subquery in a condition. */
const READS_OTHER_ROWS = /\b(join|exists)\b|\bselect\b.*\bselect\b|\bfrom \w+( ?\. ?\w+)?( (as )?\w+)? ?,/
const SETS_DEFAULT_LEVEL = /^set (session )?(characteristics\b.*\bisolation level|default_transaction_isolation)\b/
const SETS_LEVEL = /^(begin|start|set)\b.*\b(isolation level|transaction_isolation)\b/

/** Whether the text names an isolation level at which a transaction has one snapshot. */
export const keepsSnapshot = (text: string): boolean => /\b(repeatable\s+read|serializable)\b/i.test(text)

/** Follows the statements of one session. */
export class SnapshotRaceDetector {
  /** Whether the next query takes a snapshot that the rest of its transaction block keeps. */
  private isSnapshotPending = false

  constructor(private keepsSnapshotByDefault: boolean) {}

  /** Takes each statement that has run, and returns the kind of lock with which its snapshot may race. */
  observe(statement: PostgresStatement): 'advisory lock' | 'row locks' | undefined {
    const { code, sql } = statement
    if (SETS_DEFAULT_LEVEL.test(code)) this.keepsSnapshotByDefault = keepsSnapshot(sql)
    else if (SETS_LEVEL.test(code)) this.isSnapshotPending = keepsSnapshot(sql)
    else if (/^(begin|start)\b/.test(code)) this.isSnapshotPending = this.keepsSnapshotByDefault
    else if (/^(commit|end|abort|rollback(?!.* to ))\b/.test(code)) this.isSnapshotPending = false
    if (isSessionLocal(statement) || controlsTransaction(statement) || /^lock\b/.test(code)) return undefined

    const isKept = this.isSnapshotPending
    this.isSnapshotPending = false
    if (/^(do|create)\b/.test(code)) return undefined
    if (TRIES_ADVISORY_LOCK.test(code) && (isKept || /\bfrom\b/.test(code))) return 'advisory lock'
    return TRIES_ROW_LOCK.test(code) && (isKept || READS_OTHER_ROWS.test(code)) ? 'row locks' : undefined
  }
}
