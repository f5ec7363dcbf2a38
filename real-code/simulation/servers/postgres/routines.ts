/**
 * Adds preemption points to the bodies of functions, procedures and `DO` blocks. Each of their queries takes its own
 * snapshot and locks, so other sessions can come between two of them.
 */

import { PREEMPT } from './instrumentation.js'
import {
  accessesData,
  type BodyToken,
  bodyPhrasesOf,
  bodyTokensOf,
  HEADER_ENDS,
  isInlinable,
  mayMakeSeveralQueries,
} from './phrases.js'
import { abbreviateSql } from './sql-text.js'
import { splitQuery } from './statements.js'

export interface Routine {
  readonly name: string
  readonly body: string
  /** Whether its transaction may commit right after it, with no pause in between. */
  readonly precedesCommit: boolean
}

const LABEL_WIDTH_MAX = 160

/** The label is encoded, so that no search for features finds words in it. */
const preemption = (routine: string, text: string, isCompound = false): string =>
  `${PREEMPT}('${Buffer.from(JSON.stringify([routine, abbreviateSql(text, LABEL_WIDTH_MAX), isCompound])).toString('hex')}')`

export const hasPreemptions = (body: string): boolean => body.includes(`${PREEMPT}(`)

/**
 * The additions leave `FOUND`, `ROW_COUNT` and the line numbers as they are.
 * @param callees the names of the functions that may read or write
 */
export function instrumentPlpgsql({ name, body, precedesCommit }: Routine, callees: ReadonlySet<string>): string {
  const insertions: (readonly [offset: number, text: string])[] = []
  /** For each open loop, the preemption before it tests its condition again. */
  const loops: (string | undefined)[] = []
  /** For each open `CASE`, its offset if it compares a value, and `undefined` if it tests conditions. */
  const cases: (number | undefined)[] = []
  let [isDeclaring, depth] = [false, 0]
  let label: BodyToken | undefined
  for (const phrase of bodyPhrasesOf(body)) {
    const [{ code: first, start }, second] = phrase as [BodyToken, BodyToken?]
    const text = body.slice(start, phrase.at(-1)!.end).replace(/;$/, '')
    const isAccess = accessesData(phrase, callees)
    // `CONTINUE` goes straight to the condition of its loop.
    const retest = first === 'continue' ? loops.findLast(Boolean) : undefined
    const point = preemption(name, text, retest !== undefined || mayMakeSeveralQueries(phrase, body, callees))
    const insertStatement = (call: string) => insertions.push([label?.start ?? start, `if ${call} then end if; `])
    if (first === 'declare' || first === 'begin') {
      isDeclaring = first === 'declare'
      if (!isDeclaring) depth++
    } else if (isDeclaring) {
      if (isAccess && !phrase.some(({ code }) => code === 'cursor'))
        insertions.push([start, `faultline_${start} pg_catalog.bool := ${point}; `])
    } else if (first === 'end' && second?.code === 'loop') {
      const again = loops.pop()
      if (again !== undefined) insertStatement(again)
    } else if (first === 'end' && second?.code === 'case') cases.pop()
    else if (first === 'exception' || (first === 'end' && second?.code !== 'if')) {
      if (precedesCommit && depth === 1) insertStatement(preemption(name, 'end'))
      if (first === 'end') depth--
    } else if (first === 'elsif' || first === 'elseif' || first === 'when') {
      const comparison = first === 'when' ? cases.at(-1) : undefined
      if (isAccess && comparison === undefined) insertions.push([start, `${first} ${point} then `])
      else if (isAccess) insertions.push([comparison!, `if ${preemption(name, text, true)} then end if; `])
    } else if (isAccess || (precedesCommit && first === 'return')) insertStatement(point)
    else if (retest !== undefined) insertStatement(retest)
    if (first === 'case') cases.push(phrase.length === 1 ? undefined : start)
    if (HEADER_ENDS.get(first) === 'loop') loops.push(first === 'while' && isAccess ? point : undefined)
    label = first === '<' ? phrase[0] : undefined
  }
  return insertions
    .sort(([a], [b]) => a - b)
    .reduceRight((text, [at, added]) => text.slice(0, at) + added + text.slice(at), body)
}

export function instrumentSql({ name, body }: Routine): string {
  const statements = splitQuery(body)
  return statements.length < 2 && statements.every(({ sql }) => isInlinable(bodyTokensOf(sql)))
    ? body
    : statements.map(({ sql }) => `select ${preemption(name, sql)};${sql}\n`).join(';')
}
