/** Answers which constants of a suite some runs of its configurations stay below. */
import { constantsBeyondRuns, designConstantsOf, type MeasuredRuns } from '../../../explore/vary/index.js'
import type { SizeConstant } from '../../../kernel/user-code/source/index.js'
import { loadWireTarget, type WireTarget } from '../../loading/wire-target.js'

export interface ConstantsJob {
  readonly type: 'constants'
  /** There is at least one, and all belong to one suite. */
  readonly configs: readonly { readonly target: WireTarget; readonly runs: MeasuredRuns }[]
}

declare module '../../workers/messages.js' {
  interface CommandJobs {
    constants: ConstantsJob
  }
  interface Answers {
    constants: readonly SizeConstant[]
  }
}

export async function answerConstants({ configs }: ConstantsJob): Promise<readonly SizeConstant[]> {
  let left = designConstantsOf(await loadWireTarget(configs[0]!.target)).measured
  for (const { target, runs } of configs) left = constantsBeyondRuns(left, await loadWireTarget(target), runs)
  return left
}
