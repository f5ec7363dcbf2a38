/** What sharding adds to the command line. The implementations load on demand. */
import type { ShardCommand } from '../../cli/commands/start.js'
import { type CommandDefinition, defineCommand } from '../../cli/define-command.js'
import { CHECK_MODES } from '../../runner/check/index.js'
import { MERGE_OPTIONS } from '../shards/index.js'
import { SPARK_CHECK_OPTIONS, SPARK_HISTORY_OPTIONS } from '../spark/index.js'
import type { historyShardCommand } from './shard.js'

export const SHARDING_COMMANDS: readonly CommandDefinition[] = [
  defineCommand({
    usage: 'merge <path...>',
    summary: 'combine the results of --shard into one report',
    see: 'topics/scaling-out.md',
    options: MERGE_OPTIONS,
    notes: [
      'Each path is a file with the --json output of check --shard or history --shard, or a folder with such .json files at any depth. Merging a check loads the model, and executes any search whose result no shard has.',
      'The report, the files and the exit code are those of the same command without --shard. If a shard is missing, damaged, stopped early or from another run, the exit code is 254.',
    ],
    run: async (paths, flags) => (await import('./merge.js')).mergeCommand(paths, flags),
  }),
  defineCommand({ usage: 'spark', summary: 'run check or history on Apache Spark', options: {}, isRare: true }),
  defineCommand({
    usage: 'spark check [target...]',
    summary: 'divide a check into shards, run them on Spark, and merge them',
    see: 'topics/scaling-out.md',
    options: SPARK_CHECK_OPTIONS,
    modes: CHECK_MODES,
    run: async (words, flags) => (await import('./spark-check.js')).sparkCheckCommand(words, flags),
  }),
  defineCommand({
    usage: 'spark history <path...>',
    summary: 'check one history in Parquet or JSON Lines, key by key',
    see: 'topics/scaling-out.md',
    options: SPARK_HISTORY_OPTIONS,
    run: async (paths, flags) => (await import('./spark-history.js')).sparkHistoryCommand(paths, flags),
  }),
  defineCommand({
    usage: 'worker',
    summary: 'answer one JSON job per line of standard input',
    see: 'topics/scaling-out.md#the-worker',
    options: {},
    isRare: true,
    notes: [
      'Jobs take the options of faultline/api:\n  {"id":1,"command":"check","target":"model.ts","options":{"seed":7}}\n  {"id":2,"command":"history","files":["run.jsonl"]}',
      'Each is answered with {"id":1,"result":{...}} or {"id":1,"error":{"kind":"input","message":"..."}}.',
      'Exit code: 0 once every line is answered, whatever the verdicts.',
    ],
    run: async (_, flags) => (await import('./worker.js')).workerCommand(flags),
  }),
]

/** Implements `check --shard`. */
export const checkShard: ShardCommand = async (...given) => (await import('./shard.js')).checkShardCommand(...given)

/** Implements `history --shard`. */
export const historyShard: typeof historyShardCommand = async (...given) =>
  (await import('./shard.js')).historyShardCommand(...given)
