/**
 * Source-mapped stack traces for Faultline's own frames. The build omits `sourceMappingURL` comments, because Node
 * would then read the maps, which are larger than the code, whenever a model is loaded.
 */

import { readFileSync } from 'node:fs'
import { SourceMap, type SourceMapPayload } from 'node:module'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { stringifyThrown } from '../../kernel/base/index.js'
import { OWN_FOLDER, PACKAGE } from './package-paths.js'

const FRAME = /file:[^\s()]+?:\d+:\d+/g

export function stackOf(error: unknown): string {
  if (!(error instanceof Error)) return stringifyThrown(error)
  const own = (error.stack ?? stringifyThrown(error)).replaceAll(FRAME, mapFrame)
  return error.cause === undefined ? own : `${own}\ncaused by: ${stackOf(error.cause)}`
}

const maps = new Map<string, SourceMap | undefined>()

function mapFrame(frame: string): string {
  if (!frame.startsWith(OWN_FOLDER.href)) return frame
  const [, url, line, column] = /^(.*):(\d+):(\d+)$/.exec(frame)!
  if (!maps.has(url!)) maps.set(url!, mapOf(url!))
  const found = maps.get(url!)?.findEntry(Number(line) - 1, Number(column) - 1)
  if (found === undefined || !('originalSource' in found)) return frame
  const source = fileURLToPath(new URL(found.originalSource, url))
  const name = relative(fileURLToPath(new URL('.', PACKAGE)), source).replaceAll('\\', '/')
  return `${name}:${found.originalLine + 1}`
}

function mapOf(url: string): SourceMap | undefined {
  try {
    return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')) as SourceMapPayload)
  } catch {
    return undefined // run from the sources, or packed without maps
  }
}
