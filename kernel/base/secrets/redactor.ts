/** Removes given secrets, however short, from text that is stored or logged, such as the errors of a database driver. */
import { MASK } from './rule.js'

/** Shorter secrets are masked only as whole words, because they occur inside ordinary ones. */
export const SUBSTRING_LENGTH_MIN = 4
/** From the first colon after the user name to the last `@`, so that unescaped delimiters are covered. */
export const URL_PASSWORD = /(:\/\/[^\s:/]*:)(\S+)(?=@)/g
const PASSWORD_FIELD = /((?:password|passwd|pwd|secret|token)["']?\s*=\s*|"password"\s*:\s*)("[^"]*"|'[^']*'|[^\s&]+)/gi

export type Redactor = (text: string) => string

/** Returns the text unchanged if it is not valid percent-encoding. */
export function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

const inJson = (text: string): string => JSON.stringify(text).slice(1, -1)

/**
 * A secret in its usual encodings. Escapes accumulate: a program quotes the secret in an error, and a report quotes the
 * error. A secret that was found in source code has escapes that its value lacks.
 */
export function spellingsOf(secret: string): string[] {
  if (/^[\w.-]+$/.test(secret)) return [secret]
  const spellings = [secret, percentDecoded(secret), secret.replace(/\\([\\"'`])/g, '$1')]
    .flatMap((text) => [
      text,
      encodeURIComponent(text),
      inJson(text),
      // `util.inspect` chooses its quotes by the rest of the string.
      text.replace(/\\/g, '\\$&'),
      text.replace(/[\\']/g, '\\$&'),
    ])
    .flatMap((text) => [text, inJson(text), inJson(inJson(text))])
  return [...new Set(spellings)].filter((text) => text !== '')
}

/** Masks the given secrets in their usual encodings. */
export function createValueRedactor(secrets: readonly string[]): Redactor {
  const patterns = [...new Set(secrets.flatMap(spellingsOf))]
    .sort((a, b) => b.length - a.length)
    .map((secret) => {
      const literal = RegExp.escape(secret)
      return secret.length < SUBSTRING_LENGTH_MIN ? `(?<!\\w)${literal}(?!\\w)` : literal
    })
  const known = patterns.length === 0 ? undefined : new RegExp(patterns.join('|'), 'g')
  return (text) => (known === undefined ? text : text.replace(known, MASK))
}

/** Also masks anything that is written like a password. */
export function createRedactor(secrets: readonly string[]): Redactor {
  const maskKnown = createValueRedactor(secrets)
  return (text) => maskKnown(text).replace(URL_PASSWORD, `$1${MASK}`).replace(PASSWORD_FIELD, `$1${MASK}`)
}
