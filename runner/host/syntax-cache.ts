/** Keeps the guards' syntax trees between threads and processes, so that an unchanged model starts without a parser. */
import { readFileSync } from 'node:fs'
import { cachedOnDisk } from '../compiler/disk-cache.js'
import { BUILD } from '../platform/package-paths.js'

/** Null without a build of the package, as in the sources or in a user's bundle. Nothing then identifies the parser. */
let build: string | null | undefined

function readBuildDigest(): string | null {
  try {
    return readFileSync(BUILD, 'utf8')
  } catch {
    return null
  }
}

export function cachedSyntax(key: unknown, parse: () => string): string {
  if (build === undefined) build = readBuildDigest()
  return build === null ? parse() : cachedOnDisk([build, key], () => ({ value: parse() }))
}
