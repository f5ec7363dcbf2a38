/** Loads the files and folders of an audit from disk, within the input limits. */
import { closeSync, openSync, readdirSync, readFileSync, readSync, realpathSync } from 'node:fs'
import { basename, join } from 'node:path'
import { decodeLeniently } from '../../../checkers/history/bytes/index.js'
import { redactUrl, statOf, UsageError } from '../../../runner/platform/index.js'
import {
  catchSettingsError,
  INPUT_LIMITS,
  SettingsError,
  type SettingsFile,
  type SkippedFile,
  type UnreadFile,
} from '../index.js'

const CONFIG_FILE =
  /\.(ya?ml|jsonc?|properties|conf|config|cnf|cfg|ini|toml|env|tf|tfvars|tofu|hcl|nomad|service|[cs]ql|(ba)?sh|txt|out|csv|tsv)(\.(j2|erb|tpl|tmpl|template))?$|^\.env|(docker|container)file(?!.*\.([jt]s|go|py|md)$)|^(rs|replica|mongo|init)[\w-]*\.js$/i
const GENERATED =
  /^(node_modules|vendor|target|venv|__pycache__|package-lock\.json|pnpm-lock\.yaml|\.(git|hg|svn|terraform|venv|idea|gradle|cache|faultline))$/

/** A skipped file up to this size is searched for the names of settings. A larger one may hold any. */
const SEARCHED_BYTES_MAX = 256 * 2 ** 20

let buffer: Buffer | undefined

/** Zero bytes stand between the letters of a wide encoding without a byte order mark, in which no setting would be found. */
const isText = (text: string): boolean => !text.slice(0, 8).includes('\0')

function textOfSkipped(file: string): string | undefined {
  const stats = statOf(file)
  if (!stats?.isFile() || stats.size > SEARCHED_BYTES_MAX) return undefined
  try {
    return decodeLeniently(readFileSync(file)).replaceAll('\0', '')
  } catch {
    return undefined
  }
}

/** Reads at most one byte past the limit, so that pipes and devices are bounded too. */
function readBounded(file: string): Buffer {
  buffer ??= Buffer.allocUnsafe(INPUT_LIMITS.fileBytes + 1)
  const descriptor = openSync(file, 'r')
  try {
    let size = 0
    for (let read = 1; read > 0 && size < buffer.length; size += read)
      read = readSync(descriptor, buffer, size, buffer.length - size, null)
    return buffer.subarray(0, size)
  } finally {
    closeSync(descriptor)
  }
}

function readSettingsFile(file: string): SettingsFile {
  const tooLarge = (limit: string): SettingsError =>
    new SettingsError(
      `expected a settings file of at most ${limit}, got more in ${file}: pass only the part with the settings`,
    )
  try {
    const bytes = readBounded(file)
    if (bytes.length > INPUT_LIMITS.fileBytes) throw tooLarge(`${INPUT_LIMITS.fileBytes / 2 ** 20} MiB`)
    const text = decodeLeniently(bytes)
    if (!isText(text))
      throw new SettingsError(`expected text, got zero bytes in ${file}, as in a binary file: save it as UTF-8`)
    if (text.trimEnd().split(/\r\n?|\n/, INPUT_LIMITS.fileLines + 1).length > INPUT_LIMITS.fileLines)
      throw tooLarge(`${INPUT_LIMITS.fileLines} lines`)
    return { file, text }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new SettingsError(
      code === undefined
        ? message
        : `expected a readable file, got ${redactUrl(file)}: ${code === 'ENOENT' ? 'there is no such file' : message}`,
    )
  }
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder)
      .sort()
      .map((name) => join(folder, name))
  } catch (error) {
    throw new SettingsError(`expected a readable folder, got ${folder}: ${(error as Error).message}`)
  }
}

/** Opens a file, or the configuration files directly in a folder, that an input refers to. */
export function loadReferencedFiles(path: string): SettingsFile[] | undefined {
  const stats = statOf(path)
  if (stats?.isDirectory())
    return listFolder(path)
      .filter((file) => (CONFIG_FILE.test(basename(file)) || /\.js$|\.sql\.\w+$/.test(file)) && statOf(file)?.isFile())
      .map(readSettingsFile)
  return stats?.isFile() ? [readSettingsFile(path)] : undefined
}

export function loadAuditFiles(
  paths: readonly string[],
  isExcluded: (path: string) => boolean,
): { files: SettingsFile[]; skipped: SkippedFile[]; unread: UnreadFile[] } {
  const files: SettingsFile[] = []
  const skipped: SkippedFile[] = []
  const unread: UnreadFile[] = []
  // Symbolic links may form cycles.
  const visited = new Set<string>()

  function discover(file: string): void {
    const stats = statOf(file)
    // A file without a status, such as a broken link, may still be one that the server reads.
    const isFile = stats?.isFile() ?? true
    if (isExcluded(file)) skipped.push({ file, reason: 'excluded' })
    else if (GENERATED.test(basename(file))) skipped.push({ file, reason: 'generated or third-party content' })
    else if (!stats?.isDirectory() && !(isFile && CONFIG_FILE.test(basename(file))))
      skipped.push({ file, reason: 'not a configuration file' })
    else {
      const read = () =>
        stats?.isDirectory() ? walk(file) : files.push({ ...readSettingsFile(file), isDiscovered: true })
      const error = catchSettingsError(read)
      if (error instanceof SettingsError) {
        skipped.push({ file, reason: error.message, isUnreadable: true })
        unread.push({ file, reason: error.message, readText: () => textOfSkipped(file) })
      }
    }
    if (files.length > INPUT_LIMITS.files)
      throw new UsageError(
        `expected at most ${INPUT_LIMITS.files} configuration files, got more: audit a smaller folder`,
      )
  }

  function walk(folder: string): void {
    const real = realpathSync(folder)
    if (visited.has(real)) return
    visited.add(real)
    for (const file of listFolder(folder)) discover(file)
  }

  for (const path of paths) {
    if (isExcluded(path)) skipped.push({ file: path, reason: 'excluded' })
    else if (statOf(path)?.isDirectory()) walk(path)
    else files.push(readSettingsFile(path))
  }
  return { files, skipped, unread }
}
