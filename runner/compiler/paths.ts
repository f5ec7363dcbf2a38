/** File system helpers of the loader. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parse } from 'jsonc-parser'
import { PACKAGE } from '../platform/package-paths.js'

export const TYPESCRIPT_FILE = /\.(?:[cm]?ts|tsx)$/
export const SOURCE_FILE = /\.(?:[cm]?[jt]s|[jt]sx)$/

export const isInNodeModules = (path: string): boolean => /[\\/]node_modules[\\/]/.test(path)

const BUILD_FOLDER = fileURLToPath(new URL('dist/', PACKAGE))

/** Whether a file is the user's own, as opposed to part of an installed package or of Faultline's build. */
export const isProjectFile = (path: string): boolean => !isInNodeModules(path) && !path.startsWith(BUILD_FOLDER)

/** Keyed by content, so that a long-lived process sees edits. */
const parsed = new Map<string, object>()

/** Reads a JSON object. Accepts comments, trailing commas and a byte order mark, as TypeScript does. */
export function readJsonObject<T extends object>(file: string): T {
  const text = readFileSync(file, 'utf8').trim()
  if (!parsed.has(text)) parsed.set(text, parseObject(text))
  return parsed.get(text) as T
}

function parseObject(text: string): object {
  try {
    return Object(JSON.parse(text))
  } catch {
    return Object(parse(text))
  }
}
