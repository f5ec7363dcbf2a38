/** The inputs and results of history checks. */

import type { HistorySentence, Recorded } from '../../checkers/history/internal.js'
import type { HistoryPageFile } from '../../checkers/history/page/index.js'
import type { CheckResult, Evidence } from '../../checkers/index.js'
import type { CheckerAndSpecification, HistoryCore } from './core.js'
import type { HistoryFlags } from './flags.js'
import type { KeyPart } from './key-part.js'
import type { HistorySource } from './source.js'
import type { TransactionsOutcome } from './transactions.js'

export interface FileOutcome {
  /** The path as given. */
  readonly file: string
  /** The error that prevented the check. If present, the verdict is `unknown`. */
  readonly error?: string
  readonly format: string
  readonly checker: string
  readonly model: string
  readonly operations: number
  readonly seconds: number
  readonly result: CheckResult<Evidence>
  /** Why the history could not have failed. If present, the verdict is `unknown`. */
  readonly vacuous?: string
  readonly core?: HistoryCore
  /** The explanation, if there is no core to draw. */
  readonly why?: readonly string[]
  /** The sentences of `why` with their citations as data. */
  readonly whyParts?: readonly HistorySentence[]
  /** For transactions: the isolation levels and the conflicting transactions. */
  readonly isolation?: TransactionsOutcome
  /** For a recording: the number of acknowledged writes that its final reads lack, if there are any. */
  readonly lostWrites?: number
  /** Assumptions, and input that was skipped. */
  readonly notes?: readonly string[]
  /** Present if only the keys of one shard were searched. The verdict is then `unknown`. */
  readonly keyPart?: KeyPart
  /** The data for the HTML page, if one was requested. */
  readonly page?: Pick<HistoryPageFile, 'levels' | 'parts' | 'drawn'>
}

export interface HistoryTask {
  readonly source: HistorySource
  readonly flags: HistoryFlags
  readonly shouldStop: () => boolean
  /** Called with the number of operations, before the check starts. */
  readonly onRead: (operations: number) => void
  /** Called with what is decided so far, in case the check does not get to return it: a violation, or some isolation levels. */
  readonly onProgress?: (partial: JudgedFile) => void
}

export type HistoryJudgement = Omit<FileOutcome, 'file' | 'format' | 'seconds'> & {
  readonly judge?: CheckerAndSpecification
}

export interface JudgedFile {
  readonly recorded: Recorded
  /** Includes the full evidence, with witness orders. */
  readonly outcome: FileOutcome
  /** Absent for checkers that need no specification. */
  readonly judge?: CheckerAndSpecification
}

export const partialJudgement = (checker: string): HistoryJudgement => ({
  checker,
  model: '',
  operations: 0,
  result: { verdict: 'unknown', reason: 'this shard did not check the whole history' },
})

/** The judgement that stands if the check is ended while it shrinks a violation. */
export const unexplainedViolation = (checker: string, model: string, operations: number): HistoryJudgement => ({
  checker,
  model,
  operations,
  result: { verdict: 'invalid', reason: 'the violation is certain, but the check ended before it was explained' },
})
