/** The reasons for the expected violations of the upsert sink. */
import type { ViewOf } from '../../../kernel/index.js'
import type { upsertSink } from '../../../models/upsert-sink/index.js'

export type SinkView = ViewOf<typeof upsertSink>
type Config = SinkView['config']

/** `null` where a violation is possible in principle, but the history may be too short for it. */
type Reason = string | null | undefined

export const writerRestarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0

/** How an old change can reach the table after a newer one, without the newer one following again. */
function lateArrivalIn(config: Config): string | undefined {
  if (config.outOfOrder) return 'the log holds an old change behind a newer one'
  if (config.guard === 'offset') return undefined
  if (config.guard === 'none' && writerRestarts(config)) return 'a write of the crashed writer arrives after newer ones'
  return (config.faults.duplication ?? 0) > 0 ? 'a copy of an old write arrives after newer ones' : undefined
}

/** Why the table accepts an old change that arrives in the given way. */
function acceptedBecause({ merge, changes }: Config, arrival: string | undefined): string | undefined {
  if (arrival === undefined || merge === 'tombstones' || changes < 2) return undefined
  return `${arrival}, and ${merge === 'overwrite' ? 'the table compares no versions' : 'a deleted row has left no version to compare with'}`
}

export const endsStaleBecause = (config: Config): Reason => acceptedBecause(config, lateArrivalIn(config))

export function goesBackBecause(config: Config): Reason {
  const isReplayed = writerRestarts(config) && config.guard !== 'offset'
  const replay = isReplayed ? 'a replay writes an old change again' : undefined
  const reason = endsStaleBecause(config) ?? acceptedBecause(config, replay)
  // Readers can tell that a deleted row has returned only if they saw it before.
  return reason !== undefined && config.merge === 'versions' && config.changes < 3 ? null : reason
}
