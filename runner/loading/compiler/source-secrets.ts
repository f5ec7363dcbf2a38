/** Finds the secrets in a model's files when it loads, so that no report depends on whether a page has quoted them. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { rememberSecretsInSource } from '../../../kernel/base/secrets/index.js'
import { OWN_FOLDER } from '../../platform/package-paths.js'
import { isProjectFile } from './paths.js'
import { resolveLocal } from './resolve.js'

/** Matched in the text, because the module graph would compile every file again in a thread that has not loaded it. */
const IMPORT = /\b(?:from|import|require)\s*\(?\s*["']([^"'\n]+)["']/g
const TYPE_IMPORT = /^import type [^"';]*["'].*?["']/gm
const CODE_OR_JSON = /\.([cm]?[jt]sx?|json)$/

const scanned = new Set<string>()

/** Reads `file` and the project's files that it imports, each once. */
export function rememberSecretsInImports(file: string): void {
  if (scanned.has(file)) return
  scanned.add(file)
  try {
    scan(file)
  } catch {
    // The loader reports a broken file if the model needs it. One that only a comment names must not stop the model.
  }
}

function scan(file: string): void {
  const text = readFileSync(file, 'utf8')
  rememberSecretsInSource(text)
  for (const [, specifier] of text.replace(TYPE_IMPORT, '').matchAll(IMPORT)) {
    const target = resolveLocal(specifier!, file)
    if (target === undefined || target.startsWith(fileURLToPath(OWN_FOLDER))) continue
    if (isProjectFile(target) && CODE_OR_JSON.test(target)) rememberSecretsInImports(target)
  }
}
