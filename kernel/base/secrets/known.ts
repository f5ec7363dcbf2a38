/**
 * The secrets that this thread has come across, and their masking in reports. A value that has the name of a secret in one
 * place may have no name in the next, so it is remembered.
 */
import { DISTINCTIVE_LENGTH_MIN, isDistinctive, secretsInData, secretsInSource } from './detect.js'
import { createValueRedactor, MASK, type Redactor, spellingsOf } from './redactor.js'

const known = new Set<string>()
let listEnvironment = (): readonly string[] => []
let redactor: Redactor | undefined

export function declareSecrets(values: readonly string[]): void {
  for (const value of values) {
    if (known.has(value) || !isDistinctive(value)) continue
    known.add(value)
    redactor = undefined
  }
}

export const knownSecrets = (): string[] => [...known]

/** Call it after a model has run, which may have loaded further variables. */
export const rememberEnvironment = (): void => declareSecrets(listEnvironment())

/** `list` returns the secrets among the environment variables, which only the host can read. */
export function setEnvironmentSecrets(list: () => readonly string[]): void {
  listEnvironment = list
  rememberEnvironment()
}

/** See `secretsInData`. */
export const rememberSecretsIn = (data: unknown, isSettings: boolean): void =>
  declareSecrets(secretsInData(data, isSettings))

/** Code may pass on a value of its settings under any name, or under none. */
export const rememberSecretsInSource = (text: string): void => declareSecrets(secretsInSource(text))

/** The text may have been shortened in the middle of a secret. */
function maskCutSecrets(text: string, spellings: readonly string[]): string {
  return text.replace(/[^…]*…|.+/gs, (part) => {
    for (const secret of part.endsWith('…') ? spellings : []) {
      const start = part.lastIndexOf(secret.slice(0, DISTINCTIVE_LENGTH_MIN))
      if (start >= 0 && secret.startsWith(part.slice(start, -1))) return `${part.slice(0, start)}${MASK}…`
    }
    return part
  })
}

/** `undefined` if there is nothing to mask. */
function currentRedactor(): Redactor | undefined {
  if (known.size > 0 && redactor === undefined) {
    const maskWhole = createValueRedactor([...known])
    const spellings = [...known].flatMap(spellingsOf)
    redactor = (text) => (text.includes('…') ? maskCutSecrets(maskWhole(text), spellings) : maskWhole(text))
  }
  return redactor
}

export const maskText = (text: string): string => currentRedactor()?.(text) ?? text

/** Also masks the secrets that the source code spells out. */
export function maskSource(text: string): string {
  const secrets = secretsInSource(text)
  declareSecrets(secrets)
  const maskLiteral = createValueRedactor(secrets)
  // A password that is an ordinary word may also be the name of a variable.
  return maskText(secrets.length === 0 ? text : text.replace(/(["'`])(?:\\.|(?!\1)[^\\\n])*\1/g, maskLiteral))
}

/** Masks the strings and keys of JSON data. Returns the same object if it holds no known secret. */
export function maskData<T>(data: T): T {
  const redact = currentRedactor()
  if (redact === undefined) return data
  const mask = (value: unknown): unknown => {
    if (typeof value === 'string') return redact(value)
    if (typeof value !== 'object' || value === null) return value
    const isList = Array.isArray(value)
    const entries = Object.entries(value)
    const masked = entries.map(([key, field]) => [isList ? key : redact(key), mask(field)] as const)
    if (masked.every(([key, field], i) => key === entries[i]![0] && Object.is(field, entries[i]![1]))) return value
    return isList ? masked.map(([, item]) => item) : Object.fromEntries(masked)
  }
  return mask(data) as T
}
