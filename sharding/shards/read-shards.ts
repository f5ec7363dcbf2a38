/** Reads the results of shards from files and folders. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { readText, UsageError, warn } from '../../runner/platform/index.js'
import { damagedShard, describeNonShard, type VerifiedShard, verifyShard } from './envelope.js'

/**
 * A folder stands for the `.json` files in it and in its subfolders, because CI systems download each artifact to a folder
 * of its own. Other JSON among them is skipped with a warning, which is safe: a missing shard is detected later.
 */
export function readShards(paths: readonly string[]): VerifiedShard[] {
  return paths.flatMap((path) => {
    if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [verifyShard(readJson(path), path)]
    const shards = jsonFilesBelow(path).flatMap((file) => {
      const value = readJson(file)
      const other = describeNonShard(value)
      if (other === undefined) return [verifyShard(value, file)]
      warn(`skipped ${file}: ${other}`)
      return []
    })
    if (shards.length === 0)
      throw new UsageError(`expected .json files with the output of --shard --json in ${path}, got none`)
    return shards
  })
}

function jsonFilesBelow(folder: string): string[] {
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name)
    // The other folders are not for results, and may be large or unreadable.
    if (entry.isDirectory()) return /^(\.|node_modules$|lost\+found$)/.test(entry.name) ? [] : jsonFilesBelow(path)
    return /^[^.].*\.json$/i.test(entry.name) ? [path] : []
  })
}

function readJson(file: string): unknown {
  const text = readText(file).trim()
  if (text === '') throw damagedShard(file, 'the file is empty, so its command failed or is still running')
  try {
    return JSON.parse(text)
  } catch {
    if (!text.includes('"faultline-shard"') && text.length > 30)
      throw new UsageError(`expected the result of a shard, got ${file}: it is not JSON (did the shard have --json?)`)
    throw damagedShard(
      file,
      !text.startsWith('{') || /"checksum": ?"\w+"\s*\}/.test(text)
        ? 'there is other text besides the JSON (redirect only standard output, and use npm run --silent)'
        : 'the file is truncated',
    )
  }
}
