/** What a driver gets from the thread that owns its server. */
import { accessSync, constants, statfsSync } from 'node:fs'
import { Supervisor } from '../../../real-systems/servers/index.js'
import { ServerClock } from './clock.js'

const MEMORY_FOLDER = '/dev/shm'
/** Containers often have only 64 MB there, which a few servers would fill. */
const FREE_BYTES_MIN = 2 ** 30

export interface ServerHost {
  readonly supervisor: Supervisor
  /** Absent if libfaketime is not installed. */
  readonly clock: ServerClock | undefined
  /** Whether the simulation has a clock. */
  readonly isTimed: boolean
}

/** A reset creates and removes files, which is much cheaper in memory. */
function memoryFolder(): string | undefined {
  if (process.env.TMPDIR) return undefined
  try {
    accessSync(MEMORY_FOLDER, constants.W_OK)
    const { bavail, bsize } = statfsSync(MEMORY_FOLDER)
    return bavail * bsize >= FREE_BYTES_MIN ? MEMORY_FOLDER : undefined
  } catch {
    return undefined
  }
}

export function createServerHost(isTimed: boolean): ServerHost {
  const supervisor = new Supervisor(memoryFolder())
  return { supervisor, clock: ServerClock.create(supervisor.folder), isTimed }
}
