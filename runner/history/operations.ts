/** Checks linearizability and sequential consistency against a sequential specification. Runs in a worker. */

import { operationNames } from '../../checkers/history/formats/index.js'
import { type FormatDefaults, HistoryError, locate, type RecordedHistory } from '../../checkers/history/index.js'
import { nilReadNotes } from '../../checkers/history/internal.js'
import {
  type CheckResult,
  type LinearizabilityEvidence,
  linearizable,
  type SequentialSpecification,
  sequential,
  specificationNames,
} from '../../checkers/index.js'
import { checkedRecording, findIgnoredResults, type ReportingLimits, withoutDoubts } from '../../checkers/internal.js'
import { judgementOfTable } from '../../checkers/linearizability/index.js'
import { explainOrElse } from '../../kernel/base/index.js'
import { isModelFile } from '../loading/model-specifier.js'
import { isTooLarge, unknownName } from '../platform/errors.js'
import { type CheckerAndSpecification, type HistoryCore, historyCore } from './core.js'
import type { HistoryFlags } from './flags.js'
import { parseInitial } from './initial-flag.js'
import { searchKeyPart } from './key-part.js'
import { missingModelError } from './missing-model.js'
import { type HistoryJudgement, type HistoryTask, partialJudgement, unexplainedViolation } from './outcome.js'
import { judgeInParallel } from './parallel.js'
import { type SpecificationReference, specificationOf } from './specification.js'

interface SelectedChecker extends CheckerAndSpecification {
  readonly check: string
  readonly model: string
  readonly reference: SpecificationReference
}

export async function judgeOperations(
  recorded: RecordedHistory,
  check: string,
  { flags, onRead, shouldStop }: HistoryTask,
  report?: (partial: HistoryJudgement) => void,
): Promise<HistoryJudgement> {
  const { operations } = recorded
  onRead(operations)
  const judge = await selectChecker(recorded, check, flags)
  const ignored = findIgnoredResults(checkedRecording(recorded), judge.specification)
  const onViolation = (): void => {
    if (ignored.failure === undefined) report?.(unexplainedViolation(check, judge.model, operations))
  }
  const result = await resultOf(recorded, judge, flags, { shouldStop, onViolation })
  if (!('verdict' in result)) return { ...partialJudgement(check), ...result }
  if (ignored.failure !== undefined)
    return { checker: check, model: judge.model, operations, result: { verdict: 'unknown', reason: ignored.failure } }
  const { core, warning } = drawCore(recorded, result, judge, shouldStop)
  const notes = [...(flags.nil === undefined ? nilReadNotes(recorded, judge.headerDefaults) : []), ...ignored.notes]
  return {
    checker: check,
    model: judge.model,
    operations,
    result,
    judge,
    notes: warning === undefined ? notes : [...notes, warning],
    ...(core === undefined ? {} : { core }),
  }
}

function drawCore(
  recorded: RecordedHistory,
  { verdict, evidence }: CheckResult<LinearizabilityEvidence>,
  judge: CheckerAndSpecification,
  shouldStop: () => boolean,
): { readonly core?: HistoryCore; readonly warning?: string | undefined } {
  if (verdict !== 'invalid' || evidence === undefined || !('core' in evidence)) return {}
  return explainOrElse<ReturnType<typeof drawCore>>(
    'the diagram',
    () => ({ core: historyCore(recorded, evidence, judge, shouldStop), warning: evidence.core.warning }),
    (warning) => ({ warning }),
  )
}

async function resultOf(
  recorded: RecordedHistory,
  { check, checker, specification, reference }: SelectedChecker,
  { workers, memoryLimit, keyShard, turnLog }: HistoryFlags,
  limits: ReportingLimits & { readonly shouldStop: () => boolean },
): Promise<CheckResult<LinearizabilityEvidence> | Pick<HistoryJudgement, 'keyPart'>> {
  const { shouldStop } = limits
  try {
    const judgement =
      check === 'linearizable' ? judgementOfTable(specification, recorded.table, limits, turnLog) : undefined
    if (judgement === undefined) return checker.check(recorded.history, limits)
    if ('verdict' in judgement) return judgement
    if (keyShard !== undefined && judgement.partition.count > 1)
      return { keyPart: searchKeyPart(specification, judgement.partition, keyShard, shouldStop) }
    if (keyShard !== undefined && keyShard.index > 1) return {}
    return await judgeInParallel(judgement, { workers, memoryLimit, specification: reference, shouldStop })
  } catch (error) {
    if (isTooLarge(error)) return { verdict: 'unknown', reason: `too large to be judged: ${error.message}` }
    throw error instanceof HistoryError ? locate(error, recorded) : error
  }
}

/** Selects the checker and the specification from the format's defaults and the flags. */
async function selectChecker(recorded: RecordedHistory, check: string, flags: HistoryFlags): Promise<SelectedChecker> {
  // A core is not a whole recording.
  const { recording: _, stopped: __, ...defaults } = recorded.defaults
  const checkerOf = (specification: SequentialSpecification) =>
    withoutDoubts(check === 'sequential' ? sequential(specification) : linearizable(specification))
  const own = { check } as Pick<FormatDefaults, 'check'>
  if (flags.model !== undefined && isModelFile(flags.model)) {
    const reference = { file: flags.model }
    const specification = (await specificationOf(reference))!
    // The core's header omits a user's model, because a data file must never cause code to run.
    const { name: model } = specification
    return { check, model, checker: checkerOf(specification), specification, reference, headerDefaults: own }
  }
  const model = flags.model ?? defaults.model
  if (model === undefined) throw missingModelError(operationNames(recorded.table), recorded.file)
  const headerDefaults: FormatDefaults = {
    ...defaults,
    ...own,
    model,
    ...(flags.initial === undefined ? {} : { initial: parseInitial(flags.initial) }),
    ...(flags.nil === undefined ? {} : { nil: flags.nil as 'wildcard' | 'absent' }),
  }
  const reference = { name: model, options: headerDefaults }
  const specification = await specificationOf(reference)
  if (!specification) throw unknownName('specification', model, specificationNames, { where: `in ${recorded.file}` })
  return { check, model, checker: checkerOf(specification), specification, reference, headerDefaults }
}
