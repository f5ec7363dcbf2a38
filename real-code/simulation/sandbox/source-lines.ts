/** Maps positions in a bundle to the lines of its sources. */
import { decode, type SourceMapMappings } from '@jridgewell/sourcemap-codec'
import type { ProgramLine } from '../guest/environment/boundary.js'
import { packageFolderOf } from './module-paths.js'

interface BundleMap {
  readonly sources: string[]
  readonly mappings: string
  /** Our own addition: see `moduleStartsOf`. */
  readonly moduleStarts?: [line: number, file: string][]
}

/** The source map of a package may point outside it, where its code would pass for the user's. */
function filesOf({ sources, moduleStarts = [] }: BundleMap, lines: SourceMapMappings): string[] {
  const files = [...sources]
  for (const [i, [start, file]] of moduleStarts.entries()) {
    const folder = packageFolderOf(file)
    if (folder === undefined) continue
    for (const [segment] of lines.slice(start, (moduleStarts[i + 1]?.[0] ?? Infinity) - 1)) {
      const source = segment?.[1]
      if (source !== undefined && packageFolderOf(sources[source]!) !== folder) files[source] = file
    }
  }
  return files
}

/** Returns a function of a one-based line and column. The map is decoded on first use. */
export function createLocator(sourceMap: string): (line: number, column: number) => ProgramLine | undefined {
  let map: { files: string[]; lines: SourceMapMappings } | undefined
  return (line, column) => {
    if (map === undefined) {
      const parsed = JSON.parse(sourceMap) as BundleMap
      const lines = decode(parsed.mappings)
      map = { files: filesOf(parsed, lines), lines }
    }
    const segment = map.lines[line - 1]?.findLast(([start]) => start < column)
    return segment === undefined || segment.length === 1
      ? undefined
      : { file: map.files[segment[1]]!, line: segment[2] + 1 }
  }
}
