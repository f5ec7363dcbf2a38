/** `faultline claims`: checks common claims about distributed systems on the built-in models. */

import { currentIo } from '../../../cli/io.js'
import { print, printJson } from '../../../cli/print.js'
import { styleOf } from '../../../cli/text/style.js'
import type { OutputFlags, RunProgress } from '../../../runner/options/index.js'
import { exitCodeOf, writeText } from '../../../runner/platform/index.js'
import type { WorkerPool } from '../../../runner/workers/index.js'
import { type ClaimsFlags, claimsJson, overallClaimsVerdict, runClaims } from '../../claims/command/index.js'
import { claimsPage } from '../pages/claims-page.js'
import { claimDetailsText, claimListText, claimVerdictsText } from '../text/claims-text.js'

/** Shows the number of finished checks while `run` works, if standard error is a terminal. */
export function withCheckProgress<T>(
  { quiet }: OutputFlags,
  run: (onProgress: (progress: RunProgress) => void) => Promise<T>,
): Promise<T> {
  const status = (text: string): void => {
    if (currentIo().stderr.isTTY && !quiet) currentIo().stderr.write(`\r\x1b[K${text}`)
  }
  return run(({ done, total }) => status(`${done}/${total} checks`)).finally(() => status(''))
}

export async function claimsCommand(
  id: string | undefined,
  flags: ClaimsFlags & OutputFlags,
  pool: WorkerPool,
): Promise<number> {
  const { seed, html } = flags
  const all = await withCheckProgress(flags, (onProgress) => runClaims(id, flags, pool, onProgress))
  if (html !== undefined) writeText(html, claimsPage(all, seed))
  if (flags.json) printJson(claimsJson(all, seed), flags)
  else if (flags.quiet) print(claimVerdictsText(all), flags)
  else {
    print(id === undefined ? claimListText(all, styleOf(flags)) : claimDetailsText(all[0]!, styleOf(flags)), flags)
    if (html !== undefined) print(`\npage: ${html}\n`, flags)
  }
  return exitCodeOf(overallClaimsVerdict(all))
}
