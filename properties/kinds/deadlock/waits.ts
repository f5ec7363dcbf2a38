/** The waits that a deadlock rests on, and the invariant as it is once `mayWait` allows them. */
import { markShipped } from '../../../kernel/index.js'
import { waitingIn } from './property.js'

/** An edit of the `mayWait` of one sequence. */
export interface AllowedWaits {
  readonly process: string
  readonly labels: readonly string[]
  /** If the sequence has no `mayWait` yet, its first label. The new option must list it, since it replaces that default. */
  readonly defaultWait?: string | undefined
}

/** The least edits with which this state is no deadlock. */
export function waitsToAllow(variables: object): AllowedWaits[] {
  const stuck = waitingIn(variables).filter(({ isAllowed }) => !isAllowed)
  return [...Map.groupBy(stuck, ({ process }) => process)].map(([process, members]) => ({
    process,
    labels: [...new Set(members.map(({ label }) => label))],
    defaultWait: members[0]!.defaultWait,
  }))
}

export function noDeadlockAllowing(edits: readonly AllowedWaits[]): (variables: object) => boolean {
  const holds = (variables: object): boolean =>
    waitingIn(variables).every(
      ({ process, label, isAllowed }) =>
        isAllowed ||
        edits.some((edit) => edit.process === process && (edit.labels.includes(label) || edit.defaultWait === label)),
    )
  markShipped(holds)
  return holds
}
