/** `fs.Stats` and `fs.Dirent`. Every file is read-only, belongs to the user, and has the same times on every machine. */
import type * as NodeCrypto from 'node:crypto'
import type { FileEntry } from '../boundary.js'
import { hostModule } from './bridge.js'

const USER_ID = 1000
const EPOCH_MS = Date.UTC(2024, 0, 1)
const BLOCK_BYTES = 4096
const SECTOR_BYTES = 512
const TIMES = ['atime', 'mtime', 'ctime', 'birthtime']

class TypedEntry {
  readonly #kind: FileEntry['kind']

  constructor(kind: FileEntry['kind']) {
    this.#kind = kind
  }

  isFile(): boolean {
    return this.#kind === 'file'
  }

  isDirectory(): boolean {
    return this.#kind === 'folder'
  }
}

for (const type of ['SymbolicLink', 'FIFO', 'Socket', 'BlockDevice', 'CharacterDevice'])
  Object.defineProperty(TypedEntry.prototype, `is${type}`, { value: () => false, writable: true, configurable: true })

/** Programs compare inodes to tell whether two paths are one file, so this is a 48-bit hash of the absolute path. */
const inodeOf = (path: string): number =>
  Number.parseInt(hostModule<typeof NodeCrypto>('crypto').hash('sha256', path).slice(0, 12), 16)

export class Stats extends TypedEntry {
  constructor(entry: FileEntry, absolutePath: string, isBigInt: boolean) {
    super(entry.kind)
    const size = entry.kind === 'file' ? entry.bytes.length : 0
    const numbers = {
      dev: 1,
      mode: entry.kind === 'file' ? 0o100444 : 0o40555,
      nlink: 1,
      uid: USER_ID,
      gid: USER_ID,
      rdev: 0,
      blksize: BLOCK_BYTES,
      ino: inodeOf(absolutePath),
      size,
      blocks: (Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES) / SECTOR_BYTES,
      ...Object.fromEntries(TIMES.map((time) => [`${time}Ms`, EPOCH_MS])),
    }
    const fields = this as unknown as Record<string, unknown>
    for (const [name, value] of Object.entries(numbers)) fields[name] = isBigInt ? BigInt(value) : value
    if (isBigInt) for (const time of TIMES) fields[`${time}Ns`] = BigInt(EPOCH_MS) * 1_000_000n
    for (const time of TIMES) fields[time] = new Date(EPOCH_MS)
  }
}

for (const time of TIMES)
  Object.defineProperty(Stats.prototype, `${time}Instant`, {
    get: () => Temporal.Instant.fromEpochMilliseconds(EPOCH_MS),
  })

export class Dirent extends TypedEntry {
  constructor(
    kind: FileEntry['kind'],
    readonly name: string | Uint8Array,
    readonly parentPath: string,
  ) {
    super(kind)
  }
}
