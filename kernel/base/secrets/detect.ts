/**
 * Recognises the secrets in data and source code, by the names that they have. Protocols use some of these names for ordinary
 * values, such as fencing tokens, and masking those would make a counterexample unreadable.
 */
import { MASK, PLAIN_VALUE, SECRET_VARIABLE, URL_PASSWORD } from './redactor.js'

/** The shortest value that is masked wherever it occurs. */
export const DISTINCTIVE_LENGTH_MIN = 6
const PASSWORD_NAME = /(pass(word|wd|phrase)|pwd)s?$/i
const CREDENTIAL_NAME =
  /(secret|credential|authorization|(api|access|private|secret|signing|encryption)_?key|(api|access|auth|bearer|refresh)_?token)s?$/i
const AUTHORIZATION_SCHEME = /^(Bearer|Basic|Token) /i
/** A port before a path with an `@`, a placeholder, or a value of the option `credentials` of `fetch`. */
const NOT_A_PASSWORD = /^\d{1,5}\/|\$\{|\{\{|^same-origin$/
const CONNECTION_PASSWORD = /\b(?:password|pwd|(?<=[?&])(?:api_?key|access_token|secret))=([^\s&;'"`]+)/gi
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]+)/g
/** `name: 'value'` or `name = 'value'`; also as a comparison, as a default after `??` or `||`, and at the start of a list or an object. */
const NAMED_LITERAL =
  /(?<![\w$-])([\w$-]+)(?=["']?\]?(?:\s*:\s*string)?\s*(?::|[!=]?==?|\?\?|\|\|)\s*(\[\s*|\{\s*["']?(?!(?:type|kind)["'\s:])[\w-]+["']?\s*:\s*)?(["'`])((?:\\.|(?!\3)[^\\\n])*)\3)/g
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
const PROTOCOL_TOKEN_NAME = /(fenc(e|ing)|lock|lease)_token|token_(holder|owner)/i

const isValue = (text: string): boolean => text !== '' && text !== MASK && !NOT_A_PASSWORD.test(text)
const inSnakeCase = (name: string): string => name.replace(/(?<=[a-z\d])(?=[A-Z])|-/g, '_')

/** A test password such as `postgres` is also an ordinary word, and cannot be masked everywhere. */
export const isDistinctive = (value: string): boolean =>
  value.length >= DISTINCTIVE_LENGTH_MIN && !PLAIN_VALUE.test(value) && !/^[a-z]{1,11}$/.test(value)

const isCredential = (name: string, value: string): boolean =>
  isValue(value) && (PASSWORD_NAME.test(name) || (CREDENTIAL_NAME.test(inSnakeCase(name)) && isDistinctive(value)))

/** Such as a fencing token, `token: 'lease-7'`, or `token: 'timeline-and-lsn'`, which selects a kind of token. */
const isProtocolToken = (name: string, value: string): boolean =>
  PROTOCOL_TOKEN_NAME.test(inSnakeCase(name)) || (/[tT]oken/.test(name) && /^[a-z]+((-[a-z]+)+|-\d{1,4})$/.test(value))

/** For a setting, the names count that would count for an environment variable. */
export function isSecretSetting(name: string, value: string): boolean {
  if (isCredential(name, value)) return true
  const isOpaque = isValue(value) && isDistinctive(value) && !/\s/.test(value) && !isProtocolToken(name, value)
  return isOpaque && SECRET_VARIABLE.test(inSnakeCase(name))
}

/** Whether everything below the name is secret, as in `passwords: { admin: … }`. */
const isSecretGroup = (name: string, isSettings: boolean): boolean =>
  PASSWORD_NAME.test(name) || CREDENTIAL_NAME.test(inSnakeCase(name)) || (isSettings && /tokens$/i.test(name))

/** A group may also describe a secret, as a schema does with its types and messages. */
const isSecretMember = (group: string, value: string): boolean =>
  isDistinctive(value) && !/\s/.test(value) && isSecretSetting(group, value)

/** The passwords of URLs and connection strings, and the lines of private keys. */
const secretsWithin = (text: string): string[] =>
  [
    // A URL ends with its string.
    ...Array.from(text.replace(/["'`]/g, ' ').matchAll(URL_PASSWORD), (match) => match[2]!),
    ...Array.from(text.matchAll(CONNECTION_PASSWORD), (match) => match[1]!),
    ...[...text.matchAll(PRIVATE_KEY)].flatMap((match) => match[1]!.split(/\\n|[^\w+/=]/).filter(isDistinctive)),
  ].filter(isValue)

/** `isSettings` is false for the states and messages of a run. `group` is the name of a secret that encloses `data`. */
export function secretsInData(data: unknown, isSettings: boolean, name = '', group?: string): string[] {
  if (typeof data === 'string') {
    const value = data.replace(AUTHORIZATION_SCHEME, '')
    if ((isSettings ? isSecretSetting : isCredential)(name, value)) return [value]
    const within = /[:=-]/.test(data) ? secretsWithin(data) : []
    const isMember = group !== undefined && !TAG_NAME.test(name) && isSecretMember(group, value)
    return isMember ? [value, ...within] : within
  }
  if (typeof data !== 'object' || data === null) return []
  const inner = group ?? (isSecretGroup(name, isSettings) ? name : undefined)
  if (!Array.isArray(data))
    return Object.entries(data).flatMap(([key, field]) => secretsInData(field, isSettings, key, inner))
  // Headers and the entries of maps are pairs.
  const isPair = data.length === 2 && typeof data[0] === 'string' && /^(headers|(?!\$set)\W.*)$/.test(name)
  return isPair
    ? secretsInData(data[1], isSettings, data[0], inner)
    : data.flatMap((item) => secretsInData(item, isSettings, name, inner))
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
  const named = [...text.matchAll(NAMED_LITERAL)].flatMap(([, name, opening, , literal]) => {
    const value = literal!.replace(AUTHORIZATION_SCHEME, '')
    return (opening === undefined ? isSecretSetting : isCredential)(name!, value) ? value : []
  })
  const computed = [...text.matchAll(NAMED_EXPRESSION)].flatMap(([, name, expression]) =>
    Array.from(expression!.matchAll(OPAQUE_LITERAL), (match) => match[2]!).filter(
      (value) => isCredential(name!, value) && !named.includes(value),
    ),
  )
  const grouped = [...text.matchAll(NAMED_GROUP)].flatMap(({ 0: opening, 1: name, index }) =>
    isSecretGroup(name!, true)
      ? literalsInGroup(text, index + opening.length)
          .map((literal) => literal.replace(AUTHORIZATION_SCHEME, ''))
          .filter((value) => isSecretMember(name!, value))
      : [],
  )
  return [...new Set([...named, ...computed, ...grouped, ...secretsWithin(text)])]
}
