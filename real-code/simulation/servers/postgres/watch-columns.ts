/** Finds the columns of a query of `watch` whose names differ from those that a property would expect. */
import { tokensOf } from './statements.js'

const CAMEL_CASE = /^\p{Ll}[\p{L}\d_]*\p{Lu}[\p{L}\d_]*$/u

/** Returns the cause and the fix, as a clause that follows the name of the query. */
export function columnProblemOf(sql: string, columns: readonly string[]): string | undefined {
  const repeated = columns.find((column, at) => columns.indexOf(column) < at)
  if (repeated !== undefined)
    return `has several columns named "${repeated}", of which properties would see only the last; list the columns, and rename them with AS`
  const words = [...tokensOf(sql)].map(([, end], i, all) => sql.slice(all[i - 1]?.[1] ?? 0, end))
  const folded = words.find(
    (word) => CAMEL_CASE.test(word) && columns.includes(word.toLowerCase()) && !words.includes(word.toLowerCase()),
  )
  if (folded === undefined) return undefined
  return `has the column ${folded}, which PostgreSQL names ${folded.toLowerCase()}, so a property that reads ${folded} would find nothing; write it in lower case, or end it with AS "${folded}"`
}
