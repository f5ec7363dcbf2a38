/** Divides the body of a routine into phrases, and tells which of them make queries. */
import { tokensOf } from './statements.js'

export interface BodyToken {
  readonly code: string
  readonly start: number
  readonly end: number
  /** The number of parentheses and brackets around it. */
  readonly depth: number
}

export type BodyPhrase = readonly BodyToken[]

const SHARED_ACCESS =
  /^(select|insert|update|delete|merge|table|perform|execute|call|do|commit|rollback|lock|truncate|open|fetch|move|create|alter|drop|refresh|constraints|nextval|setval|pg_\w*advisory\w+)$/
const QUERY_START =
  /^(select|insert|update|delete|merge|with|table|values|perform|call|create|alter|drop|lock|truncate)$/
/** The token that ends the header of a compound statement. PL/pgSQL itself takes the first one outside parentheses. */
export const HEADER_ENDS: ReadonlyMap<string, string> = new Map([
  ...['if', 'elsif', 'elseif', 'when'].map((word) => [word, 'then'] as const),
  ...['while', 'for', 'foreach'].map((word) => [word, 'loop'] as const),
  ...['declare', 'begin', 'else', 'loop', 'exception'].map((word) => [word, word] as const),
])

export function bodyTokensOf(body: string): BodyToken[] {
  const tokens: BodyToken[] = []
  let [start, depth] = [0, 0]
  for (const [code, end] of tokensOf(body)) {
    if (code === ')' || code === ']') depth--
    if (code !== ' ') tokens.push({ code: body[start] === '"' ? `"${code.trim()}` : code, start, end, depth })
    if (code === '(' || code === '[') depth++
    start = end
  }
  return tokens
}

/** Yields the simple statements, the declarations, the labels, and the headers of compound statements. */
export function* bodyPhrasesOf(body: string): Generator<BodyPhrase> {
  const tokens = bodyTokensOf(body)
  const after = (from: number, last: string): number => {
    for (let i = from; i < tokens.length; i++) if (tokens[i]!.depth === 0 && tokens[i]!.code === last) return i + 1
    return tokens.length
  }
  const endOf = (at: number, { code }: BodyToken): number => {
    // A compiler option, such as `#variable_conflict use_column`.
    if (code === '#') return at + 3
    if (code === '<') return after(at, '>') + 1
    return code === 'case' ? Math.max(after(at, 'when') - 1, at + 1) : after(at, HEADER_ENDS.get(code) ?? ';')
  }
  for (let at = 0; at < tokens.length;) {
    const end = endOf(at, tokens[at]!)
    yield tokens.slice(at, end)
    at = end
  }
}

/** PL/pgSQL allows a `FROM` clause after any expression, as in `n := count(*) from t`. */
const hasFromClause = (phrase: BodyPhrase): boolean =>
  phrase.some(({ code, depth }, i) => code === 'from' && depth === 0 && phrase[i - 1]?.code !== 'distinct')

const hasRange = (phrase: BodyPhrase): boolean =>
  phrase.some(({ code, depth }, i) => code === '.' && depth === 0 && phrase[i + 1]?.code === '.')

/** A `FOR` loop without a range runs a query, which may be that of a declared cursor. */
const isQueryLoop = (phrase: BodyPhrase): boolean => phrase[0]?.code === 'for' && !hasRange(phrase)

/** A function of one row can also be written like a field of that row. */
const mayBeCall = (phrase: BodyPhrase, i: number): boolean => phrase[i + 1]?.code === '(' || phrase[i - 1]?.code === '.'

const namesAccess = (phrase: BodyPhrase, callees: ReadonlySet<string>): boolean =>
  hasFromClause(phrase) ||
  phrase.some(({ code }, i) => SHARED_ACCESS.test(code) || (mayBeCall(phrase, i) && callees.has(code.replace('"', ''))))

/** `callees` are the names of the functions that may read or write. */
export const accessesData = (phrase: BodyPhrase, callees: ReadonlySet<string>): boolean =>
  isQueryLoop(phrase) || namesAccess(phrase, callees)

/** Whether the planner may inline a function with this one SQL statement, which then has no snapshot of its own. */
export const isInlinable = (phrase: BodyPhrase): boolean =>
  phrase[0]?.code === 'select' && !hasFromClause(phrase) && !phrase.slice(1).some(({ code }) => code === 'select')

/** Whether the command of `EXECUTE` is computed, or has several statements. `operand` starts with that command. */
function mayBeScript(operand: BodyPhrase, body: string): boolean {
  const isText = (token: BodyToken | undefined) => /^(''|\$.*\$)$/s.test(token?.code ?? '')
  const texts = operand.filter(isText).map(({ start, end }) => body.slice(start, end))
  return !isText(operand[operand[0]?.code === 'format' ? 2 : 0]) || /;\W*\w|^\W*do\b/i.test(texts.join(' '))
}

/** PL/pgSQL evaluates each bound of a loop and each argument of `RAISE`, `USING` or a cursor as a query of its own. */
export function mayMakeSeveralQueries(phrase: BodyPhrase, body: string, callees: ReadonlySet<string>): boolean {
  const outer = phrase.filter(({ depth }) => depth === 0)
  if (phrase[0]!.code === 'do') return true
  if (outer.some(({ code }) => QUERY_START.test(code))) return false
  const execute = phrase.findIndex(({ code, depth }) => code === 'execute' && depth === 0)
  if (execute >= 0 && mayBeScript(phrase.slice(execute + 1), body)) return true
  const operands: BodyToken[][] = [[]]
  for (const [i, token] of phrase.entries()) {
    operands.at(-1)!.push(token)
    const isRange = token.code === '.' && phrase[i + 1]?.code === '.'
    if (token.depth === 0 && (isRange || /^(,|using|by|execute|open)$/.test(token.code))) operands.push([])
  }
  const isCursorLoop = isQueryLoop(phrase) && execute < 0 && phrase[3]?.code !== '('
  return operands.filter((operand) => namesAccess(operand, callees)).length + Number(isCursorLoop) > 1
}
