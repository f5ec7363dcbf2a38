/** Splits SQL text into statements, and classifies them. */

export interface PostgresStatement {
  readonly sql: string
  /** In lower case, without comments, quotes around names, and the contents of string constants. Bodies in dollar quotes stay. */
  readonly code: string
}

const TOKEN =
  /--[^\n\r]*|\/\*|[eE]'(?:[^'\\]|\\[\s\S]|'')*'|'(?:[^']|'')*'|"(?:[^"]|"")*"|\$(?:[\p{L}_][\p{L}\d_]*)?\$|\$\d+|[\p{L}_][\p{L}\d_$]*|\s+|[\s\S]/uy

/** Block comments nest. */
function endOfComment(text: string, start: number): number {
  const marks = /\/\*|\*\//g
  marks.lastIndex = start
  let depth = 0
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    depth += mark[0] === '/*' ? 1 : -1
    if (depth === 0) return marks.lastIndex
  }
  return text.length
}

/** Yields each token as `PostgresStatement.code` has it, with the offset after it. */
export function* tokensOf(text: string): Generator<[code: string, end: number]> {
  for (let at = 0; at < text.length;) {
    const start = at
    TOKEN.lastIndex = at
    const token = TOKEN.exec(text)![0]
    at += token.length
    if (token === '/*') at = endOfComment(text, start)
    if (/^(--|\/\*|\s)/.test(token)) yield [' ', at]
    else if (/^[eE]?'./s.test(token)) yield ["''", at]
    else if (/^\$.*\$$/.test(token)) {
      const close = text.indexOf(token, at)
      at = close < 0 ? text.length : close + token.length
      yield [text.slice(start, at).toLowerCase(), at]
    } else yield [token.length > 2 && token[0] === '"' ? nameOf(token) : token.toLowerCase(), at]
  }
}

/** A quoted name must not look like punctuation. */
const nameOf = (quoted: string): string =>
  quoted.toLowerCase().replace(/[^\p{L}\d_$]+/gu, (run) => (run === '"' ? ' ' : '_'))

const CACHED_MAX = 2_000
const cache = new Map<string, readonly PostgresStatement[]>()

/** Leaves out empty statements. A semicolon inside parentheses or `BEGIN ATOMIC … END` does not end one. */
export function splitQuery(text: string): readonly PostgresStatement[] {
  const known = cache.get(text)
  if (known !== undefined) return known
  const statements: PostgresStatement[] = []
  let [start, code, depth, blocks] = [0, '', 0, 0]
  const finish = (end: number): void => {
    if (code.trim() !== '') statements.push({ sql: text.slice(start, end), code: code.replace(/\s+/g, ' ').trim() })
    start = end + 1
    code = ''
  }
  for (const [token, end] of tokensOf(text)) {
    if (token === '(') depth++
    else if (token === ')') depth--
    else if (token === 'atomic' ? /\bbegin\s+$/.test(code) : token === 'case' && blocks > 0) blocks++
    else if (token === 'end' && blocks > 0) blocks--
    if (token === ';' && depth <= 0 && blocks === 0) finish(end - 1)
    else code += token
  }
  finish(text.length)
  if (cache.size >= CACHED_MAX) cache.clear()
  cache.set(text, statements)
  return statements
}

export const beginsTransaction = ({ code }: PostgresStatement): boolean => /^(begin|start transaction)\b/.test(code)

export const controlsTransaction = ({ code }: PostgresStatement): boolean =>
  /^(begin|start transaction|commit|end|rollback|abort|savepoint|release)\b/.test(code)

/** The routine that a statement calls, if it does nothing else. */
export function soleCalleeOf({ code }: PostgresStatement): string | undefined {
  const call = /^(?:call|select(?: [^()]* from)?) (?:\w+ ?\. ?)?(\w+) ?\([^()]*\)(?: ?(?:as )?\w+)?$/.exec(code)
  return /\bfrom\b.*\bfrom\b/.test(code) ? undefined : call?.[1]
}

/** Whether it reads and changes nothing that other sessions can see. */
export const isSessionLocal = (statement: PostgresStatement): boolean =>
  beginsTransaction(statement) ||
  /^(set (?!constraints|transaction snapshot)|show |reset |savepoint )/.test(statement.code)

/** Whether it may hold locks until its commit, and behaves the same inside a transaction block. */
export function mayDelayCommit({ code }: PostgresStatement): boolean {
  if (/^(do|call)\b/.test(code)) return code.startsWith('do') && !/\b(commit|rollback)\s*(;|and\b)/.test(code)
  if (/^(create|alter|drop)\b/.test(code)) return !/^[^$]*\bconcurrently\b/.test(code)
  return /^(\(|(select|insert|update|delete|merge|with|values|table|execute|truncate|refresh|explain)\b)/.test(code)
}
