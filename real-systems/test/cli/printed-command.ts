/** Runs the commands that `claims` and `systems` print. */

import { UsageError } from '../../../runner/platform/errors.js'
import { quickly } from '../../../test/cli/run.js'
import { modelPlan } from '../../claims/command/plan.js'
import type { ModelCheck } from '../../claims/statements/claim.js'

const USAGE_EXIT_CODE = 254

/** Splits a printed command as a shell would. */
export const wordsOf = (command: string): string[] =>
  command.match(/(?:'[^']*'|\\'|[^ '])+/g)!.map((word) => word.replace(/'([^']*)'|\\(')/g, '$1$2'))

export async function isViolated(check: ModelCheck): Promise<boolean> {
  const { command } = await modelPlan(check, 1)
  const { code, stdout, stderr } = await quickly([
    ...wordsOf(command).slice(1),
    '--workers',
    '1',
    '--no-database',
    '--json',
  ])
  if (stdout === '') throw code === USAGE_EXIT_CODE ? new UsageError(stderr) : new Error(stderr)
  return JSON.parse(stdout).verdict === 'invalid'
}
