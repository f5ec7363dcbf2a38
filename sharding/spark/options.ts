/** The options of `spark check` and `spark history`: those that shards share, and those of Spark. */

import { CHECK_MODES, CHECK_OPTIONS } from '../../runner/check/index.js'
import { HISTORY_MODES, HISTORY_OPTIONS } from '../../runner/history/index.js'
import type { CommandModes } from '../../runner/options/index.js'
import {
  described,
  type FlagsOf,
  flagOnly,
  inGroup,
  type OptionTable,
  optionTypes,
} from '../../runner/options/index.js'
import { filterOptions, pickOptions, SHARDS_MAX } from '../../runner/options/internal.js'
import { campaignOptionsOf, sharedOptions } from '../shards/options.js'

const { boolean, integer, listOf, oneOf, path, text, textAs } = optionTypes

const SPARK_OPTIONS = {
  master: flagOnly(textAs('url'), 'the Spark master, such as spark://host:7077 or yarn', { default: 'local[*]' }),
  conf: flagOnly(listOf(textAs('name=value')), 'a Spark property; may be repeated'),
  include: flagOnly(listOf(textAs('path')), 'also ship this file or folder, which the model reads; may be repeated'),
  executorNode: flagOnly(path, "use the executors' own Node, instead of shipping this one"),
}

export interface SparkFlags extends FlagsOf<typeof SPARK_OPTIONS> {}

// Saved failures stay on this machine, so executors could not replay them.
const { database: _, workers: __, ...SHARED_CHECK_OPTIONS } = sharedOptions(CHECK_MODES)

export const SPARK_CHECK_OPTIONS = {
  ...inGroup('Spark', {
    ...SPARK_OPTIONS,
    shards: flagOnly(integer(1, SHARDS_MAX), 'the number of shards', { defaultText: 'one per executor core' }),
  }),
  ...SHARED_CHECK_OPTIONS,
  ...pickOptions(
    CHECK_OPTIONS,
    'modelFile',
    'memoryLimit',
    'html',
    'hasSource',
    'embedData',
    'report',
    'junit',
    'markdown',
    'out',
  ),
}

export const SPARK_HISTORY_OPTIONS = {
  ...inGroup('Spark', {
    ...SPARK_OPTIONS,
    split: flagOnly(boolean, 'check the history as a whole, on one executor', { default: true }),
  }),
  ...sharedOptions(HISTORY_MODES),
  ...inGroup('Reading the history', {
    format: flagOnly(oneOf(['parquet', 'jsonl']), 'parquet or jsonl', { defaultText: 'by file name' }),
    jsonColumn: flagOnly(listOf(text), 'a Parquet column whose strings are JSON; may be repeated'),
  }),
  timeLimit: described(HISTORY_OPTIONS.timeLimit, 'leave a key undecided after this time, such as 30s'),
  memoryLimit: HISTORY_OPTIONS.memoryLimit,
  html: described(HISTORY_OPTIONS.html, 'also write a page that explains the worst keys'),
  out: described(HISTORY_OPTIONS.out, 'where to write the histories and cores of the worst keys'),
}

/** Returns the library options of an executor's job. Flags that the library lacks take effect in the merge. */
export function jobOptionsOf(flags: object, modes: CommandModes): Record<string, unknown> {
  const options = filterOptions(modes.options, ({ isInLibrary }) => isInLibrary)
  const shared = campaignOptionsOf(flags, { ...modes, options })
  const inputOf = (value: unknown, { toInput }: OptionTable[string]['type']) => (toInput ? toInput(value) : value)
  return Object.fromEntries(Object.entries(shared).map(([name, value]) => [name, inputOf(value, options[name]!.type)]))
}
