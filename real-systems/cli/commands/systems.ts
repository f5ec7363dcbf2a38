/** `faultline systems`: computes the system matrix. */

import { print, printJson } from '../../../cli/print.js'
import { styleOf } from '../../../cli/text/style.js'
import type { FlagsOf, OutputFlags } from '../../../runner/options/index.js'
import { exitCodeOf, writeText } from '../../../runner/platform/index.js'
import type { WorkerPool } from '../../../runner/workers/index.js'
import type { SYSTEMS_OPTIONS } from '../../claims/command/index.js'
import { runSystems } from '../../claims/command/matrix/index.js'
import { matrixPage } from '../pages/systems-page.js'
import { matrixMarkdown } from '../text/systems-markdown.js'
import { matrixQuietText, matrixText } from '../text/systems-text.js'
import { withCheckProgress } from './claims.js'

type SystemsFlags = FlagsOf<typeof SYSTEMS_OPTIONS> & OutputFlags

export async function systemsCommand(name: string | undefined, flags: SystemsFlags, pool: WorkerPool): Promise<number> {
  const matrix = await withCheckProgress(flags, (onProgress) => runSystems(name, flags, pool, onProgress))
  if (flags.html !== undefined) writeText(flags.html, matrixPage(matrix))
  if (flags.json) printJson(matrix, flags)
  else if (flags.markdown) print(matrixMarkdown(matrix), flags)
  else if (flags.quiet) print(matrixQuietText(matrix, styleOf(flags)), flags)
  else {
    print(matrixText(matrix, name !== undefined, styleOf(flags)), flags)
    if (flags.html !== undefined) print(`\npage: ${flags.html}\n`, flags)
  }
  return exitCodeOf(matrix.asExpected === null ? 'unknown' : matrix.asExpected ? 'valid' : 'invalid')
}
