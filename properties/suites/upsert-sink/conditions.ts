/** The reasons for the expected violations of the upsert sink. */
import type { ViewOf } from '../../../kernel/index.js'
import type { upsertSink } from '../../../models/upsert-sink/index.js'

export type SinkView = ViewOf<typeof upsertSink>
type Config = SinkView['config']

/** `null` where a violation is possible in principle, but the history may be too short for it. */
type Reason = string | null | undefined

export const writerRestarts = ({ faults: { crash = 0, restart = 0 } }: Config): boolean => crash > 0 && restart > 0

/** The ways in which an old change can reach the table after a newer one, without the newer one following again. */
function lateArrivalsIn(config: Config): string[] {
  const arrivals = config.outOfOrder ? ['the log holds an old change behind a newer one'] : []
  if (config.guard === 'offset') return arrivals
  if (config.guard === 'none' && writerRestarts(config))
    arrivals.push('a write of the crashed writer arrives after newer ones')
  if ((config.faults.duplication ?? 0) > 0) arrivals.push('a copy of an old write arrives after newer ones')
  return arrivals
}

/** Why the table accepts an old change. A counterexample may show any of the arrivals, so the reason names them all. */
function acceptedBecause({ merge, changes }: Config, arrivals: readonly string[]): string | undefined {
  if (arrivals.length === 0 || merge === 'tombstones' || changes < 2) return undefined
  return `${arrivals.join(' or ')}, and ${merge === 'overwrite' ? 'the table compares no versions' : 'a deleted row has left no version to compare with'}`
}

export const endsStaleBecause = (config: Config): Reason => acceptedBecause(config, lateArrivalsIn(config))

export function goesBackBecause(config: Config): Reason {
  const isReplayed = writerRestarts(config) && config.guard !== 'offset'
  const replays = isReplayed ? ['a replay writes an old change again'] : []
  const reason = acceptedBecause(config, [...replays, ...lateArrivalsIn(config)])
  // Readers can tell that a deleted row has returned only if they saw it before.
  return reason !== undefined && config.merge === 'versions' && config.changes < 3 ? null : reason
}
