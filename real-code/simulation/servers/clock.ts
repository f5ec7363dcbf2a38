/** Controls a server's wall clock through libfaketime. The clock stands still between two calls of `set`. */
import { existsSync, fchmodSync, openSync, readdirSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { SERVER_EPOCH_MS, ServerRefusal } from './driver.js'

const LIBRARY = 'faketime/libfaketime.so.1'

function findLibrary(): string | undefined {
  // Other systems ignore LD_PRELOAD, so the server would silently keep the real time.
  if (process.platform !== 'linux') return undefined
  const given = process.env.FAULTLINE_LIBFAKETIME
  if (given !== undefined) return existsSync(given) ? given : undefined
  const architectures = readdirSync('/usr/lib').filter((name) => name.includes('-linux-'))
  return [...architectures.map((name) => `/usr/lib/${name}`), '/usr/lib64', '/usr/lib', '/usr/local/lib']
    .flatMap((folder) => [join(folder, LIBRARY), join(folder, `lib${LIBRARY}`)])
    .find(existsSync)
}

/** `use` is what depends on the clock, such as `now()`. */
export function missingClock(use: string): ServerRefusal {
  const advice =
    process.platform === 'linux'
      ? 'Install it (Debian and Ubuntu: apt install libfaketime), or set FAULTLINE_LIBFAKETIME to the path of libfaketime.so.1'
      : 'Run this check in a Linux container or virtual machine'
  return new ServerRefusal(
    `${use} depends on the server's clock, which Faultline can control only with libfaketime, on Linux. ${advice}`,
    { isMissingTool: true },
  )
}

export class ServerClock {
  /** The environment of the server's process. */
  readonly env: Readonly<Record<string, string>>
  private readonly file: number
  private currentMs: number | undefined
  private microseconds = 0

  private constructor(library: string, path: string) {
    this.file = openSync(path, 'w')
    // The server may run as another user.
    fchmodSync(this.file, 0o644)
    this.env = {
      LD_PRELOAD: library,
      FAKETIME_TIMESTAMP_FILE: path,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
      FAKETIME_DISABLE_SHM: '1',
      NO_FAKE_STAT: '1',
      TZ: 'UTC',
    }
    this.set(0)
  }

  static create(folder: string): ServerClock | undefined {
    const library = findLibrary()
    return library === undefined ? undefined : new ServerClock(library, join(folder, 'clock'))
  }

  /** Before 0.9.11, the library names two objects in shared memory after the server's process, and a kill would leave them. */
  unlinkSharedMemory(pid: number): void {
    for (const name of [`faketime_shm_${pid}`, `sem.faketime_sem_${pid}`]) rmSync(`/dev/shm/${name}`, { force: true })
  }

  /** Restarts the clock, which from now on shows this many microseconds, below 1,000, beyond each millisecond. */
  startWithFraction(microseconds: number): void {
    this.microseconds = microseconds
    this.currentMs = undefined
    this.set(0)
  }

  /** `ms` counts from the start of the simulation. */
  set(ms: number): void {
    if (ms === this.currentMs) return
    this.currentMs = ms
    // The library truncates the fraction after parsing it as a float, so it gets half a microsecond more.
    const fraction = `${String(this.microseconds).padStart(3, '0')}5`
    const text = new Date(SERVER_EPOCH_MS + ms).toISOString().replace('T', ' ').replace('Z', fraction)
    // The length is constant, so a reader never sees an empty file.
    writeSync(this.file, `${text}\n`, 0)
  }
}
