/** Reports the comparison of final reads and acknowledged writes beside the check of a recording. */
import type { Recorded } from '../../checkers/history/internal.js'
import type { Evidence, HistoryChecker } from '../../checkers/index.js'
import { checkDurability, checkedRecording } from '../../checkers/internal.js'
import { durability } from '../../checkers/workloads/index.js'
import { explanationOf } from './families.js'
import type { HistoryJudgement, HistoryTask } from './outcome.js'

/** A wrong final read replaces a pass, and is a note beside another violation. */
export function withDurability(judged: HistoryJudgement, recorded: Recorded, { flags }: HistoryTask): HistoryJudgement {
  if (recorded.kind !== 'events') return judged
  const { checker, model, result, notes = [] } = judged
  // A shard that checks only some keys leaves the verdict to the merge.
  if (flags.keyShard !== undefined && (checker === 'linearizable' || flags.keyShard.index > 1)) return judged
  const found = checkDurability(checkedRecording(recorded), checker, result.verdict)
  if (found === undefined) return judged
  const durable = durability()
  const lostWrites = found.evidence!.counts.lost!
  const losses = lostWrites === 0 ? {} : { lostWrites }
  if (result.verdict === 'invalid')
    return found.verdict === 'invalid' ? { ...judged, ...losses, notes: [...notes, found.reason] } : judged
  const { operations } = recorded
  if (found.verdict === 'unknown') {
    const { reason } = found
    return result.verdict === 'valid'
      ? { checker, model, operations, notes, result: { verdict: 'unknown', reason } }
      : judged
  }
  const allowed = lostWrites === 0 ? 'reads of aborted writes' : 'the final reads to be stale'
  const held = result.verdict === 'valid' ? [`${checker} holds, because it allows ${allowed}`] : []
  const explanation = explanationOf(durable as HistoryChecker<Evidence>, found, recorded.lines)
  return {
    checker: lostWrites === 0 ? 'atomic' : durable.name,
    model,
    operations,
    result: found,
    ...losses,
    ...explanation,
    notes: [...notes, ...held],
  }
}
