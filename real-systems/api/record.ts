/** `record` as a library function. */
import {
  asPrinted,
  type CallOptions,
  type FileUrl,
  libraryCall,
  type OptionsOf,
  optionTypes,
  parseCall,
} from '../../runner/options/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { type Adapter, RECORD_OPTIONS, type RecordOutput, type RecordProgress } from '../recording/index.js'

/** Options of `recordAndCheck`. They match the flags of `faultline record`. */
export interface RecordAndCheckOptions extends Omit<CallOptions, 'onProgress'>, OptionsOf<typeof RECORD_OPTIONS> {
  /** Called while recording. If it throws, the call tears down and rejects with that error. */
  readonly onProgress?: ((progress: RecordProgress) => void) | undefined
}

const isLocalTarget = (target: unknown): target is { readonly local: unknown } =>
  Object.keys(Object(target)).join() === 'local'

/**
 * Runs a workload against a database URL, an adapter or an adapter file, writes the history to a file, and checks it.
 * The target `{ local: 'etcd' }` starts a cluster on this machine for the run.
 *
 *     const { verdict } = await recordAndCheck('postgresql://app@localhost/test', { isolation: 'serializable' })
 *
 * @throws UsageError if the system cannot be reached or set up, or if the adapter returns a malformed result
 */
export async function recordAndCheck<Client>(
  target: string | FileUrl | Adapter<Client> | { readonly local: 'postgresql' | 'redis' | 'etcd' },
  options: RecordAndCheckOptions = {},
): Promise<RecordOutput> {
  const call = parseCall('recordAndCheck', options, RECORD_OPTIONS)
  const { onProgress } = options
  const system = optionTypes.path.parse(target) ?? (target instanceof URL ? target.href : target)
  if (typeof system !== 'string' && (typeof system !== 'object' || system === null))
    throw new UsageError('expected the target of recordAndCheck to be a database URL, an adapter or its file')
  const { checkRecording, recordRunJson, resolveAdapter, runLocalRecording, runRecording } = await import(
    '../recording/index.js'
  )
  return libraryCall(call, async (given) => {
    const flags = { ...given, json: true }
    const hooks = onProgress ? { onProgress } : {}
    const recording = isLocalTarget(system)
      ? await runLocalRecording(String(system.local), flags, hooks)
      : await runRecording(await resolveAdapter(system, flags), flags, hooks)
    return asPrinted(recordRunJson(recording, await checkRecording(recording, flags, flags.out !== undefined)))
  })
}
