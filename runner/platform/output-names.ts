/** Names the files that a command adds to a folder. Their names depend on its results, so they cannot be refused before the work. */
import { join } from 'node:path'
import { uniqueNamer } from './file-names.js'
import { isReplaceable, type OutputKind } from './output-kinds.js'

/** Returns a file name with its extension. `name` gets a number if it was returned before, or if a file of another kind has it. */
export type OutputNamer = (folder: string, name: string) => string

const EXTENSIONS = { trace: 'json', page: 'html', conversion: 'jsonl' } satisfies Partial<Record<OutputKind, string>>

export function outputNamer(kind: keyof typeof EXTENSIONS): OutputNamer {
  const unique = uniqueNamer()
  const fileNameOf = (name: string): string => `${name}.${EXTENSIONS[kind]}`
  return (folder, name) =>
    fileNameOf(unique(name, (candidate) => isReplaceable(join(folder, fileNameOf(candidate)), kind)))
}
