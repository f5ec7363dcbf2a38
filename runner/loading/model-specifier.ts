/** Parses targets that name a model file or one of its exports. */
import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { MODEL_NAMES } from '../platform/package-paths.js'
import { withCatalogueName } from './usual-names.js'

/** A model file with an optional suite or variant: `counter.ts`, `counter.ts/fixed`. */
interface ModelSpecifier {
  /** Absolute path. */
  readonly file: string
  /** The path as typed. */
  readonly typed: string
  readonly name: string | undefined
}

export const isModelFile = (word: string): boolean => /\.[cm]?[jt]sx?$/.test(word)

export function parseModelSpecifier(word: string): ModelSpecifier | undefined {
  if (isModelFile(word)) return { file: resolve(word), typed: word, name: undefined }
  const [, typed, name] = /^(.+\.[cm]?[jt]sx?)[/\\](.+)$/.exec(word) ?? []
  return typed === undefined ? undefined : { file: resolve(typed), typed, name: name!.replaceAll('\\', '/') }
}

/**
 * Guesses, without loading any model, whether a target exists, to avoid starting a worker for a typo. A false negative
 * only delays the worker's start.
 */
export function mayBeTarget(word: string, modelFile: string | undefined): boolean {
  const file = modelFile ?? parseModelSpecifier(word)?.file
  if (file !== undefined) return existsSync(file)
  return isShippedName(withCatalogueName(word))
}

/** Whether the word names a built-in protocol or planted bug. Loads no model. */
export const isShippedName = (word: string): boolean => shippedSuitesNamed(word).length > 0

/** The entry point and the export of a suite of the catalogue; null for a specification. */
type SuiteLocation = { readonly path: string; readonly name: string } | null

let shippedNames: readonly (readonly [SuiteLocation, readonly string[]])[] | undefined

/** Locates the built-in suites in which `word` names the protocol or a planted bug. Loads no model. */
export function shippedSuitesNamed(word: string): SuiteLocation[] {
  shippedNames ??= JSON.parse(readFileSync(MODEL_NAMES, 'utf8'))
  return shippedNames!.flatMap(([location, names]) => (names.includes(word) ? [location] : []))
}
