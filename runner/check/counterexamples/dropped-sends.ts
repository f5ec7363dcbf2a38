/** Reads from a trace which messages a crash has lost before they left their sender, and whether the sender made up for that. */
import type { Trace } from '../../../traces/index.js'
import { messageType } from '../../../traces/render/index.js'

/** The losses without which the run would not fail. Steps are counted from 1. */
export const neededDropsOf = ({ steps, needs }: Trace): { readonly sender: string; readonly step: number }[] =>
  steps.flatMap(({ event }, i) =>
    event.type === 'drop' && (needs?.includes(i + 1) ?? true) ? [{ sender: event.from, step: i + 1 }] : [],
  )

/** The first later step in which the sender of a dropped message sends one of that type on its own: on a restart, or on a timeout. */
export function resendAfter(steps: Trace['steps'], drop: number): number | undefined {
  const dropped = steps.flatMap(({ sent }) => sent).find(({ id }) => id === steps[drop - 1]!.message)
  if (dropped === undefined) return undefined
  const index = steps.findIndex(
    ({ event, sent }, i) =>
      i >= drop &&
      (event.type === 'restart' || event.type === 'timeout') &&
      sent.some(({ from, body }) => from === dropped.from && messageType(body) === messageType(dropped.body)),
  )
  return index < 0 ? undefined : index + 1
}
