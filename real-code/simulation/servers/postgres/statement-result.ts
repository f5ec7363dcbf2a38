/** Classifies the replies to statements, so that a check can report one that never succeeds. */
import type { StatementResult } from '../../../../kernel/index.js'
import { creationIdOf, failureResultOf, statementIdOf } from '../statement-id.js'
import type { Exchange } from './conversation.js'
import { commandTagOf, showOutcome, showStatement } from './replies.js'
import { abbreviateSql } from './sql-text.js'
import { splitQuery } from './statements.js'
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
const ROUTINE_CONTEXT = /^\S+ function /m

const NAME = String.raw`(?:"[^"]+"|[\p{L}_][\p{L}\d_$]*)`
const CREATION = new RegExp(
  String.raw`\bcreate\s+(?:or\s+replace\s+|unlogged\s+|materialized\s+)?(?:table|view|sequence)\s+(?:if\s+not\s+exists\s+)?(${NAME}(?:\.${NAME})?)`,
  'iu',
)
const MISSING_RELATION = /^(?:relation|table|view|materialized view|sequence) "(.*)" does not exist$/

const relationIdOf = (name: string): string => creationIdOf(name.replace(/^public\./, ''))

function creationsOf(sql: string): StatementResult[] {
  const name = splitQuery(sql)[0]?.code.startsWith('create') ? CREATION.exec(sql)?.[1] : undefined
  if (name === undefined) return []
  return [{ id: relationIdOf(name.replace(/"([^"]+)"|[A-Z]/g, (letter, quoted) => quoted ?? letter.toLowerCase())) }]
}

/** A write to a missing table is lost, even if the table is created later. */
function probedRelationOf(sql: string, message: string): string | undefined {
  const isProbe = splitQuery(sql).every(({ code }) => /^(select|table|drop)\b/.test(code))
  return isProbe ? MISSING_RELATION.exec(message)?.[1] : undefined
}

/** Empty if the reply says nothing about a statement. */
export function statementResultsOf(exchange: Exchange, frames: readonly Frame[]): StatementResult[] {
  const { statement, parsedSql, shown, isAutocommit, values = [] } = exchange
  const error = frames.find(({ type }) => type === 'E')
  const sql = isAutocommit ? 'commit' : (parsedSql ?? statement?.sql)
  if (sql === undefined) return []
  const shapeId = statementIdOf('shape', sql.trim().replace(/'(?:[^']|'')*'|(?<![\w$])\d+/g, '?'))
  const exactIdOf = (bound: typeof values) =>
    statementIdOf(sql.trim(), ...bound.map((each) => each?.toString('latin1')))
  if (error === undefined) {
    if ((statement === undefined && !isAutocommit) || commandTagOf(frames) === 'ROLLBACK') return []
    // A statement that is only prepared fails before it has values.
    const ids = new Set([shapeId, exactIdOf([]), exactIdOf(values)])
    return [...Array.from(ids, (id) => ({ id })), ...creationsOf(sql)]
  }
  const { C: state = '', M: message = '', W: context = '' } = readErrorFields(error)
  if (state === IN_FAILED_TRANSACTION) return []
  const probed = probedRelationOf(sql, message)
  return [
    failureResultOf({
      shapeId,
      exactId: exactIdOf(values),
      text: abbreviateSql((parsedSql === undefined && shown) || showStatement(sql), TEXT_WIDTH_MAX),
      message: showOutcome(frames)!,
      isProgrammingError: PROGRAMMING_ERROR.test(state) && !EXPECTED_ERROR.test(state),
      isInRoutine: ROUTINE_CONTEXT.test(context),
      creationId: probed === undefined ? undefined : relationIdOf(probed),
    }),
  ]
}
