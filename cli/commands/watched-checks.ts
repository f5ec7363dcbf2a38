/** The child process of `check --watch`. It repeats its check on request, in the threads that earlier checks have warmed up. */
import { once } from 'node:events'
import { currentHost } from '../../runner/host/index.js'
import { ownImage } from '../../runner/platform/image/index.js'
import { currentEnvironment, EXIT, logVerbose, setProcessEnvironment } from '../../runner/platform/index.js'
import { keepThreadsWarm, warmThreadCount } from '../../runner/workers/index.js'
import { type PackageFingerprints, packageFingerprints, prepareReloads } from '../../runner/workers/reloading/index.js'
import { type CommandIo, currentIo, setProcessIo } from '../io.js'

export type WatcherRequest = 'check' | 'cancel'

/** Says that a check has ended, and that the process can make another unless one of these files has changed. */
export interface IdleNotice {
  readonly packageFiles: PackageFingerprints
}

const BYTES_PER_THREAD_MAX = 512 * 2 ** 20
const MEMORY_SHARE_MAX = 1 / 4

/** Returns the exit code of the last check once this process is unfit for another. The watcher then starts a new one. */
export async function repeatOnRequest(check: () => Promise<number>): Promise<number> {
  const { channel } = process
  if (channel === undefined) return check()
  const [io, environment] = [currentIo(), currentEnvironment()]
  let cancellation = new AbortController()
  process.on('message', (request: WatcherRequest) => request === 'cancel' && cancellation.abort())
  // Nothing may outlive the watcher, even if that was killed.
  process.on('disconnect', () => process.exit(EXIT.unknown))
  keepThreadsWarm()
  const reset = prepareReloads()
  for (let startedAt = 0; ; startedAt = performance.now()) {
    const { signal } = cancellation
    setProcessIo({ ...io, stdout: mutedAfter(signal, io.stdout), stderr: mutedAfter(signal, io.stderr) })
    setProcessEnvironment({ ...environment, signal, startedAt })
    // A top-level `await` that never ends is noticed only if nothing keeps the process alive.
    channel.unref()
    const code = await check()
    const obstacle = code > EXIT.unknown ? 'the check ended in an error' : (reset() ?? findMemoryExcess())
    if (obstacle !== undefined) {
      logVerbose(() => `replacing the process: ${obstacle}`)
      return code
    }
    channel.ref()
    // The watcher's next line must follow the report.
    for (const stream of [process.stdout, process.stderr]) await new Promise((flushed) => stream.write('', flushed))
    process.send!({ packageFiles: packageFingerprints() } satisfies IdleNotice)
    ownImage?.noteActivity(`exit ${code}`)
    ownImage?.saveCode()
    await nextCheckRequest()
    cancellation = new AbortController()
  }
}

async function nextCheckRequest(): Promise<void> {
  while ((await once(process, 'message'))[0] !== 'check');
}

/** The report of a cancelled check would describe files that have changed since. */
const mutedAfter = (signal: AbortSignal, stream: CommandIo['stdout']): CommandIo['stdout'] =>
  Object.create(stream, { write: { value: (text: string) => signal.aborted || stream.write(text) } })

function findMemoryExcess(): string | undefined {
  const limit = Math.min(
    BYTES_PER_THREAD_MAX * (1 + warmThreadCount()),
    currentHost().memory.available() * MEMORY_SHARE_MAX,
  )
  return process.memoryUsage.rss() > limit ? 'it uses too much memory' : undefined
}
