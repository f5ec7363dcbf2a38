/** Checks the log of a real system in a Vitest test. */
import { expect } from 'vitest'
import { maskText } from '../../kernel/base/secrets/index.js'
import type { LogFormat } from '../../properties/kinds/logs/index.js'
import { libraryCall, optionTypes, type PathOrUrl, parseArgument, parseCall } from '../../runner/options/index.js'
import { PLAIN_RENDERING } from '../../traces/render/index.js'
import type { ConformOptions } from '../api/index.js'
import { CONFORM_OPTIONS, conformText, isLogFormat, runConform } from '../logs/index.js'

const FORMAT = {
  expected: 'a logFormat(suite, options)',
  parse: (value: unknown) => (isLogFormat(value) ? value : undefined),
}

/**
 * Fails the test with the report of `faultline conform`, unless the log is a run of the model and safe. `unknown` fails. As in
 * `testSuite`, a violation that the suite expects does not, unless `expected` is false.
 *
 *     test('the store follows its design', () => expectConformance(format, 'store.jsonl'))
 *
 * @throws UsageError for a mistake in the mapping, or a file that cannot be read
 */
export async function expectConformance(
  format: LogFormat,
  files: PathOrUrl | readonly PathOrUrl[],
  options: ConformOptions = {},
): Promise<void> {
  const call = parseCall('expectConformance', { expected: true, ...options }, CONFORM_OPTIONS)
  const given = parseArgument('the first argument of expectConformance', format, FORMAT)
  const paths = parseArgument('the files of expectConformance', files, optionTypes.words)
  const run = await libraryCall(call, (flags) => runConform(given, paths, flags))
  if (run.output.verdict !== 'valid') expect.fail(maskText(`\n${conformText(run, PLAIN_RENDERING)}`))
}
