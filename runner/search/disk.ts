/**
 * The file to which a search with `--disk` moves states when memory is full. It is unlinked as soon as it is open, so
 * it disappears however the process ends.
 */
import { openSync, readSync, unlinkSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { type Disk, OutOfSpace } from '../../explore/exhaustive/index.js'
import { UsageError } from '../platform/errors.js'
import { makeFolder } from '../platform/files.js'

/**
 * Share of memory at which spilling starts. The rest is headroom for the hash index, which grows by half at a time, and
 * for other data.
 */
const MEMORY_SHARE = 2 / 3
const RESERVED_BYTES = 2 ** 26
const CHUNK_BYTES = 2 ** 26

type FileTransfer = (descriptor: number, bytes: Uint8Array, from: number, length: number, at: number) => number

export function createSpillFile(folder: string, memoryLimitBytes: number): Disk {
  const file = join(folder, `faultline-states-${process.pid}`)
  let descriptor: number
  try {
    makeFolder(folder)
    descriptor = openSync(file, 'w+', 0o600)
    unlinkSync(file)
  } catch (error) {
    throw new UsageError(`expected --disk with a folder to write to, got ${folder}: ${(error as Error).message}`)
  }
  /** Repeats `transfer` until all bytes are done, because reads and writes may be partial. */
  const transferAll = (bytes: Uint8Array, at: number, transfer: FileTransfer): void => {
    for (let done = 0; done < bytes.length;) {
      const moved = transfer(descriptor, bytes, done, Math.min(CHUNK_BYTES, bytes.length - done), at + done)
      if (moved === 0) throw new OutOfSpace(`the file in ${folder} was truncated`)
      done += moved
    }
  }
  return {
    fromBytes: (memoryLimitBytes - RESERVED_BYTES) * MEMORY_SHARE,
    read: (into, at) => transferAll(into, at, readSync),
    write(bytes, at) {
      try {
        transferAll(bytes, at, writeSync)
      } catch (error) {
        throw new OutOfSpace(`there is no space left in ${folder} (${(error as Error).message})`)
      }
    },
  }
}
