/**
 * The secrets that this thread has come across. A value that has the name of a secret in one place may have no name in the
 * next, so it is remembered.
 */
import { onReload } from '../reload.js'
import { secretsInData, secretsInEnvironment, secretsInSource } from './detect.js'
import { SecretFinder } from './finder.js'
import { protocolNames } from './names.js'
import { isDistinctive } from './rule.js'

const known = new Set<string>()
let untaken: string[] = []
let searchedEnvironment: Readonly<Record<string, string | undefined>> | undefined
let cached: { readonly size: number; readonly finder: SecretFinder } | undefined
onReload(() => {
  known.clear()
  untaken = []
  searchedEnvironment = undefined
  cached = undefined
})

export function declareSecrets(values: readonly string[]): void {
  for (const value of values) {
    if (known.has(value) || !isDistinctive(value)) continue
    known.add(value)
    untaken.push(value)
  }
}

/** Returns the secrets since the last call, which a worker sends to the thread that writes the report. */
export function takeNewSecrets(): string[] {
  const secrets = untaken
  untaken = []
  return secrets
}

/** Call it after a model has run, which may have loaded further variables. Only new and changed ones are searched. */
export function rememberEnvironment(): void {
  const before = searchedEnvironment
  searchedEnvironment = { ...globalThis.process?.env }
  const changed = Object.entries(searchedEnvironment).filter(([name, value]) => before?.[name] !== value)
  declareSecrets(secretsInEnvironment(Object.fromEntries(changed)))
}

export const rememberSecretsIn = (data: unknown, name?: string): void => declareSecrets(secretsInData(data, name))

/** Code may pass on a value of its settings under any name, or under none. */
export const rememberSecretsInSource = (text: string): void => declareSecrets(secretsInSource(text))

/** Returns undefined if there is nothing to mask. */
export function knownSecretsFinder(): SecretFinder | undefined {
  if (searchedEnvironment === undefined) rememberEnvironment()
  if (known.size === 0) return undefined
  // Both sets only grow.
  const size = known.size + protocolNames.size
  if (cached?.size !== size) cached = { size, finder: new SecretFinder(known, protocolNames) }
  return cached.finder
}
