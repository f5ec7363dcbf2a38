/** `conform` as a library function. */

import type { LogFormat } from '../../properties/kinds/logs/index.js'
import { attachTraces } from '../../runner/loading/index.js'
import {
  asPrinted,
  type CallOptions,
  libraryCall,
  type OptionsOf,
  optionTypes,
  type PathOrUrl,
  parseArgument,
  parseCall,
} from '../../runner/options/index.js'
import type { WithTraces } from '../../runner/replay/index.js'
import { CONFORM_OPTIONS, type ConformOutput, isLogFormat, loadLogFormat, runConform } from '../logs/index.js'

/** Options of `conform`. They match the flags of `faultline conform`. */
export interface ConformOptions extends CallOptions, OptionsOf<typeof CONFORM_OPTIONS> {}

/**
 * Checks that a log is a run of a model, and judges safety along that run. It works in the calling thread.
 *
 *     const { verdict, stuck } = await conform(format, ['primary.jsonl', 'backup.jsonl'])
 *
 * @param format The result of `logFormat`, or the path of a file that exports one.
 * @throws UsageError for a mistake in the mapping, or a file that cannot be read
 */
export async function conform(
  format: LogFormat | PathOrUrl,
  files: PathOrUrl | readonly PathOrUrl[],
  options: ConformOptions = {},
): Promise<ConformOutput & WithTraces> {
  const call = parseCall('conform', options, CONFORM_OPTIONS)
  const paths = parseArgument('the files of conform', files, optionTypes.words)
  const parser = {
    ...optionTypes.path,
    expected: 'a logFormat(suite, options), or the path of a file that exports one',
  }
  const given = isLogFormat(format) ? format : parseArgument('the format of conform', format, parser)
  return libraryCall(call, async (flags, onProgress) => {
    const { output, counterexamples } = await runConform(
      isLogFormat(given) ? given : await loadLogFormat(given),
      paths,
      flags,
    )
    onProgress({ done: 1, total: 1 })
    return attachTraces(
      asPrinted(output),
      counterexamples.map(({ trace }) => trace),
    )
  })
}
