/** The options that several commands share. */
import { defaultWorkers } from '../platform/environment.js'
import { type FlagsOf, flagOnly, inGroup, libraryOnly, option } from './declare.js'
import { isNonEmptyText, isPlainObject, type OptionType, optionTypes } from './option-types.js'

const { boolean, duration, folder, integer, memory, outputFile, path, text } = optionTypes

export const SEED_DEFAULT = 1
export const SEED_MAX = 2 ** 31 - 1
/** The command line replaces this word by a number before the command starts. */
export const RANDOM_SEED = 'random'
export const WRITTEN_BY_MERGE = 'a shard writes no files, so give it to faultline merge'

const seedNumber = integer(-SEED_MAX - 1, SEED_MAX)
const seed: OptionType<number> = {
  ...seedNumber,
  word: {
    ...seedNumber.word!,
    parse: (word) => (word === RANDOM_SEED ? (word as never) : seedNumber.word!.parse(word)),
  },
}

/** A flag that is given once stays a string. */
const propertyNames: OptionType<string | readonly string[], string> = {
  expected: text.expected,
  parse: (value) => (Array.isArray(value) && value.length > 1 ? optionTypes.listOf(text) : text).parse(value),
  word: { placeholder: 'name', parse: (word, earlier) => (earlier === undefined ? word : [earlier, word].flat()) },
}

const configJson = optionTypes.jsonAs('json|name')
const config: OptionType<string, string | object> = {
  word: configJson.word!,
  recorded: text,
  expected: 'a name or an object of JSON values',
  parse: (value) => (isNonEmptyText(value) ? value : isPlainObject(value) ? configJson.parse(value) : undefined),
}

export const GENERAL_OPTIONS = inGroup('General', {
  json: flagOnly(boolean, 'print one JSON object on standard output, and nothing else'),
  quiet: flagOnly(boolean, 'print only the verdicts'),
  verbose: flagOnly(boolean, 'print the full report, and log progress and stack traces to standard error'),
  ascii: flagOnly(boolean, 'use only 7-bit characters'),
  color: flagOnly(boolean, 'use no colours (NO_COLOR also works)', { default: true }),
})

export interface OutputFlags extends FlagsOf<typeof GENERAL_OPTIONS> {}

export const TARGET_OPTIONS = inGroup('What to check', {
  /** The name of a configuration, or fields that replace those of the first one. */
  config: option(
    config,
    'a configuration by name (see faultline list --verbose), or JSON fields that replace those of the first',
  ),
  /** Run this planted bug of the suite instead of its protocol. */
  variant: libraryOnly(text),
  /** Check only the property with this name or title. */
  property: option(propertyNames, 'check only this property (repeatable); safety selects all of that kind'),
  /** Budgets that replace those of the protocol. */
  faults: option(optionTypes.faults, 'fault budgets to replace, such as {"crash":1,"loss":0}; null lifts a limit'),
  /** Bounds that replace those of the protocol: `timeout` and `giveUp`. */
  bounds: option(optionTypes.bounds, 'bounds to replace, such as {"timeout":1}; null lifts a limit', {
    mergesInto: 'faults',
  }),
  /** Look the target's name up in this file instead of the shipped catalogue. */
  modelFile: option(path, 'load protocols from this file instead of the built-in catalogue', { perShard: true }),
})

export interface TargetFlags extends FlagsOf<Omit<typeof TARGET_OPTIONS, 'variant'>> {}

export const SEED_OPTION = {
  /** The seed of all random choices. The same seed gives the same runs. Default: 1. */
  seed: option(seed, 'seed of all random choices; `random` draws one and prints it', { default: SEED_DEFAULT }),
}

export const TIME_OPTION = inGroup('Limits', {
  /** Stops the call like `signal`, after this many milliseconds or a duration such as `'30s'`. Default: no limit. */
  timeLimit: option(duration, 'stop after this time, such as 30s or 5m, and report partial results', {
    perShard: true,
  }),
})

export const PARALLEL_OPTIONS = inGroup('Limits', {
  ...TIME_OPTION,
  /** Worker threads. Results do not depend on it. Default: one per core, at most 8. */
  workers: option(integer(1, 256), 'worker threads; results do not depend on it', {
    default: defaultWorkers,
    defaultText: 'one per core, at most 8',
    perShard: true,
  }),
})

export const LIMIT_OPTIONS = inGroup('Limits', {
  ...PARALLEL_OPTIONS,
  /** The heap of each worker. `check` does not take it with a suite object. */
  memoryLimit: option(memory, 'heap of each worker, such as 2g', { perShard: true }),
})

export const PAGE_OPTION = inGroup('Files', {
  html: flagOnly(outputFile('page'), 'also write the report as one HTML page'),
})

export const SOURCE_OPTION = inGroup('Files', {
  /** The flag makes it false. */
  hasSource: flagOnly(boolean, 'leave the model and its source code out of pages', {
    flagName: 'no-source',
    perShard: true,
    see: 'reference/platforms.md#secrets',
  }),
  embedData: flagOnly(
    boolean,
    'put the model in pages even if it imports data files, which anyone with a page can read',
    {
      perShard: true,
      see: 'reference/platforms.md#secrets',
    },
  ),
})

export const TRACE_FILE_OPTIONS = inGroup('Files', {
  /** Write counterexamples to this folder. Default: no files are written. */
  out: option(folder, 'where to write traces', { defaultText: 'faultline-traces' }),
  /** Save unexpected failures in `.faultline/`, where `check` also replays them first. Default: false. */
  database: option<boolean, boolean, boolean>(boolean, 'neither replay nor save failures in .faultline/', {
    default: true,
    libraryDefault: false,
    see: 'guide/running-checks.md',
  }),
})

export const SHARD_OPTION = inGroup('Other modes', {
  shard: option(optionTypes.shard, 'do one part of the work, such as 3/8; faultline merge gives the verdict', {
    perShard: true,
    see: 'topics/scaling-out.md',
  }),
})
