/** Merges the shards of `history`. It reads a history only if the shards divided it by key. */
import { existsSync } from 'node:fs'
import { rememberSecretsIn } from '../../kernel/base/secrets/index.js'
import type { FileOutcome } from '../../runner/history/index.js'
import {
  concludeHistories,
  expectKnown,
  HISTORY_MODES,
  type HistoryFlags,
  type HistoryRun,
  judgeHistories,
} from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import { enforceModes } from '../../runner/options/index.js'
import { UsageError } from '../../runner/platform/index.js'
import { fromPortable, NO_PATHS } from './codec.js'
import { damagedShard, shardData, type VerifiedShard } from './envelope.js'
import { historyContentOf } from './history-content.js'
import type { HistoryShardData } from './history-shard.js'
import { locateModel } from './model-sources.js'
import { MERGE_MODES, type MergeFlags, parseCampaignOptions } from './options.js'

/** `shards` must be a complete campaign. */
export async function mergeHistories(
  shards: readonly VerifiedShard[],
  flags: MergeFlags,
  writesCores: boolean,
): Promise<HistoryRun> {
  enforceModes(MERGE_MODES, { ...flags, shardsOf: 'history' })
  const { out } = flags
  const entries = shards.flatMap((shard) => fromPortable(shardData(shard), NO_PATHS) as HistoryShardData)
  const parts = entries.map(([, outcome]) => outcome).filter(({ keyPart }) => keyPart !== undefined)
  // Other processes have read the histories.
  rememberSecretsIn(entries)
  if (parts.length > 0) return concludeHistories([await mergeKeys(shards, parts, flags)], out, writesCores)
  const byPosition = new Map(entries)
  const outcomes = shards[0]!.output.campaign.inputs.map(({ path }, position) => {
    const outcome = byPosition.get(position)
    if (outcome === undefined) throw new UsageError(`expected a shard with the result for ${path}, got none`)
    return outcome
  })
  return concludeHistories(outcomes, out, writesCores)
}

/** Runs the ordinary check, which takes the results of its searches from the shards' logs. */
async function mergeKeys(
  shards: readonly VerifiedShard[],
  parts: readonly FileOutcome[],
  { modelFile = [], workers: _, ...own }: MergeFlags,
): Promise<FileOutcome> {
  const { source, output } = shards[0]!
  const options = parseCampaignOptions(source, output.campaign.options, HISTORY_MODES)
  // Only a file whose digest is verified may be loaded.
  if (isModelFile(options.model ?? '')) throw damagedShard(source, 'it has no digest of its specification')
  expectKnown(options)
  const copies = shards.flatMap((shard) => shard.output.campaign.specification ?? [])
  const flags: HistoryFlags = {
    ...own,
    ...options,
    ...(copies.length > 0 && { model: (await locateModel(copies, modelFile)).file }),
    // Other threads would not see the log.
    workers: 1,
    json: true,
    turnLog: new Map(parts.flatMap(({ keyPart }) => [...keyPart!.log])),
  }
  const { outcomes } = await judgeHistories([[await locateHistory(shards, parts)]], flags, undefined)
  const outcome = outcomes[0]!
  const [refuted] = parts.flatMap(({ keyPart }) => keyPart?.refuted ?? [])
  if (refuted === undefined || outcome.result.verdict === 'invalid') return outcome
  const note = `a shard, whose search budget covered fewer keys, found that key ${refuted} is not linearizable`
  return { ...outcome, notes: [...(outcome.notes ?? []), note] }
}

/** Prefers the path as it was typed, which the report repeats. */
async function locateHistory(shards: readonly VerifiedShard[], parts: readonly FileOutcome[]): Promise<string> {
  const copies = shards.map(({ output }) => output.campaign.inputs[0]!)
  const { path, digest } = copies[0]!
  const paths = new Set([...parts.map(({ file }) => file), ...copies.map((copy) => copy.path)])
  const candidates = [...paths].filter((candidate) => existsSync(candidate))
  for (const candidate of candidates) if ((await historyContentOf([candidate])).digest === digest) return candidate
  throw new UsageError(
    candidates.length === 0
      ? `merge needs the history that the shards divided by key, but there is no ${path} here: copy it to that path`
      : `expected the history that the shards divided by key, but ${candidates[0]} has other content`,
  )
}
