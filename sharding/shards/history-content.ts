/** Identifies a history by its content, because its path differs between machines. */
import { createHash } from 'node:crypto'
import { createReadStream, statSync } from 'node:fs'
import { historySourceOf } from '../../runner/history/index.js'
import { UsageError } from '../../runner/platform/index.js'

export interface HistoryContent {
  readonly digest: string
  readonly bytes: number
}

/** Takes the paths of one history. One that cannot be read gets a constant digest, and its check reports the error. */
export async function historyContentOf([first, ...more]: readonly string[]): Promise<HistoryContent> {
  const digest = createHash('sha256')
  let bytes = 0
  let isStream = false
  try {
    const {
      file,
      resultsFile,
      logs = resultsFile === undefined ? [file] : [file, resultsFile],
    } = historySourceOf(first!, ...more)
    isStream = logs.some((log) => !statSync(log).isFile())
    for (const log of isStream ? [] : logs) {
      for await (const chunk of createReadStream(log, { highWaterMark: 2 ** 20 })) digest.update(chunk as Buffer)
      bytes += statSync(log).size
      digest.update(`\n${bytes}\n`)
    }
  } catch {
    return { digest: 'unreadable', bytes: 0 }
  }
  if (isStream)
    throw new UsageError(`expected a file with --shard, got ${first}, which can be read only once: save it first`)
  return { digest: digest.digest('hex'), bytes }
}
