/** The options of `history` and `history convert`. */
import type { Value } from '../../checkers/history/index.js'
import { LIMIT_OPTIONS, PAGE_OPTION, SHARD_OPTION, WRITTEN_BY_MERGE } from '../options/across-commands.js'
import { flagOnly, inGroup, option } from '../options/declare.js'
import { ALL_MODES, defineModes } from '../options/modes.js'
import { type OptionType, optionTypes } from '../options/option-types.js'
import type { PathOrUrl } from '../options/types.js'

const { boolean, folder, jsonAs, outputFile, path, text, textAs } = optionTypes

const specification: OptionType<string, PathOrUrl> = { ...path, word: textAs('specification').word!, recorded: text }

export const HISTORY_OPTIONS = {
  ...inGroup('What to check', {
    /** The checker, such as `linearizable`, `serializable`, or `all` for every isolation level. Default: by content. */
    check: option(
      textAs('checker'),
      'linearizable, sequential, an isolation level or all, a session guarantee, or a delivery or convergence checker',
      { defaultText: 'by content', see: 'real-systems/histories.md' },
    ),
    model: option(specification, 'the sequential specification, or a .ts file that exports one', {
      see: 'real-systems/specifications.md',
    }),
    /** Options of the checker, such as `{ negativeBalances: true }` for `bank`. */
    options: option(jsonAs<object>('json'), 'options of the checker, such as {"negativeBalances":true} for bank'),
    definition: option(
      textAs<'adya' | 'biswas-enea'>('name'),
      'the definition of isolation levels: adya or biswas-enea',
      {
        defaultText: 'by format',
      },
    ),
  }),
  ...inGroup('Reading the history', {
    format: option(text, 'the format of the input', {
      defaultText: 'by content',
      see: 'real-systems/history-formats.md',
    }),
    initial: option(jsonAs<Value>('value'), 'the initial value of every object'),
    nil: option(textAs<'wildcard' | 'absent'>('meaning'), 'what a read of nil means: wildcard (any value) or absent'),
    ties: option(
      textAs<'concurrent' | 'sequential'>('meaning'),
      'the order of equal timestamps: concurrent or sequential',
    ),
  }),
  ...LIMIT_OPTIONS,
  ...inGroup('Files', {
    ...PAGE_OPTION,
    /** Write the invalid part of each invalid history to this folder. Default: no files are written. */
    out: option(folder, 'where to write the invalid core of each invalid history'),
  }),
  ...SHARD_OPTION,
}

export const HISTORY_MODES = defineModes({
  options: HISTORY_OPTIONS,
  labels: { default: null, shard: '--shard' },
  select: ({ shard }) => [shard === undefined ? 'default' : 'shard'],
  scopes: {
    check: ALL_MODES,
    model: ALL_MODES,
    options: ALL_MODES,
    definition: ALL_MODES,
    format: ALL_MODES,
    initial: ALL_MODES,
    nil: ALL_MODES,
    ties: ALL_MODES,
    timeLimit: ALL_MODES,
    workers: ALL_MODES,
    memoryLimit: ALL_MODES,
    html: { in: ['default'], refusedIn: { shard: WRITTEN_BY_MERGE } },
    out: { in: ['default'], refusedIn: { shard: WRITTEN_BY_MERGE } },
    shard: { in: ['shard'] },
  },
})

export const CONVERT_OPTIONS = {
  ...inGroup('Writing', {
    to: flagOnly(textAs('format'), 'the format to write: jsonl or edn', { isRequired: true }),
    out: flagOnly(outputFile('conversion', { isJudgedByCommand: true }), 'the output file', {
      defaultText: 'standard output',
    }),
    pairs: flagOnly(boolean, 'write EDN values as [key value] pairs, like jepsen.independent'),
  }),
  ...inGroup('Reading the history', {
    model: flagOnly(specification, 'the .ts file of your own specification, to keep the history as that gets it'),
  }),
  format: HISTORY_OPTIONS.format,
  ties: HISTORY_OPTIONS.ties,
}

export const CONVERT_MODES = defineModes({
  options: CONVERT_OPTIONS,
  labels: { jsonl: '--to jsonl', edn: '--to edn' },
  // The command reports an unknown format.
  select: ({ to }) => (to === 'jsonl' || to === 'edn' ? [to] : []),
  scopes: {
    to: ALL_MODES,
    out: ALL_MODES,
    pairs: { in: ['edn'], refusedIn: { jsonl: 'only EDN has pairs' } },
    model: ALL_MODES,
    format: ALL_MODES,
    ties: ALL_MODES,
  },
})
