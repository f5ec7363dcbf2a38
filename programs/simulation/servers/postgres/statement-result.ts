/** Classifies the replies to statements, so that a check can report one that never succeeds. */
import type { StatementResult } from '../../../../kernel/index.js'
import { statementIdOf } from '../statement-id.js'
import type { Exchange } from './conversation.js'
import { abbreviate } from './features.js'
import { commandTagOf, showOutcome, showStatement } from './replies.js'
import { type Frame, readErrorFields } from './wire.js'

const TEXT_WIDTH_MAX = 100
const IN_FAILED_TRANSACTION = '25P02'
/**
 * The SQLSTATEs that blame the statement or its values, and not the data or other sessions: classes 08 (protocol), 0A
 * (unsupported), 21 (cardinality), 22 (data), 24 to 26, 2D and 34 (transaction and cursor state), 3B, 3D and 3F (unknown
 * names), 42 (syntax and names) and 54 (limits), and a null in a NOT NULL column.
 */
const PROGRAMMING_ERROR = /^(08|0A|21|22|24|25|26|2D|34|3B|3D|3F|42|54|23502)/
/** Programs expect these of class 42: a missing privilege, and an object that already exists. */
const EXPECTED_ERROR = /^42(501|701|710|723|P04|P06|P07)$/

/** Returns `undefined` if the reply says nothing about a statement. */
export function statementResultOf(exchange: Exchange, frames: readonly Frame[]): StatementResult | undefined {
  const { statement, parsedSql, shown, isAutocommit } = exchange
  const error = frames.find(({ type }) => type === 'E')
  const sql = isAutocommit ? 'commit' : (parsedSql ?? statement?.sql)
  if (sql === undefined) return undefined
  const id = statementIdOf(sql.trim().replace(/'(?:[^']|'')*'|(?<![\w$])\d+/g, '?'))
  if (error === undefined) {
    const hasRun = (statement !== undefined || isAutocommit) && commandTagOf(frames) !== 'ROLLBACK'
    return hasRun ? { id } : undefined
  }
  const { C: state = '' } = readErrorFields(error)
  if (state === IN_FAILED_TRANSACTION) return undefined
  return {
    id,
    text: abbreviate((parsedSql === undefined && shown) || showStatement(sql), TEXT_WIDTH_MAX),
    error: {
      message: showOutcome(frames)!,
      isProgrammingError: PROGRAMMING_ERROR.test(state) && !EXPECTED_ERROR.test(state),
    },
  }
}
