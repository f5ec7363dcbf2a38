/**
 * Runs the functions of a native password hasher. Each call has a process of its own, so a crash in native code ends only
 * that process, and no call can leave state for another. Hashing is slow on purpose, so replays reuse the results.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { programUrl } from '../../../runner/platform/index.js'
import type { NativeCall, NativePackage, NativeResult } from '../guest/environment/boundary.js'
import { adviceForNative } from './native-packages.js'

export interface HasherRequest {
  readonly name: string
  /** The real path of its main file. */
  readonly file: string
  /** Absent in a request for its exports. */
  readonly call?: NativeCall
}

/** Below the limit of the worker's heartbeat, whose message names no package. */
const TIMEOUT_MS = 25_000
const RESULTS_MAX = 10_000
const QUOTED_LENGTH_MAX = 200

/** By request, as JSON text. */
const results = new Map<string, string>()

function compute(input: string, name: string): NativeResult {
  const { NODE_OPTIONS: _, ...env } = process.env
  const program = fileURLToPath(programUrl('real-code/simulation/sandbox/hasher-main'))
  // Passwords travel through pipes, where other users cannot see them. The package may write to standard output.
  const { output, status, signal, error } = spawnSync(process.execPath, [program], {
    input,
    env,
    stdio: ['pipe', 'ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    killSignal: 'SIGKILL',
  })
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT')
    return {
      refusal: `${name} did not answer within ${TIMEOUT_MS / 1000} s. Lower the cost of its hashes for the check`,
    }
  const result: NativeResult | { readonly loadError: string } =
    status === 0 && output[3]
      ? JSON.parse(output[3])
      : { loadError: error?.message ?? `its process ended with ${signal ?? `exit code ${status}`}` }
  if (!('loadError' in result)) return result
  const cause = result.loadError.split('\n')[0]!.slice(0, QUOTED_LENGTH_MAX)
  return {
    refusal: `${name} does not run on this machine: ${cause}. Run npm rebuild ${name}, or install another version of it.\n${adviceForNative(name)}`,
  }
}

export function hasherAt(name: string, file: string): NativePackage {
  return (call) => {
    const input = JSON.stringify({ name, file, ...(call && { call: JSON.parse(call) }) } satisfies HasherRequest)
    const known = results.get(input)
    if (known !== undefined) return known
    const result = compute(input, name)
    if (results.size >= RESULTS_MAX) results.delete(results.keys().next().value!)
    return results.set(input, JSON.stringify(result)).get(input)!
  }
}
