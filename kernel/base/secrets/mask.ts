/**
 * Masks the known secrets in what a report shows, as `***1`, `***2` and so on.
 *
 * Secrets are numbered in the order in which they are shown, which reveals nothing about them. For that order to be the same
 * with any number of workers, only code that writes a report may call `maskText`, `maskData` or `maskError`.
 */
import { onReload } from '../reload.js'
import { secretsInSource } from './detect.js'
import type { SecretReplacer } from './finder.js'
import { declareSecrets, knownSecretsFinder, rememberSecretsIn } from './known.js'
import { protocolNames } from './names.js'
import { createValueRedactor } from './redactor.js'
import { MASK } from './rule.js'

function numberedMasks(numbers: Map<string, number>): SecretReplacer {
  return (secret) => {
    if (secret === undefined) return MASK
    if (!numbers.has(secret)) numbers.set(secret, numbers.size + 1)
    return `${MASK}${numbers.get(secret)}`
  }
}

const reportNumbers = new Map<string, number>()
const reportMasks = numberedMasks(reportNumbers)
onReload(() => reportNumbers.clear())

/** Copies only the parts that change. */
export function mapStrings(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === 'string') return change(value)
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value
  if (Array.isArray(value)) {
    const items = value.map((item) => mapStrings(item, change))
    return items.every((item, i) => Object.is(item, value[i])) ? value : items
  }
  const entries = Object.entries(value)
  const changed = entries.map(([key, field]) => [change(key), mapStrings(field, change)] as const)
  const isSame = changed.every(([key, field], i) => key === entries[i]![0] && Object.is(field, entries[i]![1]))
  return isSame ? value : Object.fromEntries(changed)
}

function replaceSecrets<T>(data: T, replacer: SecretReplacer): T {
  const finder = knownSecretsFinder()
  return finder === undefined ? data : (mapStrings(data, (text) => finder.replace(text, replacer)) as T)
}

/** Masks the strings and keys of JSON data. Returns the same object if it holds no known secret. */
export const maskData = <T>(data: T): T => replaceSecrets(data, reportMasks)

export const maskText: (text: string) => string = maskData

/** For text that any thread may write, at any time. */
export const maskWithoutNumbers = (text: string): string => replaceSecrets(text, () => MASK)

export const holdsSecret = (data: unknown): boolean => replaceSecrets(data, () => MASK) !== data

/** Changes an error and its causes in place, since a test runner prints them all. */
export function maskError<T>(error: T): T {
  const seen = new Set<unknown>()
  for (let each: unknown = error; each instanceof Error && !seen.has(each); each = each.cause) {
    seen.add(each)
    rememberSecretsIn(each.message)
    for (const field of ['message', 'stack'] as const) Reflect.set(each, field, maskData(each[field]))
  }
  return error
}

/** Calls `describe`, which may shorten its text, as if the secrets were masked. They stay whole, for the report to number. */
export function describeWithWholeSecrets<T>(data: T, describe: (data: T) => string): string {
  const numbers = new Map<string, number>()
  const text = describe(replaceSecrets(data, numberedMasks(numbers)))
  const secrets = [...numbers.keys()]
  return text.replace(/\*{3}(\d+)/g, (mask, number: string) => secrets[Number(number) - 1] ?? mask)
}

/** Also masks the secrets that the source code spells out. The masks have no numbers, because traces store such lines. */
export function maskSource(text: string): string {
  const secrets = secretsInSource(text).filter((secret) => !protocolNames.has(secret))
  declareSecrets(secrets)
  const maskLiteral = createValueRedactor(secrets)
  // A password that is an ordinary word may also be the name of a variable.
  return maskWithoutNumbers(secrets.length === 0 ? text : text.replace(/(["'`])(?:\\.|(?!\1)[^\\\n])*\1/g, maskLiteral))
}
