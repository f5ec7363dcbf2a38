/** Adds the comparison of final reads and acknowledged writes to the check of a recording, whatever that check is. */
import type { Recorded } from '../../checkers/history/internal.js'
import type { Evidence, HistoryChecker } from '../../checkers/index.js'
import { durability } from '../../checkers/workloads/index.js'
import { explanationOf } from './families.js'
import type { HistoryJudgement, HistoryTask } from './outcome.js'

/** These checkers make the comparison themselves. */
const CHECKERS_WITH_DURABILITY: readonly string[] = ['set', 'set-full', 'bank']

/** A wrong final read replaces a pass, and is a note beside another violation. Only `record` guarantees that final reads are not stale. */
export function withDurability(judged: HistoryJudgement, recorded: Recorded, { flags }: HistoryTask): HistoryJudgement {
  if (recorded.kind !== 'events' || recorded.defaults.recording === undefined) return judged
  const { checker, model, result, notes = [] } = judged
  // Linearizability implies durability, and a shard that checks only some keys leaves the verdict to the merge.
  const isCovered =
    checker === 'linearizable'
      ? result.verdict === 'valid' || flags.keyShard !== undefined
      : CHECKERS_WITH_DURABILITY.includes(checker)
  if (isCovered || (flags.keyShard?.index ?? 1) > 1 || recorded.table.finals.size === 0) return judged
  const durable = durability()
  const found = durable.check(recorded.history)
  if (found.verdict === 'valid') return judged
  const lostWrites = found.evidence!.counts.lost!
  const losses = lostWrites === 0 ? {} : { lostWrites }
  if (result.verdict === 'invalid')
    return found.verdict === 'invalid' ? { ...judged, ...losses, notes: [...notes, found.reason] } : judged
  const { operations } = recorded
  if (found.verdict === 'unknown') {
    const reason = `no violation was found, but durability was not checked: ${found.reason}`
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
