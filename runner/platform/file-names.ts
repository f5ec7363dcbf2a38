/** File names for traces and pages, and the relative paths by which traces refer to models. */
import { relative } from 'node:path'

/** Maximum length of one part of a name. File systems allow 255 bytes for the whole name. */
const PART_LENGTH_MAX = 70

/** Returns a file name without `.json`. Names can collide: `R+W > N` and `R-W-N`, or one protocol from two files. */
export const traceName = (...parts: readonly string[]): string => parts.map(fileNamePart).join('.')

export const fileNamePart = (text: string): string =>
  text
    .replaceAll(/[^A-Za-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '')
    .slice(0, PART_LENGTH_MAX) || 'unnamed'

/** Returns the first free name of `name`, `name-2`, `name-3`, … `isFree` may reserve the name as a side effect. */
export function firstUnusedName(name: string, isFree: (candidate: string) => boolean): string {
  for (let i = 1; ; i++) {
    const candidate = i === 1 ? name : `${name}-${i}`
    if (isFree(candidate)) return candidate
  }
}

/** Returns a function that makes names unique by appending a number. It also skips those that are not `isUsable`. */
export function uniqueNamer(): (name: string, isUsable?: (candidate: string) => boolean) => string {
  const taken = new Set<string>()
  // Some file systems are case-insensitive.
  return (name, isUsable = () => true) =>
    firstUnusedName(name, (candidate) => isUsable(candidate) && taken.size < taken.add(candidate.toLowerCase()).size)
}

/** Returns a model's path relative to the folder of a trace, with forward slashes. */
export const relativeTo = (folder: string, file: string | null): string | null =>
  file === null ? null : relative(folder, file).replaceAll('\\', '/')
