/** The files of one audit. Resolves references between them, and records which were included. */
import { redactUrl } from '../../../runner/platform/index.js'
import type { SettingsFile } from '../system.js'
import { type ConfigEntry, noteAt } from './entry.js'
import { catchSettingsError, INPUT_LIMITS, SettingsError } from './limits.js'
import type { ConfigText } from './text.js'

/** Returns the file at a path, the files directly in a folder, or undefined if the path does not exist. */
export type SettingsLoader = (path: string) => readonly SettingsFile[] | undefined

export const splitPath = (path: string): string[] => path.split(/[/\\]/)
export const baseNameOf = (path: string): string => splitPath(path).findLast(Boolean) ?? ''
export const folderOf = (path: string): string => splitPath(normalize(path)).slice(0, -1).join('/')

function normalize(path: string): string {
  const parts: string[] = []
  for (const [i, part] of splitPath(path).entries()) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '.' && (part !== '' || i === 0)) parts.push(part)
  }
  return parts.join('/')
}

/** Keeps the candidates that share the longest path prefix with a file. */
export function filterNearest<T extends { readonly file: string }>(
  file: string,
  candidates: readonly T[],
): readonly T[] {
  if (candidates.length < 2) return candidates
  const parts = splitPath(file)
  const scores = candidates.map((candidate) => {
    const other = splitPath(candidate.file)
    const shared = parts.findIndex((part, i) => part !== other[i])
    return shared < 0 ? parts.length : shared
  })
  const best = Math.max(...scores)
  return candidates.filter((_, i) => scores[i] === best)
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colour codes start with the escape character
const COLOUR = /\x1b\[[\d;]*[mK]/g

export class ConfigFileSet {
  readonly inputs: readonly ConfigText[]
  /** Texts that were read as part of another configuration, and so get no verdict of their own. */
  readonly included = new Set<ConfigText>()
  readonly #texts = new Map<string, ConfigText>()
  readonly #discovered: ReadonlySet<string>

  constructor(
    files: readonly SettingsFile[],
    private readonly load?: SettingsLoader,
  ) {
    this.inputs = [...new Set(files.map((file) => this.#add(file)))]
    this.#discovered = new Set(files.filter(({ isDiscovered }) => isDiscovered).map(({ file }) => file))
  }

  #add({ file, text }: SettingsFile): ConfigText {
    const source = this.get(file) ?? {
      file,
      line: 1,
      // Windows and macOS ignore the case of an extension, so a server there reads `my.CNF` too.
      name: baseNameOf(file).replace(/(?<=.)\.\w+$/, (extension) => extension.toLowerCase()),
      text: text.replace(COLOUR, '').replace(/\r\n?/g, '\n').replaceAll('\u00a0', ' '),
    }
    this.#texts.set(normalize(file), source)
    return source
  }

  /** Lists the inputs, and the files that were opened because of them. */
  list(): ConfigText[] {
    return [...this.#texts.values()]
  }

  get(file: string): ConfigText | undefined {
    return this.#texts.get(normalize(file))
  }

  /** Tells whether a file was found in a folder, as opposed to being named by the user. */
  isDiscovered(file: string): boolean {
    return this.#discovered.has(file)
  }

  /** Resolves a relative path to a file or the files of a folder. Absolute paths refer to another machine and are never opened. */
  open(from: string, path: string): readonly ConfigText[] | undefined {
    if (/^([/\\~]|\w+:)|\$/.test(path)) return undefined
    const target = normalize(`${folderOf(from) || '.'}/${path}`)
    const known = this.get(target)
    if (known !== undefined) return [known]
    const inside = this.inputs.filter(({ file }) => folderOf(file) === target)
    return this.load?.(target || '.')?.map((file) => this.#add(file)) ?? (inside.length > 0 ? inside : undefined)
  }

  /** Like `open`, but falls back to the one named file or folder with the same base name, or to one below `from` if `isNearby`. */
  find(from: string, path: string, isNearby = false): readonly ConfigText[] | undefined {
    const opened = this.open(from, path)
    if (opened !== undefined) return opened
    const name = baseNameOf(path)
    const isInReach = (file: string): boolean =>
      file !== from && (!this.isDiscovered(file) || (isNearby && folderOf(file).startsWith(folderOf(from))))
    const matches = filterNearest(
      from,
      this.inputs.filter(({ file }) => splitPath(file).slice(-2).includes(name) && isInReach(file)),
    )
    return new Set(matches.map(({ file }) => folderOf(file))).size === 1 ? matches : undefined
  }

  /** Parses a file and expands its include directives in place. `extension` selects the files of an included folder. */
  expandIncludes(root: ConfigText, extension: string, parse: (source: ConfigText) => ConfigEntry[]): ConfigEntry[] {
    let count = 0
    const expand = (source: ConfigText): ConfigEntry[] => {
      if (++count > INPUT_LIMITS.nesting)
        throw new SettingsError(
          `expected at most ${INPUT_LIMITS.nesting} included files, got more or a cycle (${root.file}:${root.line})`,
        )
      return parse(source).flatMap((entry) => {
        if (!/^!?include(_?dir|_if_exists)?$/.test(entry.name)) return [entry]
        const path = entry.text.replace(/\/\*(\.\w+)?$/, '')
        const isFolder = entry.name.endsWith('dir') || path !== entry.text
        const opened = catchSettingsError(() => this.find(source.file, path, true))
        if (opened instanceof SettingsError) return [noteAt(entry, { name: '*', unknown: opened.message })]
        const found = opened?.filter(({ name }) => !isFolder || name.endsWith(extension))
        if (found === undefined) return describeMissing(entry, isFolder || entry.name.endsWith('exists'))
        for (const text of found) this.included.add(text)
        return found.toSorted((a, b) => (a.name < b.name ? -1 : 1)).flatMap(expand)
      })
    }
    return expand(root)
  }
}

/** Packages ship an include of an empty folder, so an optional include is an assumption. A required file leaves values unknown. */
function describeMissing(entry: ConfigEntry, isOptional: boolean): ConfigEntry[] {
  const directive = `${entry.name} '${redactUrl(entry.text)}'`
  const remark = `${directive} is not followed, because it was not found: pass it too`
  return [
    noteAt(entry, { remark }),
    noteAt(
      entry,
      isOptional
        ? { assumption: `${directive}, which was not found, overrides nothing` }
        : { name: '*', unknown: remark },
    ),
  ]
}
