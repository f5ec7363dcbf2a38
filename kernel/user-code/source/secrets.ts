/** Finds the secrets in a model's files without running them, so that no report depends on who has loaded the model. */
import { onReload } from '../../base/reload.js'
import { rememberSecretsInSource } from '../../base/secrets/index.js'
import { isToolSource } from '../location.js'
import { declarationOf } from './declaration.js'
import { readSourceText } from './file.js'
import { findModuleFile, resolvePath } from './imports.js'

/** Matched in the text, because the module graph would compile every file again in a thread that has not loaded it. */
const IMPORT = /\b(?:from|import|require)\s*\(?\s*["']([^"'\n]+)["']/g
const TYPE_IMPORT = /^import type [^"';]*["'].*?["']/gm
const NAMED_PROGRAM = /["']([\w./@-]+\.[cm]?[jt]sx?)["']/g
const CODE_OR_JSON = /\.([cm]?[jt]sx?|json)$/

interface ScanOptions {
  /** Returns the file of an import. The default knows only relative paths. */
  readonly resolveImport?: (specifier: string, importer: string) => string | undefined
  /** Also reads the files that strings name, such as the programs of a simulation that is not going to run. */
  readonly includesPrograms?: boolean
}

const scanned = new Set<string>()
onReload(() => scanned.clear())

const resolveRelative = (specifier: string, importer: string): string | undefined =>
  specifier.startsWith('.') ? findModuleFile(resolvePath(importer, specifier)) : undefined

/** Reads `file` and the project's files that it imports, each once. */
export function rememberSecretsInImports(file: string, options: ScanOptions = {}): void {
  if (scanned.has(file) || !CODE_OR_JSON.test(file)) return
  scanned.add(file)
  const { resolveImport = resolveRelative, includesPrograms } = options
  const text = readSourceText(file)?.replace(TYPE_IMPORT, '') ?? ''
  rememberSecretsInSource(text)
  const imports = Array.from(text.matchAll(IMPORT), ([, specifier]) => specifier!)
  const programs = includesPrograms ? Array.from(text.matchAll(NAMED_PROGRAM), ([, path]) => `./${path}`) : []
  for (const specifier of [...imports, ...programs]) {
    try {
      const target = resolveImport(specifier, file)
      if (target === undefined || isToolSource(target) || /[\\/]node_modules[\\/]/.test(target)) continue
      rememberSecretsInImports(target, options)
    } catch {
      // The loader reports a broken import if the model needs it. One that only a comment names must not stop the model.
    }
  }
}

/** Starts from the file that declares the protocol, for a test that has no suite. */
export function rememberSecretsOfProtocol(protocol: object): void {
  const file = declarationOf(protocol)?.location?.file
  if (file !== undefined) rememberSecretsInImports(file)
}
