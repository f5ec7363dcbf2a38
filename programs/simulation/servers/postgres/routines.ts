/**
 * Adds preemption points to the bodies of functions, procedures and `DO` blocks. Each of their queries takes its own
 * snapshot and locks, so other sessions can come between two of them.
 */
import { abbreviate } from './features.js'
import { PREEMPT } from './instrumentation.js'
import { splitQuery, tokensOf } from './statements.js'

export interface Routine {
  readonly name: string
  readonly body: string
  /** Whether its transaction may commit right after it, with no pause in between. */
  readonly precedesCommit: boolean
}

interface Token {
  readonly code: string
  readonly start: number
  readonly end: number
}

const LABEL_WIDTH_MAX = 160
const SHARED_ACCESS =
  /^(select|insert|update|delete|merge|table|perform|execute|call|commit|rollback|lock|truncate|open|fetch|move|create|alter|drop|refresh|nextval|setval|pg_\w*advisory\w+)$/
/** The token that ends the header of a compound statement. PL/pgSQL itself takes the first one outside parentheses. */
const HEADER_ENDS: ReadonlyMap<string, string> = new Map([
  ...['if', 'elsif', 'elseif', 'when'].map((word) => [word, 'then'] as const),
  ...['while', 'for', 'foreach'].map((word) => [word, 'loop'] as const),
  ...['declare', 'begin', 'else', 'loop', 'exception'].map((word) => [word, word] as const),
])

/** The label is encoded, so that no search for features finds words in it. */
const preemption = (routine: string, text: string): string =>
  `${PREEMPT}('${Buffer.from(JSON.stringify([routine, abbreviate(text, LABEL_WIDTH_MAX)])).toString('hex')}')`

export const hasPreemptions = (body: string): boolean => body.includes(`${PREEMPT}(`)

/** Yields the simple statements, the declarations, the labels, and the headers of compound statements. */
function* phrasesOf(body: string): Generator<readonly Token[]> {
  const tokens: Token[] = []
  let start = 0
  for (const [code, end] of tokensOf(body)) {
    if (code !== ' ') tokens.push({ code: body[start] === '"' ? `"${code.trim()}` : code, start, end })
    start = end
  }
  const after = (from: number, last: string): number => {
    for (let [i, depth] = [from, 0]; i < tokens.length; i++) {
      const { code } = tokens[i]!
      if (depth === 0 && code === last) return i + 1
      depth += code === '(' || code === '[' ? 1 : code === ')' || code === ']' ? -1 : 0
    }
    return tokens.length
  }
  const endOf = (at: number, { code }: Token): number => {
    // A compiler option, such as `#variable_conflict use_column`.
    if (code === '#') return at + 3
    if (code === '<') return after(at, '>') + 1
    return code === 'case' ? Math.max(after(at, 'when') - 1, at + 1) : after(at, HEADER_ENDS.get(code) ?? ';')
  }
  for (let at = 0; at < tokens.length; ) {
    const end = endOf(at, tokens[at]!)
    yield tokens.slice(at, end)
    at = end
  }
}

/**
 * The additions leave `FOUND`, `ROW_COUNT` and the line numbers as they are.
 * @param callees the names of the functions that may read or write
 */
export function instrumentPlpgsql({ name, body, precedesCommit }: Routine, callees: ReadonlySet<string>): string {
  const insertions: (readonly [offset: number, text: string])[] = []
  /** For each open loop, the preemption before it tests its condition again. */
  const loops: (string | undefined)[] = []
  const areCasesSearched: boolean[] = []
  let [isDeclaring, depth] = [false, 0]
  let label: Token | undefined
  for (const phrase of phrasesOf(body)) {
    const [{ code: first, start }, second] = phrase as [Token, Token?]
    const point = preemption(name, body.slice(start, phrase.at(-1)!.end).replace(/;$/, ''))
    const insertStatement = (call: string) => insertions.push([label?.start ?? start, `if ${call} then end if; `])
    const isAccess = phrase.some(
      ({ code }, i) => SHARED_ACCESS.test(code) || (phrase[i + 1]?.code === '(' && callees.has(code.replace('"', ''))),
    )
    if (first === 'declare' || first === 'begin') {
      isDeclaring = first === 'declare'
      if (!isDeclaring) depth++
    } else if (isDeclaring) {
      if (isAccess && !phrase.some(({ code }) => code === 'cursor'))
        insertions.push([start, `faultline_${start} pg_catalog.bool := ${point}; `])
    } else if (first === 'end' && second?.code === 'loop') {
      const again = loops.pop()
      if (again !== undefined) insertStatement(again)
    } else if (first === 'end' && second?.code === 'case') areCasesSearched.pop()
    else if (first === 'exception' || (first === 'end' && second?.code !== 'if')) {
      if (precedesCommit && depth === 1) insertStatement(preemption(name, 'end'))
      if (first === 'end') depth--
    } else if (first === 'elsif' || first === 'elseif' || first === 'when') {
      if (isAccess && (first !== 'when' || areCasesSearched.at(-1))) insertions.push([start, `${first} ${point} then `])
    } else if (isAccess || (precedesCommit && first === 'return')) insertStatement(point)
    if (first === 'case') areCasesSearched.push(phrase.length === 1)
    if (HEADER_ENDS.get(first) === 'loop') loops.push(first === 'while' && isAccess ? point : undefined)
    label = first === '<' ? phrase[0] : undefined
  }
  return insertions.reduceRight((text, [at, added]) => text.slice(0, at) + added + text.slice(at), body)
}

/** A body with one statement stays as it is, since the planner may inline it. */
export function instrumentSql({ name, body }: Routine): string {
  const statements = splitQuery(body)
  return statements.length < 2
    ? body
    : statements.map(({ sql }) => `select ${preemption(name, sql)};${sql}\n`).join(';')
}
