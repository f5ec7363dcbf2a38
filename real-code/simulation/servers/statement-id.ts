/** Identifies a statement in the results of a check, which would otherwise carry its whole text between threads. */
import { hash } from 'node:crypto'
import type { StatementResult } from '../../../kernel/index.js'

const ID_LENGTH = 12

export const statementIdOf = (...parts: readonly unknown[]): string =>
  hash('sha256', JSON.stringify(parts), 'base64url').slice(0, ID_LENGTH)

/** The id of an additional result of each statement that creates the object. */
export const creationIdOf = (...name: string[]): string => statementIdOf('creation', name)

interface StatementFailure {
  /** The id of the statement without its values. */
  readonly shapeId: string
  /** The id of the statement with its values. */
  readonly exactId: string
  readonly text: string
  readonly message: string
  readonly isProgrammingError: boolean
  /** Whether a function, trigger or script raised it. Another call may succeed only because it skips the faulty line. */
  readonly isInRoutine: boolean
  readonly creationId: string | undefined
}

/** A success with other values accounts for a rejection, but says nothing about a programming error. */
export function failureResultOf(failure: StatementFailure): StatementResult {
  const { shapeId, exactId, text, message, isProgrammingError, isInRoutine, creationId } = failure
  const error = { message, isProgrammingError, ...(creationId !== undefined && { creationId }) }
  if (!isProgrammingError) return { id: shapeId, text, error }
  if (isInRoutine) return { id: statementIdOf('routine', shapeId, message), text, error }
  return { id: statementIdOf('error', exactId), text, error: { ...error, successId: exactId } }
}
