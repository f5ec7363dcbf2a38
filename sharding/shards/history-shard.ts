/** The implementation of `history --shard` that the command line and the library share. */

import type { FileOutcome } from '../../runner/history/index.js'
import {
  expectKnown,
  groupedPaths,
  HISTORY_MODES,
  type HistoryFlags,
  judgeHistories,
} from '../../runner/history/index.js'
import { isModelFile } from '../../runner/loading/index.js'
import type { RunProgress, Shard } from '../../runner/options/index.js'
import { relativeTo } from '../../runner/platform/index.js'
import { NO_PATHS, toPortable } from './codec.js'
import { sealShard } from './envelope.js'
import { type HistoryContent, historyContentOf } from './history-content.js'
import { modelSourcesOf } from './model-sources.js'
import { campaignOptionsOf } from './options.js'
import type { ShardOutput, ShardWork } from './result.js'

/** The outcomes of a shard, each with the position of its history among all. */
export type HistoryShardData = readonly (readonly [number, FileOutcome])[]

export async function runHistoryShard(
  paths: readonly string[],
  flags: HistoryFlags,
  shard: Shard,
  onProgress?: (progress: RunProgress) => void,
): Promise<ShardOutput<'history'>> {
  expectKnown(flags)
  const { model, ...others } = flags
  const specification = model !== undefined && isModelFile(model) ? await modelSourcesOf(model) : undefined
  const histories = groupedPaths(paths)
  const contents: HistoryContent[] = []
  for (const group of histories) contents.push(await historyContentOf(group))
  // Only reading a history shows whether it can be divided by key.
  const mayDivide = paths.length === 1 && shard.count > 1 && (flags.check ?? 'linearizable') === 'linearizable'
  const own = mayDivide ? [0] : historiesOfShard(contents, shard)
  // The merge may be asked for JSON or for a page, so the outcomes include the data for both.
  const complete = { ...flags, json: true, html: '', files: histories.length, ...(mayDivide && { keyShard: shard }) }
  const selected = own.map((position) => histories[position]!)
  const judged = await judgeHistories(selected, complete, onProgress)
  const outcomes = judged.outcomes.filter(({ keyPart }) => !mayDivide || shard.index === 1 || keyPart !== undefined)
  const data: HistoryShardData = outcomes.map((outcome, i) => [own[i]!, outcome])
  const work = outcomes.filter(({ keyPart }) => keyPart?.keys !== 0).map(workOf)
  return sealShard('history', shard, {
    isInvalid: work.some(({ violated }) => violated.length > 0),
    interrupted: judged.stopped,
    errors: outcomes.flatMap(({ error }) => error ?? []),
    work,
    traces: [],
    campaign: {
      options: campaignOptionsOf(specification === undefined ? flags : others, HISTORY_MODES),
      inputs: histories.map(([path], i) => ({ path: relativeTo('.', path!)!, digest: contents[i]!.digest })),
      ...(specification && {
        specification: { path: relativeTo('.', specification.file)!, digest: specification.digest },
      }),
    },
    summary: outcomes.map(({ operations, result, keyPart }) => [operations, result.verdict, keyPart?.refuted]),
    data: toPortable(data, NO_PATHS),
  })
}

function workOf({ file, checker, result, keyPart }: FileOutcome): ShardWork {
  return {
    name: file,
    part: keyPart === undefined ? 'the whole history' : `${keyPart.keys} of ${keyPart.total} keys`,
    violated: result.verdict === 'invalid' || keyPart?.refuted !== undefined ? [checker] : [],
  }
}

/** Gives each history, largest first, to the shard with the fewest bytes so far. Returns positions in ascending order. */
function historiesOfShard(contents: readonly HistoryContent[], { index, count }: Shard): number[] {
  const loads = Array.from({ length: count }, () => 0)
  const own: number[] = []
  for (const [position, { bytes }] of [...contents.entries()].sort(([, a], [, b]) => b.bytes - a.bytes)) {
    const lightest = loads.indexOf(Math.min(...loads))
    loads[lightest]! += bytes + 1
    if (lightest === index - 1) own.push(position)
  }
  return own.sort((a, b) => a - b)
}
