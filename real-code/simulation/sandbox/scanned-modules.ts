/**
 * Finds the files that a service may load by scanning a folder, as ORMs do with models and frameworks with routes. They are
 * bundled, but run only if it asks for them. This guess only saves the further builds that requested files would need.
 */
import { readdirSync } from 'node:fs'
import { basename, dirname, extname, join, posix, relative, resolve, sep } from 'node:path'
import type { BuildInputs } from '../../../runner/compiler/index.js'
import type { ComputedImports } from './computed-imports.js'
import { type ModulePaths, packageFolderOf } from './module-paths.js'

export const SCANNED_SOURCE = /(?<!\.(d|test|spec|e2e-spec|check))\.[cm]?[jt]s$/
const SKIPPED_FOLDER = /^(\..*|node_modules|coverage|public|static|tests?|__tests__)$/
/** A project with more files has something else below it, such as other projects. */
const FILES_MAX = 5_000

function sourcesBelow(folder: string, found: string[] = []): string[] {
  for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (found.length > FILES_MAX) break
    if (entry.isDirectory() && !SKIPPED_FOLDER.test(entry.name)) sourcesBelow(join(folder, entry.name), found)
    else if (entry.isFile() && SCANNED_SOURCE.test(entry.name)) found.push(join(folder, entry.name))
  }
  return found
}

/** The strings of the code, except the names of its modules, which the bundler also quotes. */
const literalsOf = (text: string): string[] => text.match(/(["`])[^"`\n]{1,200}\1(?!\()/g) ?? []

/** `texts` has the bundled code of each module, by its path from `folder`. */
export function findScannedModules(
  texts: readonly (readonly [file: string, text: string])[],
  folder: string,
  paths: ModulePaths,
  inputs: BuildInputs,
): ComputedImports {
  const own = texts.filter(([file]) => packageFolderOf(file) === undefined)
  const scanning = own.filter(([, text]) => /__faultline_(dirname|url)__|\*\.|\breaddir|\bcwd\(/.test(text))
  if (scanning.length === 0) return {}
  const literals = scanning.flatMap(([, text]) => literalsOf(text))
  const names = new Set(literals.flatMap((text) => text.split(/["`/]|__faultline_\w+__/)))
  const suffixes = literals.flatMap((text) => /\*([.-]\w{3,})/.exec(text)?.[1] ?? [])
  const listed = scanning.flatMap(([file, text]) => (/\breaddir/.test(text) ? dirname(resolve(folder, file)) : []))
  // Only the tree of the entry file, since a project may also hold its own compiled copy.
  const top = join(paths.project, relative(paths.project, folder).split(sep)[0]!)
  inputs.addTree(top)
  const isScanned = (file: string): boolean =>
    listed.includes(dirname(file)) ||
    suffixes.some((suffix) => basename(file).includes(`${suffix}.`)) ||
    relative(top, file)
      .split(sep)
      .slice(0, -1)
      .some((name) => names.has(name))
  const entries = sourcesBelow(top)
    .filter(isScanned)
    .flatMap((file) => {
      const fromWorkingDirectory = posix.join('/', ...relative(paths.project, file).split(sep))
      return [paths.pathOf(relative(folder, file)), fromWorkingDirectory].flatMap((path) => [
        [path, file],
        [path.slice(0, -extname(path).length), file],
      ])
    })
  return Object.fromEntries(entries)
}
