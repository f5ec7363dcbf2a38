/** Identifies a statement in the results of a check, which would otherwise carry its whole text between threads. */
import { hash } from 'node:crypto'

const ID_LENGTH = 12

/** `shape` is the statement without its values. */
export const statementIdOf = (shape: string): string => hash('sha256', shape, 'base64url').slice(0, ID_LENGTH)

/** The id of an additional result of each statement that creates the object. */
export const creationIdOf = (...name: string[]): string => statementIdOf(JSON.stringify(name))
