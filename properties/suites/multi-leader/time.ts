/**
 * What last-write-wins promises while the clocks are correct: a write loses to an earlier one only if the two are
 * concurrent, or within one tick. The state does not record when a write was made, so these properties read its
 * timestamp, but only after a write has lost. They allow any tie-break, a hybrid clock, and clocks that are all ahead.
 */
import type { ViewOf } from '../../../kernel/index.js'
import type { multiLeader, Revision } from '../../../models/multi-leader/index.js'
import { revisionsIn } from '../../../models/multi-leader/internal.js'
import { forEachNodeStep } from '../../kinds/node-steps.js'
import { everyStep } from '../../kinds/step.js'
import { clientWritesByKey, type MultiLeaderConfig, spansLeaders } from './levels.js'
import { isCovered, revisionText } from './resolution.js'

type View = ViewOf<typeof multiLeader>
type Leader = View['nodes']['leader'][number]

const ordersByCorrectClocks = (config: MultiLeaderConfig): boolean =>
  config.conflicts === 'last-write-wins' && !config.faults.clock && clientWritesByKey(config).some(spansLeaders)

/** The received writes that a leader has applied and dropped, while it holds a predecessor with a higher timestamp. */
function overruledWrites({ rows, applied }: Leader, message: object): string[] {
  const rivals = [...rows].flatMap(([key, revisions]) =>
    'key' in message && message.key !== key ? [] : [...revisions],
  )
  const isHeld = ({ by, number }: Revision): boolean => rivals.some((kept) => kept.by === by && kept.number === number)
  return revisionsIn(message)
    .filter((write) => isCovered(write, applied) && !isHeld(write))
    .flatMap((write) =>
      rivals
        .filter((kept) => kept.clock > write.clock && isCovered(kept, write.after))
        .map(
          (kept) =>
            `${revisionText(write)} lost to ${revisionText(kept)}, which ${write.by} had applied before. No clock has jumped.`,
        ),
    )
}

export const laterWritesWin = everyStep<View>(
  'with correct clocks, a write loses to one that its leader had seen only in a tie',
  forEachNodeStep(
    'leader',
    (_, after, event) => !('message' in event) || overruledWrites(after, event.message).length === 0,
  ),
  {
    only: ordersByCorrectClocks,
    explain: (_, after, event) => ('message' in event ? overruledWrites(after.stateOf(event.node), event.message) : []),
  },
)

/** The value of an earlier tick that a leader still holds after a write. An older write of the same value is not that write. */
function findSurvivor(
  before: View,
  after: View,
  node: string,
  { f, key, value }: { f: string; key?: unknown; value?: unknown },
): Revision | undefined {
  if (f !== 'write') return undefined
  const [old, held] = [before, after].map((view) => view.stateOf(node).rows.get(String(key)))
  const isStored = held?.some((kept) => kept.value === value && !old?.has(kept))
  return isStored ? undefined : held?.find(({ clock }) => clock < after.time)
}

/** A clock that is stuck or coarse makes every conflict look like a tie. */
export const tiesEndWithTheTick = everyStep<View>(
  'with correct clocks, a write replaces a value of an earlier tick',
  (before, after, event) =>
    event.type !== 'invoke' || findSurvivor(before, after, event.node, event.operation) === undefined,
  {
    only: (config) => ordersByCorrectClocks(config) && config.clock.horizon > 0,
    explain: (before, after, event) =>
      event.type === 'invoke'
        ? `${event.node} accepted a write of ${event.operation.value} at time ${after.time}, and still holds ${revisionText(findSurvivor(before, after, event.node, event.operation)!)}.`
        : [],
  },
)
