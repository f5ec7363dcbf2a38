/** Finds the files that a command line reads, so that none of its outputs replaces one. */
import { resolve } from 'node:path'
import { expandTargets, modelFiles, parseModelSpecifier } from '../runner/loading/index.js'
import type { OptionTable } from '../runner/options/index.js'
import { UsageError, withEnvironment } from '../runner/platform/index.js'

/** Returns every argument and value that may be a path, and the files that the models among them import. Loads no model. */
export async function inputsOfCommand(words: readonly string[], table: OptionTable, flags: object): Promise<string[]> {
  const values = Object.entries(flags)
    .filter(([name]) => Object.hasOwn(table, name) && table[name]!.type.destination === undefined)
    .flatMap(([, value]) => [value].flat())
    .filter((value) => typeof value === 'string')
  const named = [...words, ...values, ...('modelFile' in table ? await checkFilesAmong(words) : [])]
  const models = named.flatMap((word) => parseModelSpecifier(word)?.file ?? [])
  return [...named.map((word) => resolve(word)), ...(models.length === 0 ? [] : await modelFiles(models))]
}

/** The command itself reports the warnings and errors of its targets. */
async function checkFilesAmong(words: readonly string[]): Promise<readonly string[]> {
  try {
    return (await withEnvironment({}, () => expandTargets(words, undefined))).words
  } catch (error) {
    if (error instanceof UsageError) return []
    throw error
  }
}
