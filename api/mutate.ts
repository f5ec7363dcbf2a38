/** `mutate` as a library function. */
import { expandTargets, onlyTarget, resolveTarget } from '../runner/loading/index.js'
import { MUTATE_OPTIONS, type MutateOutput, runMutate } from '../runner/mutate/index.js'
import {
  asPrinted,
  type CallOptions,
  libraryCall,
  type OptionsOf,
  parseCall,
  type SuiteOrName,
} from '../runner/options/index.js'
import { UsageError } from '../runner/platform/index.js'

/** Options of `mutate`. They match the flags of `faultline mutate`. */
export interface MutateOptions extends CallOptions, OptionsOf<typeof MUTATE_OPTIONS> {}

/**
 * Checks small changes to a protocol or a machine against its suite, and reports those that no property notices.
 *
 *     const { verdict, groups } = await mutate('model.ts', { strict: true })
 *
 * @param target A protocol name, a file or a suite. A suite object is checked in the calling thread, which is slower.
 * @throws UsageError for an unknown name, an invalid option or a simulation
 */
export async function mutate(target: SuiteOrName, options: MutateOptions = {}): Promise<MutateOutput> {
  const call = parseCall('mutate', options, MUTATE_OPTIONS)
  const { words, inMemory } = await resolveTarget('mutate', target, call.given)
  if (words.length > 1) throw new UsageError(`expected one target of mutate, got ${words.length}`)
  if (inMemory !== undefined && call.given.memoryLimit !== undefined)
    throw new UsageError('memoryLimit needs worker threads: pass the file that exports the suite instead of the suite')
  return libraryCall({ ...call, inMemory }, async (flags, onProgress) => {
    const expanded = await expandTargets(words, flags.modelFile)
    return asPrinted(await runMutate(onlyTarget(expanded.words, 'of mutate'), flags, onProgress))
  })
}
