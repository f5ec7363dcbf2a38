/** Keeps compiled code between processes, in a folder of bounded size. Any failure of the cache only costs time. */
import { lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'

const CACHE_BYTES_MAX = 256 << 20
/** Minimum size charged for a file, which also bounds the number of files. */
const FILE_BYTES_MIN = 32 << 10
/** A thread checks the size of the folder at its first write, and again whenever it has written this much. */
const EVICTION_INTERVAL_BYTES = 16 << 20
const CHECKSUM_BYTES = 4

let bytesUntilEviction = 0

/** Cached code is executed, so a folder that another user can write to is not used. */
export function cacheFolder(): string | undefined {
  const user = process.geteuid?.()
  const folder = join(tmpdir(), `faultline-compiled-${user ?? 'user'}`)
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    const { uid, mode } = lstatSync(folder)
    return user === undefined || (uid === user && (mode & 0o077) === 0) ? folder : undefined
  } catch {
    return undefined
  }
}

/** It only has to detect damage, since no other user can write to the folder. Every thread checks megabytes as it starts. */
const checksumOf = (content: Buffer): Buffer => Buffer.from(Uint32Array.of(crc32(content)).buffer)

/** Returns undefined if the file is missing or damaged. V8 does not validate bytecode, and aborts on a damaged block. */
export function readCacheFile(folder: string, name: string): Buffer | undefined {
  try {
    const stored = readFileSync(join(folder, name))
    const content = stored.subarray(0, -CHECKSUM_BYTES)
    return checksumOf(content).equals(stored.subarray(-CHECKSUM_BYTES)) ? content : undefined
  } catch {
    return undefined
  }
}

export function writeCacheFile(folder: string, name: string, content: Buffer): void {
  if (content.length > CACHE_BYTES_MAX / 2) return
  const temporary = join(folder, `${name}.${process.pid}-${process.hrtime.bigint()}`)
  try {
    const bytes = Math.max(content.length + CHECKSUM_BYTES, FILE_BYTES_MIN)
    if (bytes > bytesUntilEviction) {
      bytesUntilEviction = Math.max(bytes, EVICTION_INTERVAL_BYTES)
      evictLeastRecentlyUsed(folder, CACHE_BYTES_MAX - bytesUntilEviction)
    }
    bytesUntilEviction -= bytes
    writeFileSync(temporary, Buffer.concat([content, checksumOf(content)]), { flag: 'wx' })
    renameSync(temporary, join(folder, name))
  } catch {
    try {
      rmSync(temporary, { force: true })
    } catch {}
  }
}

/** Also removes the files of other versions, and those that a killed process left half-written. */
function evictLeastRecentlyUsed(folder: string, bytesMax: number): void {
  const files = readdirSync(folder).flatMap((name) => {
    const path = join(folder, name)
    const status = lstatSync(path, { throwIfNoEntry: false })
    if (!status?.isFile()) return []
    return { path, bytes: Math.max(status.size, FILE_BYTES_MIN), usedMs: Math.max(status.atimeMs, status.mtimeMs) }
  })
  let keptBytes = 0
  for (const { path, bytes } of files.sort((a, b) => b.usedMs - a.usedMs)) {
    keptBytes += bytes
    if (keptBytes > bytesMax) rmSync(path, { force: true })
  }
}
