/** Finds the values in data, text, source code and environments, with their names. `rule.ts` decides which are secrets. */
import { URL_PASSWORD } from './redactor.js'
import { classifyName, isDistinctive, isSecret } from './rule.js'

const AUTHORIZATION_SCHEME = /^(Bearer|Basic|Token) /i
/** The parts of connection strings that are known by their position, each with the name that it stands for. */
const POSITIONAL_CREDENTIALS: readonly (readonly [name: string, pattern: RegExp])[] = [
  ['password', URL_PASSWORD],
  // `https://token@host`
  ['token', /(:\/\/)([^\s:/@]+)(?=:?@)/g],
  // Go's MySQL driver: `user:password@tcp(host)/database`
  ['password', /(?<![^\s=])([\w.-]+:)(?!\/\/)(\S+)(?=@(?:(?:tcp[46]?|unix)?\(|\/))/g],
  ['password', /(jdbc:oracle:\w+:\w+\/)(\S+)(?=@)/g],
]
/** In `http://api:3000/users/ann@example.com`, this is where a password would be. */
const PORT_AND_PATH = /^\d{1,5}\//
/** A quick test that all text with a secret inside passes. */
const MAY_ENCLOSE_SECRET = /["'`@=]|-----/
const PARAMETER = /(?<![\w.-])([\w.-]+)=(?![=>])(?=([^\s&;'"`]+))/g
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]+)/g
/** `name: 'value'` or `name = 'value'`; also as a comparison, as a default after `??` or `||`, and as EDN's `:name "value"`. */
const NAMED_LITERAL =
  /(?<![\w$-])([\w$-]+)(?![\w$-])(?=(?:["']?\]?(?:\s*:\s*string)?\s*(?::|[!=]?==?|\?\?|\|\|)|(?<=:[\w-]+) )\s*(["'`])((?:\\.|(?!\2)[^\\\n])*)\2)/g
/** `name: expression`, up to the end of the line or a comma outside parentheses. */
const NAMED_EXPRESSION =
  /(?<![\w$-])([\w$-]+)(?=["']?\s*[:=]\s*(?![\s"'`=>{[])((?:\([^()\n]{0,200}\)|[^,;(){}\n]){1,200}))/g
/** Unlike the name of a variable, a header or a file, it mixes lower-case letters and digits. */
const OPAQUE_LITERAL = /(["'`])(?!base64|[./])(?=[^\s"'`]*[a-z])(?=[^\s"'`]*\d)([^\s"'`]{8,})\1/g
/** `name: {` or `name = [`; also with a type, or inside a call such as `new Map([`. */
const NAMED_GROUP =
  /(?<![\w$-])([\w$-]+)["']?\]?\s*(?::[^=\n(){}]{1,80}=|[:=])\s*(?:(?:new )?[A-Z][\w.]*(?:<[^()\n]{1,80}>)?\(\s*)?(?=[[{])/g
/** A comment, a bracket, or a string, with its name if that is a `TAG_NAME`. */
const GROUP_TOKEN =
  /\/\/.*|\/\*[\s\S]*?\*\/|[[\]{}]|(?:["']?\b(type|kind)["']?\s*:\s*)?(["'`])((?:\\.|(?!\2)[^\\\n])*)\2/g
/** These say what a group holds. */
const TAG_NAME = /^(type|kind)$/

/** Returns the secret in `text` as a list, which is empty if there is none. */
function namedSecret(name: string, text: string): string[] {
  if (classifyName(name) === 'ordinary') return []
  const value = text.replace(AUTHORIZATION_SCHEME, '')
  return isSecret(name, value) ? [value] : []
}

const isProse = (text: string): boolean => /\s/.test(text) && !text.split(/\s+/).some((word) => isSecret('token', word))

/** For a value below a secret's name, as in `passwords: { admin: … }`. A group may also describe a secret, as a schema does. */
const memberSecret = (group: string, text: string): string[] =>
  namedSecret(group, text).filter((value) => isDistinctive(value) && !isProse(value))

function positionalCredentials(text: string): string[] {
  // A connection string ends with its quotes.
  const unquoted = text.replace(/["'`]/g, ' ')
  return POSITIONAL_CREDENTIALS.flatMap(([name, pattern]) =>
    [...unquoted.matchAll(pattern)].flatMap(([, , value]) =>
      PORT_AND_PATH.test(value!) ? [] : namedSecret(name, value!),
    ),
  )
}

/** A pattern overflows the stack on a match of millions of characters. A secret with its name is shorter than the overlap. */
const WINDOW = { length: 500_000, overlap: 100_000 }

/** The secrets of quoted fields and connection strings, and the lines of private keys. */
function secretsInText(text: string): string[] {
  if (text.length <= WINDOW.length) return secretsInWindow(text)
  const step = WINDOW.length - WINDOW.overlap
  const starts = Array.from({ length: Math.ceil(text.length / step) }, (_, i) => i * step)
  return starts.flatMap((start) => secretsInWindow(text.slice(start, start + WINDOW.length)))
}

function secretsInWindow(text: string): string[] {
  return [
    ...[...text.matchAll(NAMED_LITERAL)].flatMap(([, name, , literal]) => namedSecret(name!, literal!)),
    ...(text.includes('@') ? positionalCredentials(text) : []),
    ...[...text.matchAll(PARAMETER)].flatMap(([, name, value]) => namedSecret(name!, value!)),
    ...[...text.matchAll(PRIVATE_KEY)].flatMap((match) => match[1]!.split(/\\n|[^\w+/=]/).filter(isDistinctive)),
  ]
}

/** Whether a list ends with a name and its value: a header, an entry of a map, or a step of a transaction. */
function isEntry(list: readonly unknown[], name: string): boolean {
  if (typeof list.at(-2) !== 'string') return false
  if (list.length === 2) return /^(headers|(?!\$set)\W.*)$/.test(name)
  return list.length === 3 && (list[0] === 'r' || list[0] === 'w')
}

/** `name` is that of `data` itself. */
export function secretsInData(data: unknown, name = ''): string[] {
  const secrets: string[] = []
  collectSecrets(data, name, undefined, secrets)
  return secrets
}

/** `group` is the nearest secret's name that encloses `value`. This runs for every value of a history, so it allocates little. */
function collectSecrets(value: unknown, name: string, group: string | undefined, secrets: string[]): void {
  if (typeof value === 'string') {
    if (classifyName(name) !== 'ordinary') secrets.push(...namedSecret(name, value))
    else if (group !== undefined && !TAG_NAME.test(name)) secrets.push(...memberSecret(group, value))
    collectEnclosedSecrets(value, secrets)
  }
  // The key of a map can be a connection string.
  collectEnclosedSecrets(name, secrets)
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return
  const inner = classifyName(name) === 'ordinary' ? group : name
  if (!Array.isArray(value)) {
    const fields = value as Readonly<Record<string, unknown>>
    // In an operation of a key-value store, the key names the value.
    const valueName = typeof fields.key === 'string' ? fields.key : 'value'
    for (const key of Object.keys(fields))
      collectSecrets(fields[key], key === 'value' ? valueName : key, inner, secrets)
  } else if (isEntry(value, name)) collectSecrets(value.at(-1), value.at(-2), inner, secrets)
  else for (const item of value) collectSecrets(item, name, inner, secrets)
}

function collectEnclosedSecrets(text: string, secrets: string[]): void {
  if (MAY_ENCLOSE_SECRET.test(text)) for (const secret of secretsInText(text)) secrets.push(secret)
}

/** The strings in the object or list that opens at `start`, without keys and tags. */
function literalsInGroup(text: string, start: number): string[] {
  const literals: string[] = []
  const rest = text.slice(start)
  let depth = 0
  for (const { 0: token, 1: tag, 3: literal, index } of rest.matchAll(GROUP_TOKEN)) {
    if (token === '{' || token === '[') depth += 1
    else if (token === '}' || token === ']') depth -= 1
    else if (literal !== undefined && tag === undefined && rest[index + token.length] !== ':') literals.push(literal)
    if (depth === 0) break
  }
  return literals
}

/** Takes JavaScript, TypeScript or JSON, and returns the secrets as they are spelled there. */
export function secretsInSource(text: string): string[] {
  const computed = [...text.matchAll(NAMED_EXPRESSION)].flatMap(([, name, expression]) =>
    [...expression!.matchAll(OPAQUE_LITERAL)].flatMap(([, , literal]) => namedSecret(name!, literal!)),
  )
  const grouped = [...text.matchAll(NAMED_GROUP)].flatMap(({ 0: opening, 1: name, index }) =>
    classifyName(name!) === 'ordinary'
      ? []
      : literalsInGroup(text, index + opening.length).flatMap((literal) => memberSecret(name!, literal)),
  )
  return [...new Set([...secretsInText(text), ...computed, ...grouped])]
}

/** A variable with any secret's name counts as a password, because its value is not one that a protocol has made up. */
export function secretsInEnvironment(env: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(env).flatMap(([name, value = '']) => {
    const isSwitchOrFolder = /^(\d|true|false)$/i.test(value) || /^(OLD)?PWD$/.test(name)
    return [...(classifyName(name) === 'ordinary' || isSwitchOrFolder ? [] : [value]), ...secretsInText(value)]
  })
}
